package observer

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// idleStall is a stall of a disk that the leader needs, in a cluster that could elect another leader. The others have
// no reason to until a write has run into it, so the time before that is no part of any write's delay.
type idleStall struct {
	from  sim.Time
	until sim.Time // when it began to matter; 0 if it has not
}

// NoteStall is shown after NoteObstacle whenever the obstacle is a stalled disk. It is told whether some member
// could lead without that disk.
func (o *Observer) NoteStall(now sim.Time, isReplaceable bool) {
	const maxStalls = 16
	stalls := o.ledger.stalls
	isNoted := len(stalls) > 0 && stalls[len(stalls)-1].from == now
	switch {
	case !isReplaceable:
		o.endIdleStall(now)
	case !isNoted && o.timeline.availability.At(o.timeline.availability.Len()-1).From == now:
		o.ledger.stalls = append(slices.Clip(stalls[max(0, len(stalls)-maxStalls):]), idleStall{from: now})
	}
}

func (o *Observer) noteStalledWrite(now sim.Time, e *etcd.Event) {
	if e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.ProposalAppended {
		o.endIdleStall(now)
	}
}

func (o *Observer) endIdleStall(now sim.Time) {
	if last := len(o.ledger.stalls) - 1; last >= 0 && o.ledger.stalls[last].until == 0 {
		o.ledger.stalls = slices.Clone(o.ledger.stalls)
		o.ledger.stalls[last].until = now
	}
}

// StallBegan returns when a stall that lasted between two instants began to hold up writes.
func (o *Observer) StallBegan(from, to sim.Time) sim.Time {
	i := slices.IndexFunc(o.ledger.stalls, func(s idleStall) bool { return s.from == from })
	switch {
	case i < 0:
		return from
	case o.ledger.stalls[i].until == 0:
		return to
	}
	return min(o.ledger.stalls[i].until, to)
}
