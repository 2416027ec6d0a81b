package engine

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// playingExample plays the page's first run until a background write is in slow motion.
func playingExample(t *testing.T) func(time.Duration, ...wire.Action) *wire.Frame {
	p := newPlayer(t)
	tick := func(d time.Duration, a ...wire.Action) *wire.Frame { return p.tick(d, a...).Frame }
	f := tick(0, wire.Action{Kind: wire.Example, N: 3})
	for range 10 {
		f = tick(100 * time.Millisecond)
	}
	if !f.Run.Example || f.Run.Preset != "etcd" || f.Playback.Rate == 0 || f.Playback.Rate > 10_000 || f.Playback.CanSkip {
		t.Fatalf("the example is not in slow motion after a second: %+v", f.Playback)
	}
	return tick
}

func TestAFaultTakesTheFocusFromTheBackground(t *testing.T) {
	tick := playingExample(t)
	tick(0, wire.Action{Kind: wire.Do, Text: "crash n1"})
	for i := range 50 {
		f := tick(100 * time.Millisecond)
		if i > 5 && (f.Playback.Rate < 1_000_000 || !strings.Contains(f.Caption.Text, "2 of its 3 members")) {
			t.Fatalf("at a rate of %d, the caption is %q", f.Playback.Rate, f.Caption.Text)
		}
	}
}

func TestSkipGoesToTheResult(t *testing.T) {
	tick := playingExample(t)
	tick(0, wire.Action{Kind: wire.Do, Text: "crash n3"})
	f := tick(0, wire.Action{Kind: wire.Skip})
	for f.Playback.Working != "" {
		f = tick(0)
	}
	if f.Health[1].Tone == wire.Bad || f.Playback.Now > 8_000_000 || !f.Playback.Playing {
		t.Errorf("at %d µs, the leader is %s", f.Playback.Now, f.Health[1].Value)
	}
}

func TestTheExampleKeepsFewRecordsUntilTheUserActs(t *testing.T) {
	p := newPlayer(t)
	p.tick(0, wire.Action{Kind: wire.Example, N: 3}, wire.Action{Kind: wire.Speed, N: 100 * player.RealTime})
	keptAfterTwoMinutes := func() uint64 {
		for range 12 {
			p.tick(100*time.Millisecond, wire.Action{Kind: wire.Play})
		}
		p.tick(0)
		journal := p.engine.run.World().Journal()
		return journal.Next() - journal.First()
	}

	if kept := keptAfterTwoMinutes(); kept != exampleRecords {
		t.Errorf("the example keeps %d records, want %d", kept, exampleRecords)
	}
	if p.engine.run.Record(100) == nil {
		t.Error("a dropped record is not recomputed")
	}

	p.tick(0, wire.Action{Kind: wire.Do, Text: "crash n1"})
	if kept := keptAfterTwoMinutes(); kept < 2*exampleRecords {
		t.Errorf("the user's run keeps only %d records", kept)
	}
}
