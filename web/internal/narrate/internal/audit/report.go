package audit

import (
	"errors"
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// What faults have done to real programs. report_harm.go has what those have got wrong.

// externalEvents returns the records of what has happened to real programs' calls and watches.
func externalEvents(m *moment, kinds ...client.EventKind) (list []*journal.Record) {
	records(m.World, func(r *journal.Record) {
		if r.Kind != journal.AtClient || !slices.Contains(kinds, r.Client.Kind) {
			return
		}
		if r.Client.Operation.Purpose.External || r.Client.Watch.Purpose.External {
			list = append(list, r)
		}
	})
	return list
}

// eachRecord checks that some records are distinct and of a real program, and then asks a function about each.
func eachRecord(m *moment, seqs []uint64, h sim.Host, holds func(*journal.Record) bool) error {
	if len(seqs) == 0 || len(slices.Compact(slices.Sorted(slices.Values(seqs)))) != len(seqs) {
		return fmt.Errorf("the records %v are not distinct", seqs)
	}
	for _, seq := range seqs {
		r := m.Journal().At(seq)
		if r == nil || r.Kind != journal.AtClient || h != 0 && r.Where != h {
			return fmt.Errorf("record %d is not of that client", seq)
		}
		isReal := r.Client.Operation.Purpose.External || r.Client.Watch.Purpose.External
		if !isReal || !holds(r) {
			return fmt.Errorf("record %d does not fit: %+v", seq, r.Client)
		}
	}
	return nil
}

func errorIn(r *journal.Record) string {
	switch r.Client.Kind {
	case client.Returned:
		return r.Client.Operation.Err
	case client.WatchEnded:
		return r.Client.Watch.Err
	}
	return ""
}

func failures(m *moment, c claim.Failures) error {
	return eachRecord(m, c.Records, c.Client, func(r *journal.Record) bool {
		isQuoted := r.Seq == c.Records[0] && c.Error != ""
		return errorIn(r) != "" && (!isQuoted || errorIn(r) == c.Error)
	})
}

func appliedAnyway(m *moment, c claim.AppliedAnyway) error {
	all := revisionsOf(m)
	return eachRecord(m, c.Records, 0, func(r *journal.Record) bool {
		isOwn := func(v revision) bool { return v.request == r.Client.Operation.Request.ID }
		return r.Client.Kind == client.Returned && errorIn(r) != "" && slices.ContainsFunc(all, isOwn)
	})
}

func delays(m *moment, c claim.Delays) error {
	var longest sim.Time
	err := eachRecord(m, c.Records, c.Client, func(r *journal.Record) bool {
		took := r.At - r.Client.Operation.Call
		longest = max(longest, took)
		return r.Client.Operation.Outcome == client.Acknowledged && took >= c.AtLeast
	})
	return errors.Join(err, unless(longest == c.Longest, "the slowest took %v", longest))
}

func fellBehind(m *moment, c claim.FellBehind) error {
	all := revisionsOf(m)
	return eachRecord(m, c.Records, c.Client, func(r *journal.Record) bool {
		return r.Client.Kind == client.WatchCreated && slices.ContainsFunc(all, func(v revision) bool {
			due := max(v.at, r.Client.Watch.Since) + c.AtLeast
			return due <= m.Now() && isFor(&r.Client.Watch, v) && !hasReceived(m, r, v.number, due-1)
		})
	})
}

func expiries(m *moment, c claim.Expiries) error {
	expired := map[int64]bool{}
	records(m.World, func(r *journal.Record) {
		if r.Kind == journal.AtMember && r.Member.Kind == etcd.LeaseExpired {
			expired[int64(r.Member.Request)] = true
		}
	})
	for _, id := range c.Leases {
		isGranted := slices.ContainsFunc(externalEvents(m, client.Returned), func(r *journal.Record) bool {
			response := r.Client.Operation.Response
			if response == nil || r.Where != c.Client {
				return false
			}
			grant, _ := response.Body.(api.LeaseGrantReply)
			return grant.ID == id
		})
		if !isGranted || !expired[id] {
			return fmt.Errorf("lease %x: granted %v, expired %v", id, isGranted, expired[id])
		}
		delete(expired, id)
	}
	return nil
}

// rpcsOf returns what a client's programs have done on their connections.
func rpcsOf(m *moment, h sim.Host, method string) (list []world.Timed) {
	for _, t := range m.Commanded() {
		if rpc, is := t.Command.(script.RPC); is && rpc.Method == method && string(rpc.Client) == h.String() {
			list = append(list, t)
		}
	}
	return list
}

func resetDuring(m *moment, c claim.ResetDuring) error {
	return eachRecord(m, []uint64{c.Record}, c.Client, func(r *journal.Record) bool {
		op := &r.Client.Operation
		resetsAfter := func(turn uint64) uint32 { return m.auditor.after(turn).Resets(c.Client, op.Endpoint) }
		return op.Purpose.Local && resetsAfter(r.Turn) > resetsAfter(r.Turn-1)
	})
}

func renewalBroke(m *moment, c claim.RenewalBroke) error {
	isIt := func(t world.Timed) bool { return t.Command.(script.RPC).ID == c.Stream }
	opened := rpcsOf(m, c.Client, script.RPCRenew)
	i := slices.IndexFunc(opened, isIt)
	if i < 0 || slices.ContainsFunc(rpcsOf(m, c.Client, script.RPCCancel), isIt) {
		return errors.New("it has not opened that stream, or has closed it itself")
	}

	closing := opened[i].Command.(script.RPC)
	number, _ := closing.Member.Member()
	then, now := m.auditor.endOf(opened[i].At - 1).Members()[number-1], m.Members()[number-1]
	if !now.Up() || now.Incarnation() != then.Incarnation() {
		return nil
	}

	// The world has forgotten a stream that was reset, so it refuses to close it.
	closing.Method = script.RPCCancel
	return unless(m.Clone().Do(closing) != nil, "the stream is still open")
}

func heldBack(m *moment, c claim.HeldBack) error {
	var members sim.Set
	for _, t := range rpcsOf(m, c.Client, script.RPCHeld) {
		if h, _ := sim.ParseHost(string(t.Command.(script.RPC).Member)); t.At >= c.Since {
			members |= h.Bit()
		}
	}
	return unless(c.Members != 0 && c.Members&^members == 0, "only %b have held anything", members)
}

func untouched(m *moment, c claim.Untouched) error {
	outages := []string{api.ErrConnection, api.ErrDeadline, api.ErrTimeout, api.ErrTimeoutLeaderFailure,
		api.ErrTimeoutConnection, api.ErrNoLeader, api.ErrLeaderChanged}
	for _, r := range externalEvents(m, client.Returned, client.WatchEnded) {
		op := &r.Client.Operation
		isSlow := op.Outcome == client.Acknowledged && r.At-op.Call > sim.Second
		if r.At >= c.From && r.At <= c.To && (isSlow || slices.Contains(outages, errorIn(r))) {
			return fmt.Errorf("record %d shows trouble", r.Seq)
		}
	}
	return nil
}

func init() {
	register(failures)
	register(appliedAnyway)
	register(delays)
	register(fellBehind)
	register(expiries)
	register(resetDuring)
	register(renewalBroke)
	register(heldBack)
	register(untouched)
	register(func(m *moment, c claim.Requests) error {
		n := len(externalEvents(m, client.Called, client.WatchCalled))
		return unless(n == c.Count, "there have been %d", n)
	})
	register(func(m *moment, c claim.Lasted) error {
		return unless(c.Span >= 0 && c.From+c.Span == c.To && c.To <= m.Now(), "it is %v", m.Now())
	})
}
