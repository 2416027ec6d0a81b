// Package readings reads the log, the store, the watches and the metrics from a world. A view and the detail table
// beside it both start from these values, so they cannot disagree.
package readings

import (
	"slices"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Foremost returns the leader, or else the running member that has applied the most. It is nil if all are down.
func Foremost(w *world.World) (best *etcd.Member) {
	if leader := w.Leader(); leader != nil {
		return leader
	}
	for _, m := range w.Members() {
		if m.Up() && (best == nil || IsStranger(w, best) || !IsStranger(w, m) && m.Applied() > best.Applied()) {
			best = m
		}
	}
	return best
}

// Version is a value that a key has had, or a tombstone.
type Version struct {
	mvcc.Change
	Fate wire.VersionFate // what the last compaction does to it
}

// versionsMost limits the work for one window, because a transaction may delete any number of keys.
const versionsMost = 5000

// Versions returns the versions between two revisions of the keys with a prefix, oldest first.
func Versions(s *mvcc.Store, prefix string, first, last int64) (list []Version) {
	compacted := s.CompactRevision()
	for c := range s.Changes(first) {
		if c.Revision.Main > last || len(list) == versionsMost {
			break
		}
		v := Version{Change: c}
		switch {
		case !strings.HasPrefix(c.KV.Key, prefix):
			continue
		case c.Revision.Main > compacted:
		case s.Stays(&c, compacted):
			v.Fate = wire.VersionKept
		default:
			v.Fate = wire.VersionGoing
		}
		list = append(list, v)
	}
	return list
}

// Settles is how long a follower may lack a write without being stale. It always applies it later than the leader.
const Settles = 100 * sim.Millisecond

// RevisionAt returns the revision that a running member had at a recent instant.
func RevisionAt(w *world.World, m *etcd.Member, at sim.Time) int64 {
	j, host := w.Journal(), sim.Member(slices.Index(w.Members(), m)+1)
	skip := sort.Search(int(j.Next()-j.First()), func(i int) bool {
		r := j.At(j.First() + uint64(i))
		return r != nil && r.At > at
	})
	for seq := j.First() + uint64(skip); seq < j.Next(); seq++ {
		if r := j.At(seq); r.Kind == journal.AtMember && r.Where == host && r.Member.Kind == etcd.Applied &&
			r.Member.Revision > 0 {
			return r.Member.Revision - 1
		}
	}
	return m.Store().Revision()
}
