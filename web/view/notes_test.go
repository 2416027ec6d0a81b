package view

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A figure's step often ends at the instant of an election, before the new leader's first heartbeat has arrived.
func TestNoElectionIsAnnouncedOnceOneIsWon(t *testing.T) {
	for seed := range 20 {
		c := config.Default()
		c.Members, c.Seed = 5, uint64(seed)
		r, err := run.New(c, nil)
		if err != nil {
			t.Fatal(err)
		}
		isolate, err := script.Parse("split n5 | n1,n2,n3,n4")
		if err == nil {
			err = r.Do(isolate)
		}
		if err != nil {
			t.Fatal(err)
		}
		for r.World().Leader() == nil {
			r.Advance(10*sim.Second, 1)
		}
		leader := hostOf(r.World().Leader().ID())
		for _, m := range members(r.World()) {
			if waits := m.Note.Brief == "waiting for "+leader; waits != (m.Name != leader && m.Name != "n5") {
				t.Errorf("seed %d: %s has won, and %s says %q", seed, leader, m.Name, m.Note.Text)
			}
			if m.Name == "n5" && !strings.Contains(m.Note.Brief, "election in") && !strings.Contains(m.Note.Brief, "needs") {
				t.Errorf("seed %d: the isolated member says %q", seed, m.Note.Text)
			}
		}
	}
}
