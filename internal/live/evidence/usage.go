package evidence

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
)

// Usage is how the programs on one client machine use etcd, which tells what is worth breaking.
type Usage struct {
	Client    sim.Host
	Requests  int
	Writes    int        // their attempts to change a key
	HasToken  bool       // they have logged in
	Watches   bool       // they have a watch open
	HoldsLock bool       // or lead an election
	TTLs      []sim.Time // of the leases that they rely on, shortest first
}

// KeepsWriting tells programs that go on writing from those that only register when they start.
func (u Usage) KeepsWriting() bool {
	const startup = 2
	return u.Writes > startup
}

// Usage returns that of each client that has made a request.
func (c *Collector) Usage() (list []Usage) {
	all := c.usage
	for id := range c.watches.open {
		all[id.client.Number()-1].Watches = true
	}
	for _, l := range c.locks.byName {
		if l.isCertain && l.holder() != 0 {
			all[l.holder().Number()-1].HoldsLock = true
		}
	}
	for key, r := range c.leases.keys {
		use := &all[r.lease.owner.Number()-1]
		if (r.isKept() || c.locks.of(key) != nil) && !slices.Contains(use.TTLs, r.lease.ttl) {
			use.TTLs = append(use.TTLs, r.lease.ttl)
		}
	}

	for i, use := range all {
		if use.Requests > 0 {
			use.Client = sim.Client(i + 1)
			slices.Sort(use.TTLs)
			list = append(list, use)
		}
	}
	return list
}
