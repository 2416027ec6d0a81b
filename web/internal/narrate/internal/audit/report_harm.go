package audit

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"reflect"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// revision is one of the store's, as its first member has applied it.
type revision struct {
	number  int64
	at      sim.Time
	request uint64
	keys    []string
}

// revisionsOf replays the run turn by turn, because a later store may have compacted what a revision has changed.
func revisionsOf(m *moment) (list []revision) {
	if m.revisions != nil {
		return m.revisions
	}
	w := m.auditor.moments[0].Clone()
	latest := int64(1)
	records(m.World, func(r *journal.Record) {
		if r.Kind != journal.AtMember || r.Member.Kind != etcd.Applied || r.Member.Revision <= latest {
			return
		}
		latest = r.Member.Revision
		v := revision{number: latest, at: r.At, request: r.Member.Request}
		w.AdvanceTurns(r.Turn)
		for stored := range w.Members()[r.Where.Number()-1].Store().Versions(latest) {
			if stored.ModRevision == latest {
				v.keys = append(v.keys, stored.Key)
			}
		}
		list = append(list, v)
	})
	m.revisions = list
	return list
}

func revisionAt(m *moment, number int64) revision {
	for _, v := range revisionsOf(m) {
		if v.number == number {
			return v
		}
	}
	return revision{}
}

func isInRange(key, first, end string) bool {
	return key == first || end != "" && key > first && (end == "\x00" || key < end)
}

// isFor reports whether a watch should get a revision.
func isFor(w *client.Watch, v revision) bool {
	isWatched := func(key string) bool { return isInRange(key, w.Request.Key, w.Request.End) }
	return v.number >= cmp.Or(w.Request.Start, w.Next) && slices.ContainsFunc(v.keys, isWatched)
}

// hasReceived reports whether the watch of a record had got a revision by an instant.
func hasReceived(m *moment, about *journal.Record, number int64, by sim.Time) bool {
	return slices.ContainsFunc(externalEvents(m, client.WatchReceived), func(r *journal.Record) bool {
		isIt := r.Where == about.Where && r.Client.Watch.ID == about.Client.Watch.ID
		return isIt && r.At <= by && slices.ContainsFunc(r.Client.Message.Events, func(e *mvcc.Change) bool {
			return e.KV.ModRevision == number
		})
	})
}

func hasRead(m *moment, c claim.HasRead) error {
	for _, r := range externalEvents(m, client.Returned) {
		op := &r.Client.Operation
		if r.Where != c.Client || r.At > c.By || op.Err != "" || op.Response.Header.Revision < c.Revision {
			continue
		}
		for call := range api.Taken(op.Request.Call, op.Response.Body) {
			read, isRead := call.(api.Range)
			isCurrent := read.Revision == 0 || read.Revision >= c.Revision
			if isRead && isCurrent && isInRange(c.Key, read.Key, read.End) && (!read.CountOnly || read.End == "") {
				return nil
			}
		}
	}
	return errors.New("no read has covered it")
}

func missed(m *moment, c claim.Missed) error {
	about := m.Journal().At(c.Record)
	created := externalEvents(m, client.WatchCreated)
	i := slices.IndexFunc(created, func(r *journal.Record) bool {
		return r.Where == c.Client && about.Where == c.Client && r.Client.Watch.ID == about.Client.Watch.ID
	})
	if i < 0 || len(c.Revisions) == 0 || c.Member != 0 && created[i].Client.Watch.Endpoint != c.Member {
		return fmt.Errorf("record %d is not about such a watch", c.Record)
	}

	w := &created[i].Client.Watch
	for _, number := range c.Revisions {
		v := revisionAt(m, number)
		isUnread := func(key string) bool {
			read := claim.HasRead{Client: c.Client, Key: key, Revision: number, By: c.By}
			return isInRange(key, w.Request.Key, w.Request.End) && hasRead(m, read) != nil
		}
		if !isFor(w, v) || v.at > c.By || hasReceived(m, about, number, c.By) || !slices.ContainsFunc(v.keys, isUnread) {
			return fmt.Errorf("it has not missed revision %d", number)
		}
	}
	return nil
}

