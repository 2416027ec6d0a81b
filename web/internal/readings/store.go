// Package readings reads the log, the store, the watches and the metrics from a world. A view and the detail table
// beside it both start from these values, so they cannot disagree.
package readings

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Foremost returns the leader, or else the running member that has applied the most. It is nil if all are down.
func Foremost(w *world.World) (best *etcd.Member) {
	if leader := w.Leader(); leader != nil {
		return leader
	}
	for _, m := range w.Members() {
		if m.Up() && (best == nil || m.Applied() > best.Applied()) {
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
