package figure

import (
	"slices"
	"time"

	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// repetition is how a figure with the repeat control plays: it presses its own buttons in order, and starts over.
type repetition struct {
	on     bool
	rested time.Duration
}

// How long the picture rests before the first button, and after each.
const (
	firstRest = 800 * time.Millisecond
	laterRest = 3500 * time.Millisecond
)

func (f *Figure) playing() bool { return f.play.Playing || f.repeat.on }

func (f *Figure) setPlaying(on bool) error {
	switch {
	case f.script.Has("repeat"):
		f.repeat.on, f.repeat.rested = on && len(f.script.Program.Buttons) > 0, laterRest-firstRest
		if !on {
			f.play.Hold()
		} else if f.play.Midway() {
			f.repeat.rested = 0
			f.replay()
		}
		return nil
	case on:
		return f.play.Act(wire.Action{Kind: wire.Play})
	}
	return f.play.Act(wire.Action{Kind: wire.Pause})
}

// interrupt makes way for an action. One that changes the run ends the repetition, because the reader has taken over.
func (f *Figure) interrupt(a wire.Action) error {
	if !f.repeat.on || a.Kind == wire.Refresh {
		return nil
	}
	f.repeat.on = slices.Contains([]wire.ActionKind{wire.Choose, wire.Export, wire.Speed}, a.Kind) ||
		a.Kind == wire.Press && a.Text == "repeat"
	err := f.script.Finish()
	if err == nil && f.drawn == nil { // The action may be a click in the picture.
		f.draw(Wide)
	}
	return err
}

func (f *Figure) continueRepeating(t Tick) error {
	r := &f.repeat
	if !r.on || t.Action.Kind != wire.Refresh || f.play.Job != nil || f.play.Replaying() {
		return nil
	}
	r.rested += min(t.Elapsed, player.Longest)
	if r.rested < laterRest {
		return nil
	}
	r.rested = 0
	if f.script.Pressed < 0 || f.script.Pressed == len(f.script.Program.Buttons) {
		r.rested = laterRest - firstRest
		return f.script.Start()
	}
	return f.script.PressSection(f.script.Pressed)
}
