package view

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
)

// justElected returns five members at the instant when one wins, before its first messages have arrived. A figure's
// step often ends there.
func justElected(t *testing.T, seed int, fault string) *run.Run {
	t.Helper()
	c := config.Default()
	c.Members, c.Seed = 5, uint64(seed)
	r, err := run.New(c, nil)
	if err != nil {
		t.Fatal(err)
	}
	give(t, r, fault)
	for r.World().Leader() == nil {
		r.Advance(10*sim.Second, 1)
	}
	return r
}

func TestNoElectionIsAnnouncedOnceOneIsWon(t *testing.T) {
	for seed := range 20 {
		r := justElected(t, seed, "split n5 | n1,n2,n3,n4")
		leader := hostOf(r.World().Leader().ID())
		for _, m := range members(r.World()) {
			if waits := m.Note.Brief == "waiting for "+leader; waits != (m.Name != leader && m.Name != "n5") {
				t.Errorf("seed %d: %s has won, and %s says %q", seed, leader, m.Name, m.Note.Text)
			}
			campaigns := strings.Contains(m.Note.Brief, "election in") || strings.Contains(m.Note.Brief, "needs")
			if m.Name == "n5" && !campaigns {
				t.Errorf("seed %d: the isolated member says %q", seed, m.Note.Text)
			}
		}
	}
}

func TestNoEntryIsShownInFlightToAMemberThatIsDown(t *testing.T) {
	r, inFlight := justElected(t, 1, "crash n5"), map[string]bool{}
	for end := r.World().Now() + sim.Second; r.World().Now() < end; r.Advance(end, 1) {
		for _, row := range Log(r, Lens{}).Rows {
			for _, c := range row.Cells {
				inFlight[row.Name] = inFlight[row.Name] || c.Text == "in flight"
			}
		}
	}
	if inFlight["n5"] || !inFlight["n1"] && !inFlight["n2"] {
		t.Errorf("entries were in flight to %v", inFlight)
	}
}

func TestAnIsolatedMembersTermDoesNotDeposeTheLeader(t *testing.T) {
	c, err := config.Parse([]config.Pair{{Key: "pre-vote", Value: "false"}})
	if err != nil {
		t.Fatal(err)
	}
	r, err := run.New(c, nil)
	if err != nil {
		t.Fatal(err)
	}
	give(t, r, "split n1,n2 | n3")
	r.Advance(5*sim.Second, 1<<20)
	all := members(r.World())
	if leader := all[r.World().Leader().ID().Machine()-1]; leader.Believes || leader.Term >= all[2].Term {
		t.Errorf("in term %d, the leader says %q, and n3 is in term %d", leader.Term, leader.Note.Text, all[2].Term)
	}
}
