package swarm

import (
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
)

// Faults draws only the mix's faults of processes, disks, clocks and the network, for a cluster that holds somebody
// else's data. Each of them can be repaired, and none writes a key, changes the membership or erases a disk.
type Faults struct{ mixer }

// NewFaults returns the faults of a seed. As in any run of the swarm, some kinds are common and others left out.
func NewFaults(seed uint64) *Faults {
	f := &Faults{mixer{draws: draws{random: rng.New(seed, "swarm faults")}}}
	drawn := drawMix(&f.random)
	for _, k := range []kind{doCrash, doPause, doCampaign, doDisk, doDrift, doSplit, doCut} {
		f.mix.weigh(k, drawn.weight[k])
	}
	if f.mix.total == 0 {
		f.mix.weigh(doSplit, 1)
	}
	return f
}

// Next draws a fault that suits a world as it is now. It returns nil if it finds none.
func (f *Faults) Next(w *world.World) script.Command {
	const attempts = 20
	f.world = w
	for range attempts {
		if c := f.next(); isFaultOfCluster(c) {
			return c
		}
	}
	return nil
}

// isFaultOfCluster rules out the mix's repairs, and pausing a client, which a real program would not notice.
func isFaultOfCluster(c script.Command) bool {
	switch c := c.(type) {
	case nil:
		return false
	case script.Disk:
		return c.State != script.DiskOK
	case script.Drift:
		return c.Percent != 0
	}
	paused, _ := script.PausedClient(c)
	return paused == ""
}
