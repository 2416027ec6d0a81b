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

// WatchLacks holds if a client's watch of a key is open, and has not received a change that is in a member's store.
type WatchLacks struct {
	Client sim.Host
	Key    string
	Store  sim.Host
	Server sim.Host // that the watch is connected to, or 0 for none
}

// Notified holds if a record is the arrival of watch events, of which the last is such a change.
type Notified struct {
	Seq      uint64
	Client   sim.Host
	Key      string
	Deleted  bool
	Predates bool // the change was made before the watch began, and the watch did not ask for history
}

// Exited holds if a command of the console has ended with a code, and has printed a text.
type Exited struct {
	Command uint64
	Client  sim.Host // that ran it, if set
	Code    int
	Text    string
}

func (WatchLacks) isClaim() {}
func (Notified) isClaim()   {}
func (RoutedTo) isClaim()   {}
func (Watching) isClaim()   {}
func (Exited) isClaim()     {}
func (SlowLink) isClaim()   {}
func (Denied) isClaim()     {}
func (Updates) isClaim()    {}
func (Canceled) isClaim()   {}
func (Expired) isClaim()    {}
