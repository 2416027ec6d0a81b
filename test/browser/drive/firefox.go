package drive

import (
	"bufio"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// firefox is asked by WebDriver BiDi (https://w3c.github.io/webdriver-bidi). What a person prefers is fixed when it
// starts, so there is one process for each Setting that differs in it.
type firefox struct {
	ctx  context.Context
	path string

	mu      sync.Mutex
	running map[string]*firefoxProcess // by their preferences
}

type firefoxProcess struct {
	*bidi
	cmd     *exec.Cmd
	profile string
}

func startFirefox(ctx context.Context, path string) (engine, error) {
	f := &firefox{ctx: ctx, path: path, running: map[string]*firefoxProcess{}}
	_, err := f.process(Setting{})
	return f, err
}

// preferences is the text of a profile's user.js.
func preferences(s Setting) string {
	set := map[string]int{"layout.css.prefers-color-scheme.content-override": 1, "ui.prefersReducedMotion": 0}
	if s.Dark {
		set["layout.css.prefers-color-scheme.content-override"] = 0
	}
	if s.ReducedMotion {
		set["ui.prefersReducedMotion"] = 1
	}
	if s.ForcedColors {
		set["browser.display.document_color_use"] = 2 // always the person's
	}
	if s.Phone {
		set["dom.w3c_touch_events.enabled"] = 1
		set["ui.primaryPointerCapabilities"] = 1 // coarse, and cannot hover
		set["ui.allPointerCapabilities"] = 1
	}
	var b strings.Builder
	fmt.Fprintf(&b, "user_pref(\"network.dns.localDomains\", %q);\n", InsecureHost)
	for _, name := range []string{"layout.css.prefers-color-scheme.content-override", "ui.prefersReducedMotion",
		"browser.display.document_color_use", "dom.w3c_touch_events.enabled", "ui.primaryPointerCapabilities",
		"ui.allPointerCapabilities"} {
		if value, ok := set[name]; ok {
			fmt.Fprintf(&b, "user_pref(%q, %d);\n", name, value)
		}
	}
	return b.String()
}

func (f *firefox) process(s Setting) (*firefoxProcess, error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	prefs := preferences(s)
	if p := f.running[prefs]; p != nil {
		return p, nil
	}
	profile, err := os.MkdirTemp("", "etcdscope-firefox-")
	if err != nil {
		return nil, err
	}
	p := &firefoxProcess{profile: profile}
	if err = os.WriteFile(filepath.Join(profile, "user.js"), []byte(prefs), 0o600); err == nil {
		err = p.start(f.ctx, f.path)
	}
	if err != nil {
		p.stop()
		return nil, err
	}
	f.running[prefs] = p
	return p, nil
}

func (p *firefoxProcess) start(ctx context.Context, path string) error {
	p.cmd = exec.CommandContext(ctx, path, "--headless", "--no-remote", "--remote-debugging-port", "0",
		"--profile", p.profile)
	out, err := p.cmd.StderrPipe()
	if err != nil {
		return err
	}
	if err := p.cmd.Start(); err != nil {
		return err
	}
	said := ""
	for lines := bufio.NewScanner(out); lines.Scan(); said += lines.Text() + "\n" {
		_, address, found := strings.Cut(lines.Text(), "WebDriver BiDi listening on ")
		if !found {
			continue
		}
		go func() {
			for lines.Scan() { // or the pipe is full one day, and Firefox waits
			}
		}()
		if p.bidi, err = dial(ctx, address+"/session"); err != nil {
			return err
		}
		var session struct{}
		if err := p.call("session.new", object{"capabilities": object{"alwaysMatch": object{
			"unhandledPromptBehavior": object{"default": "dismiss"}}}}, &session); err != nil {
			return err
		}
		return p.call("session.subscribe", object{"events": []string{"log.entryAdded", "network.responseCompleted",
			"network.fetchError", "browsingContext.navigationCommitted",
			"input.fileDialogOpened"}}, &session)
	}
	return errors.New("it ended: " + said)
}

func (p *firefoxProcess) stop() {
	if p.cmd != nil && p.cmd.Process != nil {
		_ = p.cmd.Process.Kill() // it may have ended by itself
		_ = p.cmd.Wait()
	}
	_ = os.RemoveAll(p.profile) // what is left is in the folder for temporary files
}

func (f *firefox) Close() {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range f.running {
		p.stop()
	}
}

func (f *firefox) open(s Setting, complain func(string)) (tab, error) {
	p, err := f.process(s)
	if err != nil {
		return nil, err
	}
	var user struct{ UserContext string }
	if s.Beside != nil {
		other := s.Beside.tab.(*firefoxTab)
		p, user.UserContext = other.process, other.user
	} else if err := p.call("browser.createUserContext", object{}, &user); err != nil {
		return nil, err
	}
	t := &firefoxTab{process: p, user: user.UserContext, guest: s.Beside != nil}
	var made struct{ Context string }
	// A window of its own: a tab behind another has no animation frames.
	err = p.call("browsingContext.create", object{"type": "window", "userContext": t.user}, &made)
	if err != nil {
		return nil, err
	}
	t.context = made.Context
	p.watch(t.context, complain)
	size, ratio := object{"width": s.size().W, "height": s.size().H}, s.size().Zoom
	if s.Phone {
		ratio = 3
	}
	err = t.do("browsingContext.setViewport", object{"viewport": size, "devicePixelRatio": ratio})
	if err == nil && s.Before != "" {
		err = p.call("script.addPreloadScript", object{"contexts": []string{t.context},
			"functionDeclaration": "() => {" + s.Before + "}"}, &struct{}{})
	}
	return t, err
}

type firefoxTab struct {
	process *firefoxProcess
	user    string // its profile
	guest   bool   // the profile is another tab's
	context string
}

func (t *firefoxTab) close() {
	// The browser may be gone already, and with it the tab.
	if t.guest {
		_ = t.process.call("browsingContext.close", object{"context": t.context}, &struct{}{})
	} else {
		_ = t.process.call("browser.removeUserContext", object{"userContext": t.user}, &struct{}{})
	}
	t.process.watch(t.context, nil)
}

func (t *firefoxTab) do(method string, params object) error {
	params["context"] = t.context
	return t.process.call(method, params, &struct{}{})
}

func (t *firefoxTab) load(url string) error {
	if url == "" {
		return t.do("browsingContext.reload", object{"wait": "complete"})
	}
	return t.do("browsingContext.navigate", object{"url": url, "wait": "complete"})
}

func (t *firefoxTab) eval(script string, limit time.Duration) ([]byte, error) {
	return t.evalIn(t.context, script, limit)
}

func (t *firefoxTab) frame(script string, limit time.Duration) ([]byte, error) {
	var tree struct {
		Contexts []struct{ Children []struct{ Context string } }
	}
	err := t.process.call("browsingContext.getTree", object{"root": t.context}, &tree)
	if err != nil || len(tree.Contexts[0].Children) == 0 {
		return nil, err
	}
	return t.evalIn(tree.Contexts[0].Children[0].Context, script, limit)
}

func (t *firefoxTab) evalIn(document, script string, limit time.Duration) ([]byte, error) {
	var answer struct {
		Type             string
		Result           struct{ Value string }
		ExceptionDetails struct{ Text string }
	}
	params := object{"target": object{"context": document}, "awaitPromise": true,
		"expression": "(async () => JSON.stringify(await (" + script + ")) ?? 'null')()"}
	err := t.process.callWithin(limit, document, "script.evaluate", params, &answer)
	if err == nil && answer.Type == "exception" {
		err = errors.New(answer.ExceptionDetails.Text)
	}
	if err != nil {
		return nil, err
	}
	return []byte(answer.Result.Value), nil
}

// act carries out the actions of one device, and of the keyboard that is held meanwhile.
func (t *firefoxTab) act(sources ...object) error {
	return t.do("input.performActions", object{"actions": sources})
}

func (t *firefoxTab) mouse(moves []motion) error { return t.act(mouseActions(moves)) }

func (t *firefoxTab) wheel(at Point, by float64, ctrl bool) error {
	return t.act(wheelActions(at, by, ctrl)...)
}

func (t *firefoxTab) key(r rune, held kb.Modifier) error { return t.act(keyActions(r, held)) }

func (t *firefoxTab) drop(at Point, file string) error { return dropByScript(t, at, file) }

func (t *firefoxTab) fingers(frames [][]Point, rest func()) error {
	var sources, lifts []object
	for k := range frames[0] {
		var actions []object
		for i, frame := range frames {
			if actions = append(actions, moveTo(frame[k])); i == 0 {
				actions = append(actions, object{"type": "pointerDown", "button": 0})
			}
		}
		name, lift := fmt.Sprint("finger ", k), object{"type": "pointerUp", "button": 0}
		if rest == nil {
			actions = append(actions, lift) // at once: a finger that rests for half a second has not tapped
		}
		sources = append(sources, pointer(name, "touch", actions))
		lifts = append(lifts, pointer(name, "touch", []object{lift}))
	}
	if err := t.act(sources...); err != nil || rest == nil {
		return err
	}
	rest()
	return t.act(lifts...)
}

func (t *firefoxTab) choose(file string, click func()) error {
	opened := make(chan any, 1)
	t.process.onChooser(t.context, func(element any) { opened <- element })
	defer t.process.onChooser(t.context, nil)
	click()
	select {
	case element := <-opened:
		return t.do("input.setFiles", object{"element": element, "files": []string{file}})
	case <-time.After(patience):
		return errors.New("no file chooser was opened")
	}
}

func (t *firefoxTab) picture() ([]byte, error) {
	var shot struct{ Data string }
	if err := t.process.call("browsingContext.captureScreenshot", object{"context": t.context}, &shot); err != nil {
		return nil, err
	}
	return base64.StdEncoding.DecodeString(shot.Data)
}

// entry is what the events that are subscribed to have in common with each other.
type entry struct {
	Level, Text string
	ErrorText   string
	Context     string
	Element     any
	Source      struct{ Context string }
	Request     struct{ URL string }
	Response    struct{ Status int }
}

// complaint is what there is to complain of in an event, and in which tab; empty: nothing.
func (e *entry) complaint(method string) (tab, text string) {
	switch {
	case strings.Contains(e.Text, "status=2152398850"): // NS_BINDING_ABORTED: the page was left while a font loaded.
	case method == "log.entryAdded" && (e.Level == "error" || panicked(e.Text)):
		return e.Source.Context, "console: " + e.Text
	case method == "network.fetchError" && e.ErrorText != "NS_BINDING_ABORTED": // the page gave it up itself
		return e.Context, "network: " + e.ErrorText + " " + e.Request.URL
	case method == "network.responseCompleted" && e.Response.Status >= 400:
		return e.Context, fmt.Sprintf("network: status %d %s", e.Response.Status, e.Request.URL)
	}
	return "", ""
}
