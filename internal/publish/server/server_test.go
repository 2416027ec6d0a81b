package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"github.com/etcdscope/etcdscope/internal/publish/assets"
	"github.com/etcdscope/etcdscope/internal/testkit/classtest"
	"github.com/etcdscope/etcdscope/internal/testkit/sitetest"
	"github.com/etcdscope/etcdscope/web/class"
)

var testSite = fstest.MapFS{"index.html": {Data: []byte(`<body class="etcdscope" data-offline="offline.js">`)}}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// newServer returns a server with a new database, unless c names one.
func newServer(t testing.TB, c Config) (s *Server, closeServer func()) {
	t.Helper()
	if c.Database == "" {
		c.Database = filepath.Join(t.TempDir(), "test.db")
	}
	c.Pages, c.Log = Pages(testSite, c.PublicURL), slog.New(slog.DiscardHandler)
	s, err := New(t.Context(), c)
	check(t, err)
	closeServer = sync.OnceFunc(func() { check(t, s.Close()) })
	t.Cleanup(closeServer)
	return s, closeServer
}

func listen(t testing.TB, s *Server) (home string) {
	front := httptest.NewServer(s)
	t.Cleanup(front.Close)
	return front.URL + "/"
}

func start(t testing.TB) (home string) {
	s, _ := newServer(t, Config{})
	return listen(t, s)
}

func ask(s *Server, method, target, body string, header ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, target, strings.NewReader(body))
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w
}

func TestClasses(t *testing.T)     { classtest.Suite(t, start(t)) }
func TestSlowStudent(t *testing.T) { classtest.Slow(t, start(t)) }

func TestHostileStudentDelaysNoCommand(t *testing.T) {
	t.Log(classtest.Load(t, start(t), 30, 2*time.Second, true))
}

func TestWholeSchoolJoinsFromOneAddress(t *testing.T) {
	classtest.Crowd(t, start(t), 300)
}

func TestUnderASubPath(t *testing.T) {
	front := httptest.NewUnstartedServer(nil)
	public, err := ParsePublicURL("http://" + front.Listener.Addr().String() + "/teach/etcd")
	check(t, err)
	defer func(turns int) { pictureBudget.Turns = turns }(pictureBudget.Turns)
	pictureBudget.Turns = 200_000 // The suite exhausts it.
	s, _ := newServer(t, Config{PublicURL: public})
	front.Config.Handler = s
	front.Start()
	defer front.Close()
	sitetest.Suite(t, public.String())
	classtest.Suite(t, public.String())
	if w := ask(s, "GET", "/teach/etcd", ""); w.Header().Get("Location") != public.String() {
		t.Errorf("the sub-path without its slash: %d %v", w.Code, w.Header())
	}
	if w := ask(s, "GET", "/healthz", ""); w.Code != http.StatusOK {
		t.Errorf("behind a proxy that removes the sub-path: status %d", w.Code)
	}
}

// TestProxyThatRewritesHost sends what a browser sends on plain HTTP: Origin, but no Sec-Fetch-Site.
func TestProxyThatRewritesHost(t *testing.T) {
	public, err := ParsePublicURL("http://school.test/etcd/")
	check(t, err)
	s, _ := newServer(t, Config{PublicURL: public})
	for origin, allowed := range map[string]bool{"http://school.test": true, "http://other.test": false} {
		w := ask(s, "POST", "/api/classes", "", "Origin", origin)
		if strings.Contains(w.Body.String(), `"url":"http://school.test/etcd/c/`) != allowed {
			t.Errorf("opening a class from %s: %d %s", origin, w.Code, w.Body)
		}
		w = ask(s, "GET", "/api/classes/AAAAA/live", "", "Origin", origin, "Upgrade", "websocket", "Connection", "Upgrade",
			"Sec-WebSocket-Version", "13", "Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ==")
		if (w.Code != http.StatusForbidden) != allowed {
			t.Errorf("joining a class from %s: status %d", origin, w.Code)
		}
	}
}

