package page

import (
	"sort"
	"strconv"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// diagram is how a person looks at the panel of that name: the browser scrolls it, and what comes into sight is asked
// for.
type diagram struct {
	*instance
	look  wire.Look
	now   int64   // the moment that it showed last
	above float64 // how far it was scrolled
	asked bool    // for more, since it was painted last
}

func (d *diagram) listen() {
	d.on(d.raw("panel"), "scroll", func(js.Value) { d.scrolled() })
	d.on(d.raw("panel"), "wheel", func(e js.Value) {
		if e.Get("ctrlKey").Bool() && d.part(".diagram").Truthy() {
			e.Call("preventDefault")
			d.perform("scale " + strconv.Itoa(100-int(max(-50, min(e.Get("deltaY").Float()/3, 50)))))
		}
	})
}

// part is an element of the panel, or null.
func (d *diagram) part(selector string) js.Value {
	return d.raw("panel").Call("querySelector", selector)
}

// top is how far below the edge of the panel an element stands.
func (d *diagram) top(el js.Value) float64 {
	top := func(el js.Value) float64 { return el.Call("getBoundingClientRect").Get("top").Float() }
	return top(el) - top(d.raw("panel"))
}

// extent returns how far the panel is scrolled, how far it can be, and how high it is: 0 if it is not open.
func (d *diagram) extent() (above, most, high float64) {
	panel := d.raw("panel")
	high = panel.Get("clientHeight").Float()
	return panel.Get("scrollTop").Float(), panel.Get("scrollHeight").Float() - high, high
}

// goesOn reports whether there is more than is drawn on a side: "earlier" or "later".
func (d *diagram) goesOn(side string) bool { return d.part(".diagram[data-" + side + "]").Truthy() }

// scroll never stops at the very end of a side that goes on: the browser would not report further scrolling.
func (d *diagram) scroll(by float64) {
	const spare = 2 // px; heights are rounded
	above, most, _ := d.extent()
	to := above + by
	if d.goesOn("later") {
		to = min(to, most-spare)
	}
	if d.goesOn("earlier") {
		to = max(to, spare)
	}
	if to != above {
		d.raw("panel").Set("scrollTop", to)
		d.above, _, _ = d.extent()
	}
}

// scrolled asks for what is around a message in sight, if a person has come near an end. It knows no direction, and
// any answer will do, so the order of scrolling and answers does not matter.
func (d *diagram) scrolled() {
	above, most, high := d.extent()
	if above == d.above { // by the page itself
		return
	}
	d.above = above
	if near := min(high, most/4); above < near && d.goesOn("earlier") || most-above < near && d.goesOn("later") {
		if m := d.messageAt(high * above / most); m.Truthy() && !d.asked {
			d.asked = true
			d.perform("around " + m.Get("dataset").Get("sent").String())
		}
	}
}

// messageAt is the first message that begins so far below the edge of the panel, or the last; null: there is none.
func (d *diagram) messageAt(y float64) js.Value {
	list := d.raw("panel").Call("querySelectorAll", ".msg")
	return list.Call("item", sort.Search(list.Length()-1, func(i int) bool { return d.top(list.Index(i)) >= y }))
}

// readAt is how far below the edge of the panel, px, a message stands at least that keeps its place: around it room may
// be made for others that were sent before and arrive here.
const readAt = 140

// paint has the panel painted. What is in sight stays in its place when more comes before it; when time has moved its
// line is kept in sight.
func (d *diagram) paint(f *wire.Frame, paint func()) {
	if d.asked = false; f.Panel != diagramPanel { // to read a size makes the browser lay out the page
		d.now = -1
		paint()
		return
	}
	d.look.Room = d.raw("panel").Get("clientWidth").Float()
	f.Look = d.look
	held, was := "", 0.0 // a selector: the element may stand for another message afterwards
	if m := d.messageAt(readAt); m.Truthy() {
		held = "[data-sent='" + m.Get("dataset").Get("sent").String() + "']"
		was = d.top(d.part(held))
	}
	paint()
	by := 0.0
	if _, _, high := d.extent(); high > 0 && d.now != f.Playback.Now && d.part(".now").Truthy() {
		d.now = f.Playback.Now
		at := d.top(d.part(".now"))
		by = at - min(max(at, 0.3*high), 0.7*high)
	} else if held != "" && d.part(held).Truthy() {
		by = d.top(d.part(held)) - was
	}
	d.scroll(by)
}

// fold makes a lane narrow, or wide again.
func (d *diagram) fold(name string) {
	if d.look.Folded == nil {
		d.look.Folded = map[string]bool{}
	}
	d.look.Folded[name] = !d.look.Folded[name]
}

// scale makes time so many per cent as high.
func (d *diagram) scale(by string) {
	percent, _ := strconv.Atoi(by) // the page wrote it
	d.look.Zoom = min(max(d.look.Zoom*float64(percent)/100, 0.2), 8)
	d.now = -1 // its line is looked for again
}
