package steplesson

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// maxMoves limits the copies of the run that are kept for undoing moves.
const maxMoves = 100

// inChallenge carries out an action on the page of the challenge, and reports whether it has dealt with it.
func (l *Lesson) inChallenge(a wire.Action) bool {
	p, t := l.player, l.course.Taken
	switch c, input := t.File().Challenge, strings.TrimSpace(a.Text); {
	case a.Verb == wire.LessonHint:
		t.Hints = min(t.Hints+1, len(t.Prose.Hints))
	case p.Opening():
		return a.Kind == wire.Choose
	case a.Verb == wire.LessonReset:
		l.undoMoves(0)
	case a.Kind == wire.Undo, a.Kind == wire.Do && input == "undo":
		l.undoMoves(t.Tried - 1)
	case a.Verb == wire.LessonSolution:
		l.undoMoves(0)
		l.try(c.Solution, true)
	case a.Kind == wire.Choose:
		if c.Slider != nil && a.N >= 0 && a.N < int64(len(c.Slider.Values)) {
			l.try(c.Slider.Values[a.N:a.N+1], false)
		}
	case a.Kind != wire.Do || a.Then == wire.UntilSettled:
		return false
	case input == "":
	case p.Doing() == player.Performing:
		l.print(wire.LineErr, tr.T("The last command is still running. Wait for it, or press Reset."))
	case t.Attempt.Failed:
		l.print(wire.LineErr, tr.T("Press Reset to try again."))
	case t.Tried == maxMoves:
		l.print(wire.LineErr, tr.T("A challenge takes at most %d commands. Press Reset to start again.", maxMoves))
	default:
		if a.Typed {
			l.print(wire.LineTyped, input)
		}
		l.try([]string{input}, false)
	}
	return true
}

// undoMoves undoes moves until a number of them are left.
func (l *Lesson) undoMoves(left int) {
	for l.course.Taken.Tried > max(left, 0) {
		_ = l.player.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
	}
}

// try makes moves one after the other, and replays the last. Each value of the slider starts from the setup.
func (l *Lesson) try(moves []string, revealed bool) {
	p, t := l.player, l.course.Taken
	c, move := t.File().Challenge, moves[0]
	if revealed {
		move, _ = fact.FillIn(move, p.Run.Fact) // `etcdscope lesson check` has tried it.
	}
	scene, err := c.Move(move)
	if err != nil {
		l.print(wire.LineErr, tr.Error(err))
		return
	}
	position := c.Position(move)
	if position >= 0 {
		l.undoMoves(0)
	}
	_ = p.Act(wire.Action{Kind: wire.Live})
	l.perform(scene, func() {
		t.Attempt = c.Judge(t.Attempt, p.Run)
		if len(moves) > 1 {
			l.try(moves[1:], revealed)
		} else if position < 0 {
			p.ReplayBriefly()
		}
	})
	t.Tried = t.Tried + 1
	t.Revealed = t.Revealed || revealed
	if position >= 0 {
		t.Position = position
	}
}
