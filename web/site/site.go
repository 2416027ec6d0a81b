// Package site is what a server adds to the static page: runs that are shared under a short address, pictures of them,
// and what other sites ask for to show them (oEmbed, OpenGraph).
//
//	POST /api/runs          keeps a run; its address is made of the hash of its content, so that a run is kept once
//	GET  /api/runs/{id}     the run as a link's fragment
//	GET  /r/{id}            opens it on the page
//	GET  /r/{id}.svg?t=µs   a still of it; .png for sites that take no SVG
//	GET  /oembed?url=…      how to show it elsewhere
//	POST /api/classes       opens a class, if the host has a place for it
//	GET  /c/{code}          takes a student there
//	GET  /healthz           whether the database answers
//	GET  /openapi.json      all this for programs
//
// The handler keeps nothing between two requests but counters of who asks how often, so that on the edge each request
// may have an instance of its own. The database is reached through database/sql, with statements that SQLite and
// Cloudflare's D1 both take, and none that needs a transaction.
//
// A run comes from strangers. It is read by web/link, which bounds it, and is replayed for a still only, within a
// budget.
//
// Reading order: site.go, runs.go, page.go, picture.go, oembed.go, classes.go; failure.go, limit.go and migrate.go
// are for all.
package site

import (
	"database/sql"
	_ "embed"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/web/still"
)

// Config is what a host decides.
type Config struct {
	DB      *sql.DB                    // with the tables of Migrate
	Home    string                     // the address of the page, ending in a slash; "": each request's own
	Log     *slog.Logger               // gets a line a request; nil: none
	Now     func() time.Time           // the clock
	Address func(*http.Request) string // who asks; nil: the address of the connection
	Minute  int                        // how many requests that write or draw an address may make; 0: the host counts
	Still   still.Budget               // of a picture
	Rooms   Rooms                      // of classes; nil: there are none

	// FullAt is how many bytes the database may have in use before it takes no more runs, so that a host can keep the
	// rest for classes. It needs SQLite's pragmas, which D1 lacks. Zero means no limit but the database's own.
	FullAt int64
}

// BodyMax is how many bytes a request may bring: a run that a link can hold, and some around it.
const BodyMax = 1 << 20

//go:embed openapi.json
var openAPI []byte

type site struct {
	Config
	limit   limiter
	drawing chan struct{} // has room for one: stills are drawn one after the other
}

// New returns the handler. What it does not know is answered with 404; the host's own files stand beside it.
func New(c Config) http.Handler {
	s := &site{Config: c, drawing: make(chan struct{}, 1)}
	if s.Address == nil {
		s.Address = connection
	}
	mux := http.NewServeMux()
	handlers := map[string]handler{
		"POST /api/runs":     s.limited(s.keep),
		"GET /api/runs/{id}": s.fragment,
		"GET /r/{id}":        s.open,
		"GET /oembed":        s.oembed,
		"GET /healthz":       s.healthy,
		"GET /openapi.json":  document,
	}
	if s.Rooms != nil {
		handlers["POST /api/classes"] = s.limited(s.openClass)
		handlers["GET /c/{code}"] = s.joinClass
	}
	for pattern, h := range handlers {
		mux.Handle(pattern, s.answers(h))
	}
	protection := http.NewCrossOriginProtection()
	// On plain HTTP browsers send no Sec-Fetch-Site, and behind a proxy Host may not match the page's origin.
	if home, err := url.Parse(s.Home); err == nil && home.Host != "" {
		_ = protection.AddTrustedOrigin(home.Scheme + "://" + home.Host) // It only rejects a missing scheme.
	}
	return protection.Handler(mux)
}

// home returns the address that links in the response to r start with.
func (s *site) home(r *http.Request) string {
	switch {
	case s.Home != "":
		return s.Home
	case r.TLS != nil:
		return "https://" + r.Host + "/"
	}
	return "http://" + r.Host + "/"
}

// Paths are what a host lets this handler answer.
func Paths() []string { return []string{"/api/", "/r/", "/c/", "/oembed", "/healthz", "/openapi.json"} }

// handler answers a request, or returns why not.
type handler func(http.ResponseWriter, *http.Request) error

// answers makes an http.Handler of h: it bounds the body, sets what every answer has, writes failures and the log.
func (s *site) answers(h handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		began := s.Now()
		r.Body = http.MaxBytesReader(w, r.Body, BodyMax)
		out := &counted{ResponseWriter: w, status: http.StatusOK}
		out.Header().Set("X-Content-Type-Options", "nosniff")
		out.Header().Set("Referrer-Policy", "no-referrer")
		out.Header().Set("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; img-src 'self'")
		err := h(out, r)
		if err != nil {
			fail(out, r, s.home(r), err)
		}
		if s.Log != nil {
			s.Log.Info("request", "method", r.Method, "path", r.URL.Path, "status", out.status, "bytes", out.bytes,
				"ms", s.Now().Sub(began).Milliseconds(), "address", s.Address(r), "error", cause(err))
		}
	})
}

// counted remembers what an answer was.
type counted struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (c *counted) WriteHeader(status int) {
	c.status = status
	c.ResponseWriter.WriteHeader(status)
}

func (c *counted) Write(b []byte) (int, error) {
	n, err := c.ResponseWriter.Write(b)
	c.bytes += int64(n)
	return n, err
}

func connection(r *http.Request) string {
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		return r.RemoteAddr
	}
	return host
}

func (s *site) healthy(w http.ResponseWriter, r *http.Request) error {
	var one int
	if err := s.DB.QueryRowContext(r.Context(), "SELECT 1").Scan(&one); err != nil {
		return storage(err)
	}
	w.Header().Set("Cache-Control", "no-store")
	return plain(w, "ok\n")
}

func document(w http.ResponseWriter, _ *http.Request) error {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "public, max-age=3600")
	_, err := w.Write(openAPI)
	return err
}

func plain(w http.ResponseWriter, s string) error {
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	_, err := w.Write([]byte(s))
	return err
}

// same reports whether the client has this version of an answer; if so the answer is that it has not changed.
func same(w http.ResponseWriter, r *http.Request, tag string) bool {
	w.Header().Set("ETag", `"`+tag+`"`)
	if !strings.Contains(r.Header.Get("If-None-Match"), `"`+tag+`"`) {
		return false
	}
	w.WriteHeader(http.StatusNotModified)
	return true
}
