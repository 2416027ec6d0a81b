package browser

import (
	"bufio"
	"encoding/csv"
	"encoding/json"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/internal/publish/bundle"
	"github.com/etcdscope/etcdscope/internal/publish/frontend"
	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// startProgram starts `etcdscope serve` and returns what it printed once it was ready, and a function that kills it.
func startProgram(t *testing.T, cmd *exec.Cmd) (printed string, kill func()) {
	t.Helper()
	out, err := cmd.StdoutPipe()
	if err == nil {
		cmd.Stderr = cmd.Stdout
		err = cmd.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	kill = func() { _, _ = cmd.Process.Kill(), cmd.Wait() } // It may have ended already.
	t.Cleanup(kill)
	for lines := bufio.NewScanner(out); !strings.Contains(printed, "Ctrl+C"); printed += lines.Text() + "\n" {
		if !lines.Scan() {
			t.Fatalf("the server ended:\n%s", printed)
		}
	}
	go func() { _, _ = io.Copy(io.Discard, out) }()
	return printed, kill
}

var loopbackAddress = regexp.MustCompile(`127\.0\.0\.1:\d+`)

// school is `etcdscope serve --classroom` behind a proxy that rewrites Host, under a sub-path of school.test. Browsers
// treat that as an insecure origin, as they do a LAN address.
type school struct {
	t                 *testing.T
	args              []string
	home, teacherLink string
	backend           atomic.Pointer[url.URL]
	kill              func()
}

func newSchool(t *testing.T) *school {
	t.Helper()
	program, dir, err := site.Program()
	if err != nil {
		t.Fatal(err)
	}
	s := &school{t: t}
	proxy := httptest.NewServer(&httputil.ReverseProxy{ErrorLog: log.New(io.Discard, "", 0),
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(s.backend.Load())
			r.SetXForwarded()
		}})
	t.Cleanup(proxy.CloseClientConnections)
	s.home = strings.Replace(proxy.URL, "127.0.0.1", "school.test", 1) + "/etcd/"
	s.args = []string{program, "serve", "--classroom", "--listen", "127.0.0.1:0", "--public-url", s.home,
		"--trusted-proxy", "127.0.0.1", "--data", t.TempDir(), "--site", dir}
	s.start()
	return s
}

func (s *school) start() {
	s.t.Helper()
	var printed string
	printed, s.kill = startProgram(s.t, exec.Command(s.args[0], s.args[1:]...))
	s.backend.Store(&url.URL{Scheme: "http", Host: loopbackAddress.FindString(printed)})
	s.teacherLink = regexp.MustCompile(`http\S+&key=\w+`).FindString(printed)
}

func (s *school) studentLink() string {
	return s.home + "c/" + regexp.MustCompile(`class=(\w+)`).FindStringSubmatch(s.teacherLink)[1]
}

// catchDownloads makes the page keep the last file that it saves in window.saved.
const catchDownloads = `{
	const create = URL.createObjectURL;
	URL.createObjectURL = file => create(window.saved = file);
	HTMLAnchorElement.prototype.click = () => {};
}`

func (s *school) open(address string, setting drive.Setting) scope {
	s.t.Helper()
	setting.Before += catchDownloads
	p := scope{chromium.Blank(s.t, setting), s.t}
	p.Expect("/api/classes") // Connections fail while the server is down.
	p.Expect("/embed.html")  // So does a check for a new version.
	p.Go(address)
	p.awaitCluster()
	return p
}

// results downloads the class's results and returns the rows without their header.
func (s scope) results() [][]string {
	s.t.Helper()
	s.ClickText(".class button", "Download results")
	return s.savedRows()
}

// savedRows waits for the page to save a CSV file, and returns the rows without their header.
func (s scope) savedRows() [][]string {
	s.t.Helper()
	s.Wait("the file", "window.saved")
	rows, err := csv.NewReader(strings.NewReader(drive.Eval[string](s.Page, "window.saved.text()"))).ReadAll()
	if err != nil {
		s.t.Fatal(err)
	}
	return rows[1:]
}

// TestServeLosesNothing kills the server in the middle of a question. The student answers and sends a run while it is
// down, and even closes the page before it is back.
func TestServeLosesNothing(t *testing.T) {
	t.Parallel()
	server := newSchool(t)
	teacher := server.open(server.teacherLink, drive.Setting{})
	teacher.See(".class p", "0 students")
	if drive.Eval[bool](teacher.Page, `isSecureContext || location.href.includes('key=')`) {
		t.Fatal("want an insecure origin, and no key in the address bar")
	}
	student := server.open(server.studentLink(), drive.Setting{})
	student.See(".class p", "Following the teacher")
	teacher.command("crash n3")
	teacher.pause()
	student.becomes("n3", "down")
	teacher.asks("Which side can write?", "left", "right")
	student.See(".class h2", "Which side can write?")
	teacher.Gone(".class .delivery", "Sending")

	server.kill()
	student.See(".class p", "Lost the connection to the class")
	student.ClickText(".class .options button", "right")
	student.See(".class .delivery", "Your answer is queued")
	student.command("crash n1")
	student.ClickText(".class button", "Send my run")
	student.Type("dialog[open] [name=name]", "=1+1")
	student.ClickText("dialog[open] button", "Send my run")
	student.See(".class .delivery", "Your run is queued")
	student.See(".class .delivery", "Your answer is queued")
	student.Go("about:blank")
	teacher.command("crash n2")
	teacher.pause()

	server.start()
	student = server.open(server.studentLink(), drive.Setting{Beside: student.Page})
	student.See(".class .delivery", "The teacher has your run")
	student.See(".class .delivery", "Your answer is counted")
	student.becomes("n2", "down")
	teacher.See(".class", "1 of 1 have answered")

	teacher.ClickText(".class button", "Code")
	teacher.ClickText("dialog[open] button", "End the class")
	teacher.See("dialog[open] h2", "End the class?")
	teacher.ClickText("dialog[open] button", "Cancel")
	teacher.ClickText(".class button", "Code")
	teacher.ClickText("dialog[open] button", "End the class")
	teacher.ClickText("dialog[open] button.primary", "End the class")
	student.See(".class p", "The class has ended")
	teacher.See(".class p", "ended")

	// The results are also there on another device, after another crash.
	link := server.teacherLink
	server.kill()
	server.start()
	for _, p := range []scope{teacher, server.open(link, drive.Setting{Phone: true})} {
		rows := p.results()
		if len(rows) != 3 ||
			!slices.Equal(rows[1][:6], []string{"question", "", "Which side can write?", "right", "1", ""}) ||
			rows[2][1] != "'=1+1" || !strings.HasPrefix(rows[2][9], server.home+"#v=1") ||
			!strings.Contains(rows[2][9], "crash+n1") {
			t.Errorf("the results are %q", rows)
		}
	}

	teacher.navigate("#class")
	teacher.ClickText("dialog[open] button", "Forget")
	teacher.ClickText("dialog[open] button.primary", "Forget")
	teacher.Reload()
	teacher.awaitCluster()
	if drive.Eval[bool](teacher.Page, `JSON.stringify([localStorage, sessionStorage]).includes('teacher')`) {
		t.Error("the browser still has the teacher's key")
	}
}

// TestServeTeacherReturns has the teacher come back in a new tab and on another device. Neither may replace the run
// that the class is looking at.
func TestServeTeacherReturns(t *testing.T) {
	t.Parallel()
	server := newSchool(t)
	first := server.open(server.home+five, drive.Setting{})
	first.navigate("#class")
	first.ClickText("dialog[open] button", "Open a class")
	first.See("dialog[open] svg.qr", "")
	const link = `document.querySelector('dialog[open] .linkbox input').value`
	studentLink := drive.Eval[string](first.Page, link)
	first.ClickText("dialog[open] button", "Teacher link")
	teacherLink := drive.Eval[string](first.Page, link)
	first.ClickText("dialog[open] button", "Done")
	student := server.open(studentLink, drive.Setting{Phone: true})
	first.command("crash n5")
	first.pause()
	student.becomes("n5", "down")
	first.Go("about:blank")

	second := server.open(server.home, drive.Setting{Beside: first.Page})
	second.ClickText(".class button", "Return to the class")
	second.See(".class button", "Ask a question")
	second.Go("about:blank")
	third := server.open(studentLink, drive.Setting{Beside: first.Page})
	third.See(".class button", "Ask a question")

	other := server.open(teacherLink+"X", drive.Setting{})
	other.See(".class p", "This teacher link is not valid")
	other.Go("about:blank")
	other.Go(teacherLink)
	other.See(".class p", "1 student")
	other.same(student)
	other.command("crash n4")
	other.pause()
	student.becomes("n4", "down")
	student.becomes("n5", "down")

	// The device that was used last leads, and the other one follows it.
	third.becomes("n4", "down")
	third.command("crash n3")
	third.pause()
	other.becomes("n3", "down")

	// A server without the class does not make the browser forget the key: a backup may bring the class back.
	server.kill()
	server.args = append(server.args, "--data", t.TempDir())
	server.start()
	other.See(".class p", "There is no class")
	other.navigate("#class")
	other.See("dialog[open] li", "Return to the class")
}

// TestServeLinksUseThePublicURL opens the page by the server's own address, as its operator might.
func TestServeLinksUseThePublicURL(t *testing.T) {
	t.Parallel()
	server := newSchool(t)
	for _, home := range []string{server.backend.Load().String() + "/", server.home} {
		p := server.open(home+three, drive.Setting{})
		p.Click(".run-controls [data-a=share]")
		p.ClickText("#dlg-share summary", "Short link")
		p.Click("[data-a=shorten]")
		p.Wait("a short link", `/\/r\/[\w-]{16}$/.test(document.getElementById('share-short')?.value)`)
		texts := drive.Eval[[]string](p.Page, `[...document.querySelectorAll('#dlg-share :is(input, textarea)')]
			.map(e => e.value).filter(text => text.includes('http'))`)
		for _, text := range texts {
			if !strings.Contains(text, server.home) || strings.Contains(text, "127.0.0.1") {
				t.Errorf("opened at %s, the page offers %s", home, text)
			}
		}
		short := drive.Eval[string](p.Page, `document.getElementById('share-short').value`)
		p.Press(kb.Escape)
		p.Expect("favicon")
		p.Go(short)
		p.Wait("the shared run", `location.pathname === '/etcd/' && document.querySelector('[data-m=n3]')`)
	}
}

// TestClassResultsHoldNoFormula checks the CSV module on its own.
func TestClassResultsHoldNoFormula(t *testing.T) {
	t.Parallel()
	sources := httptest.NewServer(http.FileServer(http.Dir("../../static"))) // The site has it only in a bundle.
	t.Cleanup(sources.Close)
	p := chromium.Open(t, sources.URL+"/class/results.js", drive.Setting{})
	p.Expect("favicon")
	constants, err := json.Marshal(frontend.ClassConstants())
	if err != nil {
		t.Fatal(err)
	}
	drive.Eval[any](p, "window.CLASS_CONSTANTS = "+string(constants))

	text := drive.Eval[string](p, `import(location.href).then(({ resultsCSV }) => resultsCSV(
		[{ question: { text: '=A1', options: ['+1', 'a "b", c'], right: 1 }, counts: [2, 0] }],
		[...['-2', '@SUM(A1)', ' =A1', '\t=A1', 'x;=A1', 'x\n=A1', '＝A1', 'Đức'].map(name => ({ name, link: '=A1' })),
			{ name: 'quiz', link: '#results=01/11/S1,G1:3' }], 'http://h/', '# key\nwrong right\nwrong right\n'))`)
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(text, "\uFEFF"))).ReadAll()
	if err != nil || len(rows) != 12 {
		t.Fatalf("%d rows, %v: %s", len(rows), err, text)
	}
	formula := regexp.MustCompile(`(^|[;\t\r\n])\s*[=+\-@＝]`)
	for _, row := range rows {
		if i := slices.IndexFunc(row, formula.MatchString); i >= 0 {
			t.Errorf("%q could be read as a formula", row[i])
		}
	}
	if !slices.Equal(rows[2][3:6], []string{`a "b", c`, "0", "yes"}) || rows[10][1] != "Đức" ||
		!slices.Equal(rows[11][6:9], []string{"1", "2", "S1 G1:3"}) {
		t.Errorf("the rows are %q", rows)
	}
}

