package engine

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// shownFrom returns the instant before which the run is only the setup of a lesson or of the example.
func (e *Engine) shownFrom() sim.Time {
	if e.learns.Taken != nil {
		return e.learns.began
	}
	if e.source != wire.OwnRun {
		return 1 // Its first election is forced.
	}
	return e.exampleSetupEnd() + 1
}

// tellStory adds the beats to a frame.
func (e *Engine) tellStory(f *wire.Frame) {
	s, t := &f.Story, e.learns.Taken
	s.Presenting = e.presenting
	s.WhatIf = e.play.WhatIf()
	if t.OnCall() || e.play.Opening() { // The beats of a drill would give its fault away.
		return
	}

	from := e.shownFrom()
	setupEnd := from - 1
	if t != nil && len(t.Given) > 0 {
		setupEnd = t.Given[len(t.Given)-1].At
	}
	if e.isScripted() && !e.inWhatIf() {
		setupEnd = player.Horizon
		from = e.play.Since
	}
	e.lens.Subject = e.play.Story(s, setupEnd, from)

	// A slide has no room for the outcome, and heartbeats alone would hide that the cluster is stuck.
	stuck := e.run.World().Obstacle() != observer.NoObstacle
	if last := len(s.Beats) - 1; e.presenting && stuck && last >= 0 && s.Beats[last].After < 0 {
		s.Beats[last].Detail = s.Outcome
	}

	if f.Card != nil || e.presenting { // What comes next is for the audience to predict.
		s.Beats = slices.DeleteFunc(s.Beats, func(b wire.Beat) bool { return b.State == wire.ToCome })
	}
	if e.isScripted() && e.play.Midway() && !e.play.Replaying() && len(s.Beats) > 0 {
		f.Card.Directed.Beat = s.Beats[len(s.Beats)-1].Text
	}
}

// shownBeat returns the beat at which a clicker has stopped within a step, if any.
func (e *Engine) shownBeat() string {
	var f wire.Frame
	f.Card = &wire.LessonCard{Directed: &wire.Directed{}}
	e.tellStory(&f)
	return f.Card.Directed.Beat
}
