package engine

import (
	"time"

	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A run is never lost: whenever it, or the moment that is shown, has changed, the reply has the link that leads there,
// which the page keeps.

// keepInterval bounds how often that is while the run plays and nobody acts.
const keepInterval = 2 * time.Second

// keeping is what the page was last given to keep.
type keeping struct {
	link   string
	at     time.Time
	begun  bool // another run has begun since
	failed bool // the console has shown that this run cannot be kept
}

// keep returns what the page has to keep; nil: it has it already. While a link is being opened, or a moment looked for,
// the run is not where the person wants it, and what was kept holds; so it does while the run follows another person's.
func (e *Engine) keep(acted bool) *wire.Kept {
	k := &e.kept
	if e.source != wire.OwnRun {
		return nil
	}
	if e.follows.on || e.play.Job != nil || e.play.Moving() && !acted && e.now().Sub(k.at) < keepInterval {
		return nil
	}
	if e.play.LeftPreparedRun() { // A reload has to bring back the lecturer's demo.
		return nil
	}
	k.at = e.now()
	here := e.here()
	e.play.Stamp(&here)
	text, err := link.Encode(here)
	if err != nil {
		if !k.failed {
			k.failed = true
			e.say(wire.LineErr, "This run is no longer being saved in your browser: %s.", sentence(err))
		}
		return nil
	}
	if text == k.link && !k.begun {
		return nil
	}
	_, branch := e.run.Forks()
	r := &wire.Kept{Link: text, New: k.begun, Commands: len(here.Tape), Branch: branch}
	r.HasStart = e.run.Config().HasStart() && e.learns.Taken == nil && e.walkthrough == nil
	if e.isExample() {
		r.Commands = 0 // None is the user's, so it does not belong among the saved runs.
	}
	k.link, k.begun = text, false
	return r
}
