package observer

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Obstacle is what keeps a cluster from accepting writes.
type Obstacle uint8

// The obstacles. If there are several, the first one counts.
const (
	NoObstacle Obstacle = iota
	NoLeader            // or the leader is paused
	NoQuorum            // the leader cannot reach one, but has not stepped down yet
	StalledDisk
	NoSpaceAlarm
	CorruptAlarm
)

// Availability is the state of the cluster from an instant until the next change.
type Availability struct {
	From     sim.Time
	Obstacle Obstacle
}

// Availability returns each change in the cluster's ability to write.
func (t *Timeline) Availability() *chunk.List[Availability] { return &t.availability }

// NoteObstacle records the current obstacle, if it has changed.
func (o *Observer) NoteObstacle(now sim.Time, obstacle Obstacle) {
	if list := &o.timeline.availability; list.Len() == 0 || list.At(list.Len()-1).Obstacle != obstacle {
		list.Append(Availability{now, obstacle})
	}
}

// noteStalledWrite remembers the first write after a disk has stalled.
func (o *Observer) noteStalledWrite(now sim.Time, e *etcd.Event) {
	const maxStalls = 16
	changes := &o.timeline.availability
	if e.Kind != etcd.RaftEvent || e.Raft.Kind != raft.ProposalAppended || changes.Len() == 0 {
		return
	}

	current, stalls := changes.At(changes.Len()-1), o.ledger.stalls
	if current.Obstacle == StalledDisk && (len(stalls) == 0 || stalls[len(stalls)-1] < current.From) {
		o.ledger.stalls = append(slices.Clip(stalls[max(0, len(stalls)-maxStalls):]), now)
	}
}

// StallBegan returns when a write first ran into a stalled disk, between two instants. Until then the stall has held up
// nothing, and the others have had no reason to replace a leader whose disk it is.
func (o *Observer) StallBegan(from, to sim.Time) (sim.Time, bool) {
	i := slices.IndexFunc(o.ledger.stalls, func(at sim.Time) bool { return from <= at && at <= to })
	if i < 0 {
		return 0, false
	}
	return o.ledger.stalls[i], true
}
