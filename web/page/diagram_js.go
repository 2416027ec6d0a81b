package page

import (
	"math"
	"strconv"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// diagram is how a person looks at the panel of that name. The browser scrolls it; the engine has sent a part of the
// run, and of that only what is in sight or near is in the document.
type diagram struct {
	*instance
	look   wire.Look
	layout *diagramLayout // nil: another panel is shown
	now    int64          // the moment that it showed last
	above  float64        // how far it was scrolled
	drawn  float64        // and how far when it was drawn
	asked  bool           // for another part, since one came last
	around int64          // the instant in sight when it asked last
}

func (d *diagram) listen() {
	d.on(d.raw("panel"), "scroll", func(js.Value) { d.scrolled() })
	d.on(js.Global(), "beforeprint", func(js.Value) {
		if c := d.layout; c != nil {
			d.regions["panel"].paint(c.panel(0, c.high))
		}
	})
	d.on(d.raw("panel"), "wheel", func(e js.Value) {
		if e.Get("ctrlKey").Bool() && d.layout != nil {
			e.Call("preventDefault")
			d.perform("scale " + strconv.Itoa(100-int(max(-50, min(e.Get("deltaY").Float()/3, 50)))))
		}
	})
}

// extent returns how far the panel is scrolled, how far it can be, and how high it is: 0 if it is not open.
func (d *diagram) extent() (above, most, high float64) {
	panel := d.raw("panel")
	high = panel.Get("clientHeight").Float()
	return panel.Get("scrollTop").Float(), panel.Get("scrollHeight").Float() - high, high
}

// So much is drawn above what is in sight, px, and again when it was scrolled by so much. The browser scrolls
// without waiting for that.
const (
	diagramMargin = 400.0
	diagramStep   = 50.0
)

// draw paints what is in sight at a place, however high the panel becomes.
func (d *diagram) draw(above float64) {
	d.drawn = above
	had := focused().Call("closest", ".diagram").Truthy()
	d.regions["panel"].paint(d.layout.panel(above-diagramMargin, above+js.Global().Get("innerHeight").Float()))
	if had && !focused().Call("closest", ".diagram").Truthy() { // keys are to go on scrolling
		d.raw("panel").Call("focus")
	}
}

// scrolled draws what comes into sight, and asks for what is around it if a person has come near an end. It knows no
// direction, and any answer will do, so the order of scrolling and answers does not matter.
func (d *diagram) scrolled() {
	c := d.layout
	if c == nil {
		return
	}
	above, most, high := d.extent()
	if above == d.above { // by the page itself
		return
	}
	if d.above = above; math.Abs(above-d.drawn) >= diagramStep {
		d.draw(above)
	}
	if near := min(high, most/4); !d.asked && (above < near && c.Earlier || most-above < near && c.Later) {
		at := c.instant(above + high*above/most)
		if n := len(c.Arrows); at != d.around || n == 0 {
			d.around = at
		} else if at = c.Arrows[n-1].Sent; above < near { // it has led nowhere: what comes next is in folded lanes
			at = c.Arrows[0].Sent
		}
		d.asked = true
		d.ask(wire.Action{Kind: wire.Around, N: max(at, 1)})
	}
}

// readAt is how far below the edge of the panel, px, the instant stands that keeps its place: around it room may be
// made for messages that were sent before and arrive here.
const readAt = 140

// paint shows the part that a frame has, and reports whether it has one. What is in sight stays in its place when more
// comes before it; when time has moved its line comes into sight, and so does what has been selected.
func (d *diagram) paint(f *wire.Frame) bool {
	was, scrolled, shown := d.layout, d.asked, &wire.Diagram{}
	if d.asked = false; f.Panel != diagramPanel || f.Content == nil || wire.Decode(f.Content.Data, shown) != nil {
		d.now, d.layout = -1, nil
		return false
	}
	d.look.Room = d.raw("panel").Get("clientWidth").Float()
	c := layDiagram(shown, d.look, false)
	to, _, _ := d.extent()
	if d.layout = c; was == nil || was.Only != c.Only {
		d.now = -1
		d.draw(0) // the panel gets its height from it
	} else {
		at := was.instant(to + readAt)
		to += c.place(at) - (was.place(at) - was.top)
		c.continues(was, at)
	}
	_, _, high := d.extent()
	show := func(at int64) {
		y := c.place(at) - c.top + namesHigh
		to = min(max(to, y-0.7*high), y-0.3*high)
	}
	if high > 0 && d.now != f.Playback.Now {
		d.now, d.around = f.Playback.Now, 0
		show(c.Now)
	} else if at := c.chosen(); at >= 0 && !scrolled && was != nil && at != was.chosen() {
		show(at)
	}
	d.draw(max(min(to, c.high-high), 0))
	d.scroll(to)
	return true
}

// scroll never stops at the very end of a side that goes on: the browser would not report further scrolling.
func (d *diagram) scroll(to float64) {
	const spare = 2 // px; heights are rounded
	above, most, _ := d.extent()
	if d.layout.Later {
		to = min(to, most-spare)
	}
	if d.layout.Earlier {
		to = max(to, spare)
	}
	if to != above {
		d.raw("panel").Set("scrollTop", to)
		d.above, _, _ = d.extent()
	}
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
