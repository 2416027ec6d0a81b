package view

import (
	"sync"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
)

// decoders keep the strings that large values share, so that drawing a log does not allocate them for every entry.
var decoders = sync.Pool{New: func() any { return new(etcd.Twins) }}

// decodeEntry returns the request that a normal entry with data proposes. Of a large value, show only the beginning and
// the length: see etcd.Twins.Decode.
func decodeEntry(e *raft.Entry) (uint64, api.Call, error) {
	d := decoders.Get().(*etcd.Twins)
	defer decoders.Put(d)
	return d.Decode(e)
}
