package etcd

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

func TestUnknownSortOptionsAreRefused(t *testing.T) {
	for _, o := range []mvcc.RangeOptions{{SortOrder: mvcc.SortDescend + 1}, {SortTarget: mvcc.SortByValue + 1}} {
		if got := checkRange(api.Range{Key: "color", RangeOptions: o}); got != api.ErrSortOption {
			t.Errorf("%+v: got %q", o, got)
		}
	}
}

// started returns the first of three members, just after its start.
func started(t *testing.T) *Member {
	t.Helper()
	fsync, err := sim.NewQuantiles(sim.Quantile{PPM: 0, At: 1000}, sim.Quantile{PPM: 1_000_000, At: 2000})
	if err != nil {
		t.Fatal(err)
	}
	cfg := &Config{Members: 3, Tick: 100 * sim.Millisecond, ElectionTicks: 10, SnapshotCount: 100, CatchUp: 10}
	m := New(cfg, sim.Member(1), fsync)
	m.Start(0, &Output{})
	return m
}

// refusalOf prepares a member that has no leader, and returns its immediate answer to a call.
func refusalOf(t *testing.T, call api.Call, prepare func(*process)) string {
	t.Helper()
	var out Output
	m := started(t)
	prepare(m.process)
	turn := m.turn(0, &out)
	m.process.serve(&turn, &Request{ID: 1, Client: sim.Client(1), Call: call}, &Links{})
	for _, sends := range out.Sends {
		for _, s := range sends {
			if r, ok := s.Payload.(*Response); ok {
				return r.Err
			}
		}
	}
	return ""
}

func TestOnlyTheLeaderTransfersLeadership(t *testing.T) {
	if got := refusalOf(t, api.MoveLeader{Target: 2}, func(*process) {}); got != api.ErrNotLeader {
		t.Errorf("got %q", got)
	}
}

func TestAMemberThatIsFarBehindInApplyingRefusesWrites(t *testing.T) {
	behind := func(p *process) { p.loop.taken = p.applier.applied + maxApplyGap + 1 }
	if got := refusalOf(t, api.Put{Key: "color"}, behind); got != api.ErrTooManyRequests {
		t.Errorf("got %q", got)
	}
}

func TestAnIDIsAddedOnlyOnce(t *testing.T) {
	c, conf := cluster{removed: []identity{{number: 3}}}, raft.ConfState{Voters: []raft.ID{1, 2}}
	for id, want := range map[raft.ID]string{2: api.ErrMemberExists, 3: api.ErrMemberNotFound, 4: ""} {
		if got := c.refuse(conf, changeAdd, raft.Change{ID: id}, "http://new:2380"); got != want {
			t.Errorf("adding %d: got %q, want %q", id, got, want)
		}
	}
}

func TestATimeoutNamesALostConnectionToTheLeader(t *testing.T) {
	m := started(t)
	turn := m.turn(sim.Minute, &Output{})
	turn.loop.lead = 2
	for since, want := range map[sim.Time]string{0: api.ErrTimeout, -1: api.ErrTimeoutConnection} {
		if got := whyTimedOut(&turn, &wait{deadline: sim.Minute}, &Links{2: since}); got != want {
			t.Errorf("connected since %d: got %q, want %q", since, got, want)
		}
	}
}
