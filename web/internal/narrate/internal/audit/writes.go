package audit

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// operation returns a request as its client last saw it.
func operation(w *world.World, request uint64) (*client.Operation, error) {
	var op *client.Operation
	records(w, func(r *journal.Record) {
		if r.Kind == journal.AtClient && r.Client.Kind <= client.Returned && r.Client.Operation.Request.ID == request {
			op = &r.Client.Operation
		}
	})
	return op, unless(op != nil, "nobody has sent request %d", request)
}

// applications returns the records of the members that have applied a request.
func applications(w *world.World, request uint64) (list []*journal.Record) {
	records(w, func(r *journal.Record) {
		if r.Kind == journal.AtMember && r.Member.Kind == etcd.Applied && r.Member.Request == request {
			list = append(list, r)
		}
	})
	return list
}

func madeRevision(r *journal.Record) bool { return r.Rule == rule.RevisionPerWrite }

func asked(m *moment, c claim.Asked) error {
	op, err := operation(m.World, c.Request)
	if err != nil {
		return err
	}
	texts, command := contentsOf(op.Request.Call, "").texts, etcd.CallText(op.Request.Call)
	hasTexts := slices.Contains(texts, c.Key) && slices.Contains(texts, c.Value)
	return errors.Join(
		unless(op.Request.Client == c.Client, "request %d is from %v", c.Request, op.Request.Client),
		unless(hasTexts && strings.HasPrefix(command, c.Command), "request %d is %.100s", c.Request, command))
}

func answered(m *moment, c claim.Answered) error {
	op, err := operation(m.World, c.Request)
	if err != nil {
		return err
	}
	found := contentsOf("")
	if op.Response != nil {
		found = contentsOf(op.Response.Reply, "")
	}
	isMissing := func(n int64) bool { return !found.numbers[n] }
	return errors.Join(
		unless(op.Outcome == c.Outcome, "request %d is %v", c.Request, op.Outcome),
		unless(c.Err == "" || c.Err == op.Err, "its error is %q", op.Err),
		unless(c.Took == 0 || c.Took == op.Return-op.Call, "it took %v", op.Return-op.Call),
		unless(!slices.ContainsFunc(c.Numbers, isMissing), "its response does not have all of %v", c.Numbers),
		unless(slices.Contains(found.texts, c.Value), "its response does not have %q", c.Value))
}

// repaired returns what comes of a moment once everything is repaired. Some commands are given just after the repair.
func repaired(m *moment, before, after []string) *world.World {
	const timeouts = 8
	w := m.fork()
	lines := append(slices.Clone(before), "heal", "disk all ok")
	for i := range w.Members() {
		lines = append(lines, fmt.Sprint("resume n", i+1), fmt.Sprint("restart n", i+1))
	}
	for i := range w.Clients() {
		lines = append(lines, fmt.Sprint("resume c", i+1), fmt.Sprint("load off --client c", i+1))
	}
	for _, f := range w.InFlight() {
		if f.Due < 0 {
			lines = append(lines, fmt.Sprint("deliver m", f.ID))
		}
	}
	for _, line := range append(lines, after...) {
		_ = do(w, line) // Most of them have nothing to repair.
	}
	pass(w, timeouts*electionTimeout(w))
	return w
}

// keeps returns an error if the leader has caught up with its log and lacks what an applied request has written. It
// cannot tell once the history has been compacted and the key written again.
func keeps(w *world.World, applied *journal.Record) error {
	leader := w.Leader()
	if leader == nil || w.Broken() != nil {
		return errUndecidable
	}
	term, _ := leader.Node().TermAt(leader.Applied())
	if term != leader.Node().Term() {
		return errUndecidable
	}

	op, err := operation(w, applied.Member.Request)
	if err != nil {
		return err
	}
	store, revision := leader.Store(), applied.Member.Revision
	call := op.Request.Call
	if txn, isTxn := call.(api.Txn); isTxn && len(txn.Success) == 1 && madeRevision(applied) && !writesOnFailure(txn) {
		call = txn.Success[0]
	}
	put, isPut := call.(api.Put)
	if store.Revision() < revision || !isPut {
		return unless(store.Revision() >= revision, "the leader is at revision %d, not %d", store.Revision(), revision)
	}
	kv, found, _ := store.Get(put.Key, max(revision, store.CompactRevision()))
	if revision < store.CompactRevision() && (!found || kv.ModRevision > revision) {
		return errUndecidable
	}
	isSame := found && kv.ModRevision == revision && (kv.Value == put.Value || put.IgnoreValue)
	return unless(isSame, "at revision %d, the leader has %s=%.40q from revision %d", revision, put.Key, kv.Value,
		kv.ModRevision)
}

