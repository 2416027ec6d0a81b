package engine

import (
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/pace"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A real cluster answers before anyone can type another line, so slow motion must not let a later command overtake a
// typed one. At the automatic speed, it gets its answer at once. At a constant speed the user wants to watch it travel,
// so it skips ahead only when the next command comes. Pausing or stepping leaves it where it is.

// typedFreely reports whether the current input was typed, and neither stepping nor a lesson controls time.
func (e *Engine) typedFreely() bool {
	return e.playout.atOnce && !e.playout.stepping && e.learns.Taken == nil
}

// urgent reports whether the automatic speed should leave out slow motion, because a typed command is waiting.
func (e *Engine) urgent() bool { return e.typedFreely() && e.play.Adapts() && e.unanswered() }

// hurryTyped is called after a command has been given.
func (e *Engine) hurryTyped(c script.Command) {
	answers := endsByItself(c) || e.hasFirstAnswer(c)
	if !e.typedFreely() || !answers {
		return
	}
	if e.play.Adapts() {
		e.skipToAnswer()
	} else {
		e.playout.traveling = true
	}
}

// finishTyped is called before a command is given. One that acts on a message needs it to stay in flight.
func (e *Engine) finishTyped(next script.Command) {
	if e.playout.traveling && script.CategoryOf(next.String()) != script.Messages {
		e.skipToAnswer()
	}
	e.playout.traveling = false
}

// skipToAnswer gives the waiting commands the time that a healthy cluster needs.
func (e *Engine) skipToAnswer() {
	const maxTurns = 10_000
	limit := e.run.World().Now() + pace.ElectionTimeout(e.run.World())
	for range maxTurns {
		e.printOutcomes()
		next, ok := e.run.World().NextTurn()
		if !ok || next > limit || !e.unanswered() || e.run.World().Obstacle() != observer.NoObstacle {
			return
		}
		e.run.Advance(next, 1)
	}
}

// holdsUntilOpened postpones a line that is typed while a saved run is still being replayed, and reports whether it
// did. The line would otherwise land in the middle of that run, and replace the rest of it.
func (e *Engine) holdsUntilOpened(a wire.Action) bool {
	if !a.AtOnce || !e.play.Opening() || e.learns.Taken != nil {
		return false
	}
	job := e.play.Job
	opened := job.Then
	job.Then = func() {
		if opened != nil {
			opened()
		}
		e.act(a, &wire.Reply{})
	}
	return true
}
