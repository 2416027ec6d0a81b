package drive

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/etcdscope/etcdscope/internal/testkit/ports"
)

// webKit is WebKitGTK, which is Safari's engine. Its driver speaks classic WebDriver (https://w3.org/TR/webdriver2) and
// holds one session, so each profile has a driver, a browser and a virtual display of its own.
type webKit struct {
	ctx    context.Context
	driver string
}

func startWebKit(ctx context.Context, driver string) (engine, error) { return webKit{ctx, driver}, nil }

// Close has nothing to do: a profile ends with its first tab.
func (webKit) Close() {}

func (w webKit) open(s Setting, complain func(string)) (tab, error) {
	if s.ReducedMotion || s.ForcedColors || s.size().Zoom != 1 {
		return nil, errors.New("WebKit's driver cannot emulate reduced motion, forced colors or zoom")
	}
	t := &webKitTab{before: s.Before, guest: s.Beside != nil}
	var err error
	if t.guest {
		t.session = s.Beside.tab.(*webKitTab).session
		var made struct{ Handle string }
		err = t.session.call("POST", "/window/new", object{"type": "window"}, &made)
		t.window = made.Handle
	} else {
		t.session = &webKitSession{}
		err = t.session.start(w, s.Dark, complain)
		if err == nil {
			err = t.session.call("GET", "/window", nil, &t.window)
		}
	}
	if err == nil {
		err = t.resize(s.size())
	}
	if err != nil {
		t.close()
	}
	return t, err
}

// webKitSession is one profile.
type webKitSession struct {
	url, display, home string
	proxy              *injectingProxy
	processes          []*exec.Cmd

	mu      sync.Mutex // held from choosing a window to the end of the command for it
	current string     // the chosen window
}

func (s *webKitSession) start(w webKit, dark bool, complain func(string)) (err error) {
	s.proxy = startInjectingProxy(complain)
	s.home, err = os.MkdirTemp("", "etcdscope-webkit-")
	if err != nil {
		return err
	}
	display, err := s.run(exec.CommandContext(w.ctx, "Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0",
		"2600x1600x24"))
	if err != nil {
		return err
	}
	if !display.Scan() {
		return errors.New("the virtual display did not start")
	}
	s.display = ":" + display.Text()

	port := ports.Port()
	driver := exec.CommandContext(w.ctx, w.driver, "--host=127.0.0.1", "--port="+port)
	driver.Env = append(os.Environ(), "DISPLAY="+s.display, "GDK_BACKEND=x11", "HOME="+s.home, "NO_AT_BRIDGE=1",
		"WEBKIT_DISABLE_DMABUF_RENDERER=1", "LIBGL_ALWAYS_SOFTWARE=1", "GSETTINGS_BACKEND=memory")
	if dark {
		driver.Env = append(driver.Env, "GTK_THEME=Adwaita:dark")
	}
	if os.Geteuid() == 0 { // The sandbox does not start as root.
		driver.Env = append(driver.Env, "WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS=1")
	}
	console, err := s.run(driver)
	if err != nil {
		return err
	}
	go func() {
		for console.Scan() {
			if line := console.Text(); isConsoleError(line) {
				complain("console: " + line)
			}
		}
	}()
	return s.connect("http://127.0.0.1:" + port)
}

// isConsoleError reads a line such as "a.js:1:2: CONSOLE JS ERROR TypeError: …". The proxy reports failed requests.
func isConsoleError(line string) bool {
	_, message, _ := strings.Cut(line, "CONSOLE ")
	for _, level := range []string{"ERROR", "JS ERROR", "SECURITY ERROR", "LOG panic:", "LOG fatal error:"} {
		if strings.HasPrefix(message, level) {
			return true
		}
	}
	return false
}

// run starts a program that lives as long as the session, and returns its output.
func (s *webKitSession) run(cmd *exec.Cmd) (*bufio.Scanner, error) {
	out, err := cmd.StdoutPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return nil, err
	}
	s.processes = append(s.processes, cmd)
	return bufio.NewScanner(out), nil
}

// connect waits for the driver to listen, and has it start the browser.
func (s *webKitSession) connect(driver string) error {
	s.url = driver
	for end := time.Now().Add(patience); s.call("GET", "/status", nil, nil) != nil; time.Sleep(idleStep) {
		if time.Now().After(end) {
			return errors.New("the driver does not answer")
		}
	}
	var made struct{ SessionID string }
	err := s.call("POST", "/session", object{"capabilities": object{"alwaysMatch": object{
		"proxy":    object{"proxyType": "manual", "httpProxy": s.proxy.Listener.Addr().String()},
		"timeouts": object{"script": nil}, // The browser would count it on the test's clock.
		"webkitgtk:browserOptions": object{
			"args": []string{"--automation", "--enable-write-console-messages-to-stdout=true"}},
	}}}, &made)
	s.url += "/session/" + made.SessionID
	return err
}

func (s *webKitSession) stop() {
	_ = s.call("DELETE", "", nil, nil) // It may never have started.
	for i := range s.processes {
		cmd := s.processes[len(s.processes)-1-i]
		_ = cmd.Process.Signal(syscall.SIGTERM) // Xvfb then removes its lock file.
		_ = cmd.Wait()
	}
	s.proxy.Close()
	_ = os.RemoveAll(s.home)
}

func (s *webKitSession) call(method, path string, body object, result any) error {
	return s.callWithin(2*patience, method, path, body, result)
}

func (s *webKitSession) callWithin(limit time.Duration, method, path string, body object, result any) error {
	var payload io.Reader
	if body != nil {
		data, err := json.Marshal(body)
		if err != nil {
			return err
		}
		payload = bytes.NewReader(data)
	}
	request, err := http.NewRequest(method, s.url+path, payload)
	if err != nil {
		return err
	}
	response, err := (&http.Client{Timeout: limit}).Do(request)
	if err != nil {
		return err
	}
	defer func() { _ = response.Body.Close() }()
	var answer struct{ Value json.RawMessage }
	switch err := json.NewDecoder(response.Body).Decode(&answer); {
	case err != nil:
		return err
	case response.StatusCode != http.StatusOK && bytes.Contains(answer.Value, []byte("unload")):
		return errLeft
	case response.StatusCode != http.StatusOK:
		return fmt.Errorf("%s %s: %s", method, path, answer.Value)
	case result != nil:
		return json.Unmarshal(answer.Value, result)
	}
	return nil
}
