package engine

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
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

	// The answer to a request belongs to the setup that has sent it.
	end := e.exampleSetupEnd()
	for _, r := range e.run.World().Observer().Requests() {
		if r.Operation.Call == end && r.Operation.Outcome == client.Acknowledged {
			return r.Operation.Return + 1
		}
	}
	return end + 1
}

// tellStory adds the beats to a frame. The run is shown from an instant on: see shownFrom.
func (e *Engine) tellStory(f *wire.Frame, from sim.Time) {
	s, t := &f.Story, e.learns.Taken
	s.Presenting = e.presenting
	s.WhatIf = e.play.WhatIf()
	if t != nil { // A lesson says what to notice and what to do next, and a drill leaves that to the learner.
		s.Verdict = wire.Result{Headline: wire.Finding{Text: s.Outcome}}
	}
	if t.OnCall() || e.play.Opening() { // The beats of a drill would give its fault away.
		return
	}

	setupEnd := from - 1
	if t != nil && len(t.Given) > 0 {
		setupEnd = t.Given[len(t.Given)-1].At
	}
	if e.isScripted() && !e.inWhatIf() {
		setupEnd = player.Horizon
		from = e.play.Since
	}
	e.lens.Subject = e.play.Story(s, setupEnd, from)

	if e.presenting {
		e.addVerdictToSlide(s)
	}
	if f.Card != nil || e.presenting { // What comes next is for the audience to predict.
		s.Beats = slices.DeleteFunc(s.Beats, func(b wire.Beat) bool { return b.State == wire.ToCome })
	}
	if e.isScripted() && e.play.Midway() && !e.play.Replaying() && len(s.Beats) > 0 {
		f.Card.Directed.Beat = s.Beats[len(s.Beats)-1].Text
	}
}

// addVerdictToSlide makes up for a slide having room for only one beat. Votes and heartbeats alone would hide that they
// lead nowhere.
func (e *Engine) addVerdictToSlide(s *wire.Story) {
	current := slices.IndexFunc(s.Beats, func(b wire.Beat) bool { return b.State == wire.Current })
	now := status.Of(e.run.World())
	if current >= 0 && now.CannotWrite() && (!now.IsChanging() || s.Beats[current].After < 0) {
		s.Beats[current].Detail = now.WritesLine().Text.String()
	}
}

// shownBeat returns the beat at which a clicker has stopped within a step, if any.
func (e *Engine) shownBeat() string {
	var f wire.Frame
	f.Card = &wire.LessonCard{Directed: &wire.Directed{}}
	e.tellStory(&f, e.shownFrom())
	return f.Card.Directed.Beat
}
