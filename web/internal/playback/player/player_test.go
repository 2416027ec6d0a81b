package player

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// viewer has a player whose cluster has run for a second.
type viewer struct {
	*Player
	t     *testing.T
	notes string
}

func newViewer(t *testing.T) *viewer {
	v := &viewer{Player: New(), t: t}
	v.Now = timeslice.Stepping(10 * time.Microsecond)()
	v.Note = func(text string) { v.notes += text }
	v.TellStory()
	if err := v.Begin(config.Default(), nil); err != nil {
		t.Fatal(err)
	}
	v.does(wire.Seek, int64(sim.Second))
	return v
}

func (v *viewer) finish() {
	for v.Job != nil {
		v.Pass(0)
	}
}

func (v *viewer) does(kind wire.ActionKind, n int64) {
	if err := v.Act(wire.Action{Kind: kind, N: n}); err != nil {
		v.t.Fatal(err)
	}
	v.finish()
}

func (v *viewer) gives(command string) {
	c, err := script.Parse(command)
	if err == nil {
		err = v.Run.Do(c)
	}
	if err != nil {
		v.t.Fatal(err)
	}
}

// takesStep gives a command and lets a second pass.
func (v *viewer) takesStep(command string, undo func()) {
	end := v.Run.Head().Now() + sim.Second
	v.Perform(Step{Work: func() bool { return v.Run.Advance(end, Portion) }, Undo: undo})
	v.gives(command)
	v.finish()
}

func (v *viewer) at() sim.Time { return v.Run.World().Now() }

func TestAFixedSpeedLosesNoTime(t *testing.T) {
	for _, c := range []struct {
		speed   int64
		elapsed time.Duration
		want    sim.Time // after 100 frames
		text    string
	}{
		{RealTime, 10 * time.Millisecond, sim.Second, "real time"},
		{3 * RealTime, 10 * time.Millisecond, 3 * sim.Second, "3× real time"},
		{RealTime / 10_000, time.Millisecond, 10, "1/10000 of real time"}, // No single frame is worth a microsecond.
		{RealTime / 10, time.Hour, sim.Second, "1/10 of real time"},       // The tab has slept.
	} {
		v := newViewer(t)
		v.does(wire.Speed, c.speed)
		v.does(wire.Play, 0)
		for range 100 {
			v.Pass(c.elapsed)
		}
		if got := v.at() - sim.Second; got != c.want || v.Playback().Text != c.text || v.Playback().Behind != "" {
			t.Errorf("at %s, %v has passed, want %v: %+v", c.text, got, c.want, v.Playback())
		}
	}
}

func TestSeekingShowsTheSameRunInBothDirections(t *testing.T) {
	v := newViewer(t)
	first := v.Digest()
	v.does(wire.Seek, int64(5*sim.Second))
	last := v.Digest()

	v.does(wire.Seek, int64(sim.Second))
	if v.Digest() != first || v.Playback().Live {
		t.Errorf("rewinding leads to %+v", v.Playback())
	}
	v.does(wire.Live, 0)
	if v.Digest() != last || last == first {
		t.Errorf("the end of the run is now %+v", v.Playback())
	}

	v.does(wire.Seek, -1)
	v.does(wire.Step, -1)
	v.does(wire.Step, -1)
	if v.at() != 0 || !strings.Contains(v.notes, "start of the run") {
		t.Errorf("at %v, the player says %q", v.at(), v.notes)
	}
}

func TestBackRestoresTheRunBeforeAStep(t *testing.T) {
	v := newViewer(t)
	before, undone := v.Digest(), 0
	v.takesStep("crash n1", func() { undone++ })
	if v.Since != sim.Second || !v.CanGoBack() {
		t.Fatalf("the step began at %v", v.Since)
	}

	v.does(wire.Back, 0)
	v.does(wire.Back, 0)
	if v.Digest() != before || undone != 1 || v.Run.Head().Now() != sim.Second {
		t.Errorf("after %d undos, the run ends at %v", undone, v.Run.Head().Now())
	}

	v.takesStep("crash n1", func() {})
	v.takesStep("restart n1", nil)
	if v.CanGoBack() {
		t.Error("Back passes a step that cannot be undone")
	}
}

