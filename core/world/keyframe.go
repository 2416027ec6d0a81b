package world

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Keyframe is the state of a world at one instant, kept to replay from. It takes less memory than a clone: it has no
// records but those of the first instant, which no replay brings back, and of operations with an outcome the newest.
type Keyframe struct {
	world  *World
	causes []byte // the world's, packed
}

// Keyframe returns the state of the world. What the world's members have in common is then held once by both.
func (w *World) Keyframe() *Keyframe {
	etcd.WithLongest(w.members, etcd.Unify)
	w.observer.Unify()
	f := w.cloneState()
	if w.turn == 0 {
		f.journal = w.journal.Clone()
	}
	f.observer.Pack()
	etcd.WithLongest(f.members, etcd.Borrow) // they hold once even what is not full yet
	f.causes = nil
	return &Keyframe{f, journal.PackCauses(w.causes)}
}

// Now returns the instant, Turn how many turns had been taken, Next the Seq that the next record was to have, and Done
// how many commands of the tape had been carried out.
func (f *Keyframe) Now() sim.Time { return f.world.now }
func (f *Keyframe) Turn() uint64  { return f.world.turn }
func (f *Keyframe) Next() uint64  { return f.world.journal.Next() }
func (f *Keyframe) Done() int     { return f.world.pos }

// Replay returns a world that goes on from the keyframe on the way to the head of its branch, with the head's tape. On
// the way it keeps few records, until Arrive is called. Old is a world that nobody looks at any more: the memory of its
// records is used again; nil: there is none.
func (f *Keyframe) Replay(head, old *World) *World {
	w := f.world.Clone()
	w.causes = journal.UnpackCauses(f.causes, len(w.members))
	w.observer.Unpack()
	w.observer.KeepAs(&head.observer)
	w.tape, w.keep = head.Tape(), head.keep
	w.journal.Keep(keepReplay)
	if old != nil {
		w.journal.Reuse(&old.journal)
	}
	return w
}

// Arrive ends a replay: from now on the world keeps as many records as any other.
func (w *World) Arrive() { w.journal.Keep(w.keep) }

// Follow replaces the tape by another one, which begins with the commands that have been carried out.
func (w *World) Follow(tape []Timed) { w.tape = tape[:len(tape):len(tape)] }

// Thin halves what a world keeps only to be looked at, now and from now on; it reports false if that is little already.
func (w *World) Thin() bool {
	if w.keep <= keepReplay {
		return false
	}
	w.keep /= 2
	w.journal.Keep(w.keep)
	w.observer.Thin()
	return true
}

// keepRecords is how many records are kept unless memory is short: those of half a minute of a busy cluster, about
// 20 MB with their packets.
const keepRecords = 1 << 15

// keepReplay is how many records are kept while replaying: as many as are looked back at.
const keepReplay = 1 << 10
