package main

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/internal/sitetest"
	"github.com/etcdscope/etcdscope/web/site"
	"github.com/etcdscope/etcdscope/web/still"
)

// start serves shared runs from a new database.
func start(t testing.TB, file string, minute int) string {
	t.Helper()
	db, err := openDatabase(context.Background(), file)
	if err != nil {
		t.Fatal(err)
	}
	server := httptest.NewUnstartedServer(nil)
	home := "http://" + server.Listener.Addr().String() + "/"
	server.Config.Handler = site.New(site.Config{DB: db, Home: home, Now: time.Now, Minute: minute,
		Still: still.Budget{Turns: 200_000, Bytes: 2 << 30}})
	server.Start()
	t.Cleanup(func() { server.Close(); db.Close() })
	return home
}

func TestSite(t *testing.T) {
	sitetest.Suite(t, start(t, filepath.Join(t.TempDir(), "runs.db"), 0))
}

// TestLimit asks more often than an address may.
func TestLimit(t *testing.T) {
	home := start(t, filepath.Join(t.TempDir(), "runs.db"), 3)
	refused := 0
	for range 8 { // a new minute may begin in between, once
		res, err := http.Post(home+"api/runs", "text/plain", nil)
		if err != nil {
			t.Fatal(err)
		}
		res.Body.Close()
		if res.StatusCode == http.StatusTooManyRequests {
			refused++
		}
	}
	if refused < 2 || refused > 5 {
		t.Errorf("%d of 8 requests were refused, want 5, or fewer where a minute ended", refused)
	}
}

// TestFullDatabase shares runs until there is no room: the answer says so, and what was kept stays.
func TestFullDatabase(t *testing.T) {
	db, err := openDatabase(t.Context(), filepath.Join(t.TempDir(), "runs.db"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	db.SetMaxOpenConns(1) // the limit is a connection's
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
	sitetest.Pictures(b, start(b, filepath.Join(b.TempDir(), "runs.db"), 0))
}

// FuzzRequest: whatever is asked, the answer is no failure of the server, and a refusal has a code.
func FuzzRequest(f *testing.F) {
	db, err := openDatabase(f.Context(), filepath.Join(f.TempDir(), "runs.db"))
	if err != nil {
		f.Fatal(err)
	}
	defer db.Close()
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
