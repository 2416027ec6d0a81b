package world_test

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/swarm"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

const ever = 1 << 40 // turns

// begin returns the world of a case at its first instant.
func begin(t *testing.T, c swarm.Case) *world.World {
	t.Helper()
	w, err := world.New(c.Config, c.Tape())
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// TestCloneIsAnotherWorld clones worlds at random turns. The clone and the original must go on alike, and what happens
// to the clone after that, faults included, must leave the original alone.
func TestCloneIsAnotherWorld(t *testing.T) {
	o := swarm.Default()
	o.For = 8 * sim.Second
	for seed := range tier.Choose[uint64](3, 12) {
		c := swarm.Generate(seed+100, o)
		whole := begin(t, c)
		whole.Advance(c.End, ever)
		turns := whole.Turn()
		reboot(whole)
		random := rng.New(c.Seed, "clone")
		for range 5 {
			at := uint64(random.Intn(int(turns) + 1))
			w := begin(t, c)
			w.AdvanceTurns(at)
			clone, wild, wilder := w.Clone(), w.Clone(), w.Clone()
			disturb(wild)
			clone.AdvanceTurns(at + uint64(random.Intn(int(turns-at)+1)))
			w.AdvanceTurns(clone.Turn())
			disturb(wilder) // grows what it shares with worlds that have grown it already
			clone.Advance(c.End, ever)
			reboot(clone)
			if got, want := hashes(clone), hashes(whole); got != want {
				t.Errorf("seed %d: the clone of turn %d came to %s, the run to %s", c.Seed, at, got, want)
			}
			w.Advance(c.End, ever)
			reboot(w)
			if got, want := hashes(w), hashes(whole); got != want {
				t.Errorf("seed %d: cloned at turn %d, the original came to %s, the run to %s", c.Seed, at, got, want)
			}
		}
	}
}

// reboot lets every member start again from its disk, so that a difference there shows.
func reboot(w *world.World) {
	for i := range w.Members() {
		_ = w.Do(script.Crash{Member: script.MemberName(i + 1)}) // it may be down
		_ = w.Do(script.Restart{Member: script.MemberName(i + 1)})
	}
	w.Advance(w.Now()+sim.Second, ever)
}

// disturb gives a world a life of its own.
func disturb(w *world.World) {
	for i := range w.Members() {
		name := script.MemberName(i + 1)
		for _, c := range []script.Command{
			script.Call{Call: api.Put{Key: "hot/0", Value: "wild"}, Flags: script.Flags{Endpoint: name}},
			script.Crash{Member: name}, script.Heal{},
			script.Restart{Member: name}, script.Campaign{Member: name},
			script.Call{Call: api.DeleteRange{Key: "hot/", End: mvcc.PrefixEnd("hot/")}},
		} {
			_ = w.Do(c) // some cannot apply, which is as good
			w.Advance(w.Now()+w.Preset().Tick, ever)
		}
	}
	w.Advance(w.Now()+5*sim.Second, ever)
}
