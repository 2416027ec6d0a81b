package engine

import (
	"strings"
	"testing"
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// TestARunIsKeptAsItGrows acts, and opens elsewhere what the page was last given to keep: the same state. What changes
// nothing is not sent again.
func TestARunIsKeptAsItGrows(t *testing.T) {
	p := newPerson(t)
	if k := p.does().Kept; k == nil || !k.New || k.Commands != 0 {
		t.Fatalf("of the first run the page was given %+v", k)
	}
	if k := p.does().Kept; k != nil {
		t.Errorf("nothing has changed, and the page was given %+v", k)
	}
	p.does(wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Fresh, Text: "members=3 clients=1 preset=etcd seed=5"})
	p.does(wire.Action{Kind: wire.Pause}, wire.Action{Kind: wire.Seek, N: int64(4 * sim.Second)})
	p.waits()
	k := p.does(wire.Action{Kind: wire.Do, Text: "put a 1"}).Kept
	if k == nil || k.New || k.Commands != 1 || !strings.Contains(k.Link, "put+a+1") {
		t.Fatalf("after a command the page was given %+v", k)
	}
	other := newPerson(t)
	other.does(wire.Action{Kind: wire.Open, Text: k.Link})
	other.waits()
	if got, want := other.engine.run.World().Hash(), p.engine.run.World().Hash(); got != want {
		t.Errorf("the kept run leads to the state %x, want %x", got, want)
	}
}

// TestAPlayingRunIsKeptNowAndThen lets time pass: the page is given a link every two seconds, not with every tick.
func TestAPlayingRunIsKeptNowAndThen(t *testing.T) {
	p := newPerson(t)
	clock := time.Unix(0, 0)
	p.engine.now = func() time.Time { clock = clock.Add(10 * time.Microsecond); return clock }
	p.does(wire.Action{Kind: wire.Speed, N: player.RealTime}, wire.Action{Kind: wire.Play})
	links := 0
	for range 110 {
		clock = clock.Add(100 * time.Millisecond)
		r, _ := p.engine.Tick(wire.Tick{Version: wire.Version, Elapsed: 100_000})
		if r.Kept != nil {
			links++
		}
	}
	if links < 4 || links > 6 {
		t.Errorf("in 11 s the page was given %d links, want about 5", links)
	}
	if k := p.does(wire.Action{Kind: wire.Pause}).Kept; k == nil {
		t.Error("the moment at which the run was paused is not kept")
	}
}

// A clone would share the journal's memory, which the next seek could then not reuse.
func TestSavingAfterASeekDoesNotCloneTheWorld(t *testing.T) {
	p := newPerson(t)
	p.does(wire.Action{Kind: wire.Seek, N: int64(4 * sim.Second)})
	p.waits()
	p.does(wire.Action{Kind: wire.Seek, N: int64(2 * sim.Second)})
	p.waits()
	digest := testing.AllocsPerRun(10, func() { p.engine.play.Digest() })
	clone := testing.AllocsPerRun(10, func() { p.engine.run.World().Clone() })
	if digest >= clone {
		t.Errorf("a digest takes %v allocations, and a clone %v", digest, clone)
	}
}
