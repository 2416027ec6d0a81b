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

// RoutedTo holds if a request was last sent to a member, or with 0, if it has not been sent.
type RoutedTo struct {
	Request uint64
	Member  sim.Host
}

// Watching holds if a member has confirmed a client's watch of a key, and the watch has not ended.
type Watching struct {
	Client sim.Host
	Key    string
}

// Holds holds if a client has won a lock or an election with a key, and its command has not ended since.
type Holds struct {
	Client sim.Host
	Key    string
}

// Exited holds if a command of the console has ended with a code, and has printed a text.
type Exited struct {
	Command uint64
	Code    int
	Text    string
}

func (Holds) isClaim()    {}
func (RoutedTo) isClaim() {}
func (Watching) isClaim() {}
func (Exited) isClaim()   {}
func (SlowLink) isClaim() {}
func (Denied) isClaim()   {}
func (Updates) isClaim()  {}
func (Canceled) isClaim() {}
func (Expired) isClaim()  {}
