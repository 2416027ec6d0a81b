package etcd

import (
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// errorsTo returns the error of each response that a member sent to a host.
func errorsTo(out *Output, to sim.Host) (list []string) {
	for _, sends := range out.Sends {
		for _, s := range sends {
			if r, ok := s.Payload.(*Response); ok && s.To == to {
				list = append(list, r.Err)
			}
		}
	}
	return list
}

func keepAliveFrom(client sim.Host) *Request {
	return &Request{ID: 1, Client: client, Call: api.LeaseKeepAlive{ID: 7}}
}

func TestAKeepAliveIsForwardedIfLeadershipEndsBeforeItsCheckpoint(t *testing.T) {
	var out Output
	m := started(t)
	turn, s := m.turn(0, &out), &m.process.server
	turn.loop.lead = 2
	s.ensured(&turn, handler{req: keepAliveFrom(sim.Client(1)), rest: &lease.Remaining{ID: 7}}, false)
	if got := errorsTo(&out, sim.Client(1)); got != nil {
		t.Errorf("the client got %q", got)
	}
	if !slices.ContainsFunc(out.Sends[orderForwards], func(s sim.Send) bool { return s.To == sim.Member(2) }) {
		t.Errorf("the new leader got no request: %+v", out.Sends)
	}
}

func TestForwardingEndsAtTheDeadline(t *testing.T) {
	for leader, want := range map[raft.ID]string{2: api.ErrTimeout, raft.None: api.ErrNoLeader} {
		var out Output
		m := started(t)
		turn := m.turn(sim.Minute, &out)
		turn.loop.lead = leader
		m.process.server.passOn(&turn, handler{req: keepAliveFrom(sim.Client(1)), until: sim.Minute})
		if got := errorsTo(&out, sim.Client(1)); !slices.Equal(got, []string{want}) {
			t.Errorf("with leader %d: got %q, want %q", leader, got, want)
		}
	}
}

func TestTimeToLiveFailsBeforeANewLeaderTakesOverTheLeases(t *testing.T) {
	var out Output
	m := started(t)
	turn := m.turn(0, &out)
	turn.loop.lead = 1
	if _, err := turn.applier.lessor.Grant(0, 7, 60); err != nil {
		t.Fatal(err)
	}
	req := &Request{ID: 1, Client: sim.Client(1), Call: api.LeaseTimeToLive{ID: 7}}
	m.process.server.proceed(&turn, handler{req: req})
	if got := errorsTo(&out, sim.Client(1)); !slices.Equal(got, []string{api.ErrLeaderChanged}) {
		t.Errorf("got %q", got)
	}
}

func TestACrashFailsForwardedRequests(t *testing.T) {
	var out Output
	m := started(t)
	turn := m.turn(0, &out)
	for _, from := range []sim.Host{sim.Member(2), sim.Client(1)} {
		m.process.inbox = append(m.process.inbox, input{req: keepAliveFrom(from)})
	}
	m.process.end(&turn, false, "")
	if got := errorsTo(&out, sim.Member(2)); !slices.Equal(got, []string{api.ErrConnection}) {
		t.Errorf("the forwarding member got %q", got)
	}
	if got := errorsTo(&out, sim.Client(1)); got != nil {
		t.Errorf("the client, whose connection closes, also got %q", got)
	}
}

func TestPromotionNeedsAQuorumOfStartedMembers(t *testing.T) {
	for names, want := range map[string]string{"n1": api.ErrNotEnoughStarted, "n1 n2": ""} {
		m := started(t)
		turn := m.turn(0, &Output{})
		for id := raft.ID(1); id <= 3; id++ {
			turn.applier.cluster.edit(id).name = ""
		}
		for i, name := range strings.Fields(names) {
			turn.applier.cluster.edit(raft.ID(i + 1)).name = name
		}
		if got := checkPromote(&turn, 1); got != want {
			t.Errorf("with %s started: got %q, want %q", names, got, want)
		}
	}
}
