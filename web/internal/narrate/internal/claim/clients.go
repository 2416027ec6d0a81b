package claim

import "github.com/etcdscope/etcdscope/core/sim"

// SlowLink holds if a round trip between a member and some other takes longer than the heartbeat interval.
type SlowLink struct{ Of sim.Host }

// Denied holds if etcd has refused a client's request or watch for want of a permission or a valid login.
type Denied struct{ Client sim.Host }

// Updates holds if a client goes on sending writes to a key.
type Updates struct {
	Client sim.Host
	Key    string
}

// Canceled holds if a client's watch of a key has ended with an error.
type Canceled struct {
	Client   sim.Host
	Key, Err string
}

// Expired holds if a lease with a TTL has run out while some keys were attached to it, of which Key was one.
type Expired struct {
	Lease, TTL, Keys int64
	Key              string
}

func (SlowLink) isClaim() {}
func (Denied) isClaim()   {}
func (Updates) isClaim()  {}
func (Canceled) isClaim() {}
func (Expired) isClaim()  {}
