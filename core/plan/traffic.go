package plan

import (
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
)

// What a cluster writes beside its pods. The sizes are those of typical objects in Kubernetes' own encoding
// (test/kube/real, TestPlannedSizes); a node has the names of 50 images, as many as a kubelet reports.
const (
	LeaseBytes = 480
	EventBytes = 650
	nodeBytes  = 10_000

	leaseEvery = 10 * sim.Second // a quarter of its duration (pkg/kubelet)
	nodeEvery  = 5 * sim.Minute  // nodeStatusReportFrequency
)

// kind is a kind of objects: how many there are, and how often one of them is written.
type kind struct {
	prefix  string
	bytes   int64
	objects int64 // 0: each write makes a new one, which goes after some time
	perHour int64
}

// The kinds, as Plan.kinds orders them.
const (
	podKind = iota
	_       // Nodes
	_       // their Leases
	eventKind
	objectKind
	kinds
)

func (p *Plan) kinds() [kinds]kind {
	const hour = 3600
	return [...]kind{
		{"/registry/pods/default/pod-", p.PodBytes, p.Pods, p.Changes * hour},
		{"/registry/minions/node-", nodeBytes, p.Nodes, p.Nodes * int64(sim.Hour/nodeEvery)},
		{"/registry/leases/kube-node-lease/node-", LeaseBytes, p.Nodes, p.Nodes * int64(sim.Hour/leaseEvery)},
		{"/registry/events/default/pod-", EventBytes, 0, p.Changes * hour},
		{"/registry/example.com/objects/object-", p.ObjectBytes, p.Objects, p.Puts * hour},
	}
}

// Writes returns how many changes etcd gets in an hour, and the mean size of what is written.
func (p *Plan) Writes() (perHour, mean int64) {
	bytes := int64(0)
	for _, k := range p.kinds() {
		perHour += k.perHour
		bytes += k.perHour * k.bytes
	}
	if perHour == 0 {
		return 0, p.ObjectBytes
	}
	return perHour, bytes / perHour
}

// Store is a store with a database file: core/mvcc's, or etcd's own in a test.
type Store interface {
	Put(key string, size int)
	Delete(key string)
	Commit()
	Compact(rev int64)
	Defragment()
	Revision() int64
	Size() (file, inUse int64)
}

const (
	commitEvery = 100 * sim.Millisecond // etcd writes a batch to its file (--backend-batch-interval)
	stepMost    = 30 * sim.Second       // from batch to batch, however small the share: compactions are to be on time
)

// Filling writes to a store what a plan's cluster writes: first all objects, then what changes while time passes. It
// has every Share-th object, and every Share-th write, so that sizes are to be taken as many times; batches have as
// many writes as those of the whole.
type Filling struct {
	Share int64
	Now   sim.Time

	plan            Plan
	store           Store
	noise           rng.Noise
	step            sim.Time
	written         [kinds]int64
	gone            int64    // events
	rounded         int64    // bytes of the objects that the share has too few
	compact, defrag sim.Time // when each is next
	revisions       []int64  // at the compactions before, as far as they are retained
}

// settled is when the database of a plan has stopped growing, if it ever does.
func (p *Plan) settled() sim.Time {
	at := 2 * max(p.Compaction, 15*sim.Minute)
	if p.Compaction > 0 {
		at += p.Retention
	}
	if p.Changes > 0 {
		at += p.Events
	}
	return at
}

// Share returns which part of the objects and writes a filling has that lasts for a span and has at most so many: one
// in how many.
func (p *Plan) Share(span sim.Time, most int64) int64 {
	perHour, _ := p.Writes()
	all := perHour*int64(span/sim.Second)/int64(sim.Hour/sim.Second) + p.Pods + 2*p.Nodes + p.Objects
	return max((all+most-1)/most, 1)
}

// NewFilling returns a filling before its first write. The first defragmentation is when the database has settled, at
// the latest: to wait longer for it would show nothing new.
func NewFilling(p Plan, s Store, share int64) *Filling {
	perHour, _ := p.Writes()
	return &Filling{Share: share, plan: p, store: s, noise: rng.NewNoise(1, "plan"), compact: p.Compaction,
		defrag: min(p.Defrag, p.settled()),
		step:   min(max(commitEvery, sim.Hour/sim.Time(max(perHour, 1)))*sim.Time(share), stepMost)}
}

// objects returns how many of a kind the share has: one at least, if there are any.
func (f *Filling) objects(k kind) int64 { return max(k.objects/f.Share, min(k.objects, 1)) }

// Begin writes the objects that are there from the start.
func (f *Filling) Begin() {
	const batch = 100
	for _, k := range f.plan.kinds() {
		f.rounded += (k.objects - f.objects(k)*f.Share) * k.bytes
		for i := range f.objects(k) {
			f.store.Put(k.prefix+text.Decimal(i), int(k.bytes))
			if i%batch == batch-1 {
				f.store.Commit()
			}
		}
	}
	f.store.Commit()
}

// Step lets time pass until the next batch is in the file.
func (f *Filling) Step() {
	f.Now += f.step
	for i, k := range f.plan.kinds() {
		for due := f.due(k, f.Now); f.written[i] < due; f.written[i]++ {
			n := f.written[i]
			if objects := f.objects(k); objects > 0 {
				n = int64(f.noise.For(uint64(i), 0).At(n, int(objects)))
			}
			f.store.Put(k.prefix+text.Decimal(n), int(k.bytes))
		}
		for due := f.due(k, f.Now-f.plan.Events); k.objects == 0 && f.gone < due; f.gone++ {
			f.store.Delete(k.prefix + text.Decimal(f.gone))
		}
	}
	f.store.Commit()
	f.maintain()
}

// maintain compacts and defragments when it is time. Both an API server and etcd's periodic compactor compact to a
// revision that they noted at an earlier turn.
func (f *Filling) maintain() {
	p := &f.plan
	if p.Compaction > 0 && f.Now >= f.compact {
		if sim.Time(len(f.revisions))*p.Compaction >= p.Retention {
			f.store.Compact(f.revisions[0])
			f.revisions = f.revisions[1:]
		}
		f.revisions = append(f.revisions, f.store.Revision())
		f.compact += p.Compaction
	}
	if p.Defrag > 0 && f.Now >= f.defrag {
		f.store.Defragment()
		f.defrag += p.Defrag
	}
}

// due returns how many writes of a kind there are until an instant.
func (f *Filling) due(k kind, at sim.Time) int64 {
	return int64(max(at, 0)/sim.Millisecond) * k.perHour / (int64(sim.Hour/sim.Millisecond) * f.Share)
}

// Sizes returns how long the file is and how much of it is in use, for the whole cluster.
func (f *Filling) Sizes() (file, inUse int64) {
	file, inUse = f.store.Size()
	return file*f.Share + f.rounded, inUse*f.Share + f.rounded
}
