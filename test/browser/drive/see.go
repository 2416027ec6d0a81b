package drive

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"time"
)

// Eval returns the value of a script; it waits for a promise.
func Eval[T any](p *Page, script string) T {
	p.t.Helper()
	v, err := eval[T](p, 2*patience, script)
	if err != nil {
		p.t.Fatalf("%s: %v", script, err)
	}
	return v
}

func eval[T any](p *Page, limit time.Duration, script string) (value T, err error) {
	stall()
	data, err := p.tab.eval(script, limit)
	if err == nil {
		err = json.Unmarshal(data, &value)
	}
	return value, err
}

// waiting resolves to true when the condition holds and to false when it has not after the time given. It looks at
// every 10 ms and not at every frame: a page that is busy or hidden gets no frames, and that may be what is being
// waited for.
const waiting = `new Promise((done) => {
	const end = performance.now() + %d;
	const late = new Promise((ok) => setTimeout(ok, end - performance.now() + 1, false));
	const look = async () => {
		let held = false;
		try { held = Boolean(await Promise.race([(%s), late])); } catch (e) { }
		if (held) done(true); else if (performance.now() > end) done(false); else setTimeout(look, 10);
	};
	look();
})`

// Wait waits until the script's value, or what it promises, is true; what says in words what was waited for.
func (p *Page) Wait(what, script string) {
	p.t.Helper()
	p.WaitFor(patience, what, script)
}

// WaitFor is Wait with its own patience.
func (p *Page) WaitFor(patience time.Duration, what, script string) {
	p.t.Helper()
	for end := time.Now().Add(patience); ; {
		left := max(time.Until(end), 0)
		held, err := eval[bool](p, left+patience, fmt.Sprintf(waiting, left.Milliseconds(), script))
		switch {
		case held:
			return
		case err == nil:
			p.t.Fatalf("waited %v for %s; %s", patience, what, p.describe())
		case !errors.Is(err, errLeft) || left == 0: // in another document the wait begins anew
			p.t.Fatalf("waiting for %s: %v", what, err)
		}
	}
}

// describe says what the page shows, for the message of a test that failed.
func (p *Page) describe() string {
	text := Eval[string](p, `document.body.innerText.replace(/\s+/g, ' ').slice(0, 1500)`)
	return "the page shows: " + text
}

// finder finds the first visible element for a CSS selector that has the text in its label or content. One that says
// just that comes first: Write, and not Writes possible.
const finder = `(() => {
	const text = %s;
	const label = (e) => (e.getAttribute('aria-label') || '') + ' ' + (e.textContent || '') + ' ' + (e.title || '');
	const found = [...document.querySelectorAll(%s)].filter((e) =>
		e.getClientRects().length > 0 && getComputedStyle(e).visibility !== 'hidden' && label(e).includes(text));
	return text && found.find((e) => label(e).trim() === text || e.textContent.trim() === text) || found[0];
})()`

func find(selector, text string) string {
	return fmt.Sprintf(finder, quote(text), quote(selector))
}

// quote makes a string of JavaScript; JSON's escapes and Go's agree for what tests contain.
func quote(s string) string { return strconv.Quote(s) }

// See waits until an element is there and visible, with the text in it.
func (p *Page) See(selector, text string) {
	p.t.Helper()
	p.Wait(fmt.Sprintf("%q in %s", text, selector), find(selector, text))
}

// Gone waits until no visible element has the text.
func (p *Page) Gone(selector, text string) {
	p.t.Helper()
	p.Wait(fmt.Sprintf("no %q in %s", text, selector), "!"+find(selector, text))
}

// Sees reports whether a visible element has the text now.
func (p *Page) Sees(selector, text string) bool {
	p.t.Helper()
	return Eval[bool](p, "Boolean("+find(selector, text)+")")
}

// Text returns the text of the first visible element.
func (p *Page) Text(selector string) string {
	p.t.Helper()
	p.See(selector, "")
	return Eval[string](p, find(selector, "")+".textContent")
}

// Picture writes what is in the window to a PNG file.
func (p *Page) Picture(file string) {
	p.t.Helper()
	if err := p.picture(file); err != nil {
		p.t.Fatalf("picture: %v", err)
	}
}

func (p *Page) picture(file string) error {
	png, err := p.tab.picture()
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return os.WriteFile(file, png, 0o644)
}
