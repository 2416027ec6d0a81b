package site_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/web/site"
)

func TestABodyMayHaveOneMiB(t *testing.T) {
	h := newSite(t, site.Config{})
	const body = `{"run":"#v=1"}` // Padding it leaves the run small, so that only the body's limit applies.
	for size, want := range map[int]int{1_048_576: http.StatusCreated, 1_048_577: http.StatusRequestEntityTooLarge} {
		r := httptest.NewRequest("POST", "/api/runs", strings.NewReader(body+strings.Repeat(" ", size-len(body))))
		r.Header.Set("Content-Type", "application/json")
		w := httptest.NewRecorder()
		h.ServeHTTP(w, r)
		if w.Code != want {
			t.Errorf("%d bytes: status %d, want %d", size, w.Code, want)
		}
	}
}

func TestParametersAtTheirLimits(t *testing.T) {
	h := newSite(t, site.Config{Rooms: &rooms{}, Home: "http://host/"})
	id := share(t, h)
	picture := "/r/" + id + ".svg?"
	for target, want := range map[string]int{
		picture + "width=31": 400, picture + "width=32": 200, picture + "width=1200": 200, picture + "width=1201": 400,
		picture + "t=-1": 400, picture + "t=0": 200, picture + "t=86400000001": 400,
		picture + "t=86400000000": 422, // The time is valid, but it takes more than the budget to get there.
		"/c/AAAA":                 404, "/c/AAAAA": 302, "/c/AAAAAA": 404, "/c/AABAA": 404,
	} {
		if w := browse(h, "GET", target, nil); w.Code != want {
			t.Errorf("%s: status %d, want %d", target, w.Code, want)
		}
	}
	for width, want := range map[string]bool{"31": false, "32": true} {
		w := browse(h, "GET", "/oembed?maxwidth="+width+"&url=http://host/r/"+id, nil)
		if strings.Contains(w.Body.String(), "thumbnail_url") != want {
			t.Errorf("maxwidth=%s gives %s", width, w.Body)
		}
	}
}

func TestRunsStopAtFullAt(t *testing.T) {
	other := newSite(t, site.Config{})
	run := browse(other, "GET", "/api/runs/"+share(t, other), nil).Body.String() // in the form in which it is stored
	db := newDatabase(t)
	var used int64
	err := db.QueryRow("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size").Scan(&used)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ room, want int }{{len(run) - 1, 507}, {len(run), 201}, {0, 200}} {
		h := newSite(t, site.Config{DB: db, FullAt: used + int64(c.room)})
		if w := browse(h, "POST", "/api/runs", strings.NewReader(run)); w.Code != c.want {
			t.Errorf("with room for %d bytes: status %d, want %d", c.room, w.Code, c.want)
		}
	}
}

// On Cloudflare, classes are stored apart from the runs, so they must not depend on the runs' database at all.
func TestClassesNeedNoDatabaseOfRuns(t *testing.T) {
	db := newDatabase(t)
	h := newSite(t, site.Config{DB: db, Rooms: &rooms{}})
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	opened, joined := browse(h, "POST", "/api/classes", nil), browse(h, "GET", "/c/AAAAA", nil)
	if opened.Code != http.StatusCreated || joined.Code != http.StatusFound {
		t.Errorf("opening a class: status %d; joining it: status %d", opened.Code, joined.Code)
	}
}
