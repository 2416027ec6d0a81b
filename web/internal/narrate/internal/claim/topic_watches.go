package claim

import (
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// OpenWatchers is how many watches and informers the clients have, apart from those inside locks and elections.
const OpenWatchers Quantity = "watchers"

// CacheOldest is the version after which an API server's cache can resume a watch of the kubeapi.Resource.
const CacheOldest Quantity = "oldest version in the cache of"

// Feed is where watchers get their events.
type Feed struct {
	Member   sim.Host // whose store is taken to be the present; 0 if none is running
	Server   sim.Host // 0 for etcd itself
	Resource kubeapi.Resource
}

// SomeWatcher holds if one of a client's watchers of a feed has every trait.
type SomeWatcher struct {
	Client sim.Host
	Feed   Feed
	Traits []Trait
	Err    string // that has ended it, if set
}

// Trait is an exact value of something about a watcher. One that is true or false is 1 or 0.
type Trait struct {
	What  WatcherQuantity
	Value int64
}

// WatcherQuantity is something about a watcher.
type WatcherQuantity string

// The quantities of a watcher.
const (
	WatcherPosition WatcherQuantity = "revision that it has reached"
	WatcherNeeds    WatcherQuantity = "revision that it needs next"
	WatcherMissing  WatcherQuantity = "events that its feed has for it"
	WatcherBehind   WatcherQuantity = "has missed an event"
	WatcherTooOld   WatcherQuantity = "needs history that is gone"
	WatcherCutOff   WatcherQuantity = "is cut off"
	WatcherPaused   WatcherQuantity = "is paused"
	WatcherServed   WatcherQuantity = "has a watch that is being served"
	WatcherRelisted WatcherQuantity = "has listed again"
	WatcherCopies   WatcherQuantity = "copies"
)

// AllCaughtUp holds if no watcher of a feed lacks a change that the member's store has.
type AllCaughtUp struct{ Feed Feed }

// CacheLags holds if the member's store has a change that the feed's cache lacks.
type CacheLags struct{ Feed Feed }

// CacheDiverged holds if an API server's cache has something that is not in etcd's history.
type CacheDiverged struct{ Server sim.Host }

func (SomeWatcher) isClaim()   {}
func (AllCaughtUp) isClaim()   {}
func (CacheLags) isClaim()     {}
func (CacheDiverged) isClaim() {}
