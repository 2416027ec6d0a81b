package readings

import (
	"sync"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/world"
)

// decoders keep the strings that large values share, so that drawing a log does not allocate them for every entry.
var decoders = sync.Pool{New: func() any { return new(etcd.Twins) }}

// DecodeEntry returns the request that a normal entry with data proposes. Of a large value, show only the beginning and
// the length: see etcd.Twins.Decode.
func DecodeEntry(e *raft.Entry) (uint64, api.Call, error) {
	d := decoders.Get().(*etcd.Twins)
	defer decoders.Put(d)
	return d.Decode(e)
}

// EntryAt returns an entry of a member's log, from its disk if it is down.
func EntryAt(m *etcd.Member, i raft.Index) (raft.Entry, bool) {
	if m.Up() {
		return m.Node().EntryAt(i)
	}
	return m.Directory().WAL().EntryAt(i)
}

// EntryOf returns the index of a request's log entry, or 0 if it has none yet. It reads the journal from a record on.
func EntryOf(w *world.World, request, from uint64) raft.Index {
	const searchedMost = 2000 // entries
	j := w.Journal()
	for seq := from; seq < j.Next(); seq++ {
		if r := j.At(seq); r.Kind == journal.AtMember && r.Member.Kind == etcd.Applied && r.Member.Request == request {
			return r.Member.Index
		}
	}
	for _, m := range w.Members() { // The leader that appended it may have stepped down or crashed.
		last, _ := m.Directory().WAL().Synced()
		if m.Up() {
			last = m.Node().LastIndex()
		}
		for i := m.Applied() + 1; i <= min(last, m.Applied()+searchedMost); i++ {
			if e, ok := EntryAt(m, i); ok && e.Type == raft.EntryNormal && len(e.Data) > 0 {
				if id, _, err := DecodeEntry(&e); err == nil && id == request {
					return i
				}
			}
		}
	}
	return 0
}

// LastIndex returns where a member's log ends, on its disk if it is down.
func LastIndex(m *etcd.Member) raft.Index {
	if m.Up() {
		return m.Node().LastIndex()
	}
	last, _ := m.Directory().WAL().Synced()
	return last
}

// InOtherCluster reports whether two members have different cluster IDs, and so reject each other's messages.
func InOtherCluster(a, b *etcd.Member) bool {
	return a.ClusterID() != b.ClusterID() && a.ClusterID() != 0 && b.ClusterID() != 0
}
