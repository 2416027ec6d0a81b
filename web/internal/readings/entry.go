package readings

import (
	"sync"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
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