func rewatched(m *moment, c claim.Rewatched) error {
	about := m.Journal().At(c.Record)
	old := about.Client.Watch.Request
	for _, r := range externalEvents(m, client.WatchCreated) {
		w := &r.Client.Watch
		covers := isInRange(old.Key, w.Request.Key, w.Request.End) && (w.Request.End == "\x00" || old.End <= w.Request.End)
		begins := c.Revision == 0 || c.Revision == cmp.Or(w.Request.Start, r.Client.Message.Revision+1)
		if r.Seq > c.Record && r.Where == about.Where && covers && begins {
			return nil
		}
	}
	return errors.New("there is no such watch")
}

func lacksLeader(m *moment, c claim.LacksLeader) error {
	about := m.Journal().At(c.Record)
	w := &about.Client.Watch
	isUnguarded := slices.ContainsFunc(rpcsOf(m, about.Where, "Watch"), func(t world.Timed) bool {
		rpc := t.Command.(script.RPC)
		return rpc.ID == w.Purpose.Ref && !rpc.RequireLeader
	})
	member := m.auditor.endOf(c.At - 1).Members()[w.Endpoint.Number()-1]
	return unless(isUnguarded && member.Up() && member.Node().Lead() == raft.None, "unguarded: %v", isUnguarded)
}

func changed(m *moment, c claim.Changed) error {
	v := revisionAt(m, c.Revision)
	if v.at != c.At || !slices.Contains(v.keys, c.Key) || c.IsExpiry && !etcd.OwnID(v.request) {
		return fmt.Errorf("the revision is %+v", v)
	}
	if c.By == 0 {
		return nil
	}
	for _, r := range externalEvents(m, client.Called) {
		if request := r.Client.Operation.Request; request.ID == v.request && r.Where == c.By {
			txn, _ := request.Call.(api.Txn)
			return unless(!c.IsUnguarded || len(txn.Compare) == 0, "it had a condition")
		}
	}
	return fmt.Errorf("%v has not asked for it", c.By)
}

func wasQueued(m *moment, c claim.WasQueued) error {
	var store *mvcc.Store
	for _, member := range m.auditor.endOf(c.At - 1).Members() {
		if member.Up() && (store == nil || member.Store().Revision() > store.Revision()) {
			store = member.Store()
		}
	}
	own, _, _ := store.Get(c.Key, 0)
	directory, name := path.Split(c.Key)
	isNamed := name == fmt.Sprintf("%x", own.Lease) || name == fmt.Sprint(own.Lease)
	for other := range store.All(directory, mvcc.PrefixEnd(directory), 0) {
		if isNamed && other.CreateRevision < own.CreateRevision {
			return nil
		}
	}
	return errors.New("no key was ahead of it")
}

func unchanged(m *moment, c claim.Unchanged) error {
	changes := func(v revision) bool { return v.number > c.Since && slices.Contains(v.keys, c.Key) }
	return unless(!slices.ContainsFunc(revisionsOf(m), changes), "it has changed")
}

func idle(m *moment, c claim.Idle) error {
	isWatched := slices.ContainsFunc(externalEvents(m, client.WatchCreated), func(r *journal.Record) bool {
		return r.Where == c.Client && r.Client.Watch.Request.Key == c.Key && r.Client.Watch.Request.End == c.End
	})
	hasChanged := slices.ContainsFunc(revisionsOf(m), func(v revision) bool {
		return v.at >= c.Since && slices.ContainsFunc(v.keys, func(key string) bool { return isInRange(key, c.Key, c.End) })
	})
	return unless(isWatched && !hasChanged, "watched: %v, changed: %v", isWatched, hasChanged)
}

func repeated(m *moment, c claim.Repeated) error {
	first := m.Journal().At(c.Record)
	for _, r := range externalEvents(m, client.Called, client.Returned) {
		op := &r.Client.Operation
		if r.Seq <= c.Record || r.Where != first.Where {
			continue
		}
		isRefused := false
		if op.Outcome == client.Acknowledged {
			txn, isTxn := op.Response.Body.(api.TxnReply)
			isRefused = isTxn && !txn.Succeeded
		}
		if reflect.DeepEqual(op.Request.Call, first.Client.Operation.Request.Call) && (isRefused || !c.IsRefused) {
			return nil
		}
	}
	return errors.New("it was not repeated like that")
}

func init() {
	register(hasRead)
	register(missed)
	register(rewatched)
	register(lacksLeader)
	register(changed)
	register(wasQueued)
	register(unchanged)
	register(idle)
	register(repeated)
}
