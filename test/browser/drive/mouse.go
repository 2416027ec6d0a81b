package drive

import (
	"encoding/json"
	"errors"
	"fmt"

	"github.com/chromedp/chromedp/kb"
)

// Point is a place in the window, in CSS pixels.
type Point struct{ X, Y float64 }

// place finds where on an element a click would reach it and nothing else: its middle first, then other places.
const place = `(() => {
	const e = %s;
	if (!e) return null;
	// Firefox takes a group of a drawing to stand at the drawing's corner.
	(e.localName === 'g' && e.querySelector('path, rect') || e)
		.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
	const r = e.getBoundingClientRect();
	for (const [fx, fy] of [[.5, .5], [.5, .25], [.5, .75], [.25, .5], [.75, .5], [.1, .5], [.9, .5], [.5, .1],
		[.5, .9]]) {
		const x = r.left + r.width * fx, y = r.top + r.height * fy;
		const hit = document.elementFromPoint(x, y);
		if (hit && (e === hit || e.contains(hit))) return { X: x, Y: y };
	}
	return null;
})()`

// rendered resolves to the value of a script once the browser has laid the page out.
const rendered = `(async () => {
	await (window.testClock?.render() ?? new Promise((done) => requestAnimationFrame(() => setTimeout(done, 50))));
	return %s;
})()`

// At waits until a hand can reach the element with the text and returns the place.
func (p *Page) At(selector, text string) Point {
	p.t.Helper()
	script := fmt.Sprintf(place, find(selector, text))
	// A person does not press what is just moving away. What goes on moving is taken where it is.
	const mostLooks = 6
	var at *Point
	looks := 0
	if !p.advanceUntil(patience, func() bool {
		p.t.Helper()
		before := at
		at = p.look(script)
		if at != nil {
			looks++
		}
		return at != nil && (looks >= mostLooks || before != nil && *before == *at)
	}) {
		p.t.Fatalf("waited %v for %s %q within reach; %s", patience, selector, text, p.describe())
	}
	return *at
}

// look returns the place that a script finds on the page as it is drawn now. It lets no time pass.
func (p *Page) look(script string) (at *Point) {
	p.t.Helper()
	data, err := p.tab.eval(fmt.Sprintf(rendered, script), patience)
	if err == nil {
		err = json.Unmarshal(data, &at)
	}
	if err != nil && !errors.Is(err, errLeft) {
		p.t.Fatalf("%s: %v", script, err)
	}
	return at
}

// Click clicks on the first visible element.
func (p *Page) Click(selector string) {
	p.t.Helper()
	p.ClickText(selector, "")
}

// ClickText clicks on the first visible element that has the text in its label or content.
func (p *Page) ClickText(selector, text string) {
	p.t.Helper()
	p.ClickAt(p.At(selector, text))
}

// ClickAt clicks at a place.
func (p *Page) ClickAt(at Point) {
	p.t.Helper()
	p.do(p.tab.mouse([]motion{{at, false}, {at, true}, {at, false}}))
}

// Drag presses the button at the first place, moves through all of them and lets go at the last.
func (p *Page) Drag(through ...Point) {
	p.t.Helper()
	const steps = 8 // between two places, as a hand would
	moves := []motion{{through[0], false}, {through[0], true}}
	for i, to := range through[1:] {
		from := through[i]
		for s := 1; s <= steps; s++ {
			f := float64(s) / steps
			moves = append(moves, motion{Point{from.X + (to.X-from.X)*f, from.Y + (to.Y-from.Y)*f}, true})
		}
	}
	p.do(p.tab.mouse(append(moves, motion{through[len(through)-1], false})))
}

// Press presses keys one after the other, where the focus is: text, or the keys of package kb.
func (p *Page) Press(keys string, with ...kb.Modifier) {
	p.t.Helper()
	held := kb.ModifierNone
	for _, m := range with {
		held |= m
	}
	for _, r := range keys {
		p.do(p.tab.key(r, held))
	}
}

// Type clicks on a field, selects what is in it and types over it.
func (p *Page) Type(selector, text string) {
	p.t.Helper()
	p.Click(selector)
	p.Press("a", kb.ModifierCtrl)
	p.Press(kb.Delete)
	p.Press(text)
}
