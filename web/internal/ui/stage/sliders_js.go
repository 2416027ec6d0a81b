package stage

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
)

// thumb is a slider that the user is moving. Its command is given when they let go.
type thumb struct {
	slider, stop int
	held         bool
	value        string // the run's value when they last moved it
}

func (s *Stage) listenToSliders() {
	read := func(e dom.Event, held bool) bool {
		i, _ := strconv.Atoi(e.Target().GetAttribute("name")) // Sliders has written it.
		stop := int(e.Target().Field().ValueAsNumber())
		if i >= len(s.picture.Sliders) || stop >= len(s.picture.Sliders[i].Stops) {
			return false
		}
		s.thumb = &thumb{i, stop, held, s.picture.Sliders[i].Value}
		return true
	}
	s.env.On(s.env.El("sliders"), "input", func(e dom.Event) {
		if read(e, true) {
			s.paintSliders()
		}
	})
	s.env.On(s.env.El("sliders"), "change", func(e dom.Event) {
		if read(e, false) {
			s.env.Perform(s.picture.Sliders[s.thumb.slider].Stops[s.thumb.stop].Action)
		}
	})
	s.env.On(s.env.El("sliders"), "focusout", func(dom.Event) { s.thumb = nil })
}

// paintSliders keeps a thumb where the user has put it until the run has caught up.
func (s *Stage) paintSliders() {
	sliders := slices.Clone(s.picture.Sliders)
	if t := s.thumb; t != nil && t.slider < len(sliders) && t.stop < len(sliders[t.slider].Stops) &&
		(t.held || sliders[t.slider].Value == t.value) {
		slider := &sliders[t.slider]
		slider.Current, slider.Value = t.stop, slider.Stops[t.stop].Label
	} else {
		s.thumb = nil
	}
	s.env.Paint("sliders", Sliders(sliders))
}