func TestAReplayEndsWhereTheStepDid(t *testing.T) {
	v := newViewer(t)
	v.takesStep("put image v2", nil)
	end := v.Digest()

	v.Replay()
	if position, _ := v.Position(); position != 0 || !v.Replaying() {
		t.Fatalf("the replay begins at %d", position)
	}
	for frames := 0; v.Replaying() && frames < 1000; frames++ {
		v.Pass(Longest)
	}
	if v.Midway() || v.Digest() != end {
		t.Errorf("the replay ends at %v", v.at())
	}

	v.does(wire.Scrub, wire.ScrubEnd/2)
	if position, _ := v.Position(); position < wire.ScrubEnd/2 || position > wire.ScrubEnd*6/10 || !v.Midway() {
		t.Errorf("scrubbing to the middle leads to %d", position)
	}
}

func TestAWhatIfCanBeTakenBack(t *testing.T) {
	v := newViewer(t)
	before := v.Digest()
	v.Try("help", func() {})
	if v.WhatIf() != "" {
		t.Error("a line that changes nothing has begun a what-if")
	}

	v.Try("crash n1", func() { v.gives("crash n1") })
	v.NextBeat()
	v.FinishBeat()
	if v.WhatIf() != "crash n1" || v.Digest() == before {
		t.Fatalf("the what-if is %q", v.WhatIf())
	}
	v.Return()
	if v.WhatIf() != "" || v.Digest() != before {
		t.Errorf("Return leads to %v", v.at())
	}
}

func TestALinkSaysWhetherItReplaysExactly(t *testing.T) {
	author := newViewer(t)
	author.takesStep("put image v2", nil)
	exact := LinkOf(author.Run.Config(), author.Run.Head().Commanded())
	exact.At = author.at()
	author.Stamp(&exact)
	altered := exact
	altered.Tape = nil

	for _, c := range []struct {
		link    link.Run
		note    string
		notices int
	}{{exact, "replays exactly", 0}, {altered, "differs", 1}} {
		v := newViewer(t)
		if err := v.BeginLink(c.link); err != nil {
			t.Fatal(err)
		}
		v.Resume(c.link, false)
		v.finish()
		notices := len(v.LinkNotices())
		notices += len(v.LinkNotices()) // It is told only once.
		if !strings.Contains(v.notes, c.note) || notices != c.notices {
			t.Errorf("got %q and %d notices, want %q and %d", v.notes, notices, c.note, c.notices)
		}

		var saved link.Run
		v.Stamp(&saved)
		if saved.Hash != exact.Hash {
			t.Errorf("saving a run that %s changes its digest", c.note)
		}
	}
}

func TestAStepDoesNotSearchADayOfSilence(t *testing.T) {
	v := newViewer(t)
	cfg, _ := config.Parse([]config.Pair{{Key: "hosts", Value: "empty"}})
	if err := v.Begin(cfg, nil); err != nil {
		t.Fatal(err)
	}
	v.gives("shell 'etcd &'")
	v.does(wire.Seek, int64(10*sim.Second))
	v.does(wire.Step, 1)
	if now := v.Run.World().Now(); now != 10*sim.Second || !strings.HasPrefix(v.notes, "Nothing happens in the next") {
		t.Errorf("at %v the player says %q", now, v.notes)
	}

	v.gives("shell 'sleep 600; etcdctl put image v1'")
	for range 10 {
		v.does(wire.Step, 1)
	}
	if now := v.Run.World().Now(); now < 10*sim.Minute {
		t.Errorf("steps do not reach a distant event, but only %v", now)
	}
}
