package site_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/etcdscope/etcdscope/web/site"
	"github.com/etcdscope/etcdscope/web/still"
)

// rooms answers each attempt to open a class with the next of its errors, and then with nil.
type rooms struct {
	errs    []error
	teacher site.KeyHash
}

func (r *rooms) Open(_ context.Context, _ string, teacher site.KeyHash) (err error) {
	r.teacher = teacher
	if len(r.errs) > 0 {
		err, r.errs = r.errs[0], r.errs[1:]
	}
	return err
}

func newSite(t *testing.T, c site.Config) http.Handler {
	if c.DB == nil {
		c.DB = newDatabase(t)
	}
	if c.Now == nil {
		c.Now = time.Now
	}
	c.Still = still.Budget{Turns: 200_000, Bytes: 2 << 30}
	return site.New(c)
}

// browse sends a request as a browser's address bar would.
func browse(h http.Handler, method, target string, body io.Reader) *httptest.ResponseRecorder {
	r, w := httptest.NewRequest(method, target, body), httptest.NewRecorder()
	r.Header.Set("Accept", "text/html")
	h.ServeHTTP(w, r)
	return w
}

func share(t *testing.T, h http.Handler) (id string) {
	t.Helper()
	location := browse(h, "POST", "/api/runs", strings.NewReader("#v=1&members=3&t=1000")).Header().Get("Location")
	return location[strings.LastIndex(location, "/")+1:]
}

func TestErrorPageEscapesItsMessage(t *testing.T) {
	w := browse(newSite(t, site.Config{}), "POST", "/api/runs", iotest.ErrReader(errors.New("<b>bold</b>")))
	if page := w.Body.String(); strings.Contains(page, "<b>") || !strings.Contains(page, "&lt;b&gt;bold") {
		t.Errorf("the page is %s", page)
	}
	if h := w.Header(); !strings.HasPrefix(h.Get("Content-Security-Policy"), "default-src 'none'") ||
		h.Get("X-Content-Type-Options") != "nosniff" || h.Get("Referrer-Policy") != "no-referrer" {
		t.Errorf("its headers are %v", h)
	}
}

// TestStoredTextNeverBecomesMarkup puts markup into the site's address and into a row that no current version would
// store, since those are the two sources of the text in a preview page and an oEmbed frame.
func TestStoredTextNeverBecomesMarkup(t *testing.T) {
	const home = `http://host/"><b>/`
	db := newDatabase(t)
	h := newSite(t, site.Config{DB: db, Home: home})
	id := share(t, h)
	if _, err := db.Exec(`INSERT INTO runs VALUES ('odd', '#v=1&members=%22%3E%3Cb%3E', 0)`); err != nil {
		t.Fatal(err)
	}
	for _, target := range []string{"/r/" + id, "/r/odd", "/r/missing"} {
		if page := browse(h, "GET", target, nil).Body.String(); strings.Contains(page, "<b>") {
			t.Errorf("%s: %s", target, page)
		}
	}
	frame := browse(h, "GET", "/oembed?url="+url.QueryEscape(home+"r/"+id), nil).Body.String()
	if !strings.Contains(frame, `iframe src=\"http://host/\u0026#34;\u0026gt;\u0026lt;b\u0026gt;/embed.html`) {
		t.Errorf("oEmbed answers %s", frame)
	}
}

func TestRateLimit(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	h := newSite(t, site.Config{Minute: 2, Rooms: &rooms{}, Now: func() time.Time { return now }})
	id := share(t, h)
	for request, wantLimited := range map[string]bool{
		"POST /api/runs": true, "POST /api/classes": true, "GET /r/" + id + ".svg": true, "GET /r/" + id + ".png": true,
		"GET /r/" + id: false, "GET /c/AAAAA": false,
	} {
		now = now.Add(time.Minute)
		method, target, _ := strings.Cut(request, " ")
		for n := 1; n <= 3; n++ {
			w := browse(h, method, target, nil)
			limited := w.Code == http.StatusTooManyRequests && w.Header().Get("Retry-After") == "60"
			if limited != (wantLimited && n == 3) {
				t.Errorf("%s, request %d: status %d", request, n, w.Code)
			}
		}
	}
}

func TestBodyIsNotReadPastItsLimit(t *testing.T) {
	body := strings.NewReader(strings.Repeat("x", 4*site.BodyMax))
	w := browse(newSite(t, site.Config{}), "POST", "/api/runs", body)
	if w.Code != http.StatusRequestEntityTooLarge || body.Len() < 2*site.BodyMax {
		t.Errorf("status %d with %d bytes left unread", w.Code, body.Len())
	}
}

func TestRefusals(t *testing.T) {
	h := newSite(t, site.Config{Home: "http://host/", Rooms: &rooms{}})
	id := share(t, h)
	for target, want := range map[string]int{
		"/r/" + id + ".svg?t=-1":                          http.StatusBadRequest,
		"/r/" + id + ".svg?t=9000000000000000000":         http.StatusBadRequest,
		"/r/missing.svg":                                  http.StatusNotFound,
		"/c/AAAA":                                         http.StatusNotFound,
		"/c/AA%3CAA":                                      http.StatusNotFound,
		"/oembed?url=%23v%3D1":                            http.StatusNotFound,
		"/oembed?url=http://host/r/missing":               http.StatusNotFound,
		"/oembed?url=http://host/%23v%3D99":               http.StatusBadRequest,
		"/oembed?url=http://host/%23v%3D1%26members%3D99": http.StatusBadRequest,
	} {
		if w := browse(h, "GET", target, nil); w.Code != want {
			t.Errorf("%s: status %d, want %d", target, w.Code, want)
		}
	}
	if w := browse(h, "GET", "/oembed?maxwidth=-5&url=http://host/r/"+id, nil); !strings.Contains(w.Body.String(),
		`"width":800`) {
		t.Errorf("a negative maxwidth gives %s", w.Body)
	}
}

func TestOpeningAClass(t *testing.T) {
	host := &rooms{errs: []error{site.ErrTaken}}
	c, err := site.OpenClass(t.Context(), host, "http://host/")
	if err != nil || !host.teacher.Is(c.Key) || host.teacher.Is(c.Key[1:]) || host.teacher.Is("") {
		t.Errorf("the class is %+v: %v", c, err)
	}
	host.errs = []error{errors.New("secret detail")}
	w := browse(newSite(t, site.Config{Rooms: host}), "POST", "/api/classes", nil)
	if w.Code != http.StatusServiceUnavailable || strings.Contains(w.Body.String(), "secret") {
		t.Errorf("a storage failure gives %d %s", w.Code, w.Body)
	}
}

func TestDatabaseFailure(t *testing.T) {
	db := newDatabase(t)
	h := newSite(t, site.Config{DB: db})
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	for _, target := range []string{"/healthz", "/api/runs/any"} {
		if w := browse(h, "GET", target, nil); w.Code != http.StatusServiceUnavailable {
			t.Errorf("%s: status %d", target, w.Code)
		}
	}
}
