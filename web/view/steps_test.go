package view

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/wire"
)

func give(t *testing.T, r *run.Run, line string) {
	t.Helper()
	command, err := script.Parse(line)
	if err == nil {
		err = r.Do(command)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func finished(steps []wire.CaptionStep) bool {
	return len(steps) > 0 && steps[len(steps)-1].State == wire.Done
}

func TestAnElectionLosesItsCheckMarkWithItsWinner(t *testing.T) {
	for _, fault := range []string{"crash LEADER", "pause LEADER", "split n1,n2 | n3,n4,n5"} {
		r := justElected(t, 1, "crash n5")
		if !finished(steps(r.World(), status.Of(r.World()))) {
			t.Fatal("the election is not shown as won")
		}
		give(t, r, strings.ReplaceAll(fault, "LEADER", hostOf(r.World().Leader().ID())))
		if finished(steps(r.World(), status.Of(r.World()))) {
			t.Errorf("after %s, the election is still shown as won", fault)
		}
	}
}

func TestAFailedWriteGetsNoFinalCheckMark(t *testing.T) {
	for write, want := range map[string]bool{"put image v2": true, "put image v2 --lease 7": false} {
		r, checked := justElected(t, 1, "crash n5"), false
		r.Advance(2*sim.Second, 1<<20)
		for give(t, r, write); r.World().Now() < 3*sim.Second; r.Step() {
			checked = checked || finished(steps(r.World(), status.Of(r.World())))
		}
		if checked != want {
			t.Errorf("%s is shown as finished: %v", write, checked)
		}
	}
}
