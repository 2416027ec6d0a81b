// Package sitetest is what a server of web/site must answer, wherever it runs: the development server and the worker on
// the edge pass the same tests.
package sitetest

import (
	"encoding/json"
	"image/png"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"
)

// run is a shared run, and long one that would have to be replayed for an hour.
const (
	run  = "#v=1&members=3&preset=article&seed=7&a=1200000+put+/pods/pod1+data1;2000000+crash+n1&t=2500000"
	long = "#v=1&members=5&preset=etcd&seed=1&a=1000000+load+10000/s&t=3600000000"
)

// site is a server under test.
type site struct {
	testing.TB
	home string
}

// Suite asks the server whose page is at home, an address that ends with a slash.
func Suite(t *testing.T, home string) {
	for name, test := range map[string]func(site){
		"a run is kept once": keeps, "previews": previews, "pictures": pictures, "oEmbed": embeds,
		"thumbnails":      thumbnails,
		"what is refused": refusals, "documents": documents,
	} {
		t.Run(name, func(t *testing.T) { test(site{t, home}) })
	}
}

// answer is what a request got.
type answer struct {
	status int
	header http.Header
	body   string
}

func (s site) ask(method, path, body string, header ...string) answer {
	s.Helper()
	r, err := http.NewRequest(method, s.home+path, strings.NewReader(body))
	if err != nil {
		s.Fatal(err)
	}
	for i := 0; i+1 < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	res, err := http.DefaultTransport.RoundTrip(r)
	if err != nil {
		s.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil {
		s.Fatal(err)
	}
	return answer{res.StatusCode, res.Header, string(text)}
}

// wants fails the test unless the answer has a status and all texts.
func (s site) wants(a answer, status int, texts ...string) {
	s.Helper()
	if a.status != status {
		s.Errorf("status %d, want %d: %.300s", a.status, status, a.body)
	}
	for _, text := range texts {
		if !strings.Contains(a.body, text) {
			s.Errorf("%q is not in %.2000s", text, a.body)
		}
	}
}

// share keeps a run and returns its id.
func (s site) share(fragment string) string {
	s.Helper()
	a := s.ask("POST", "api/runs", fragment, "Content-Type", "text/plain")
	var kept struct{ ID, URL, Picture string }
	if err := json.Unmarshal([]byte(a.body), &kept); err != nil {
		s.Fatalf("status %d, %v: %s", a.status, err, a.body)
	}
	if kept.URL != s.home+"r/"+kept.ID || kept.Picture != kept.URL+".svg" || a.header.Get("Location") != kept.URL {
		s.Errorf("the addresses do not belong together: %+v, %s", kept, a.header.Get("Location"))
	}
	return kept.ID
}

func keeps(s site) {
	id := s.share(run)
	// The same run, written another way.
	if again := s.share(strings.Replace(run, "members=3&preset=article", "preset=article&members=3", 1)); again != id {
		s.Errorf("one run has two addresses: %s and %s", id, again)
	}
	sent, err := json.Marshal(map[string]string{"run": run})
	if err != nil {
		s.Fatal(err)
	}
	s.wants(s.ask("POST", "api/runs", string(sent), "Content-Type", "application/json"), http.StatusOK, id)
	a := s.ask("GET", "api/runs/"+id, "")
	s.wants(a, http.StatusOK, "#v=1", "put+/pods/pod1+data1")
	if !strings.Contains(a.header.Get("Cache-Control"), "immutable") {
		s.Errorf("a run may change: %s", a.header.Get("Cache-Control"))
	}
	s.wants(s.ask("GET", "api/runs/"+id, "", "If-None-Match", a.header.Get("ETag")), http.StatusNotModified)
}

func previews(s site) {
	id := s.share(run)
	s.wants(s.ask("GET", "r/"+id, ""), http.StatusOK, `property="og:title" content="etcd: 3 members at 2.500 s"`,
		`property="og:image" content="`+s.home+"r/"+id+`.png"`, `http-equiv="refresh" content="0;url=`+s.home+"#v=1&amp;",
		`application/json+oembed" href="`+s.home+"oembed?url="+url.QueryEscape(s.home+"r/"+id)+`"`)
}

func pictures(s site) {
	id := s.share(run)
	a := s.ask("GET", "r/"+id+".svg", "")
	s.wants(a, http.StatusOK, "<svg ", "etcdscope at 2.500 s", "n1 is down")
	if a.header.Get("Content-Type") != "image/svg+xml" {
		s.Errorf("a picture is %s", a.header.Get("Content-Type"))
	}
	s.wants(s.ask("GET", "r/"+id+".svg?t=1900000", ""), http.StatusOK, "etcdscope at 1.900 s")
	s.wants(s.ask("GET", "r/"+id+".svg", "", "If-None-Match", a.header.Get("ETag")), http.StatusNotModified)
	s.wants(s.ask("GET", "r/"+id+".png", ""), http.StatusOK, "\x89PNG\r\n", "IEND")
	s.wants(s.ask("GET", "r/"+id+".svg?t=soon", ""), http.StatusBadRequest, "no_time")
	s.wants(s.ask("GET", "r/"+s.share(long)+".svg", ""), http.StatusUnprocessableEntity, "too_long")
}

func embeds(s site) {
	id := s.share(run)
	a := s.ask("GET", "oembed?maxwidth=640&url="+url.QueryEscape(s.home+"r/"+id), "")
	var e struct {
		Version, Type, HTML string
		Width               int
		Thumbnail           string `json:"thumbnail_url"`
	}
	if err := json.Unmarshal([]byte(a.body), &e); err != nil {
		s.Fatalf("%v: %s", err, a.body)
	}
	if e.Version != "1.0" || e.Type != "rich" || e.Width != 640 || !strings.HasPrefix(e.Thumbnail, s.home) ||
		!strings.HasPrefix(e.HTML, `<iframe src="`+s.home+"embed.html#v=1") || strings.Count(e.HTML, "title=") != 1 {
		s.Errorf("another site is told %+v", e)
	}
	s.wants(s.ask("GET", "oembed?url="+url.QueryEscape(s.home+run), ""), http.StatusOK, "embed.html#v=1")
	s.wants(s.ask("GET", "oembed?format=xml&url=x", ""), http.StatusNotImplemented, "no_format")
	s.wants(s.ask("GET", "oembed?url=https://elsewhere.example/r/1", ""), http.StatusNotFound, "no_run")
}

// thumbnails checks that a thumbnail is as large as oEmbed says, and no larger than the consumer asked for.
func thumbnails(s site) {
	id := s.share(run)
	for limits, want := range map[string][2]int{
		"": {1200, 630}, "&maxwidth=5000": {1200, 630}, "&maxwidth=333": {333, 175},
		"&maxwidth=600&maxheight=100": {190, 100}, "&maxheight=5": {},
	} {
		var e struct {
			URL    string `json:"thumbnail_url"`
			Width  int    `json:"thumbnail_width"`
			Height int    `json:"thumbnail_height"`
		}
		a := s.ask("GET", "oembed?url="+url.QueryEscape(s.home+"r/"+id)+limits, "")
		if err := json.Unmarshal([]byte(a.body), &e); err != nil || [2]int{e.Width, e.Height} != want {
			s.Errorf("%s: got %+v, want %v: %v", limits, e, want, err)
		}
		if e.URL == "" {
			continue
		}
		picture, err := png.DecodeConfig(strings.NewReader(s.ask("GET", strings.TrimPrefix(e.URL, s.home), "").body))
		if err != nil || [2]int{picture.Width, picture.Height} != want {
			s.Errorf("%s is %d by %d, want %v: %v", e.URL, picture.Width, picture.Height, want, err)
		}
	}
	for _, width := range []string{"31", "1201", "wide"} {
		s.wants(s.ask("GET", "r/"+id+".png?width="+width, ""), http.StatusBadRequest, "no_width")
	}
}

func refusals(s site) {
	for name, c := range map[string]struct {
		body, kind string
		status     int
		text       string
	}{
		"no run":          {"hello", "text/plain", http.StatusBadRequest, "no_such_run"},
		"nothing":         {"", "text/plain", http.StatusBadRequest, "no_such_run"},
		"HTML in a value": {"#v=1&members=<b>3</b>", "text/plain", http.StatusBadRequest, "no_such_run"},
		"SQL in a name":   {"#v=1&panel='; DROP TABLE runs; --", "text/plain", http.StatusBadRequest, "no_such_run"},
		"no JSON":         {"{", "application/json", http.StatusBadRequest, "no_json"},
		// One byte too many: with more left unread, the server may reset the connection before its answer arrives.
		"too many bytes": {"#v=1&z=" + strings.Repeat("A", 1<<20-6), "text/plain", http.StatusRequestEntityTooLarge,
			"too_large"},
		"a newer version":    {"#v=99&members=3", "text/plain", http.StatusBadRequest, "no_such_run"},
		"99 members":         {"#v=1&members=99", "text/plain", http.StatusBadRequest, `"where":"members"`},
		"an unknown command": {"#v=1&a=1000+explode+n1", "text/plain", http.StatusBadRequest, "action 1"},
	} {
		a := s.ask("POST", "api/runs", c.body, "Content-Type", c.kind)
		if s.wants(a, c.status, c.text); s.Failed() {
			s.Fatalf("%s", name)
		}
		if strings.Contains(a.body, "<b>") {
			s.Errorf("%s: the answer repeats HTML: %s", name, a.body)
		}
	}
	for _, id := range []string{"AAAAAAAAAAAAAAAA", "' OR 1=1 --", "..%2f..%2fetc", strings.Repeat("x", 5000)} {
		s.wants(s.ask("GET", "api/runs/"+url.PathEscape(id), ""), http.StatusNotFound)
		s.wants(s.ask("GET", "r/"+url.PathEscape(id), "", "Accept", "text/html"), http.StatusNotFound, "There is no run")
	}
	s.wants(s.ask("POST", "api/runs", run, "Sec-Fetch-Site", "cross-site"), http.StatusForbidden)
	s.wants(s.ask("DELETE", "api/runs", ""), http.StatusMethodNotAllowed)
}

func documents(s site) {
	s.wants(s.ask("GET", "healthz", ""), http.StatusOK, "ok")
	a := s.ask("GET", "openapi.json", "")
	var doc struct{ Paths map[string]any }
	if err := json.Unmarshal([]byte(a.body), &doc); err != nil || len(doc.Paths) != 10 {
		s.Errorf("%v: %d paths", err, len(doc.Paths))
	}
}

// Pictures draws stills of one run at one moment after the other, as fast as the server does.
func Pictures(b *testing.B, home string) {
	id := site{b, home}.share(run)
	b.ResetTimer()
	for i := range b.N {
		res, err := http.Get(home + "r/" + id + ".svg?t=" + strconv.Itoa(1_000_000+i%1_000*1_000))
		if err != nil {
			b.Fatal(err)
		}
		if _, err := io.Copy(io.Discard, res.Body); err != nil || res.StatusCode != http.StatusOK {
			b.Fatalf("status %d, %v", res.StatusCode, err)
		}
		res.Body.Close()
	}
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "requests/s")
}
