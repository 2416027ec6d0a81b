package browser

import (
	"bufio"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/etcdscope/etcdscope/internal/build"
	"github.com/etcdscope/etcdscope/test/browser/drive"
)

// openClass opens a class for the windows of this browser, and returns the teacher's page and the address of the class.
func openClass(t *testing.T) (teacher scope, address string) {
	t.Helper()
	teacher = led(t, three)
	teacher.Expect("/api/classes") // this server knows none
	teacher.Click("[data-a=class]")
	teacher.ClickText("dialog[open] button", "Open a class")
	teacher.See("dialog[open] .code", "")
	address = drive.Eval[string](teacher.Page, `document.querySelector('dialog[open] .linkbox input').value`)
	if !regexp.MustCompile(`#class=[A-Z0-9]{5}$`).MatchString(address) {
		t.Fatalf("the class has the address %s", address)
	}
	teacher.ClickText("dialog[open] button", "Done")
	return teacher, address
}

// joins opens the address in another window, and waits until it shows the teacher's run.
func (s scope) joins(address string, setting drive.Setting) scope {
	s.t.Helper()
	setting.Beside = s.Page
	student := scope{chromium.Open(s.t, address, setting), s.t}
	student.See(".class p", "Following the teacher")
	student.same(s)
	return student
}

// same waits until a page shows what another one does, which stands still.
func (s scope) same(other scope) {
	s.t.Helper()
	const shown = `document.querySelector('#transport .time').textContent + document.getElementById('summary').textContent`
	want := drive.Eval[string](other.Page, shown)
	s.Wait("the same picture as the other page has", fmt.Sprintf(`(%s) === %q`, shown, want))
}

// asks puts a question to the class.
func (s scope) asks(question string, options ...string) {
	s.t.Helper()
	s.ClickText(".class button", "Ask a question")
	s.Type("dialog[open] [name=text]", question)
	for i, option := range options {
		s.Type(fmt.Sprintf("dialog[open] .row:nth-of-type(%d) [name=option]", i+1), option)
	}
	s.ClickText("dialog[open] button", "Ask everybody")
}

// TestAClass is a lesson: a student follows, explores, comes back and sends a run; everybody is asked a question, and
// the teacher's page is reloaded.
func TestAClass(t *testing.T) {
	t.Parallel()
	teacher, address := openClass(t)
	student := teacher.joins(address, drive.Setting{})
	teacher.See(".class p", "1 student")
	teacher.command("put /mine 1")
	teacher.happened("acknowledged")
	student.same(teacher)
	student.Click("header [data-a=drawer]") // a look at the lessons is no act of their own
	student.ClickText("#drawer button", "Close the lessons")
	student.Gone("#drawer", "")
	student.See(".class p", "Following the teacher")

	teacher.asks("Which side can write?", "left", "right")
	student.See(".class h2", "Which side can write?")
	student.Press("2")
	student.See(".class [aria-pressed=true]", "right")
	teacher.See(".class", "1 of 1 have answered")
	if student.Sees(".class", "1 of 1") {
		t.Error("the student sees the answers before they are shown")
	}
	teacher.ClickText(".class button", "Show the answers")
	student.See(".class .share", "1 of 1")
	teacher.ClickText(".class button", "Take the question away")
	student.Gone(".class h2", "")

	student.command("crash n1")
	student.See(".class p", "You are on your own")
	student.ClickText(".class button", "Send my run")
	student.Type("dialog[open] [name=name]", "Ann")
	student.ClickText("dialog[open] button", "Send my run")
	teacher.ClickText(".class button", "Students’ runs (1)")
	teacher.See("dialog[open] li", "Ann")
	teacher.ClickText("dialog[open] button", "Done")
	student.ClickText(".class button", "Back to the class")
	student.See(".class p", "Following the teacher")
	student.same(teacher)

	teacher.Reload()
	teacher.See(".class p", "1 student")
	teacher.See(".class button", "Students’ runs (1)")
	teacher.awaitCluster()
	teacher.command("crash n2")
	teacher.becomes("n2", "down")
	teacher.pause()
	student.same(teacher)
	if code := address[strings.Index(address, "=")+1:]; !teacher.Sees(".class p", code) {
		t.Errorf("after a reload the class is another than %s", code)
	}
	teacher.ClickText(".class button", "Code")
	teacher.ClickText("dialog[open] button", "End the class")
	student.See(".class p", "The class is over")
}

