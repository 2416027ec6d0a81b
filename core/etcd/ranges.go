package etcd

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
)

// The cheaper ways to read a range that etcd 3.7 added: from the index alone, and as a stream.

// fromIndex reports whether a range is served without reading the database (etcdserver/txn/range.go).
func (c *Config) fromIndex(r api.Range) bool {
	return c.traits().KeysOnlyFromIndex && r.KeysOnly && r.SortTarget != mvcc.SortByValue
}

// withoutLeases clears the lease IDs in the parts of a reply that come from the index, which does not have them.
func (t *turn) withoutLeases(call api.Call, body api.Body) {
	switch reply := body.(type) {
	case api.RangeReply:
		if t.self.cfg.fromIndex(call.(api.Range)) {
			for i := range reply.KVs {
				reply.KVs[i].Lease = 0
			}
		}
	case api.TxnReply:
		for i, op := range branch(call.(api.Txn), reply.Succeeded) {
			t.withoutLeases(op, reply.Replies[i].Body)
		}
	}
}

func isStream(call api.Call) bool {
	r, ok := call.(api.Range)
	return ok && r.Stream
}

// countChunks counts a stream's further reads of the store: one for each later chunk, and one to count the keys beyond
// its limit.
func (t *turn) countChunks(r api.Range, reply api.Reply) {
	t.applier.counters.ranges += uint32(len(api.StreamChunks(r, reply, t.self.cfg.maxRequestBytes())) - 1)
	if reply.Body.(api.RangeReply).More {
		t.applier.counters.ranges++
	}
}
