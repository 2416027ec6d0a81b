package observer

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// stall is a stretch in which a disk that the leader needs has stalled. If another member could lead, the others still
// have no reason to elect it until a write has run into the stall. The time before that is no part of any write's
// delay.
type stall struct {
	from   sim.Time
	leader sim.Host
	began  sim.Time // to matter; 0 if it has not
	isHit  bool     // by a write
}

// NoteStall is shown after NoteObstacle whenever the obstacle is a stalled disk. It is told whether the stall is
// harmless so far: some member could lead without that disk, and no write is stuck on it or rejected by an alarm.
func (o *Observer) NoteStall(now sim.Time, leader sim.Host, isHarmless bool) {
	const maxStalls = 16
	from := o.timeline.availability.At(o.timeline.availability.Len() - 1).From
	stalls := slices.Clone(o.ledger.stalls[max(0, len(o.ledger.stalls)-maxStalls):])
	if len(stalls) == 0 || stalls[len(stalls)-1].from != from {
		stalls = append(stalls, stall{from: from})
	}

	s := &stalls[len(stalls)-1]
	s.leader = leader
	if !isHarmless {
		s.began = cmp.Or(s.began, now)
	} else if !s.isHit {
		s.began = 0
	}
	o.ledger.stalls = stalls
}

func (o *Observer) noteStalledWrite(now sim.Time, h sim.Host, e *etcd.Event) {
	last := len(o.ledger.stalls) - 1
	if last < 0 || e.Kind != etcd.RaftEvent || e.Raft.Kind != raft.ProposalAppended {
		return
	}
	if s := o.ledger.stalls[last]; s.leader == h && !s.isHit {
		s.isHit = true
		s.began = cmp.Or(s.began, now)
		o.ledger.stalls = append(slices.Clip(o.ledger.stalls[:last]), s)
	}
}

// StallBegan returns when a stall that lasted between two instants began to hold up writes.
func (o *Observer) StallBegan(from, to sim.Time) sim.Time {
	i := slices.IndexFunc(o.ledger.stalls, func(s stall) bool { return s.from == from })
	switch {
	case i < 0:
		return from
	case o.ledger.stalls[i].began == 0:
		return to
	}
	return min(o.ledger.stalls[i].began, to)
}
