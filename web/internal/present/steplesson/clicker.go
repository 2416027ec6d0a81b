package steplesson

// Next does what a clicker's Next does: it passes the question, plays one beat of a step, or turns the page. It reports
// false at the end of the lesson, which may be before its challenge.
func (l *Lesson) Next(skipsChallenge bool) bool {
	p, t := l.Player, l.Course.Taken
	p.FinishStep()
	p.FinishBeat()

	switch {
	case t.Challenged(), t.Page == t.LastPage() && (skipsChallenge || t.File().Challenge == nil):
		return false
	case p.Midway():
		p.NextInStep()
	default:
		t.Unanswered = t.Chosen() < 0
		l.turnTo(t.Page+1, l.playFirstBeat)
	}
	return true
}

func (l *Lesson) playFirstBeat() {
	l.Player.Replay()
	l.Player.NextInStep()
}

// Back undoes a Next. It reports false at the beginning of the lesson.
func (l *Lesson) Back() bool {
	p, t := l.Player, l.Course.Taken
	p.FinishStep()
	p.FinishBeat()
	if t.Page == 0 {
		return false
	}

	inStep := t.Next() == nil && t.Page < t.LastPage()
	if !inStep || !p.PreviousInStep() {
		l.turnTo(t.Page-1, nil)
	}
	return true
}
