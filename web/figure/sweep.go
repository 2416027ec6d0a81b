package figure

import (
	"maps"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/views/curve"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
)

// sweep is the runs that a curve compares: the setup, once for each value of the first control. They are kept, so that
// the control responds at once.
type sweep struct {
	others string // the positions of the other controls
	runs   []*Figure
	points []curve.Point // of the runs that have ended
	turns  uint64
}

const sweepMost = 16 // runs

func (f *Figure) sweeps() bool {
	return f.play.View != nil && f.play.View.ID == curve.View.ID && len(f.play.Controls) > 0
}

// startSweep takes the place of the setup that start has begun.
func (f *Figure) startSweep() error {
	if len(f.play.Controls[0].Values) > sweepMost {
		return &Mistake{Text: tr.T("A curve can compare at most %d values.", sweepMost)}
	}
	others := positions(f.play.Controls[1:]) + f.settings["seed"] + " " + f.settings["members"]
	if others != f.sweep.others {
		f.sweep = sweep{others: others}
	}
	f.play.Job.Work = func() bool {
		f.failure = f.continueSweep()
		return f.failure != nil || f.task.ended
	}
	return nil
}

func (f *Figure) continueSweep() error {
	s, slider := &f.sweep, f.play.Controls[0]
	switch n := len(s.points); {
	case n == len(slider.Values):
		chosen := s.runs[slider.Chosen]
		*f.play.Run, f.progress, f.task.ended = *chosen.play.Run.Clone(), chosen.progress, true
		if f.task.records != nil {
			maps.Copy(f.task.records, chosen.task.records)
		}
		*f.play.Model().(*curve.Model) = curve.Model{Slider: slider, Points: s.points}
	case s.turns > turnsMost || n == len(s.runs) && outOfMemory():
		return &Mistake{Text: tooMuch()}
	case n == len(s.runs):
		next := &Figure{program: new(*f.program), settings: f.settings, play: player.New()}
		next.program.variables = slices.Clone(f.play.Controls)
		next.program.variables[0].Chosen = n
		if err := next.start(); err != nil {
			return err
		}
		next.task.records, s.runs = map[string]string{}, append(s.runs, next)
	case s.runs[n].work():
		done := s.runs[n]
		s.points, s.turns = append(s.points, curve.Measure(done.World(), done.play.Origin)), s.turns+done.World().Turn()
		for done.play.Run.Thin() { // Nobody will look at its journal.
		}
		return done.failure
	}
	return nil
}
