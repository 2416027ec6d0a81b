package why

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// History lists the revisions at which a key changed, as far as a member's store has them.
func History(w *world.World, h sim.Host, key string) say.Sentence {
	var list []string
	for _, g := range memberOf(w, h).Store().Generations(key) {
		list = append(list, generation(g))
	}
	if len(list) == 0 {
		return say.Sentence{}
	}
	text := strings.Join(list, " ")
	return say.That(claim.WhyHistory{Member: h, Key: key, Text: text},
		"The key changed at these revisions († is a delete): %s", text)
}

func generation(g mvcc.Generation) string {
	const maxRevisions = 6
	var words []string
	revisions := g.Revs
	if len(revisions) > maxRevisions {
		words = append(words, fmt.Sprint(revisions[0].Main), "…")
		revisions = revisions[len(revisions)-maxRevisions+len(words):]
	}
	for _, r := range revisions {
		words = append(words, fmt.Sprint(r.Main))
	}
	text := strings.Join(words, " ")
	if g.Ended {
		text += "†"
	}
	return "{" + text + "}"
}

// Version is a version of a key in a member's store.
type Version struct {
	Change *mvcc.Change // nil if the store does not have it

	id    claim.WhyVersion
	store *mvcc.Store
}

// VersionOf looks for a version at a running member.
func VersionOf(w *world.World, h sim.Host, key string, revision int64) *Version {
	v := &Version{id: claim.WhyVersion{Member: h, Key: key, Revision: revision}, store: memberOf(w, h).Store()}
	for change := range v.store.Changes(revision) {
		if change.Revision.Main != revision {
			break
		}
		if change.KV.Key == key {
			v.Change = &change
		}
	}
	return v
}

func (v *Version) has(fields ...claim.WhyField) claim.Claim {
	return claim.WhyVersionHas{Version: v.id, Fields: fields}
}

// Nature says what kind of version it is.
func (v *Version) Nature() say.Sentence {
	h := v.id.Member
	switch {
	case v.Change == nil && v.id.Revision <= v.store.CompactRevision():
		return say.That(claim.All{not(v.id), claim.AtLeast(h, claim.Compacted, v.id.Revision)},
			"This version has been compacted away on %v.", h)
	case v.Change == nil:
		return say.That(not(v.id), "%v does not have this version.", h)
	case v.Change.Deleted:
		return say.That(v.has(field("Deleted", true)), "This is a tombstone: it records that the key was deleted.")
	}
	kv := &v.Change.KV
	return say.That(v.has(field("KV.Version", kv.Version), field("KV.CreateRevision", kv.CreateRevision)),
		"This is version %d of the key, which was created at revision %d.", kv.Version, kv.CreateRevision)
}

// Fate says what the last compaction did to a version that is still there, or else what one would do that goes to the
// revision that is being read.
func (v *Version) Fate(read int64) say.Sentence {
	to, done := v.store.Revision(), v.store.CompactRevision()
	if read > 0 && read < to && read >= done {
		to = read
	}
	if v.id.Revision <= done {
		return v.afterCompaction(done)
	}

	stays, isValue := claim.WhySurvives{Version: v.id, To: to}, claim.WhyRead{Version: v.id, At: to}
	isTombstone := v.has(field("Deleted", true))
	switch {
	case v.id.Revision > to:
		return say.That(claim.All{stays, not(isValue)}, "Compacting to revision %d would keep it, because it is newer.", to)
	case v.Change.Deleted && v.id.Revision == to:
		return say.That(claim.All{stays, isTombstone},
			"Compacting to revision %d would keep it. A tombstone survives only if it is at exactly that revision.", to)
	case v.Change.Deleted:
		return say.That(claim.All{not(stays), isTombstone},
			"Compacting to revision %d would remove it. A tombstone survives only if it is at exactly that revision.", to)
	case v.store.Stays(v.Change, to):
		return say.That(claim.All{stays, isValue},
			"Compacting to revision %d would keep it, because it is the key's value at revision %d.", to, to)
	}
	return say.That(claim.All{not(stays), not(isValue)},
		"Compacting to revision %d would remove it, because the key had changed again by then.", to)
}

func (v *Version) afterCompaction(done int64) say.Sentence {
	compacted, stays := claim.Is(v.id.Member, claim.Compacted, done), claim.WhySurvives{Version: v.id, To: done}
	if v.store.Stays(v.Change, done) {
		return say.That(claim.All{compacted, stays},
			"It survived the compaction to revision %d, because a read or a watch at revision %d still needs it.", done, done)
	}
	return say.That(claim.All{compacted, v.id, not(stays), not(claim.WhyRead{Version: v.id, At: done})},
		"It can no longer be read. The compaction to revision %d is about to remove it.", done)
}
