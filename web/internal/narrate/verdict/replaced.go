package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// replaced points out that a saved write is no longer the key's value. A controller's write does not undo kubectl's.
func (j *judge) replaced(x write) say.Sentence {
	put, isPut := story.OnlyPut(x.Operation.Request.Call)
	newest := j.w.Observer().Newest(j.w.Members())
	if !isPut || x.Operation.Purpose.Kubectl || newest == nil || newest.Store().Revision() <= x.Revision {
		return say.Sentence{}
	}

	h := sim.Member(slices.Index(j.w.Members(), newest) + 1)
	switch kv, found, _ := newest.Store().Get(put.Key, 0); {
	case !found:
		return say.That(claim.Not{Claim: claim.HasKey{Member: h, Key: put.Key}}, "The key has since been deleted.")
	case kv.ModRevision > x.Revision && isReplacedByOlder(newest, x, put.Key):
		overtaken := claim.ReplacedByOlder{Request: x.Operation.Request.ID, Member: h, Key: put.Key}
		return say.That(overtaken, "A write that was sent before it, but arrived after it, has replaced it.")
	case kv.ModRevision > x.Revision:
		return say.That(claim.HasKey{Member: h, Key: put.Key, After: x.Revision}, "Another write has replaced it since.")
	}
	return say.Sentence{}
}

// isReplacedByOlder reports whether the key's value is from a put that was sent before a write. That happens when puts
// have waited at a paused member. It is false if the latest entries do not tell.
func isReplacedByOlder(m *etcd.Member, x write, key string) bool {
	const reach = 64
	kv, _, _ := m.Store().Get(key, 0)
	for i := m.Applied(); i > x.Index && m.Applied()-i < reach; i-- {
		entry, _ := readings.EntryAt(m, i)
		id, call, _ := readings.DecodeEntry(&entry)
		switch call := call.(type) {
		case api.Txn: // It may have written the key.
			return false
		case api.Put:
			if call.Key == key {
				return call.Value == kv.Value && id < x.Operation.Request.ID // IDs grow with time.
			}
		}
	}
	return false
}
