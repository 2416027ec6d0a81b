package drive

import (
	"errors"
	"fmt"
	"os/exec"
	"time"

	"github.com/chromedp/chromedp/kb"
)

// webKitTab is a window of a webKitSession.
type webKitTab struct {
	session *webKitSession
	window  string
	before  string // runs first in each document
	guest   bool   // the session is another tab's
}

func (t *webKitTab) close() {
	if t.guest {
		_ = t.do(2*patience, "DELETE", "/window", nil, nil) // The browser may be gone already.
	} else {
		t.session.stop()
	}
}

// do sends a command to this window.
func (t *webKitTab) do(limit time.Duration, method, path string, body object, result any) error {
	s := t.session
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current != t.window {
		if err := s.call("POST", "/window", object{"handle": t.window}, nil); err != nil {
			return err
		}
		s.current = t.window
		s.proxy.script.Store(t.before)
	}
	return s.callWithin(limit, method, path, body, result)
}

func (t *webKitTab) post(path string, body object) error {
	return t.do(2*patience, "POST", path, body, nil)
}

// resize gives the page a size. WebDriver sizes the window, whose toolbar adds height and is at least 447 px wide.
func (t *webKitTab) resize(size Size) error {
	var toolbar int64
	err := t.do(patience, "POST", "/execute/sync", object{"script": "return outerHeight - innerHeight", "args": []any{}},
		&toolbar)
	if err != nil {
		return err
	}
	return t.post("/window/rect", object{"x": 0, "y": 0, "width": size.W, "height": size.H + toolbar})
}

func (t *webKitTab) load(url string) error {
	if url == "" {
		return t.post("/refresh", object{})
	}
	return t.post("/url", object{"url": url})
}

func (t *webKitTab) eval(script string, limit time.Duration) ([]byte, error) {
	var answer struct{ JSON, Error string }
	err := t.do(limit, "POST", "/execute/async", object{"args": []any{}, "script": "(async () => ({ json: " +
		"JSON.stringify(await (" + script + "\n)) ?? 'null' }))().catch(e => ({ error: String(e) })).then(arguments[0])"},
		&answer)
	if err == nil && answer.Error != "" {
		err = errors.New(answer.Error)
	}
	return []byte(answer.JSON), err
}

func (t *webKitTab) frame(script string, limit time.Duration) ([]byte, error) {
	var element any
	err := t.do(limit, "POST", "/execute/sync", object{"args": []any{}, "script": `return document.querySelector('iframe')
		?? document.querySelector('etcd-scope')?.shadowRoot?.querySelector('iframe')`}, &element)
	if err != nil || element == nil {
		return nil, err
	}
	if err := t.post("/frame", object{"id": element}); err != nil {
		return nil, err
	}
	value, err := t.eval(script, limit)
	return value, errors.Join(err, t.post("/frame", object{"id": nil}))
}

func (t *webKitTab) act(sources ...object) error {
	return t.post("/actions", object{"actions": sources})
}

func (t *webKitTab) mouse(moves []motion) error { return t.act(mouseActions(moves)) }

func (t *webKitTab) wheel(at Point, by float64, ctrl bool) error {
	return t.act(wheelActions(at, by, ctrl)...)
}

func (t *webKitTab) key(r rune, held kb.Modifier) error { return t.act(keyActions(r, held)) }

func (t *webKitTab) drop(at Point, file string) error { return dropByScript(t, at, file) }

func (t *webKitTab) fingers([][]Point, func()) error {
	return fmt.Errorf("touch in WebKitGTK: %w", errors.ErrUnsupported)
}

func (t *webKitTab) choose(string, func()) error {
	return fmt.Errorf("the file chooser in WebKitGTK: %w", errors.ErrUnsupported)
}

// picture takes the whole display with ImageMagick, because the driver's own screenshot hangs without a GPU.
func (t *webKitTab) picture() ([]byte, error) {
	return exec.Command("import", "-display", t.session.display, "-window", "root", "-trim", "png:-").Output()
}
