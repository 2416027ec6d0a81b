package observer

import (
	"github.com/etcdscope/etcdscope/core/chunk"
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
