package etcd

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/raft"
)

// A large generated value takes almost no memory: requests and stores hold a shared string (see package filler), and a
// log entry holds the value's recipe. The entry's Extra makes up for the missing bytes, so that all sizes are etcd's.

// ShareValue returns a call with its value shared, if it is a put of a large generated value.
func (t *Twins) ShareValue(c api.Call) api.Call {
	if put, ok := c.(api.Put); ok {
		if r, ok := filler.RecipeOf(put.Value); ok {
			put.Value = t.values.Value(r)
			return put
		}
	}
	return c
}

// encodeEntry returns the Extra and the Data of the entry that proposes a request.
func encodeEntry(req *Request) (extra int, data []byte) {
	if put, ok := req.Call.(api.Put); ok {
		if r, ok := filler.RecipeOf(put.Value); ok {
			put.Value = r.Encode()
			data = req.caller().Encode(req.ID, put)
			return req.caller().EntrySize(req.ID, req.Call) - len(data), data
		}
	}
	return api.Extra(req.Call), req.caller().Encode(req.ID, req.Call)
}

// decodeEntry is the inverse of encodeEntry. A shared value comes from the pool.
func decodeEntry(e *raft.Entry, pool *filler.Pool) (id uint64, call api.Call, err error) {
	id, call, err = api.Decode(e.Data)
	if err != nil {
		return 0, nil, err
	}
	// A put has an Extra only if its value is a recipe.
	if put, ok := call.(api.Put); ok && e.Extra > 0 {
		put.Value = pool.Value(filler.Decode(put.Value))
		return id, put, nil
	}
	return id, api.WithExtra(call, int(e.Extra)), nil
}

// Decode returns the request that a normal entry of a member's log proposes. Unlike api.Decode it restores a large
// generated value, though possibly as a stand-in with the same length and the same first 256 bytes.
func (t *Twins) Decode(e *raft.Entry) (id uint64, call api.Call, err error) {
	return decodeEntry(e, &t.values)
}
