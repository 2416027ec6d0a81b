package figurescript

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/curve"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
)

// sweep is the runs that a curve compares: the setup, once for each value of the first control. They are kept, so that
// the control responds at once.
type sweep struct {
	others string // the positions of the other controls
	runs   []*Script
	points []curve.Point // of the runs that have ended
	turns  uint64
}

const maxSweepRuns = 16

// Sweeps reports whether the view is a curve over a slider.
func (sc *Script) Sweeps() bool {
	return sc.Player.View != nil && sc.Player.View.ID == curve.View.ID && len(sc.Player.Controls) > 0
}

// startSweep takes the place of the setup that Start has begun.
func (sc *Script) startSweep() error {
	if len(sc.Player.Controls[0].Values) > maxSweepRuns {
		return &Mistake{Text: tr.T("A curve can compare at most %d values.", maxSweepRuns)}
	}
	others := Positions(sc.Player.Controls[1:]) + sc.Settings["seed"] + " " + sc.Settings["members"]
	if others != sc.sweep.others {
		sc.sweep = sweep{others: others}
	}
	sc.Player.Job.Work = func() bool {
		sc.Failure = sc.continueSweep()
		return sc.Failure != nil || sc.Task.Ended
	}
	return nil
}

func (sc *Script) continueSweep() error {
	s, slider := &sc.sweep, sc.Player.Controls[0]
	switch n := len(s.points); {
	case n == len(slider.Values):
		chosen := s.runs[slider.Chosen]
		*sc.Player.Run, sc.progress, sc.Task.Ended = *chosen.Player.Run.Clone(), chosen.progress, true
		if sc.Task.records != nil {
			maps.Copy(sc.Task.records, chosen.Task.records)
		}
		*sc.Player.Model().(*curve.Model) = curve.Model{Slider: slider, Points: s.points}
	case s.turns > MaxTurns || n == len(s.runs) && OutOfMemory():
		return &Mistake{Text: TooMuch()}
	case n == len(s.runs):
		next := &Script{Program: new(*sc.Program), Settings: sc.Settings, Player: player.New()}
		next.Program.Variables = slices.Clone(sc.Player.Controls)
		next.Program.Variables[0].Chosen = n
		if err := next.Start(); err != nil {
			return err
		}
		next.Task.records, s.runs = map[string]string{}, append(s.runs, next)
	case s.runs[n].work():
		done := s.runs[n]
		s.points, s.turns = append(s.points, curve.Measure(done.world(), done.Player.Origin)), s.turns+done.world().Turn()
		for done.Player.Run.Thin() { // Nobody will look at its journal.
		}
		return done.Failure
	}
	return nil
}

// Positions describes where some sliders and choices are, for comparisons.
func Positions(set controls.Set) (text string) {
	for _, c := range set {
		text += strconv.Itoa(c.Chosen) + " "
	}
	return text
}

// Setup returns a script with only the view, the sliders and the first commands, which is all that a curve needs.
func (sc *Script) Setup() string {
	lines := []string{"view " + sc.Spec.View}
	for _, l := range sc.Program.Setup.Lines {
		if !strings.HasPrefix(strings.TrimSpace(l.Text), "#") {
			lines = append(lines, l.Text)
		}
	}
	for _, l := range walkthrough.Parse(sc.Spec.Script).Lines() {
		if l.Kind == walkthrough.Slider {
			lines = append(lines, l.Text)
		}
	}
	return strings.Join(lines, "\n")
}

// ForgetSweep drops the runs of a curve, because the setup has been edited.
func (sc *Script) ForgetSweep() { sc.sweep = sweep{} }
