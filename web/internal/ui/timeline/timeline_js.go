package timeline

import (
	"math"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Timeline is the drawing of the run, under a slider that the keyboard moves.
type Timeline struct {
	env   *ui.Env
	el    dom.Element
	shown Window
	scale Scale // of the drawing; its Width is 0 while the timeline is hidden

	drawn    drawn
	drawnAt  float64
	drawnEnd int64
	spokenAt float64
	pointers map[int]float64 // those that are down, and where
}

// drawn is what makes the timeline worth drawing again at once.
type drawn struct {
	window                 Window
	width                  float64
	marks, spans, branches int
}

const (
	redrawEvery = 250  // ms, while the run plays: the drawing is large and hardly changes
	spokenEvery = 1000 // ms; nobody listens faster
	nearPixels  = 6    // how near a pointer has to be to an event to mean it

	zoomStep = 2.0 // the factor of a zoom action, and the most that one move of a pinch zooms

	wheelPerZoom   = 300  // how far the wheel turns to change the window's length by all of it
	wheelPerPan    = 600  // how far it turns to move the window by its length
	minWheelChange = -0.4 // of the window's length, in one wheel event
	maxWheelChange = 0.6
)

// New returns the timeline of a page.
func New(env *ui.Env) *Timeline {
	t := &Timeline{env: env, el: env.El("timeline"), pointers: map[int]float64{}}
	up := func(e dom.Event) { delete(t.pointers, e.PointerID()) }
	env.On(t.el, "pointerdown", t.pressed)
	env.On(t.el, "pointermove", t.moved)
	env.On(t.el, "pointerup", up)
	env.On(t.el, "pointercancel", up)
	env.On(t.el, "pointerleave", func(dom.Event) { env.El("tl-tip").Show(false) })
	env.On(t.el, "wheel", t.wheeled)
	env.On(env.El("seek"), "input", func(e dom.Event) {
		env.Perform(action.Seek(int64(e.Target().Field().ValueAsNumber())))
	})
	env.OnResize(t.el, func() {
		t.scale.Width = t.el.Viewport().W
		if env.Frame != nil {
			t.Paint(env.Frame)
		}
	})
	return t
}

// PaintControls paints the buttons and the playhead, which change in every frame.
func (t *Timeline) PaintControls(f *wire.Frame) {
	const reachDivisor = 200 // An event within this fraction of the run is described along with the playhead.
	p := &f.Playback
	t.env.Paint("playback", Playback(p))
	t.env.Paint("pace", Pace(f))
	seek := t.env.El("seek")
	seek.Field().SetMax(text.Decimal(max(p.End, p.Now)))
	seek.Field().SetValue(text.Decimal(p.Now))
	if now := dom.Now(); !p.Playing || now-t.spokenAt > spokenEvery {
		t.spokenAt = now
		seek.SetAttribute("aria-valuetext", t.env.Names().Show(describe(&f.Timeline, p.Now, p.End/reachDivisor)))
	}
	if p.Now > t.scale.To { // The drawing can't wait for its turn, or the playhead would be off its end.
		t.Paint(f)
	}
	t.paintPlayhead(f)
}

func (t *Timeline) paintPlayhead(f *wire.Frame) {
	if t.scale.To > 0 {
		t.env.Paint("tl-head", Playhead(&f.Timeline, f.Playback.Now, t.drawnEnd, t.scale))
	}
}

// Paint draws the run.
func (t *Timeline) Paint(f *wire.Frame) {
	if t.scale.Width == 0 {
		return
	}
	p := &f.Playback
	t.scale = NewScale(&f.Timeline, t.shown, t.scale.Width)
	if p.Playing && !t.scale.Shows(p.Now) { // A zoomed timeline follows the playhead.
		t.shown = t.scale.Span(p.Now, t.scale.To-t.scale.From)
		t.scale = NewScale(&f.Timeline, t.shown, t.scale.Width)
	}
	next := drawn{t.scale.Window, t.scale.Width, len(f.Timeline.Marks), len(f.Timeline.Spans) + len(f.Timeline.Outages),
		len(f.Branches)}
	if now := dom.Now(); !p.Playing || next != t.drawn || now-t.drawnAt > redrawEvery {
		t.drawn, t.drawnAt, t.drawnEnd = next, now, f.Timeline.End
		t.env.Paint("tl-run", Draw(f, t.scale))
		t.paintPlayhead(f)
	}
}

func (t *Timeline) show(w Window) {
	t.shown = w
	t.Paint(t.env.Frame)
}

// Zoom carries out one of the zoom actions.
func (t *Timeline) Zoom(how action.Simple) {
	s, now := t.scale, t.env.Frame.Playback.Now
	if !s.Shows(now) && how != action.ZoomNow {
		now = (s.From + s.To) / 2
	}
	switch how {
	case action.ZoomIn:
		t.show(s.Zoom(1/zoomStep, now))
	case action.ZoomOut:
		t.show(s.Zoom(zoomStep, now))
	case action.ZoomNow:
		t.show(s.Span(now-second/10, second/5))
	case action.ZoomElection:
		if w, ok := lastElection(&t.env.Frame.Timeline); ok {
			margin := max((w.To-w.From)/4, second/50)
			t.show(s.Span(w.From-margin, w.To-w.From+2*margin))
		}
	default:
		t.show(Window{})
	}
}

func (t *Timeline) position(e dom.Event) float64 { return e.Point().X - t.el.Box().X }

func (t *Timeline) pressed(e dom.Event) {
	if t.scale.To == 0 || e.Mouse().Button() != 0 {
		return
	}
	e.Capture(t.el)
	t.pointers[e.PointerID()] = t.position(e)
	if len(t.pointers) == 1 {
		t.seek(t.position(e))
	}
}

// moved seeks with one pointer, and zooms with two.
func (t *Timeline) moved(e dom.Event) {
	if t.scale.To == 0 {
		return
	}
	id, x := e.PointerID(), t.position(e)
	if before, down := t.pointers[id]; down {
		t.pointers[id] = x
		for other, at := range t.pointers {
			if other != id && x != at {
				t.show(t.scale.Zoom(min(zoomStep, max(1/zoomStep, math.Abs((before-at)/(x-at)))), t.scale.At(at)))
			}
		}
		if len(t.pointers) == 1 {
			t.seek(x)
		}
	}

	tip := t.env.El("tl-tip")
	tip.SetTextContent(t.env.Names().Show(describe(&t.env.Frame.Timeline, t.instant(x), 0)))
	tip.Show(true)
	half := tip.OffsetWidth() / 2
	tip.SetPixels("left", max(half, min(t.scale.Width-half, x)))
}

func (t *Timeline) wheeled(e dom.Event) {
	by := e.Mouse().DeltaY() + e.Mouse().DeltaX()
	switch {
	case t.scale.To == 0 || !e.CtrlKey() && t.shown == Window{}:
		return
	case e.CtrlKey():
		t.show(t.scale.Zoom(1+max(minWheelChange, min(maxWheelChange, by/wheelPerZoom)), t.scale.At(t.position(e))))
	default:
		t.show(t.scale.Pan(by / wheelPerPan))
	}
	e.PreventDefault()
}

// instant returns the instant at a position, or that of an event near it.
func (t *Timeline) instant(x float64) int64 {
	run, at := &t.env.Frame.Timeline, t.scale.At(x)
	if m := nearest(run, at, t.scale.At(x+nearPixels)-at); m != nil {
		return m.At
	}
	return min(max(at, 0), run.End)
}

func (t *Timeline) seek(x float64) { t.env.Perform(action.Seek(t.instant(x))) }