// TestHostThatRedirectsPages serves the site as Cloudflare does, which redirects /embed.html to /embed.
func TestHostThatRedirectsPages(t *testing.T) {
	t.Parallel()
	dir, err := site.Published()
	if err != nil {
		t.Fatal(err)
	}
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/embed.html" {
			http.Redirect(w, r, "/embed?"+r.URL.RawQuery, http.StatusTemporaryRedirect)
			return
		}
		if r.URL.Path == "/embed" {
			r.URL.Path += ".html"
		}
		http.FileServer(http.Dir(dir)).ServeHTTP(w, r) // It redirects /index.html to /.
	}))
	defer host.Close()
	s := scope{chromium.Open(t, host.URL+"/", drive.Setting{}), t}
	s.Wait("the service worker", "navigator.serviceWorker.ready.then(r => r.active.state === 'activated')")
	s.goOffline(host)
	for _, page := range []string{"/embed.html?controls=basic", "/embed", "/index.html"} {
		s.Go(host.URL + page)
		s.awaitCluster()
	}
}

// TestPlainHostHasAPolicy checks the meta element, since this host sends no headers.
func TestPlainHostHasAPolicy(t *testing.T) {
	t.Parallel()
	dir, err := site.Published()
	if err != nil {
		t.Fatal(err)
	}
	host := httptest.NewServer(http.FileServer(http.Dir(dir)))
	defer host.Close()
	s := scope{chromium.Open(t, host.URL+"/embed.html", drive.Setting{}), t}
	s.Expect("inline script")
	s.awaitCluster()
	if drive.Eval[bool](s.Page, `(document.head.append(Object.assign(document.createElement('script'),
		{ text: 'window.injected = true' })), Boolean(window.injected))`) {
		t.Error("an inline script ran")
	}
}

func TestPageOpenedAsAFile(t *testing.T) {
	t.Parallel()
	dir, err := site.Published()
	if err != nil {
		t.Fatal(err)
	}
	p := chromium.Open(t, "file://"+filepath.ToSlash(dir)+"/index.html", drive.Setting{})
	p.Expect("file://") // The browser logs each module that it refuses to load.
	p.See("#fatal-text", "etcdscope serve")
}

// TestHeadersFileFitsCloudflare checks the real site against Cloudflare's limits, including the engine's size.
func TestHeadersFileFitsCloudflare(t *testing.T) {
	t.Parallel()
	dir, err := site.Published()
	if err != nil {
		t.Fatal(err)
	}
	workerServed, err := bundle.WorkerServed("../..")
	if err != nil {
		t.Fatal(err)
	}
	if err := bundle.CheckCloudflare(os.DirFS(dir), workerServed, t.Output()); err != nil {
		t.Error(err)
	}
}
