package view

import (
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// giveCommands runs each line, and then lets less than an election timeout pass.
func giveCommands(t *testing.T, r *run.Run, lines ...string) {
	t.Helper()
	for _, line := range lines {
		c, err := script.Parse(line)
		if err == nil {
			err = r.Do(c)
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
		r.Advance(r.World().Now()+50*sim.Millisecond, 1<<20)
	}
}

func TestALearnerIsNotCountedTowardAQuorum(t *testing.T) {
	cfg := config.Default()
	cfg.Members = 2
	r, err := run.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	lastEntry := func() string {
		last := r.World().Members()[0].Node().LastIndex()
		return whyEntry(r.World(), sim.Member(1), last).Text[0]
	}
	giveCommands(t, r, "timeout n1")
	r.Advance(10*sim.Second, 1<<20)
	giveCommands(t, r, "member add n3 --learner", "restart n3", "put image v1")
	if got := lastEntry(); !strings.HasPrefix(got, "It is committed: 2 of 2 members") {
		t.Errorf("with every member up: %s", got)
	}

	giveCommands(t, r, "crash n2", "put image v2 --endpoints n1")
	if got := lastEntry(); !strings.HasPrefix(got, "It is not committed: it is on 1 of 2 disks") {
		t.Errorf("with only the leader and the learner: %s", got)
	}

	giveCommands(t, r, "crash n1")
	if got := Project(r, Lens{}).Health[0].Detail; !strings.HasSuffix(got, "Learners don't count.") {
		t.Errorf("with only the learner: %s", got)
	}
}