func writesOnFailure(txn api.Txn) bool {
	for _, call := range txn.Failure {
		if _, reads := call.(api.Range); !reads {
			return true
		}
	}
	return false
}

// saved crashes every member, because a write that only lives in memory is not saved.
func saved(m *moment, c claim.Saved) error {
	list := applications(m.World, c.Request)
	i := slices.IndexFunc(list, func(r *journal.Record) bool { return madeRevision(r) && r.Member.Revision == c.Revision })
	if i < 0 {
		return fmt.Errorf("request %d has not made revision %d", c.Request, c.Revision)
	}
	var crashes []string
	for n := range m.Members() {
		crashes = append(crashes, fmt.Sprint("crash n", n+1))
	}
	return m.once(fmt.Sprint(c), func() error { return keeps(repaired(m, crashes, nil), list[i]) })
}

func replacedByOlder(m *moment, c claim.ReplacedByOlder) error {
	kv, _, _ := m.Members()[c.Member.Number()-1].Store().Get(c.Key, 0)
	sentAt, madeAt := map[uint64]uint64{}, map[uint64]int64{} // a record and a revision, by request
	var writer uint64
	records(m.World, func(r *journal.Record) {
		switch {
		case isOfKind(r, client.Called):
			sentAt[r.Client.Operation.Request.ID] = r.Seq
		case isOfKind(r, etcd.Applied) && madeRevision(r):
			madeAt[r.Member.Request] = r.Member.Revision
			if r.Member.Revision == kv.ModRevision {
				writer = r.Member.Request
			}
		}
	})
	isOlder := sentAt[writer] != 0 && sentAt[writer] < sentAt[c.Request]
	return unless(isOlder && madeAt[c.Request] < kv.ModRevision, "the value is from request %d", writer)
}

func gone(m *moment, c claim.Gone) error {
	list := applications(m.World, c.Request)
	if len(list) == 0 {
		return fmt.Errorf("request %d was never applied", c.Request)
	}
	err := keeps(m.World, list[0])
	if errors.Is(err, errUndecidable) {
		return err
	}
	return unless(err != nil, "the leader still has what request %d wrote", c.Request)
}

func nothingLost(m *moment, _ claim.NothingLost) error {
	seen := map[uint64]bool{}
	var writes []*journal.Record
	records(m.World, func(r *journal.Record) {
		if r.Kind == journal.AtMember && r.Member.Kind == etcd.Applied && madeRevision(r) && !seen[r.Member.Request] {
			seen[r.Member.Request] = true
			writes = append(writes, r)
		}
	})

	const newest = 8 // Older writes are lost only with these.
	w := repaired(m, nil, nil)
	for _, r := range writes[max(0, len(writes)-newest):] {
		if r.Member.Request == 0 || etcd.OwnID(r.Member.Request) { // No client has asked for it.
			continue
		}
		if err := keeps(w, r); err != nil && !errors.Is(err, errUndecidable) {
			return err
		}
	}
	return nil
}

// noEffect also lets each member that has the request campaign first, which is its best chance to commit it.
func noEffect(m *moment, c claim.NoEffect) error {
	return m.once(fmt.Sprint(c), func() error {
		futures := [][]string{nil}
		for h := range sim.Host(sim.Hosts) {
			if holders(m.World, c.Request)&h.Bit() != 0 {
				futures = append(futures, []string{fmt.Sprint("timeout ", h)})
			}
		}
		for _, campaign := range futures {
			list := applications(repaired(m, nil, campaign), c.Request)
			if i := slices.IndexFunc(list, madeRevision); i >= 0 {
				return fmt.Errorf("%v applies request %d at %v", list[i].Where, c.Request, list[i].At)
			}
		}
		return nil
	})
}

