package stage

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/scene"
)

// zoom is the magnification of a picture with a network, and the fingers that change it.
type zoom struct {
	times   float64
	fingers []finger
	resting string // the machine on which the only finger came down, if it hasn't moved since
	held    string // the machine whose menu a long press has opened
}

type finger struct {
	id int
	at scene.Point // in the window
}

const (
	maxZoom   = 5
	longPress = 500 // ms
	steady    = 8   // pixels that a resting finger may move

	wheelPerZoom = 300 // how far the wheel turns to magnify by a factor of e
)

// listenToZoom handles a pinch, a long press, dragging a magnified picture, and the wheel with Ctrl, which is also how
// a touchpad reports a pinch.
func (s *Stage) listenToZoom() {
	z := &s.zoom
	zoomable := func() bool { return s.picture != nil && s.picture.Network != nil }
	s.env.On(s.canvas, "wheel", func(e dom.Event) {
		if e.CtrlKey() && zoomable() {
			e.PreventDefault()
			s.zoomBy(math.Exp(-e.Mouse().DeltaY()/wheelPerZoom), e.Point())
		}
	})
	timer := s.env.NewTimer(func() {
		z.held = z.resting
		if z.held != "" {
			s.openMenu(z.held)
		}
	})
	s.env.On(s.canvas, "pointerdown", func(e dom.Event) {
		timer.Stop()
		z.resting, z.held = "", ""
		if !zoomable() {
			return
		}
		if e.ByTouch() && len(z.fingers) == 0 {
			z.resting = e.Target().GetAttribute("data-m")
			timer.Start(longPress)
		}
		if e.ByTouch() || z.times > 1 && !s.network.drawing && !e.Target().Closest(".msg, .arrow, button").Exists() {
			z.fingers = append(z.fingers, finger{e.PointerID(), e.Point()})
		}
		if len(z.fingers) == 2 { // The gesture is a pinch, so the first finger was not drawing.
			s.dropStroke()
		}
	})
	s.env.On(s.canvas, "pointermove", s.moveFinger)
	for _, event := range []string{"pointerup", "pointercancel", "pointerleave"} {
		s.env.On(s.canvas, event, func(e dom.Event) {
			z.resting = ""
			z.fingers = slices.DeleteFunc(z.fingers, func(f finger) bool { return f.id == e.PointerID() })
		})
	}
}

// EndsLongPress reports whether a click on a machine only ends the long press that has opened its menu.
func (s *Stage) EndsLongPress(name string) bool {
	held := s.zoom.held == name
	s.zoom.held = ""
	return held
}

func distance(a, b scene.Point) float64 { return math.Hypot(a.X-b.X, a.Y-b.Y) }

func (s *Stage) moveFinger(e dom.Event) {
	z := &s.zoom
	i := slices.IndexFunc(z.fingers, func(f finger) bool { return f.id == e.PointerID() })
	if i < 0 || s.network.stroke != nil {
		return
	}
	from, to := z.fingers[i].at, e.Point()
	if z.resting != "" && distance(from, to) < steady {
		return
	}
	z.resting, z.fingers[i].at = "", to
	if len(z.fingers) == 2 {
		if other := z.fingers[1-i].at; from != other {
			s.zoomBy(distance(to, other)/distance(from, other), other)
		}
	} else if z.times > 1 {
		s.pan(from.X-to.X, from.Y-to.Y)
	}
}

func (s *Stage) pan(dx, dy float64) {
	at := s.canvas.Scroll()
	s.canvas.ScrollTo(scene.Point{X: at.X + dx, Y: at.Y + dy})
}

// zoomBy magnifies the picture around a place in the window.
func (s *Stage) zoomBy(factor float64, around scene.Point) {
	fixed := s.inPicture(around)
	s.zoom.times = min(max(s.zoom.times*factor, 1), maxZoom)
	s.fit()
	moved := s.inPicture(around)
	s.pan((fixed.X-moved.X)*s.scale(), (fixed.Y-moved.Y)*s.scale())
}

// ResetZoom shows the whole picture again.
func (s *Stage) ResetZoom() {
	s.zoom.times = 1
	s.fit()
	s.canvas.ScrollTo(scene.Point{})
	s.env.FocusStage()
}
