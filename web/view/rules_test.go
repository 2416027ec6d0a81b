package view

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/wire"
)

// settled returns a run of three members, one second in.
func settled(t *testing.T, settings string) *run.Run {
	t.Helper()
	var pairs []config.Pair
	for word := range strings.FieldsSeq("members=3 " + settings) {
		key, value, _ := strings.Cut(word, "=")
		pairs = append(pairs, config.Pair{Key: key, Value: value})
	}
	cfg, err := config.Parse(pairs)
	if err != nil {
		t.Fatal(err)
	}
	r, err := run.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	r.Advance(3*sim.Second, 1<<20)
	return r
}

// narration collects what is said about a write, a read and the isolation of the leader.
func narration(t *testing.T, settings string) string {
	t.Helper()
	r := settled(t, settings)
	leader := sim.Member(r.World().Leader().ID().Machine())
	others := slices.Delete([]string{"n1", "n2", "n3"}, leader.Number()-1, leader.Number())
	isolate := fmt.Sprintf("split %v | %s", leader, strings.Join(others, ","))
	var said strings.Builder
	for _, line := range []string{"put image v2", "get image", isolate} {
		give(t, r, line)
		for until := r.World().Now() + 4*sim.Second; r.World().Now() < until && r.Step(); {
			w := r.World()
			f := Project(r, Lens{Story: true})
			c := f.Caption
			fmt.Fprintln(&said, c, f.Story, f.Health, whyHost(r, leader).Text,
				member(w, leader, w.Members()[leader.Number()-1]).Note)
			if card := Why(r, Lens{Select: c.Why}); card != nil {
				fmt.Fprintln(&said, card.Text)
			}
		}
	}
	return said.String()
}

func TestNoSentenceReliesOnAMissingRule(t *testing.T) {
	usual := narration(t, "")
	for settings, claims := range map[string][]string{
		"preset=raft":              {"steps down", "pre-vote"},
		"off=check-quorum":         {"steps down", "not heard from a leader"},
		"off=pre-vote":             {"called a pre-vote"},
		"off=election-restriction": {"as up to date", "survives crashes", "is saved"},
		"off=current-term-commit":  {"survives crashes", "is saved"},
		"off=persist-before-reply": {"is saved", "have it on disk", "only after they are"},
		"off=read-index-quorum":    {"cannot be stale", "A quorum confirmed"},
	} {
		said := narration(t, settings)
		for _, claim := range claims {
			if !strings.Contains(usual, claim) {
				t.Errorf("etcd's own rules never lead to %q", claim)
			}
			if strings.Contains(said, claim) {
				t.Errorf("%s still says %q", settings, claim)
			}
		}
	}
}

func TestAStrandedMemberIsNotHealthy(t *testing.T) {
	for _, fault := range []string{"cut n1 - n3", "cut n1 > n3", "cut n3 > n1", "timeout n3"} {
		r := settled(t, "preset=raft first-timeout=n1")
		give(t, r, fault)
		r.Advance(r.World().Now()+sim.Millisecond, 1<<20)
		facts := health(r.World(), status.Of(r.World()))
		if !slices.ContainsFunc(facts, func(f wire.Health) bool { return f.Tone == wire.Bad || f.Tone == wire.Warn }) {
			t.Errorf("after %s, the health is %+v", fault, facts)
		}
	}
}

func TestACrashedLeaderIsSucceededInALaterTerm(t *testing.T) {
	r := settled(t, "preset=raft leader=n1 n1.term=8 down=n1 first-timeout=n2")
	give(t, r, "restart n1")
	r.Advance(r.World().Now()+sim.Second, 1<<20)
	if got := whyHost(r, sim.Member(1)).Title; got != "n1 follows n2 in term 9" {
		t.Error(got)
	}
}
