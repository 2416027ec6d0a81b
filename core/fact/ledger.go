package fact

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Ledger follows the acknowledged writes that the repair of a drill must keep.
//
// Looking at the repaired cluster is not enough, because a load overwrites the keys that were lost, a restore can bump
// the revision, and a compaction erases the history. So whenever a write is acknowledged, the ledger checks that it
// replaced the previous acknowledged write of its key. It also looks for every write whenever the store changes, and
// remembers what it saw for when a compaction has removed the evidence.
type Ledger struct {
	keep   []string
	writes []write // the latest of each key, sorted by key
	next   int     // the position in the history of operations
	seen   int64   // the revision at which it last looked for every write
}

// write is an acknowledged write.
type write struct {
	key, value   string
	revision     int64
	acknowledged sim.Time
	afterLoss    bool // an earlier write of this key was lost
	absent       bool // it was missing when the store could last tell
}

// NewLedger returns a ledger of the keys with some prefixes, holding the writes that have been acknowledged so far.
func NewLedger(w *world.World, prefixes []string) *Ledger {
	l := &Ledger{keep: prefixes}
	l.read(w, false)
	return l
}

// Follow adds what the loads have written since the last call. Call it after each turn, or at least before the cluster
// can have been compacted. What the learner writes from c1 is theirs to delete.
func (l *Ledger) Follow(w *world.World) {
	l.read(w, true)
	if m := w.Observer().Newest(w.Members()); m != nil && m.Store().Revision() != l.seen {
		l.seen = m.Store().Revision()
		for i := range l.writes {
			l.writes[i].absent = l.writes[i].missing(m.Store(), l.seen)
		}
	}
}

func (l *Ledger) read(w *world.World, onCall bool) {
	history := w.Observer().History()
	for l.next = max(l.next, history.First()); l.next < history.Len(); l.next++ {
		op := history.Ref(l.next)
		puts := op.Stored()
		if puts == nil || onCall && (op.Request.Load == 0 || op.Request.Client == sim.Client(1)) {
			continue
		}
		var store *mvcc.Store
		if m := w.Members()[op.Endpoint.Number()-1]; onCall && m.Up() {
			store = m.Store()
		}
		for _, put := range puts {
			if slices.ContainsFunc(l.keep, func(prefix string) bool { return strings.HasPrefix(put.Key, prefix) }) {
				l.add(op, put.Key, put.Value, store)
			}
		}
	}
}

// add records a write, and looks for the one before it in the store that has applied it, unless that is nil.
func (l *Ledger) add(op *client.Operation, key, value string, store *mvcc.Store) {
	next := write{key: key, value: value, revision: op.Response.Header.Revision, acknowledged: op.Return}
	i, found := slices.BinarySearchFunc(l.writes, key, func(w write, key string) int {
		return strings.Compare(w.key, key)
	})
	if !found {
		l.writes = slices.Insert(l.writes, i, next)
		return
	}
	last := &l.writes[i]
	if next.revision < last.revision && op.Call <= last.acknowledged {
		return // The two were concurrent, and their responses arrived out of order.
	}
	next.afterLoss = last.afterLoss || store != nil && last.missing(store, next.revision-1)
	*last = next
}

// missing reports whether a store lacks the write at a revision. It looks past later writes of the key, because one
// that timed out may still have been applied.
func (w *write) missing(s *mvcc.Store, revision int64) bool {
	for {
		found, err := s.Range(w.key, "", mvcc.RangeOptions{Revision: revision})
		switch {
		case err != nil:
			return w.absent // It was overwritten and then compacted.
		case len(found.KVs) == 0:
			return true
		case filler.Compare(found.KVs[0].Value, w.value) == 0:
			return false
		case found.KVs[0].ModRevision <= w.revision:
			return true
		}
		revision = found.KVs[0].ModRevision - 1
	}
}

// Lost returns the keys that lack an acknowledged write. The loss is permanent if one of them has been written since,
// because no snapshot can hold both writes.
func (l *Ledger) Lost(w *world.World) (keys []string, permanent bool) {
	l.Follow(w)
	m := w.Observer().Newest(w.Members())
	for _, last := range l.writes {
		if last.afterLoss || m != nil && last.missing(m.Store(), m.Store().Revision()) {
			keys, permanent = append(keys, last.key), permanent || last.afterLoss
		}
	}
	return keys, permanent
}
