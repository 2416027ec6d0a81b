package shell

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/slide"
	"github.com/etcdscope/etcdscope/web/internal/ui/banner"
	"github.com/etcdscope/etcdscope/web/wire"
)

// takesClick handles the presses of a clicker that are not for the engine, and reports whether this is one.
func (s *Shell) takesClick(a action.Action) bool {
	click, is := a.(action.Send)
	if !is || click.Kind != wire.Click || s.env.Frame == nil {
		return false
	}

	s.forms.Close()
	if s.course.Busy() { // The press was meant for the lesson that is loading.
		return true
	}
	if s.env.Frame.Lesson.ID == "" {
		return s.movesInPlan(int(click.N))
	}
	return click.N > 0 && s.course.Drawer.ScrollOn()
}

// withPace adds the lecturer's choice of pace to the action that starts a presentation.
func (s *Shell) withPace(a action.Action) action.Action {
	start, is := a.(action.Send)
	if !is || start.Kind != wire.Present || !s.input.byBeat {
		return a
	}
	start.N = slide.ByBeat
	return start
}

func (s *Shell) toggleBeats() {
	s.input.byBeat = !s.input.byBeat
	s.env.Remember("beats", strconv.FormatBool(s.input.byBeat))
	s.perform(action.Send{Kind: wire.Present, On: s.env.Frame.Story.Presenting})
}

// movesInPlan goes to the next or previous step of a class plan, and reports whether the page is following one.
func (s *Shell) movesInPlan(by int) bool {
	return s.env.Host.Get("moveInPlan").Truthy() && s.env.Host.Call("moveInPlan", by).Bool()
}

// reportToLecturer shows the errors that a hidden console would swallow, and follows a clicker out of a lesson.
func (s *Shell) reportToLecturer(r *wire.Reply) {
	if r.Frame != nil && r.Frame.Story.Presenting && s.loop.asked(wire.Do, wire.Click, wire.Return) {
		s.banner.Remove(banner.Error)
		if message := lastError(r); message != "" && s.loop.asked(wire.Do) {
			s.banner.Add(banner.Error, message)
		}
		s.paintBanner()
	}

	if r.Leaves == 0 || s.course.Busy() || s.movesInPlan(r.Leaves) {
		return
	}
	s.moveInCourse(r.Leaves)
}

// moveInCourse opens the next lesson, or the one from which the clicker has led to this one.
func (s *Shell) moveInCourse(by int) {
	here := s.env.Frame.Lesson.ID
	if by < 0 {
		if previous := s.clickedFrom[here]; previous != "" {
			s.perform(action.Lesson{Address: previous})
		}
		return
	}

	next := s.env.El("drawer").Find(`[data-a^="take "]`)
	if !next.Exists() {
		return
	}
	if s.clickedFrom == nil {
		s.clickedFrom = map[string]string{}
	}
	s.clickedFrom[strings.TrimPrefix(next.GetAttribute("data-a"), "take ")] = here
	next.Click()
}
