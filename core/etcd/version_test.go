package etcd

import (
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
)

func TestPriorityRequestLetsRevocationsPastABacklog(t *testing.T) {
	for _, c := range []struct {
		call          api.Call
		gate, refused bool
		backlog       raft.Index
	}{
		{api.LeaseRevoke{ID: 7}, false, true, maxApplyGap + 1},
		{api.LeaseRevoke{ID: 7}, true, false, 2 * maxApplyGap},
		{api.LeaseRevoke{ID: 7}, true, true, 2*maxApplyGap + 1},
		{api.Put{Key: "color"}, true, true, maxApplyGap + 1},
	} {
		var out Output
		m := started(t)
		turn := m.turn(0, &out)
		turn.self.cfg.PriorityRequest = c.gate
		turn.loop.taken = turn.applier.applied + c.backlog
		m.process.serve(&turn, &Request{ID: 1, Client: sim.Client(1), Call: c.call}, &Links{})
		if got := errorsTo(&out, sim.Client(1)); slices.Contains(got, api.ErrTooManyRequests) != c.refused {
			t.Errorf("%+v: the client got %q", c, got)
		}
	}
}

// The member's loop has stalled while it believed that it led, and its Raft node no longer does.
func TestADeposedLeaderFailsARenewalAtOnce(t *testing.T) {
	for v, want := range map[version.Etcd][]string{version.Etcd36: nil, version.Etcd37: {api.ErrNotPrimary}} {
		var out Output
		m := started(t)
		turn := m.turn(sim.Minute, &out)
		turn.self.cfg.Version, turn.loop.lead = v, 1
		m.process.server.ensureLeadership(&turn, handler{req: keepAliveFrom(sim.Client(1))})
		if got := errorsTo(&out, sim.Client(1)); !slices.Equal(got, want) {
			t.Errorf("%v: the client got %q, want %q", v, got, want)
		}
	}
}
