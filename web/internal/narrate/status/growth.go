package status

import (
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// notableGrowth is the fraction of a file, as one in so many, that later writes may take before it is no longer "still"
// the size it was. A cluster with Kubernetes on it is never without writes.
const notableGrowth = 16

// HasGrownSince reports whether the writes after a revision may take a notable part of a store's file.
func HasGrownSince(store *mvcc.Store, revision int64) bool {
	const mostRead = 5000 // It is called for every frame.
	var changes, bytes int64
	for change := range store.Changes(revision + 1) {
		changes++
		bytes += int64(len(change.KV.Key) + len(change.KV.Value))
		if changes > mostRead || bytes > store.Size()/notableGrowth {
			return true
		}
	}
	return false
}

// NotGrownSince is the claim of a sentence that says that a member's file is still as large as it was at a revision.
func NotGrownSince(member sim.Host, size, revision int64) claim.Claim {
	return claim.AtMost(member, claim.WrittenAfter, size/notableGrowth).For(revision)
}
