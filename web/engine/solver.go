package engine

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/steps"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// solverTurns bounds the work on a lesson from a link, whose script may run for as long as its author likes.
const solverTurns = 1 << 20

// solver finds a lesson's right option for a teacher's poll. Lessons don't store their answers, so it takes the lesson
// by its solution, on a world of its own.
type solver struct {
	of      *lesson.File // the open lesson, whose controls may have been moved
	taking  *lesson.Taking
	run     executor.Run
	runner  *steps.Runner
	watched int // how many statements at the end come after the lesson's start
	turns   int
}

// solve works on the open lesson's right option for one budget.
func (e *Engine) solve() *wire.Solved {
	t, unknown := e.learns.Taken, &wire.Solved{Done: true, Right: -1}
	switch {
	case t == nil:
		return unknown
	case t.File().Drill != nil:
		return &wire.Solved{Done: true, Right: t.File().Drill.Cause}
	case e.solver == nil || e.solver.of != t.File():
		e.solver = newSolver(&e.learns.asked, t.File())
		if e.solver == nil {
			return unknown
		}
	}
	s := e.solver
	if e.shortOfMemory() {
		e.solver = nil
		return unknown
	}
	for end := e.now().Add(player.JobBudget); !s.work(); {
		if !e.now().Before(end) {
			return &wire.Solved{}
		}
	}
	e.solver = nil
	return &wire.Solved{Done: true, Right: s.right()}
}

// newSolver reads the lesson again, because its question is about the initial values of its controls. It returns nil
// if the lesson cannot be started with them.
func newSolver(asked *wire.Lesson, open *lesson.File) *solver {
	l, cfg, err := preparation(asked, true, nil)
	if err != nil {
		return nil
	}
	w, err := world.New(cfg, nil)
	if err != nil {
		return nil
	}
	f, run := l.next.File(), executor.OnWorld(w)
	all := slices.Concat(f.Start, f.Solution, []script.Statement{script.Run{For: f.Goal.Within}})
	return &solver{of: open, taking: lesson.Take(f), run: run, runner: steps.New(run, steps.Of(all)),
		watched: len(f.Solution) + 1}
}

// work does a portion of turns, and reports whether there is nothing left to do.
func (s *solver) work() (done bool) {
	for range player.Portion {
		ended := s.runner.Continue(1)
		s.turns++
		if s.runner.Left() < s.watched {
			s.taking.Watch(s.run)
		}
		if s.taking.Done() || s.turns > solverTurns || ended && s.runner.Left() == 0 {
			return true
		}
		if ended {
			s.runner.Next()
		}
	}
	return false
}

// right returns the only option that came true on the way to the goal, or else -1.
func (s *solver) right() int {
	f := s.taking.File()
	var held []int
	for i := range f.Options {
		if s.taking.Held(i) {
			held = append(held, i)
		}
	}
	if len(held) != 1 || !s.taking.Done() || s.taking.Stops() < len(f.Stops) {
		return -1
	}
	return held[0]
}
