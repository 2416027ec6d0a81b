package stage

import (
	"math"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// scroll is the state of a gesture that moves through a picture's Scroll.
type scroll struct {
	distance float64 // pixels since the last step, negative upward
	finger   float64 // where a swipe last was
	swiping  bool
}

// scrollStep is how far the wheel or a finger moves for one step, in pixels.
const scrollStep = 50

// linesPerStep is the same for a wheel that counts lines.
const linesPerStep = 3

func (s *Stage) listenToScroll() {
	s.env.On(s.canvas, "wheel", func(e dom.Event) {
		by := e.Mouse().DeltaY()
		if e.Mouse().DeltaMode() != 0 { // It counts lines.
			by = by * scrollStep / linesPerStep
		}
		if !e.CtrlKey() && s.scrollBy(by) {
			e.PreventDefault()
		}
	})
	s.env.On(s.canvas, "pointerdown", func(e dom.Event) { s.scroll = scroll{finger: e.Point().Y, swiping: e.ByTouch()} })
	s.env.On(s.canvas, "pointermove", func(e dom.Event) {
		if y := e.Point().Y; s.scroll.swiping && e.ByTouch() && !s.drag.held {
			s.scrollBy(s.scroll.finger - y)
			s.scroll.finger = y
		}
	})
}

// beyond returns the action that shows more in a direction. It returns nil while the browser can still scroll there,
// and at the end, so that the wheel goes on to scroll a document around an embed.
func (s *Stage) beyond(direction float64) action.Action {
	switch {
	case s.picture == nil || s.picture.Scroll == nil:
	case direction < 0 && s.canvas.Scroll().Y < 1:
		return s.picture.Scroll.Up
	case direction > 0 && (!s.fitted.tall || s.canvas.Unseen().H < 1):
		return s.picture.Scroll.Down
	}
	return nil
}

// scrollBy takes a step once a gesture has gone far enough, and reports whether it has used the movement.
func (s *Stage) scrollBy(pixels float64) bool {
	if s.beyond(pixels) == nil {
		return false
	}
	if s.scroll.distance*pixels < 0 { // The gesture has changed direction.
		s.scroll.distance = 0
	}
	s.scroll.distance += pixels
	if math.Abs(s.scroll.distance) >= scrollStep {
		s.scroll.distance = 0
		s.scrollPast(pixels)
	}
	return true
}

// scrollPast takes one step, and reports whether there was one to take.
func (s *Stage) scrollPast(direction float64) bool {
	a := s.beyond(direction)
	s.env.Perform(a)
	return a != nil
}
