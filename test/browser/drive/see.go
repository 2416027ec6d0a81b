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

// Eval returns the value of a script; it lets time pass until a promise has settled.
func Eval[T any](p *Page, script string) T {
	p.t.Helper()
	stall()
	v, err := eval[T](p, 2*patience, script)
	if err != nil {
		p.t.Fatalf("%s: %v", script, err)
	}
	return v
}

func eval[T any](p *Page, limit time.Duration, script string) (value T, err error) {
	data, err := p.tab.eval(onClock(script), limit)
	if err == nil {
		err = json.Unmarshal(data, &value)
	}
	return value, err
}

// holding resolves to whether a condition holds. One that throws does not hold yet.
const holding = `(async () => { try { return Boolean(await (%s)); } catch { return false; } })()`

// Wait lets time pass until the script's value, or what it promises, is true; what says in words what was waited for.
func (p *Page) Wait(what, script string) {
	p.t.Helper()
	p.WaitFor(patience, what, script)
}

// WaitFor is Wait with its own patience.
func (p *Page) WaitFor(patience time.Duration, what, script string) {
	p.t.Helper()
	held := p.advanceUntil(patience, func() bool {
		p.t.Helper()
		held, err := eval[bool](p, 2*patience, fmt.Sprintf(holding, script))
		if err != nil && !errors.Is(err, errLeft) { // the wait goes on in the next document
			p.t.Fatalf("waiting for %s: %v", what, err)
		}
		return held
	})
	if !held {
		p.t.Fatalf("waited %v for %s; %s", patience, what, p.describe())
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