func TestPagesKnowThePublicURL(t *testing.T) {
	for address, want := range map[string]string{
		"":                    `<body class="etcdscope" >`,
		"http://a.test/x&y":   `<body data-home="http://a.test/x&amp;y/" class="etcdscope" >`,
		"https://school.test": `<body data-home="https://school.test/" class="etcdscope" data-offline="offline.js">`,
	} {
		public, _ := ParsePublicURL(address) // It is nil for "".
		s, _ := newServer(t, Config{PublicURL: public})
		if got := ask(s, "GET", "/", "").Body.String(); got != want {
			t.Errorf("with the public URL %q the page is %s, want %s", address, got, want)
		}
	}
}

func TestClientAddress(t *testing.T) {
	proxies, err := ParseProxies("10.0.0.0/8, ::1")
	check(t, err)
	for _, c := range []struct{ remote, forwarded, want string }{
		{"192.0.2.1:9", "198.51.100.7", "192.0.2.1"},
		{"10.0.0.1:9", "", "10.0.0.1"},
		{"10.0.0.1:9", "198.51.100.7", "198.51.100.7"},
		{"10.0.0.1:9", "203.0.113.5, 198.51.100.7:4711, 10.0.0.2", "198.51.100.7"},
		{"10.0.0.1:9", "203.0.113.5, nonsense", "10.0.0.1"},
		{"[::ffff:10.0.0.1]:9", "198.51.100.7", "198.51.100.7"},
		{"[::1]:9", "2001:db8:1:2:3::4", "2001:db8:1:2::/64"},
	} {
		r := &http.Request{RemoteAddr: c.remote, Header: http.Header{"X-Forwarded-For": {c.forwarded}}}
		if got := clientAddress(r, proxies); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestRateLimitCountsEachClientBehindAProxy(t *testing.T) {
	proxies, err := ParseProxies("192.0.2.1") // httptest's remote address
	check(t, err)
	s, _ := newServer(t, Config{TrustedProxies: proxies})
	limited := func(client string) bool {
		return ask(s, "POST", "/api/runs", "", "X-Forwarded-For", client).Code == http.StatusTooManyRequests
	}
	n := 0
	for ; !limited("198.51.100.7"); n++ { // A new minute may begin meanwhile.
		if n > 10*requestsPerMinute {
			t.Fatal("one client is never limited")
		}
	}
	if n < 600 || limited("198.51.100.8") {
		t.Errorf("one client was limited after %d requests; another is limited: %v", n, limited("198.51.100.8"))
	}
	if metrics := ask(s, "GET", "/metrics", "").Body.String(); !strings.Contains(metrics,
		`etcdscope_site_requests_total{code="429",method="post"} 1`) {
		t.Errorf("the refusal is not counted in:\n%s", metrics)
	}
}

func TestNoReceiptUntilStored(t *testing.T) {
	s, _ := newServer(t, Config{})
	execute := func(statement string) func() {
		return func() {
			_, err := s.db.Exec(statement)
			check(t, err)
		}
	}
	classtest.Unstored(t, listen(t, s),
		execute("CREATE TRIGGER broken BEFORE UPDATE ON classes BEGIN SELECT RAISE(FAIL, 'disk error'); END"),
		func() {
			for before := s.classes.saveFailures.Load(); s.classes.saveFailures.Load() < before+2; {
				time.Sleep(10 * time.Millisecond)
			}
		},
		execute("DROP TRIGGER broken"))
}

func TestClassesEndAndExpire(t *testing.T) {
	file := filepath.Join(t.TempDir(), "test.db")
	s, closeServer := newServer(t, Config{Database: file})
	for code, age := range map[string]time.Duration{"AAAAA": time.Hour, "CCCCC": class.ResultsKept + time.Hour} {
		r := class.New(time.Now().Add(-age), nil)
		_, err := s.db.Exec("INSERT INTO classes VALUES (?, x'00', ?, ?)", code, r.Save(), r.Ends().Unix())
		check(t, err)
	}
	if r, _, err := s.classes.load(t.Context(), "AAAAA"); r == nil || !r.Over() {
		t.Errorf("a class whose teacher left an hour ago is %+v, want it ended: %v", r, err)
	}
	if r, _, err := s.classes.load(t.Context(), "CCCCC"); r != nil || err != nil {
		t.Errorf("an expired class can be loaded: %v", err)
	}
	closeServer()
	s, _ = newServer(t, Config{Database: file})
	var codes string
	check(t, s.db.QueryRow("SELECT group_concat(code) FROM classes").Scan(&codes))
	if codes != "AAAAA" {
		t.Errorf("the database still has %s", codes)
	}
}

func TestDatabaseLock(t *testing.T) {
	file := filepath.Join(t.TempDir(), "test.db")
	newServer(t, Config{Database: file, ShareDatabase: true})
	newServer(t, Config{Database: file, ShareDatabase: true})
	if _, err := New(t.Context(), Config{Database: file}); !errors.Is(err, ErrInUse) {
		t.Errorf("got %v, want ErrInUse", err)
	}
}

func TestDatabaseIsBounded(t *testing.T) {
	s, _ := newServer(t, Config{})
	var pages, size int64
	check(t, errors.Join(s.db.QueryRow("PRAGMA max_page_count").Scan(&pages),
		s.db.QueryRow("PRAGMA page_size").Scan(&size)))
	if pages*size != 2<<30 || databaseLimits.runsBytes != 1<<30 {
		t.Errorf("the database may grow to %d bytes, and take runs up to %d", pages*size, databaseLimits.runsBytes)
	}
}

func TestTLS(t *testing.T) {
	donor := httptest.NewTLSServer(nil) // It has a certificate for 127.0.0.1 and a client that trusts it.
	defer donor.Close()
	s, _ := newServer(t, Config{})
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	ctx, stop := context.WithCancel(t.Context())
	stopped := make(chan error)
	go func(certificate tls.Certificate) { stopped <- s.Serve(ctx, l, &certificate) }(donor.TLS.Certificates[0])
	home := fmt.Sprintf("https://%s/", l.Addr())
	res, err := donor.Client().Post(home+"api/classes", "", nil)
	check(t, err)
	body, err := io.ReadAll(res.Body)
	check(t, errors.Join(err, res.Body.Close()))
	if !strings.Contains(string(body), home+"c/") {
		t.Errorf("the class's link does not start with %s: %s", home, body)
	}
	stop()
	check(t, <-stopped)
}

func TestOtherSitesMayReadStaticFilesButNotTheAPI(t *testing.T) {
	s, _ := newServer(t, Config{})
	for target, want := range map[string]string{"/": "*", "/healthz": "", "/metrics": "", "/api/runs/abc": ""} {
		w := ask(s, "GET", target, "", "Origin", "https://blog.example")
		if got := w.Header().Get("Access-Control-Allow-Origin"); got != want {
			t.Errorf("%s: Access-Control-Allow-Origin is %q, want %q", target, got, want)
		}
	}
}

func TestTheGuideLearnsTheSitesURL(t *testing.T) {
	hidden := []byte(assets.NeedsHome(assets.Home + "guide/"))
	files := fstest.MapFS{"sitemap.xml": {Data: hidden}, "guide/quorum.html": {Data: hidden}}
	public, err := ParsePublicURL("https://example.org/etcd/")
	check(t, err)
	for want, pages := range map[string]http.Handler{
		"http://example.com/guide/": Pages(files, nil), "https://example.org/etcd/guide/": Pages(files, public),
	} {
		for _, target := range []string{"/sitemap.xml", "/guide/quorum.html", "/guide/quorum"} {
			w := httptest.NewRecorder()
			pages.ServeHTTP(w, httptest.NewRequest("GET", target, nil))
			if w.Body.String() != want {
				t.Errorf("%s is %q, want %q", target, w.Body, want)
			}
		}
	}
}
