package advice

import (
	"cmp"
	"path"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
)

// shrinksLittle reports whether compacting and defragmenting would leave most of the file.
func (r *Report) shrinksLittle() bool { return 5*r.db.Space.Compacted > 4*r.db.Space.Database }

// parts returns what would remain of a database, what compaction would free, and what is free. Overhead counts with
// the values that cause it.
func parts(s snapshot.Space) (live, history, free int64) {
	live = min(s.Compacted, s.Database-s.Free)
	if s.History == 0 && s.Overhead < live { // Pages that are not quite full are not history.
		live = s.Database - s.Free
	}
	return live, s.Database - s.Free - live, s.Free
}

func (r *Report) findLargestPart() {
	const tiny = 1 << 20
	db, s := r.db, r.db.Space
	live, history, free := parts(s)
	old := db.Total.StoredRevisions - db.Total.LiveKeys
	if db.Total.LiveKeys == 0 {
		r.step(msg.New("There are no current keys. If you expected some, check which endpoint the snapshot came from, " +
			"and keep this file and your older backups."))
		if db.Revision == 1 && db.StorageVersion == "" {
			r.step(msg.New("Keys of the old v2 API are not in snapshots. If you use it, keep the whole data directory."))
		}
	}
	switch {
	case db.Total.LiveKeys == 0 && s.Database < tiny:
		r.ID, r.Finding = "empty", msg.New("This database has no keys.")
	case s.Database < tiny && r.deletion.keys > 0:
		r.ID, r.Finding = "small", msg.New("This database is small, but many of its keys were deleted.")
	case s.Database < tiny:
		r.ID, r.Finding = "small", msg.New("This database is so small that there is nothing worth freeing.")
	case 2*db.LeaseBytes > s.Database-s.Free && 2*free < s.Database:
		r.ID, r.Finding = "leases", msg.New("%s leases are %s of this database.", grouped(db.Leases),
			Percent(db.LeaseBytes, s.Database))
		r.shrink()
	case live >= history+free:
		r.findCurrentData()
	case free >= history:
		r.ID, r.Finding = "free-pages", msg.New("Free pages are %s of this database.", Percent(free, s.Database))
		hasHistory := 2*history > live && 10*history > s.Database
		if hasHistory && 2*s.History > history {
			r.explainHistory(history)
		}
		// In these cases, the size after defragmenting alone is not the one to expect.
		if hasHistory || db.HasAlarm("NOSPACE") || db.CompactionIsUnfinished() {
			r.shrink()
			return
		}
		defragmented := s.Compacted
		if old > 0 {
			defragmented += history
		}
		r.step(msg.New("Defragment each member, which would shrink the file to about %s. etcd reuses free pages, "+
			"so this only lasts if whatever filled them has stopped.", byteSize(defragmented)))
		r.Recipe = &runbook.Defragment
	case 4*old < db.Total.LiveKeys && 4*s.History < history: // Old values are too few to explain the space.
		r.ID, r.Finding = "sparse-pages", msg.New("Most of this database is pages that are only partly filled.")
		r.shrink()
	default:
		r.findHistory(history)
	}
}

func (r *Report) shrink() {
	if r.db.HasAlarm("NOSPACE") { // That has its own first step.
		return
	}
	r.step(msg.New("Compact, then defragment. The file would shrink from %s to about %s.",
		byteSize(r.db.Space.Database), byteSize(r.db.Space.Compacted)))
	r.Recipe = &runbook.Compact
}

// warnOfLeases adds a step if a client seems to leak them. A key has at most one.
func (r *Report) warnOfLeases() {
	const minLeaked = 1000
	db := r.db
	mostlyUnused := db.Leases > 2*db.KeysWithLease
	overATenth := 10*db.LeaseBytes > db.Space.Database
	if db.Leases >= minLeaked && mostlyUnused && overATenth {
		r.step(msg.New("At least %s leases have no key, and compaction does not remove leases. Look for a client that "+
			"grants one for every request, and have it reuse or revoke them, or shorten their TTL.",
			grouped(db.Leases-db.KeysWithLease)))
	}
}

// mostCurrent returns the keys with a prefix, and the group among them that has the most current data.
func (r *Report) mostCurrent(prefix string) (all, top snapshot.Group) {
	const candidates = 100
	all, groups := r.db.Split(prefix, candidates)
	for _, g := range groups {
		if g.Current > top.Current {
			top = g
		}
	}
	return all, top
}

// hasAFifth reports whether a part has at least a fifth of the current data.
func hasAFifth(part, all snapshot.Group) bool { return 5*part.Current >= all.Current }

// narrow follows a prefix down for as long as one part has most of its current data.
func (r *Report) narrow(all, top snapshot.Group) snapshot.Group {
	const maxDepth = 8
	if !hasAFifth(top, all) && len(all.Prefix) > 1 {
		return all
	}
	for depth := 0; depth < maxDepth && top.Only == nil && hasAFifth(top, all); depth++ {
		whole, part := r.mostCurrent(top.Prefix)
		if 5*part.Current < 4*whole.Current {
			return whole
		}
		top = part
	}
	return top
}

func (r *Report) findCurrentData() {
	all, top := r.mostCurrent("")
	if !r.db.Kubernetes {
		top = r.narrow(all, top)
	}
	name := top.Prefix
	if resource, prefix := r.db.Resource(name); r.db.Kubernetes && prefix == name {
		name = cmp.Or(map[string]string{"minions": "nodes", "services/specs": "services"}[resource], path.Base(resource))
	}
	r.ID = "current-data"
	if !hasAFifth(top, all) {
		r.Finding = msg.New("This database is mostly current data, and no one part stands out.")
	} else {
		r.Finding = msg.New("This database is mostly current data, and %s of that is in `%s`.",
			Percent(top.Current, all.Current), code(name))
	}
	s := r.db.Space
	if r.db.Kubernetes {
		r.step(msg.New("To make it much smaller, delete objects with kubectl, never directly in etcd. Then compact and "+
			"defragment, which alone would leave about %s of %s.", byteSize(s.Compacted), byteSize(s.Database)))
	} else {
		r.step(msg.New("To make it much smaller, remove data through the application that owns it. Then compact and "+
			"defragment, which alone would leave about %s of %s.", byteSize(s.Compacted), byteSize(s.Database)))
	}
	r.Recipe = &runbook.Compact
}
