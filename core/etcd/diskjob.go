package etcd

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// How disk faults affect a member's database.
//
// etcd holds the backend's locks while it commits or defragments, so on a slow or stalled disk the member neither reads
// keys nor applies entries until the fsyncs return. Raft carries on. Here such an operation first waits for the disk as
// a diskJob, and then takes effect in one step, as it does on a healthy disk. A crash before that leaves no trace.

// The number of fsyncs that each operation makes in etcd 3.6.
const (
	commitSyncs       = 2      // a bbolt transaction: its pages, then the meta page
	snapshotFileSyncs = 2      // a Raft snapshot: the .snap file, then its WAL record
	defragSyncs       = 6      // create, grow and commit the new file, and commit the old one
	defragBatchRows   = 10_000 // defragmentation commits the new file again after this many rows
)

// noSpace is the operating system's error for a write to a full disk.
const noSpace = "no space left on device"

// jobKind is the operation that a diskJob completes.
type jobKind uint8

const (
	noJob      jobKind = iota
	jobCommit          // the periodic backend commit
	jobApply           // entries that force a commit, or a Raft snapshot that is due before them
	jobCompact         // one batch of a compaction
	jobBackup          // the commit that precedes snapshot save
	jobDefrag
)

// diskJob is an operation that holds the database while it waits for a slow or stalled disk.
type diskJob struct {
	kind  jobKind
	req   *Request // of a jobBackup
	began sim.Time
	left  sim.Time // how long a healthy disk would need for the rest
}

func (j *diskJob) fold(h uint64) uint64 {
	if j.kind == noJob {
		return h
	}
	return rng.Fold(h, uint64(j.kind), uint64(j.began), uint64(j.left))
}

// locked reports whether a defragmentation or a disk job holds the database.
func (a *applier) locked() bool { return a.defrag.req != nil || a.job.kind != noJob }

// blocks reports whether a request must wait for the database before it is handled at all.
func (a *applier) blocks(req *Request) bool {
	if a.job.kind == noJob {
		return a.defrag.blocks(req)
	}
	switch req.Call.(type) {
	case api.Status, api.HashKV, api.Snapshot, api.Defragment:
		return true
	case api.LeaseLeases, api.LeaseTimeToLive, api.LeaseKeepAlive:
		return true // Their response header reads the store's revision.
	}
	return false
}

// mustWait reports whether background work has to wait for the database. On a healthy disk it takes no time, and goes
// on during a defragmentation.
func (p *process) mustWait(t *turn) bool {
	return p.applier.job.kind != noJob || p.applier.locked() && t.storage.disk.Delays()
}

// deferCommit reports whether an operation that commits the backend cannot take effect now, because it has become a job
// or because a full disk has ended the process. No other job may be under way.
func (p *process) deferCommit(t *turn, job diskJob, fsyncs int) bool {
	if p.commitFails(t) {
		return true
	}
	if !t.storage.disk.Delays() {
		return false
	}
	p.beginJob(t, job, t.storage.disk.Cost(t.now, fsyncs))
	return true
}

// commitFails ends the process if the disk is full and a commit would have to grow the database file. A commit that
// fits into the file's free pages succeeds.
func (p *process) commitFails(t *turn) bool {
	if !t.storage.disk.Full {
		return false
	}
	committed := p.applier.store.Clone()
	committed.Commit()
	if committed.Size() > t.storage.backend.Store.Size() {
		p.end(t, false, "failed to commit tx: "+noSpace)
	}
	return p.ended
}

// deferApply is deferCommit for the entries at the head of the apply queue.
func (p *process) deferApply(t *turn) bool {
	disk := &t.storage.disk
	if !disk.Full && !disk.Delays() {
		return false
	}
	fsyncs := 0
	if p.diskSnapshotDue(t) {
		if p.snapshotFails(t) {
			return true
		}
		fsyncs += commitSyncs + snapshotFileSyncs
	}
	for i := range p.applier.applying {
		if p.forcesCommit(t, &p.applier.queue[i]) {
			fsyncs += commitSyncs
		}
	}
	return fsyncs > 0 && p.deferCommit(t, diskJob{kind: jobApply}, fsyncs)
}

// snapshotFails ends the process if a Raft snapshot is due and the disk has no room for its file.
func (p *process) snapshotFails(t *turn) bool {
	if t.storage.disk.Full && p.diskSnapshotDue(t) {
		p.end(t, false, "failed to save snapshot: "+noSpace)
	}
	return p.ended
}

// forcesCommit reports whether applying an entry commits the backend at once. A compaction does, and so does anything
// that deletes a row from the database file; deleting a key only adds a tombstone.
func (p *process) forcesCommit(t *turn, e *raft.Entry) bool {
	if e.Index <= p.applier.applied || e.Type != raft.EntryNormal || len(e.Data) == 0 {
		return false
	}
	_, call, _ := t.self.twins.decode(e) // applyProposal reports an entry that cannot be decoded.
	switch c := call.(type) {
	case api.Compaction:
		return c.Revision > p.applier.store.CompactRevision()
	case api.LeaseRevoke:
		return true
	case api.Alarm:
		return c.Action == api.AlarmDeactivate
	}
	return false
}

func (p *process) beginJob(t *turn, job diskJob, work sim.Time) {
	job.began, job.left = t.now, work
	p.applier.job = job
	p.continueJob(t)
}

// continueJob does the next step of the job, or completes it.
func (p *process) continueJob(t *turn) {
	if job := &p.applier.job; job.left > 0 {
		var wait sim.Time
		wait, job.left = t.storage.disk.Work(job.left)
		t.wake(t.now+wait, WakeDisk)
		return
	}
	// The disk may have filled up meanwhile.
	job := p.applier.job
	if job.kind == jobApply && p.snapshotFails(t) || job.kind != jobDefrag && p.commitFails(t) {
		return
	}
	p.applier.job = diskJob{}
	switch job.kind {
	case jobDefrag:
		p.defragmented(t) // It unlocks the database itself.
		return
	case jobApply:
		p.applyBatch(t)
	case jobCompact:
		p.dropRows(t, compactWork+t.now-job.began)
	case jobCommit:
		p.saveBackend(t)
		p.disk.commits.observe(timeCommit, t.now-job.began)
	case jobBackup:
		p.server.serveLocal(t, job.req)
	}
	p.unlock(t)
}

// unlock goes on with everything that waited for the database. Whatever finds it locked again keeps waiting.
func (p *process) unlock(t *turn) {
	waited := p.applier.defrag
	p.applier.defrag.waiting, p.applier.defrag.apply = nil, false
	resumeApply := func() {
		if waited.apply && !p.ended {
			p.applyHead(t)
		}
		p.applier.startApply(t)
	}
	if t.storage.disk.Delays() {
		defer resumeApply() // Requests go first, or a series of entries that force a commit would starve them.
	} else {
		resumeApply()
	}
	for _, in := range waited.waiting {
		switch {
		case p.ended:
		case in.kind == inRead:
			p.server.read(t, reader{in.req, in.since})
		default:
			p.handle(t, in.req, in.links)
		}
	}
}
