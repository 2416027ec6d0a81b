package realtime

import (
	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/world"
)

// Exposure says whether real programs have met the run's faults. A test that met none has proved nothing about them.
type Exposure struct {
	HadFault  bool // at any time
	Connected bool // a program has connected to a member's port
	Exposed   bool // a fault was in force when the first program connected, or has begun since
}

// Connected notes that a program has opened a connection. Its requests would be too late a sign, because a partition
// holds them back until it has healed.
func (c *Cluster) Connected() {
	if c.hasConnection.Swap(true) {
		return
	}
	c.post(func() {
		c.reportMarks()
		c.exposure.Connected = true
		c.exposure.Exposed = c.hasFault() || c.world.Leader() == nil
	})
}

// noteMark counts an election too, because commands such as timeout and move-leader leave no other mark of a fault.
func (e *Exposure) noteMark(kind mark.Kind) {
	if mark.Faults.Has(kind) || kind == mark.Election {
		e.HadFault = true
		e.Exposed = e.Exposed || e.Connected
	}
}

// Exposure returns what has happened so far. It also works once the cluster has stopped.
func (c *Cluster) Exposure() (seen Exposure) {
	c.InspectLast(func(*world.World) { seen = c.exposure })
	return seen
}
