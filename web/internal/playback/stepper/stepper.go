// Package stepper takes a reader, a projector or a class through the steps of a lesson or a walkthrough.
//
// Both are a list of steps. A step may have a prompt, which is a page of its own before the step plays:
//
//	walkthrough  start ─▶ step 1 ─▶ question ─▶ step 2 ─▶ …
//	lesson       question ─▶ task ─▶ step 1 ─▶ task ─▶ step 2 ─▶ … ─▶ explanation ─▶ the challenge's setup
//
// A Stepper knows its place in that list, and what Next, Back and a clicker do there. The player computes, replays and
// takes back each step, and internal/steps runs its lines. What the pages say is up to the format.
package stepper

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Step is one entry of the list.
type Step struct {
	Label    string
	Optional bool // it is a button, which can be pressed at any time, and again
	Prompted bool
	Silent   bool // it is not replayed
	Empty    bool // it has only its prompt, and cannot be taken
}

// Script is a lesson or a walkthrough. Its steps are numbered from 0.
type Script interface {
	Steps() []Step
	// Taken returns the steps that have begun since the start, in order.
	Taken() []int
	// Take begins a step as the player's job.
	Take(step int) error
	// TakeBack undoes the last step, and whatever has been done since.
	TakeBack()
	// Failure returns why the last job has failed, once.
	Failure() error
	// Moved is called when the place has changed, and again when steps that are not replayed have been computed.
	Moved(to Place)
}

// Place is a page of a script.
type Place struct {
	Taken     []int
	Prompting bool // the next step's prompt is shown
}

// Stepper is a script that is open on a player.
type Stepper struct {
	Problem string // why the script has stopped

	player    *player.Player
	script    Script
	prompting bool
	pending   []int // the steps that remain on the way to a place
}

// New returns a stepper for a script whose start has been run, or is the player's job.
func New(p *player.Player, s Script) *Stepper { return &Stepper{player: p, script: s} }

// Place returns the place that is shown, or that the stepper is on its way to.
func (s *Stepper) Place() Place {
	return Place{Taken: slices.Concat(s.script.Taken(), s.pending), Prompting: s.prompting}
}

// Arriving reports whether steps remain to be taken on the way to Place.
func (s *Stepper) Arriving() bool { return len(s.pending) > 0 }

// Open goes from the script's start to a place, without showing the steps before it. It stops early at one that cannot
// be taken. Err is why the start could not begin, or nil.
func (s *Stepper) Open(to Place, err error) {
	s.pending = to.Taken
	s.prompting = to.Prompting
	s.arrive(err)
	s.script.Moved(s.Place())
}

// arrive takes the pending steps, each as soon as the job before it is done.
func (s *Stepper) arrive(err error) {
	if s.failed(err) {
		s.script.Moved(s.Place())
		return
	}
	if job := s.player.Job; job != nil {
		job.Opens = true
		s.afterJob(func() { s.arrive(s.script.Failure()) })
		return
	}
	if !s.Arriving() || !s.canTake(s.pending[0]) {
		s.pending = nil
		s.script.Moved(s.Place())
		return
	}

	step := s.pending[0]
	s.pending = s.pending[1:]
	s.arrive(s.script.Take(step))
}

// afterJob adds to what the script does when the player's job has ended.
func (s *Stepper) afterJob(then func()) {
	job := s.player.Job
	first := job.Then
	job.Then = func() {
		if first != nil {
			first()
		}
		then()
	}
}

// failed puts an error on the page, and reports whether there is one.
func (s *Stepper) failed(err error) bool {
	s.Problem = ""
	if err != nil {
		s.Problem = tr.Error(err)
		s.prompting = false
		s.pending = nil
	}
	return err != nil
}

// Last returns the step that was taken last, or -1.
func (s *Stepper) Last() int {
	taken := s.script.Taken()
	if len(taken) == 0 {
		return -1
	}
	return taken[len(taken)-1]
}

// Next returns the step that Next leads to, or -1. It takes optional steps in their turn, and never skips another.
func (s *Stepper) Next() int {
	due := s.due()
	for i, step := range s.script.Steps() {
		if i == due || step.Optional && i > s.Last() {
			return i
		}
	}
	return -1
}

// due returns the first step that is not optional and has not been taken, or -1.
func (s *Stepper) due() int {
	for i, step := range s.script.Steps() {
		if !step.Optional && !slices.Contains(s.script.Taken(), i) {
			return i
		}
	}
	return -1
}

func (s *Stepper) canTake(step int) bool {
	all := s.script.Steps()
	if step < 0 || step >= len(all) || all[step].Empty {
		return false
	}
	return all[step].Optional || step == s.due()
}

// Advance shows the next step's prompt, or else takes that step and then calls show. It reports false at the end.
func (s *Stepper) Advance(show func()) bool {
	next := s.Next()
	if next < 0 || s.prompting || !s.script.Steps()[next].Prompted {
		return s.take(next, show)
	}
	s.goLive()
	s.prompting = true
	s.script.Moved(s.Place())
	return true
}

func (s *Stepper) take(step int, show func()) bool {
	if !s.canTake(step) {
		return false
	}
	s.goLive()
	s.prompting = false
	err := s.script.Take(step)

	if s.script.Steps()[step].Silent {
		s.arrive(err)
	} else if !s.failed(err) {
		s.afterJob(func() {
			if !s.failed(s.script.Failure()) && s.player.View != nil {
				show()
			}
		})
	}
	s.script.Moved(s.Place())
	return true
}

// Retreat undoes Advance. It reports false at the start.
func (s *Stepper) Retreat() bool {
	last := s.Last()
	if !s.prompting && last < 0 {
		return false
	}
	s.goLive()

	if s.prompting {
		s.prompting = false
	} else {
		s.Problem = ""
		s.script.TakeBack()
		s.prompting = s.Next() == last && s.script.Steps()[last].Prompted
	}
	s.script.Moved(s.Place())
	return true
}

// goLive returns to the end of the run, because a lesson lets its reader look at earlier moments.
func (s *Stepper) goLive() {
	_ = s.player.Act(wire.Action{Kind: wire.Live}) // Only Choose can fail.
}
