package stage

import (
	"math"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/scene"
)

// drag is the state of the picture's handle.
type drag struct {
	held   bool          // a pointer holds it
	offset float64       // from the pointer to the handle's stop, so that it doesn't jump when it is grabbed
	stop   *picture.Stop // where it is being previewed; nil: nowhere
}

func (s *Stage) listenToHandle() {
	el := s.env.El("handle")
	s.env.On(el, "pointerdown", func(e dom.Event) {
		if handle := s.picture.Handle; handle != nil && e.Mouse().Button() == 0 {
			e.Capture(e.Target())
			s.drag.held, s.drag.offset = true, handle.Stops[s.currentStop()].X-s.inPicture(e.Point()).X
		}
	})
	s.env.On(el, "pointermove", func(e dom.Event) {
		if handle := s.picture.Handle; handle != nil && s.drag.held {
			s.preview(nearestStop(handle.Stops, s.inPicture(e.Point()).X+s.drag.offset))
		}
	})
	s.env.On(el, "pointerup", func(dom.Event) { s.endDrag(true) })
	s.env.On(el, "pointercancel", func(dom.Event) { s.endDrag(false) })
	s.env.On(el, "focusout", func(dom.Event) { s.endDrag(false) })
	s.env.On(el, "keydown", s.handleKey)
}

// currentStop returns where the handle is. During a preview the picture may lag behind the user.
func (s *Stage) currentStop() int {
	handle := s.picture.Handle
	if s.drag.stop != nil {
		return nearestStop(handle.Stops, s.drag.stop.X)
	}
	return min(max(handle.Current, 0), len(handle.Stops)-1)
}

func (s *Stage) preview(index int) {
	stops := s.picture.Handle.Stops
	index = min(max(index, 0), len(stops)-1)
	if index == s.currentStop() {
		return
	}
	s.drag.stop = &stops[index]
	s.env.Perform(stops[index].Preview)
}

// endDrag releases the handle where it is being previewed, or puts it back.
func (s *Stage) endDrag(release bool) {
	stop := s.drag.stop
	s.drag = drag{}
	if stop == nil {
		return
	}
	if handle := s.picture.Handle; handle != nil {
		s.env.Perform(handle.Cancel)
	}
	if release {
		s.env.Perform(stop.Release)
	}
}

func (s *Stage) handleKey(e dom.Event) {
	if s.picture.Handle == nil {
		return
	}
	switch toward := ui.Direction(e); {
	case toward != scene.Point{}:
		s.preview(s.currentStop() + int(toward.X-toward.Y))
	case e.Key() == "Home":
		s.preview(0)
	case e.Key() == "End":
		s.preview(math.MaxInt)
	case e.Key() == "Enter":
		s.endDrag(true)
	case e.Key() == "Escape" && s.drag.stop != nil:
		s.endDrag(false)
	default:
		return
	}
	e.Consume()
}
