package slideshow

import "github.com/etcdscope/etcdscope/web/wire"

// Click does what a clicker does: it moves through a step's question and its caption and, with byBeat, each of the
// beats between them.
func (w *Walkthrough) Click(forward, byBeat bool) {
	p := w.player
	p.FinishStep()
	p.FinishBeat()

	switch {
	case forward && p.Midway() && byBeat && w.hasBeats():
		p.NextInStep()
	case forward && p.Midway():
		p.Skip()
	case forward && byBeat:
		w.advance(w.playFirstBeat)
	case forward:
		w.advance(p.Replay)
	case w.asking || w.last() < 0 || !byBeat || !w.hasBeats() || !p.PreviousInStep():
		w.retreat()
	}
}

// hasBeats reports whether the clicker can stop at beats. A diagram and the console show too little of them.
func (w *Walkthrough) hasBeats() bool { return !IsDrawn(w.player) }

func (w *Walkthrough) playFirstBeat() {
	w.player.Replay()
	if w.hasBeats() {
		w.player.NextInStep()
	}
}

// Act carries out an action that concerns the script, and reports whether it is one.
func (w *Walkthrough) Act(a wire.Action) (done bool) {
	switch a.Kind {
	case wire.Choose:
		w.choose(a.Text, int(a.N))
	case wire.InLesson, wire.Play, wire.Pause, wire.Back, wire.Press:
		if !w.player.Opening() {
			w.turn(a)
		}
	case wire.Seek, wire.Step, wire.Jump, wire.Live, wire.Goto, wire.Scrub: // Only the script moves time.
	default:
		return false
	}
	return true
}

func (w *Walkthrough) turn(a wire.Action) {
	p := w.player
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
		w.advance(show)
	case a.Verb == wire.LessonBack, a.Kind == wire.Back:
		w.retreat()
	case a.Kind == wire.Press:
		w.press(int(a.N), show)
	case a.Verb == wire.LessonReplay && !w.asking:
		p.Replay()
	case a.Verb == wire.LessonAnswer && w.asking:
		w.answer(int(a.N) - 1)
	}
}

func (w *Walkthrough) answer(option int) {
	next := w.next()
	q := w.script.Question(next)
	if q != nil && option >= 0 && option < len(q.Options) {
		w.chosen[next] = q.Options[option]
	}
}
