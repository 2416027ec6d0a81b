package stepper

import "github.com/etcdscope/etcdscope/web/wire"

// Act carries out an action that concerns the steps, and reports whether it is one. It leaves commands to the caller.
func (s *Stepper) Act(a wire.Action) (done bool) {
	switch a.Kind {
	case wire.InLesson, wire.Play, wire.Pause, wire.Back, wire.Press:
		if !s.player.Opening() {
			s.turn(a)
		}
	case wire.Seek, wire.Step, wire.Jump, wire.Live, wire.Goto, wire.Scrub: // Only the script moves time.
	default:
		return false
	}
	return true
}

func (s *Stepper) turn(a wire.Action) {
	if a.Verb == wire.LessonBack || a.Kind == wire.Back { // It need not wait for a step that it undoes.
		s.Retreat()
		return
	}

	p := s.player
	p.FinishStep()
	show := p.Replay
	if a.Still {
		show = p.Skip
	}

	onward := a.Verb == wire.LessonNext || a.Kind == wire.Play
	switch {
	case a.Verb == wire.LessonSkip, a.Kind == wire.Pause, onward && p.Midway():
		p.Skip()
	case onward:
		s.Advance(show)
	case a.Kind == wire.Press:
		s.take(int(a.N), show)
	case a.Verb == wire.LessonReplay && !s.prompting:
		p.Replay()
	}
}

// Click does what a clicker does: it moves through a step's prompt and its result and, with byBeat, each of the beats
// between them. It reports false beyond either end of the script.
func (s *Stepper) Click(forward, byBeat bool) bool {
	p := s.player
	p.FinishStep()
	p.FinishBeat()
	stopsAtBeats := byBeat && s.hasBeats()

	switch {
	case !forward:
		inStep := stopsAtBeats && !s.prompting && s.Last() >= 0
		return inStep && p.PreviousInStep() || s.Retreat()
	case p.Midway() && stopsAtBeats:
		p.NextInStep()
	case p.Midway() && !s.isAfterSilentStep():
		p.Skip()
	case byBeat:
		return s.Advance(s.playFirstBeat)
	default:
		return s.Advance(p.Replay)
	}
	return true
}

// hasBeats reports whether the clicker can stop at beats. A diagram and the console show too little of them.
func (s *Stepper) hasBeats() bool {
	view := s.player.View
	return view != nil && !view.Diagram && !s.isAfterSilentStep()
}

// isAfterSilentStep reports whether anything that is being replayed is the reader's own doing, as in a challenge.
func (s *Stepper) isAfterSilentStep() bool {
	last := s.Last()
	return last >= 0 && s.script.Steps()[last].Silent
}

func (s *Stepper) playFirstBeat() {
	s.player.Replay()
	if s.hasBeats() {
		s.player.NextInStep()
	}
}