// TestPresenting shows the run on a projector: a clicker's keys move through it, and nothing of what comes is seen.
func TestPresenting(t *testing.T) {
	t.Parallel()
	s := led(t, three)
	s.command("put /mine 1")
	s.happened("acknowledged")
	s.Click("[data-a=class]")
	s.ClickText("dialog[open] button", "Present")
	s.See(".keys-now", "next mark")
	for _, hidden := range []string{"#timeline", "#events", "#panel", "#tools"} {
		if drive.Eval[bool](s.Page, fmt.Sprintf(`document.querySelector(%q).checkVisibility()`, hidden)) {
			t.Errorf("%s is seen on the projector", hidden)
		}
	}
	end := s.now()
	s.Press(kb.PageUp)
	s.Wait("the mark before", fmt.Sprintf(`parseFloat(document.querySelector('.time').textContent) * 1000 < %d`, end))
	s.Press(kb.Escape)
	s.See("#timeline", "")
	s.Gone(".keys-now", "")
}

// classServer is a development server, on the same address each time that it is started.
type classServer struct {
	t             *testing.T
	program, addr string
	process       *exec.Cmd
}

func newClassServer(t *testing.T) *classServer {
	t.Helper()
	root, err := build.FindRoot(".")
	if err != nil {
		t.Fatal(err)
	}
	s := &classServer{t: t, program: filepath.Join(t.TempDir(), "devserver")}
	make := exec.Command("go", "build", "-o", s.program, ".")
	make.Dir = filepath.Join(root, "cmd", "devserver")
	if out, err := make.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s.addr = free.Addr().String()
	free.Close()
	t.Cleanup(s.stop)
	return s
}

func (s *classServer) start() {
	s.t.Helper()
	s.process = exec.Command(s.program, "-addr", s.addr, "-no-watch", "-build=false", "-runs",
		filepath.Join(filepath.Dir(s.program), "runs.db"))
	out, err := s.process.StdoutPipe()
	if err == nil {
		err = s.process.Start()
	}
	if err != nil {
		s.t.Fatal(err)
	}
	if _, err := bufio.NewReader(out).ReadString('\n'); err != nil { // it says where it is
		s.t.Fatal(err)
	}
}

func (s *classServer) stop() {
	if s.process != nil {
		_ = s.process.Process.Signal(os.Interrupt) // it may have ended
		_ = s.process.Wait()
		s.process = nil
	}
}

// TestAClassThroughAServer has the teacher and a student in different browsers, and restarts the server between them.
func TestAClassThroughAServer(t *testing.T) {
	t.Parallel()
	server := newClassServer(t)
	server.start()
	to := func(address string) http.Handler {
		target, err := url.Parse(address)
		if err != nil {
			t.Fatal(err)
		}
		return &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(target)
			r.Out.Host = r.In.Host // where the page comes from
		}}
	}
	mux := http.NewServeMux()
	mux.Handle("/", to(site.URL))
	mux.Handle("/api/", to("http://"+server.addr))
	front := httptest.NewServer(mux)
	t.Cleanup(front.CloseClientConnections)

	teacher := scope{chromium.Open(t, front.URL+"/"+three, drive.Setting{}), t}
	teacher.awaitCluster()
	teacher.Click("[data-a=share]") // the same server keeps runs
	teacher.ClickText("#dlg-share summary", "Short link")
	teacher.Click("[data-a=shorten]")
	teacher.Wait("a short link", `/\/r\/[\w-]{16}$/.test(document.getElementById('share-short')?.value)`)
	teacher.Press(kb.Escape)
	teacher.Click("[data-a=class]")
	teacher.ClickText("dialog[open] button", "Open a class")
	teacher.See("dialog[open] svg.qr", "")
	code := teacher.Text("dialog[open] .code")
	teacher.ClickText("dialog[open] button", "Done")
	student := scope{chromium.Open(t, front.URL+"/#class="+code, drive.Setting{}), t}
	for _, p := range []scope{teacher, student} {
		p.Expect("/api/classes") // while there is no server
	}
	student.See(".class p", "Following the teacher")
	teacher.play()
	teacher.pause()
	student.same(teacher)

	server.stop()
	student.See(".class p", "The connection to the class is lost")
	teacher.See(".class p", "The connection to the class is lost")
	teacher.command("crash n1")
	server.start()
	student.See(".class p", "Following the teacher")
	teacher.See(".class p", "1 student")
	teacher.pause()
	student.becomes("n1", "down")
	student.same(teacher)

	stranger := scope{chromium.Open(t, front.URL+"/#class=AAAAA", drive.Setting{}), t}
	stranger.See(".class p", "There is no class")
}
