package site_test

import (
	"database/sql"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	_ "github.com/ncruces/go-sqlite3/driver"

	"github.com/etcdscope/etcdscope/internal/testkit/sitetest"
	"github.com/etcdscope/etcdscope/web/site"
	"github.com/etcdscope/etcdscope/web/still"
)

// newDatabase returns an empty, migrated database.
func newDatabase(t testing.TB) *sql.DB {
	t.Helper()
	db, err := sql.Open("sqlite3", ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	db.SetMaxOpenConns(1) // Each connection would have its own database.
	if err := site.Migrate(t.Context(), db); err != nil {
		t.Fatal(err)
	}
	return db
}

// start serves shared runs from a new database.
func start(t testing.TB) string {
	t.Helper()
	server := httptest.NewServer(site.New(site.Config{DB: newDatabase(t), Now: time.Now,
		Still: still.Budget{Turns: 200_000, Bytes: 2 << 30}}))
	t.Cleanup(server.Close)
	return server.URL + "/"
}

func TestSite(t *testing.T) { sitetest.Suite(t, start(t)) }

// TestFullDatabase shares runs until there is no room: the answer says so, and what was kept stays.
func TestFullDatabase(t *testing.T) {
	db := newDatabase(t)
	if _, err := db.Exec("PRAGMA max_page_count = 16"); err != nil {
		t.Fatal(err)
	}
	h := site.New(site.Config{DB: db, Home: "http://host/", Now: time.Now})
	ask := func(method, path, body string) *httptest.ResponseRecorder {
		w := httptest.NewRecorder()
		h.ServeHTTP(w, httptest.NewRequest(method, path, strings.NewReader(body)))
		return w
	}
	first := ""
	for seed := range 100 {
		w := ask("POST", "/api/runs", fmt.Sprintf("#v=1&seed=%d&a=1000+put+a+%s", seed, strings.Repeat("x", 1000)))
		if w.Code == http.StatusInsufficientStorage {
			kept := ask("GET", "/api/runs/"+first, "")
			if kept.Code != http.StatusOK || !strings.Contains(w.Body.String(), `"full"`) {
				t.Errorf("status %d of the first run; the last is answered %s", kept.Code, w.Body)
			}
			return
		}
		if w.Code != http.StatusCreated {
			t.Fatalf("status %d: %s", w.Code, w.Body)
		}
		if first == "" {
			first = filepath.Base(w.Header().Get("Location"))
		}
	}
	t.Error("100 runs had room in 64 KiB")
}

func BenchmarkPictures(b *testing.B) {
	sitetest.Pictures(b, start(b))
}

// FuzzRequest: whatever is asked, the answer is no failure of the server, and a refusal has a code.
func FuzzRequest(f *testing.F) {
	db := newDatabase(f)
	h := site.New(site.Config{DB: db, Home: "http://host/", Now: time.Now,
		Still: still.Budget{Turns: 500, Bytes: 2 << 30}})
	f.Add("#v=1&members=3&a=1000+put+a+1&t=2000", "/r/ID.svg?t=1500")
	f.Add(`{"run":"#v=1&seed=2"}`, "/oembed?url=http://host/r/ID&maxwidth=300")
	f.Add("#v=1&select=%3Cscript%3E", "/r/ID")
	f.Fuzz(func(t *testing.T, run, target string) {
		ask := func(method, target string) http.Header {
			r, err := http.NewRequest(method, "http://host"+target, strings.NewReader(run))
			if err != nil {
				return nil
			}
			if strings.HasPrefix(run, "{") {
				r.Header.Set("Content-Type", "application/json")
			}
			w := httptest.NewRecorder()
			h.ServeHTTP(w, r)
			body := w.Body.String()
			if w.Code >= 500 || w.Code == 400 && !strings.Contains(body, `"code"`) || strings.Contains(body, "<script") {
				t.Fatalf("%s %s: %d %s", method, target, w.Code, body)
			}
			return w.Header()
		}
		id := strings.TrimPrefix(ask("POST", "/api/runs").Get("Location"), "http://host/r/")
		ask("GET", strings.ReplaceAll(target, "ID", id))
	})
}
