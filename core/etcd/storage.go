package etcd

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// storage is what a machine keeps when its process ends: a data directory on a disk.
type storage struct {
	Data
	disk sim.Disk
}

// backend is what the member's database file holds: the store as of its last batch commit, and the log index that the
// batch went up to (etcd's consistent index).
type backend struct {
	Database
	index   raft.Index
	conf    raft.ConfState
	at      sim.Time
	changes int
}

// ConsistentIndex returns the last entry whose result the directory's member/snap/db holds.
func (d *Data) ConsistentIndex() raft.Index { return d.backend.index }

func (s *storage) clone() storage { return storage{s.Data.clone(), s.disk} }

// fold goes on with a digest of what lies on the disk.
func (s *storage) fold(h uint64) uint64 {
	last, _ := s.wal.Synced()
	hard := s.wal.hard
	return rng.Fold(h, s.backend.Store.Hash(), uint64(s.backend.index), uint64(s.self), uint64(last),
		uint64(s.wal.Unsynced()), uint64(hard.Term), uint64(hard.Vote), uint64(hard.Commit), s.disk.Hash())
}

// crash loses what was not synced, all of it or, if torn, half.
// Commit is the commit index that the process had, if there was one.
func (s *storage) crash(torn bool, why string, commit raft.Index, out *Output) {
	lost := 0
	if torn {
		lost = s.wal.tear()
	} else {
		lost = s.wal.crash()
	}
	setback := commit - min(s.wal.HardState().Commit, commit)
	out.event(Event{Kind: Crashed, Rule: rule.UnsyncedLost, Count: lost, Setback: uint32(setback), Text: why})
	s.disk.Crash()
}

// commit puts a database in the place of the one in the file.
func (s *storage) commit(now sim.Time, db Database, index raft.Index, conf raft.ConfState) {
	s.backend = backend{Database: db, index: index, conf: conf, at: now}
}

// RecoveryTime is how long a start takes: the log behind the newest snapshot is read, and the index of the database is
// built anew (mvcc/kvstore.go, restore). The figures are etcd's hardware page's: 100 MB/s, at about 300 bytes an entry
// or revision.
func (d *Data) RecoveryTime() sim.Time {
	const (
		start = 20 * sim.Millisecond
		each  = 3 * sim.Microsecond
	)
	last, _ := d.wal.Synced()
	// Compacted revisions have no rows to read. The first few still count, which keeps the timing of small runs.
	const compactedMost = 10_000
	rows := min(d.backend.Store.Revision(), int64(d.backend.Store.Rows())+compactedMost)
	return start + each*sim.Time(last-d.wal.snapshot.Index) + each*sim.Time(rows)
}

// commitBackend writes the store's changes to the database file: every 100 ms, or at 10,000 changes (backend.go).
// A login alone changes nothing there, so the start after a crash applies it again, and its token is valid once more.
func (p *process) commitBackend(t *turn) {
	b, cfg := &t.storage.backend, t.self.cfg
	switch {
	case p.applier.applied == b.index+raft.Index(p.applier.inquiries):
	case t.now < b.at+cmp.Or(cfg.BatchInterval, backendInterval) && b.changes < cmp.Or(cfg.BatchLimit, backendLimit):
	case p.mustWait(t):
	case !p.deferCommit(t, diskJob{kind: jobCommit}, commitSyncs):
		p.writeBackend(t)
	}
}

// writeBackend commits the backend's batch.
func (p *process) writeBackend(t *turn) {
	p.saveBackend(t)
	p.countCommit(t)
}

// saveBackend is writeBackend without the metric.
func (p *process) saveBackend(t *turn) {
	p.applier.inquiries = 0
	t.storage.commit(t.now, p.applier.database(), p.applier.applied, p.loop.node.Conf())
	t.out.event(Event{Kind: BackendCommit, Index: p.applier.applied, Revision: p.applier.store.Revision()})
}
