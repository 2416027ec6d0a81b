package run_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/swarm"
	"github.com/etcdscope/etcdscope/internal/testkit/tier"
)

const ever = 1 << 40 // turns

// cases are runs with faults of every kind, made by the swarm: what there is to go back in.
func cases(t *testing.T, n int) []swarm.Case {
	t.Helper()
	o := swarm.Default()
	o.For = 8 * sim.Second
	var list []swarm.Case
	for seed := range uint64(tier.Choose((n+2)/3, n)) {
		list = append(list, swarm.Generate(seed+100, o))
	}
	return list
}

// hashes are what a run is recognised by.
func hashes(w *world.World) string {
	return fmt.Sprintf("journal %016x state %016x", w.Journal().Hash(), w.Hash())
}

// straight returns the hashes of a case at an instant, reached without any detour.
func straight(t *testing.T, c swarm.Case, at sim.Time) string {
	t.Helper()
	w, err := world.New(c.Config, c.Tape())
	if err != nil {
		t.Fatal(err)
	}
	w.Advance(at, ever)
	return hashes(w)
}

func newRun(t *testing.T, c swarm.Case) *run.Run {
	t.Helper()
	r, err := run.New(c.Config, c.Tape())
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestSeekHash goes to random instants, forwards and backwards, and must find what a straight run finds there.
func TestSeekHash(t *testing.T) {
	for _, c := range cases(t, 8) {
		r := newRun(t, c)
		r.Advance(c.End, ever)
		random := rng.New(c.Seed, "seek")
		for range 12 {
			to := sim.Time(random.Intn(int(c.End) + 1))
			if !r.Seek(to, ever) {
				t.Fatalf("seed %d: did not get to %v", c.Seed, to)
			}
			if got, want := hashes(r.World()), straight(t, c, to); got != want {
				t.Errorf("seed %d: at %v a seek finds %s, a straight run %s", c.Seed, to, got, want)
			}
		}
		r.GoLive()
		if got, want := hashes(r.World()), straight(t, c, c.End); got != want {
			t.Errorf("seed %d: the head is now %s, it was %s", c.Seed, got, want)
		}
	}
}

// TestCommandsGivenLiveAreReplayed gives a case's commands one by one, as a person does: keyframes then are older than
// the commands, and going back has to find them all the same.
func TestCommandsGivenLiveAreReplayed(t *testing.T) {
	for _, c := range cases(t, 6) {
		r, err := run.New(c.Config, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, s := range c.Steps {
			r.Advance(s.At, ever)
			if err := r.Do(s.Command); err != nil {
				t.Fatalf("seed %d: %v: %v", c.Seed, s.Command, err)
			}
		}
		r.Advance(c.End, ever)
		random := rng.New(c.Seed, "live")
		for range 8 {
			to := sim.Time(random.Intn(int(c.End) + 1))
			r.Seek(to, ever)
			if got, want := hashes(r.World()), straight(t, c, to); got != want {
				t.Errorf("seed %d: at %v a seek finds %s, a straight run of the tape %s", c.Seed, to, got, want)
			}
		}
	}
}

// TestStepBackHash steps to a record, back, and on again: both times it must be the same world.
func TestStepBackHash(t *testing.T) {
	for _, c := range cases(t, 6) {
		r := newRun(t, c)
		r.Advance(c.End, ever)
		random := rng.New(c.Seed, "step")
		for range 10 {
			r.Seek(sim.Time(random.Intn(int(c.End)+1)), ever)
			if r.Live() || !r.Step() || r.Live() {
				continue
			}
			here, seq := hashes(r.World()), r.World().Journal().Next()
			if _, ok := r.StepBack(ever); !ok {
				t.Fatalf("seed %d: no way back from %v", c.Seed, r.World().Now())
			}
			if before := r.World().Journal().Next(); before >= seq {
				t.Errorf("seed %d: a step back from record %d led to record %d", c.Seed, seq, before)
			}
			if !r.Step() || hashes(r.World()) != here {
				t.Errorf("seed %d: a step back and on again led from %s to %s", c.Seed, here, hashes(r.World()))
			}
		}
	}
}

// TestForkLeavesTheOldBranch acts in the past. The old future must stay as it was, and the new branch must be the run
// of the new tape.
func TestForkLeavesTheOldBranch(t *testing.T) {
	for _, c := range cases(t, 8) {
		r := newRun(t, c)
		r.Advance(c.End, ever)
		old := hashes(r.World())
		random := rng.New(c.Seed, "fork")
		at := sim.Time(random.Intn(int(c.End)))
		r.Seek(at, ever)
		if err := r.Do(script.Call{Call: api.Put{Key: "fork", Value: "new"}}); err != nil {
			t.Fatal(err)
		}
		forks, current := r.Forks()
		if len(forks) != 2 || current != 1 || forks[1].Parent != 0 || forks[1].At != at {
			t.Errorf("seed %d: acting at %v made branches %+v, current %d", c.Seed, at, forks, current)
		}
		r.Advance(c.End, ever)
		tape, _ := r.Tape()
		again := swarm.Case{Config: c.Config}
		for _, s := range tape {
			again.Steps = append(again.Steps, swarm.Step{Timed: s})
		}
		if got, want := hashes(r.World()), straight(t, again, c.End); got != want {
			t.Errorf("seed %d: the new branch came to %s, the run of its tape to %s", c.Seed, got, want)
		}
		if !r.Switch(0) {
			t.Fatal("the old branch is gone")
		}
		r.GoLive()
		if got := hashes(r.World()); got != old {
			t.Errorf("seed %d: the old branch was %s, now it is %s", c.Seed, old, got)
		}
	}
}

// TestUndoIsTheRunWithout takes back the last command. The new branch must be the run of the shorter tape.
func TestUndoIsTheRunWithout(t *testing.T) {
	for _, c := range cases(t, 8) {
		r := newRun(t, c)
		r.Advance(c.End, ever)
		tape, done := r.Tape()
		last := tape[done-1]
		undone, there := r.Undo(ever)
		if !there || undone.String() != last.Command.String() {
			t.Fatalf("seed %d: took back %v, want %v", c.Seed, undone, last.Command)
		}
		if now := r.World().Now(); now != last.At {
			t.Errorf("seed %d: undo led to %v, the command was given at %v", c.Seed, now, last.At)
		}
		r.Advance(c.End, ever)
		without := c
		without.Steps = slices.Clone(c.Steps[:done-1])
		if got, want := hashes(r.World()), straight(t, without, c.End); got != want {
			t.Errorf("seed %d: the run without %v came to %s, want %s", c.Seed, undone, got, want)
		}
	}
}

// TestLongRunsKeepSeeking holds that a run that has outgrown its keyframes and its journal still finds every instant
// and every record.
func TestLongRunsKeepSeeking(t *testing.T) {
	c := swarm.Case{Seed: 1, Config: config.Default()}
	c.Steps = []swarm.Step{{Timed: world.Timed{At: sim.Second, Command: script.Load{PerSecond: 500}}}}
	r := newRun(t, c)
	const end = 20 * sim.Second
	r.Advance(end, ever)
	if first := r.World().Journal().First(); first == 1 {
		t.Fatal("the journal still holds everything: the test is too short")
	}
	for _, at := range []sim.Time{0, sim.Second, 7 * sim.Second, end - 1} {
		r.Seek(at, ever)
		if got, want := hashes(r.World()), straight(t, c, at); got != want {
			t.Errorf("at %v: %s, want %s", at, got, want)
		}
	}
	r.GoLive()
	for _, seq := range []uint64{1, 2, 100, 5000, r.World().Journal().Next() - 1} {
		rec := r.Record(seq)
		if rec == nil || rec.Seq != seq {
			t.Errorf("record %d is %+v", seq, rec)
		}
	}
	if rec := r.Record(r.World().Journal().Next()); rec != nil {
		t.Errorf("a record that has not happened: %+v", rec)
	}
}

// TestRetapeIsTheRunOfTheOtherTape gives runs the tapes of others, which begin as theirs do, and goes on: each must
// become the run of its new tape, wherever it was shown.
func TestRetapeIsTheRunOfTheOtherTape(t *testing.T) {
	for _, c := range cases(t, 8) {
		r := newRun(t, c)
		r.Advance(c.End, ever)
		random := rng.New(c.Seed, "retape")
		for range 6 {
			other := c
			other.Steps = slices.Clone(c.Steps[:random.Intn(len(c.Steps)+1)])
			if last := len(other.Steps) - 1; last >= 0 && random.Intn(2) == 0 { // another command in the place of the last
				other.Steps[last].Command = script.Call{Call: api.Put{Key: "other", Value: "new"}}
			}
			r.Seek(sim.Time(random.Intn(int(c.End))), ever)
			at := sim.Time(random.Intn(int(c.End)))
			for !r.Retape(other.Tape(), at, 0) {
				for !r.Continue(1 << 12) {
				}
			}
			if end := r.Head().Now(); end > at {
				t.Errorf("seed %d: the run was to end at %v, and does at %v", c.Seed, at, end)
			}
			r.Seek(at, ever)
			if got, want := hashes(r.World()), straight(t, other, at); got != want {
				t.Errorf("seed %d: at %v the run has become %s, want %s", c.Seed, at, got, want)
			}
		}
	}
}
