// Package tutorial runs the code blocks of somebody else's page in one simulated cluster. Runnable pages and
// `etcdscope check` both use it, so they agree. There are three stages:
//
//  1. Package plan decides what to do with each command, without running anything.
//  2. A Session carries out the steps one at a time, as a reader would, and records a Result for each.
//  3. A Verdict compares that with what the step expects, with the help of package compare.
//
// Reading order: session.go, attempt.go, execute.go, result.go and verdict.go.
package tutorial

import (
	"iter"
	"slices"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
)

// Terminal is the block number of commands that a reader types, and Setup that of the Start's commands.
const (
	Terminal = -1
	Setup    = -2
)

// Session is a tutorial that is being followed in a run. It is used by one goroutine.
//
// Its commands are carried out by a coroutine, so that their code reads in order although a browser needs control back
// every few milliseconds. Work resumes it. Between two calls, the caller may let time pass in the run.
type Session struct {
	Plan     *plan.Plan
	Attempts map[int]*Attempt // the latest of each block, including Setup
	History  []*Result        // the latest commands, without the setup's
	Question *Question        // that the current command is waiting on, or nil
	Finished int              // how many attempts have ended, including the setup
	Changes  int              // grows whenever any of the above changes

	run      *run.Run
	queue    []*Attempt // the first is under way
	latest   *Attempt   // that has begun
	terminal *plan.Planner

	resume  func() (struct{}, bool)
	release func()
	pause   func(struct{}) bool
	aborted bool // the first attempt in the queue is to end at once

	results    int
	listeners  map[uint64]*Result // by the number of their command in the console
	printed    int                // how much of the console's output has been read
	background []*Result
	doubtful   bool
	noted      map[string]*plan.Step // that each of the shell's notes came with first

	values      values
	servers     map[string]*server // by the name that Docker or goreman has for them
	gateways    map[string]*Result // by port
	watchPrompt *Result            // an etcdctl watch -i, or nil
}

// maxHistory is how many commands the terminal remembers.
const maxHistory = 200

// NewSession begins a tutorial in a new run of its Start's Config. The caller has to Close it.
func NewSession(p *plan.Plan, r *run.Run) *Session {
	s := &Session{Plan: p, terminal: p.Terminal(), Attempts: map[int]*Attempt{}, run: r,
		listeners: map[uint64]*Result{}, noted: map[string]*plan.Step{}, values: newValues(),
		servers: map[string]*server{}, gateways: map[string]*Result{}}
	s.resume, s.release = iter.Pull(s.follow)
	s.enqueue(&Attempt{Block: Setup, unattended: true})
	return s
}

// Latest returns the attempt that has begun last, or nil.
func (s *Session) Latest() *Attempt { return s.latest }

// Close ends the session.
func (s *Session) Close() { s.release() }

func (s *Session) world() *world.World { return s.run.Head() }

// Run adds a block to the queue. Text replaces the block's own, unless it is "". For Terminal, it is what was typed.
func (s *Session) Run(block int, text string) { s.enqueue(&Attempt{Block: block, Text: text}) }

// RunUnattended is Run for a block whose questions are answered with their suggestions.
func (s *Session) RunUnattended(block int, text string) {
	s.enqueue(&Attempt{Block: block, Text: text, unattended: true})
}

func (s *Session) enqueue(a *Attempt) {
	if s.Question != nil {
		s.abort()
	}
	s.queue = append(s.queue, a)
	s.Changes++
}

// Queued reports whether a block is under way or waiting for its turn.
func (s *Session) Queued(block int) bool {
	return slices.ContainsFunc(s.queue, func(a *Attempt) bool { return a.Block == block })
}

// Busy reports whether Work has something to do.
func (s *Session) Busy() bool { return len(s.queue) > 0 && s.Question == nil }

// Work computes for a moment. The run has to be at its end.
func (s *Session) Work() {
	if s.Busy() {
		s.resume()
	}
}

// Cancel ends the command that is under way, and empties the queue.
func (s *Session) Cancel() {
	if len(s.queue) > 0 && s.queue[0].Block != Setup {
		s.queue = s.queue[:1]
		s.abort()
	}
}

func (s *Session) abort() {
	s.aborted = true
	s.Question = nil
	s.Changes++
}

// Stop ends a command that is running in the background, as Ctrl-C would. The run has to be at its end.
func (s *Session) Stop(id int) {
	for _, r := range s.background {
		if r.ID == id {
			s.signal(r)
			return
		}
	}
}

// Background returns the commands that are running there, oldest first.
func (s *Session) Background() []*Result { return s.background }

// follow is the coroutine.
func (s *Session) follow(pause func(struct{}) bool) {
	closed := false
	s.pause = func(struct{}) bool {
		closed = closed || !pause(struct{}{})
		s.aborted = s.aborted || closed
		return !s.aborted
	}
	for !closed {
		s.attempt(s.queue[0])
		s.queue = s.queue[1:]
		s.aborted = false
		s.Finished++
		s.Changes++
		s.pause(struct{}{})
	}
}

// portion is how many turns are computed between two pauses, at most.
const portion = 256

// wait lets time pass in the run until a condition holds, and reports whether it does. The condition may be nil.
func (s *Session) wait(limit sim.Time, until func() bool) bool {
	return s.advance(s.world(), s.run.Advance, limit, func() bool {
		s.Collect()
		return until != nil && until()
	})
}

// advance is wait for any world. It looks at the condition every few simulated milliseconds.
func (s *Session) advance(w *world.World, step func(sim.Time, int) bool, limit sim.Time, until func() bool) bool {
	const shortest = 5 * sim.Millisecond
	began := w.Now()
	for to := began; !until(); {
		if w.Now() >= began+limit || w.Broken() != nil || !s.pause(struct{}{}) {
			return false
		}
		if w.Now() >= to {
			to = min(w.Now()+max(shortest, (w.Now()-began)/8), began+limit)
		}
		step(to, portion)
	}
	return true
}
