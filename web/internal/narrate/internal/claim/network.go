package claim

import "github.com/etcdscope/etcdscope/core/sim"

// Silenced holds if nothing blocks the way from one member to another, and yet none of the Raft messages that it sends
// in the next span of time will arrive.
type Silenced struct {
	From, To sim.Host
	For      sim.Time
}

func (Silenced) isClaim() {}
