package player

import (
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
)

// How long one Pass may compute: while the run plays, and for a Job.
const (
	PlayBudget = 10 * time.Millisecond
	JobBudget  = 40 * time.Millisecond
)

// Portion is how many turns are computed between two looks at the clock.
const Portion = 256

// Job is a computation that may take longer than one Pass. A player has at most one.
type Job struct {
	Kind  Kind
	Opens bool               // it leads to the first moment that the user is meant to see
	Work  func() (done bool) // does about a Portion
	Then  func()             // may be nil; is not called if the job is abandoned
	Label func() string      // says how far it is; may be nil
}

// Kind says what a Job does.
type Kind uint8

// The kinds.
const (
	Idle       Kind = iota // there is no job
	Seeking                // computes the run up to an instant or an event
	Rewinding              // replays the past from a keyframe
	Preparing              // runs the setup of a figure or a lesson
	Performing             // runs one of their steps
	Scripting              // runs the user's script
)

// Doing returns the kind of the current job.
func (p *Player) Doing() Kind {
	if p.Job == nil {
		return Idle
	}
	return p.Job.Kind
}

// Opening reports whether the run is not yet at the first moment that the user is meant to see.
func (p *Player) Opening() bool { return p.Job != nil && p.Job.Opens }

// within returns a function that reports whether a budget has been used up.
func (p *Player) within(budget time.Duration) (late func() bool) {
	end := p.Now().Add(budget)
	return func() bool { return !p.Now().Before(end) }
}

// work continues the job for one budget. It does some work however slow the machine is.
func (p *Player) work(budget time.Duration) {
	j, late := p.Job, p.within(budget)
	for p.moved = true; !j.Work(); {
		p.ReadStory()
		if p.Job != j || late() {
			return
		}
	}
	if p.Job == j {
		p.Job = nil
		if j.Then != nil {
			j.Then()
		}
	}
}

// Turns returns how many turns to compute at once. A Watcher may pause the run after any.
func (p *Player) Turns() int {
	if p.Watcher != nil {
		return 1
	}
	return Portion
}

// advance computes a Portion of the way to an instant, and reports whether the run cannot go any further.
func (p *Player) advance(to sim.Time) (stopped bool) {
	defer p.ReadStory()
	for turns, taken := p.Turns(), 0; taken < Portion; taken += turns {
		if there := p.Run.Advance(to, turns); p.Watch() || there || p.Run.World().Broken() != nil {
			return true
		}
	}
	return false
}

// FinishStep computes the rest of a step before it returns, for a user who is pressing ahead.
func (p *Player) FinishStep() {
	for p.Doing() == Performing {
		p.work(JobBudget)
	}
}