// possible holds if the request is in a log, or gets into one when the cluster is repaired. It also holds while a fault
// or a slow message may be holding the request up, because then it depends on when that ends.
func possible(m *moment, c claim.Possible) error {
	isHeldUp := slices.ContainsFunc(m.Members(), func(x *etcd.Member) bool {
		return x.Up() && (x.Paused() || x.Disk().Delays() || x.Pending() > 0)
	})
	isSlow := slices.ContainsFunc(m.InFlight(), func(f world.Flight) bool {
		return f.Request() != nil || f.Raft() != nil && len(f.Raft().Entries) > 0
	})
	if holders(m.World, c.Request) != 0 || isHeldUp || isSlow || len(m.Network().Rules()) > 0 {
		return nil
	}
	op, err := operation(m.World, c.Request)
	if err != nil || op.Outcome == client.Waiting {
		return err
	}
	return unless(len(applications(repaired(m, nil, nil), c.Request)) > 0, "request %d is nowhere", c.Request)
}

func proposes(e *raft.Entry, request uint64) bool {
	if e.Type != raft.EntryNormal || len(e.Data) == 0 {
		return false
	}
	id, _, _ := api.Decode(e.Data)
	return id == request
}

func holders(w *world.World, request uint64) (set sim.Set) {
	for n, m := range w.Members() {
		for i := lastIndex(m); i > 0 && !w.Observer().Outside(m); i-- {
			entry, has := entryAt(m, i)
			if !has {
				break
			}
			if proposes(&entry, request) {
				set |= sim.Member(n + 1).Bit()
			}
		}
	}
	return set
}

// everHolders replays the run from the request on, and looks at the logs whenever one grows. A member that crashes in
// the same turn has no log left to look at, so what it was handed in that turn counts instead.
func everHolders(m *moment, request uint64) (set sim.Set) {
	op, _ := operation(m.World, request)
	w := m.auditor.endOf(op.Call).World
	for seq := w.Journal().Next(); w.Turn() < m.Turn() && w.Broken() == nil; {
		w.AdvanceTurns(w.Turn() + 1)
		wasHanded := false
		for ; seq < w.Journal().Next(); seq++ {
			r := w.Journal().At(seq)
			wasHanded = wasHanded || handsOver(r, request)
			if !isRaft(r, raft.Appended) && !isRaft(r, raft.ProposalAppended) {
				continue
			}
			if wasHanded && !w.Members()[r.Where.Number()-1].Up() {
				set |= r.Where.Bit()
			}
			for i := r.Member.Raft.Index; i <= r.Member.Raft.Last; i++ {
				entry, _ := entryAt(w.Members()[r.Where.Number()-1], i)
				if proposes(&entry, request) {
					set |= r.Where.Bit()
				}
			}
		}
	}
	return set
}

// handsOver reports whether a record gives a request to a member's Raft node.
func handsOver(r *journal.Record, request uint64) bool {
	if r.Kind == journal.Received && r.Packet.Raft() != nil {
		return slices.ContainsFunc(r.Packet.Raft().Entries, func(e raft.Entry) bool { return proposes(&e, request) })
	}
	return r.Kind == journal.AtMember && r.Member.Kind == etcd.Proposed && r.Member.Request == request
}

func inLogs(m *moment, c claim.InLogs) error {
	set := holders(m.World, c.Request)
	if c.Ever {
		set = everHolders(m, c.Request)
	}
	return unless(set == c.Members, "request %d is in the logs of %b, not %b", c.Request, set, c.Members)
}

func init() {
	register(asked)
	register(answered)
	register(func(m *moment, c claim.Compared) error {
		op, err := operation(m.World, c.Request)
		if err != nil {
			return err
		}
		reply, isTxn := op.Response.Body.(api.TxnReply)
		return unless(isTxn && reply.Succeeded == c.Held, "the response is %+v", op.Response.Body)
	})
	register(saved)
	register(replacedByOlder)
	register(gone)
	register(nothingLost)
	register(noEffect)
	register(possible)
	register(inLogs)
	register(func(m *moment, c claim.Unapplied) error {
		return unless(len(applications(m.World, c.Request)) == 0, "request %d has been applied", c.Request)
	})
	register(func(m *moment, c claim.HasKey) error {
		member := m.Members()[c.Member.Number()-1]
		if !member.Up() {
			return errUndecidable
		}
		kv, found, _ := member.Store().Get(c.Key, 0)
		return unless(found && kv.ModRevision > c.After, "%v does not have %q", c.Member, c.Key)
	})
}
