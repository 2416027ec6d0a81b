package claim

import (
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// WhyField is a value within a record or a message. Its path is separated by dots, and each step is the name of a
// field, an index (-1 for the last), "len", or "set" for whether a pointer or a string has a value.
type WhyField struct {
	Path  string
	Value any
}

// WhyRecord holds if a record has some fields.
type WhyRecord struct {
	Seq    uint64
	Fields []WhyField
}

// WhyMessage holds if a record's message goes between two machines, is of a Go type, and has some fields.
type WhyMessage struct {
	Record   uint64
	From, To sim.Host
	Type     string // such as "raft.Message"
	Fields   []WhyField
}

// WhyHeld holds if a message is in flight and is not due to arrive.
type WhyHeld struct{ Message uint64 }

// WhyNotified holds if a client's watch has received a message at an instant. The fields are those of its event.
type WhyNotified struct {
	Client sim.Host
	At     sim.Time
	Fields []WhyField
}

// WhyCommitted holds if some leader has committed the entry that a member has at an index.
type WhyCommitted struct {
	Member sim.Host
	Index  raft.Index
}

// WhyOnDisk holds if exactly some of an authority's voters have synced the entry that a member has at an index.
type WhyOnDisk struct {
	Member, Authority sim.Host
	Index             raft.Index
	Voters            sim.Set
	Count             int
}

// WhyDecided holds if a running member knows that a request's entry is committed.
type WhyDecided struct{ Request uint64 }

// WhyApplied holds if applying a request has made a revision.
type WhyApplied struct {
	Request  uint64
	Revision int64
}

// WhyDeadline holds if a client gives up on an open request some time after it began. 0 stands for never.
type WhyDeadline struct {
	Client  sim.Host
	Request uint64
	After   sim.Time
}

// WhyTimesOut holds if a member that hears from nobody any more times out after some time, give or take a tick.
type WhyTimesOut struct {
	Member sim.Host
	After  sim.Time
}

// WhyVersion is a version of a key in a member's store. As a claim, it holds if the store has that version.
type WhyVersion struct {
	Member   sim.Host
	Key      string
	Revision int64
}

// WhyVersionHas holds if the mvcc.Change of a version has some fields.
type WhyVersionHas struct {
	Version WhyVersion
	Fields  []WhyField
}

// WhySurvives holds if a version is still there once a compaction to a revision has finished.
type WhySurvives struct {
	Version WhyVersion
	To      int64
}

// WhyRead holds if a read at a revision returns a version.
type WhyRead struct {
	Version WhyVersion
	At      int64
}

// WhyHistory holds if each number in a text is a revision at which a key changed, with a † if it was deleted.
type WhyHistory struct {
	Member    sim.Host
	Key, Text string
}

// WhyWatch holds if a client's watch has some fields.
type WhyWatch struct {
	Client sim.Host
	ID     int64
	Fields []WhyField
}

// WhyWatcher holds if a member serves a client's watch with a watcher in a group.
type WhyWatcher struct {
	Client, Member sim.Host
	ID             int64
	Group          watch.Group
}

// WhyFollows holds if a program on a client has followed a resource at an API server up to a version.
type WhyFollows struct {
	Client, Server sim.Host
	Resource       kubeapi.Resource
	Version        int64
}

// WhyAwaits holds if a program on a client talks to an API server without following any resource.
type WhyAwaits struct{ Client, Server sim.Host }

// WhyEvicted holds if an API server's cache no longer goes back to a version.
type WhyEvicted struct {
	Server   sim.Host
	Resource kubeapi.Resource
	Version  int64
}

// The quantities of a member that only Why cards mention.
const (
	WhyHasData    Quantity = "has data in its directory"
	WhyCounted    Quantity = "is in the membership that some member knows"
	WhyTicks      Quantity = "length of the ticks"
	WhySuperseded Quantity = "has a leader of a later term in its cluster"
	WhyHasLeader  Quantity = "has heard from a leader within an election timeout"
	WhyIsLearner  Quantity = "is a learner"
	WhyLeaseTimed Quantity = "counts down the lease"
	WhyLeaseLeft  Quantity = "time left of the lease"
	WhyLeaseTTL   Quantity = "TTL of the lease"
)

// The quantities of a client or an API server. Those of a cache take a kubeapi.Resource.
const (
	WhyIsClient     Quantity = "is a client"
	WhyRequests     Quantity = "messages that it has sent"
	WhyServing      Quantity = "is a running API server"
	WhyCacheReady   Quantity = "has filled the cache of"
	WhyCacheVersion Quantity = "version of the cache of"
	WhyCacheBlocked Quantity = "has a blocked watcher of"
)

func (WhyRecord) isClaim()     {}
func (WhyMessage) isClaim()    {}
func (WhyNotified) isClaim()   {}
func (WhyCommitted) isClaim()  {}
func (WhyOnDisk) isClaim()     {}
func (WhyDecided) isClaim()    {}
func (WhyApplied) isClaim()    {}
func (WhyDeadline) isClaim()   {}
func (WhyTimesOut) isClaim()   {}
func (WhyVersion) isClaim()    {}
func (WhyVersionHas) isClaim() {}
func (WhySurvives) isClaim()   {}
func (WhyRead) isClaim()       {}
func (WhyHistory) isClaim()    {}
func (WhyWatch) isClaim()      {}
func (WhyWatcher) isClaim()    {}
func (WhyFollows) isClaim()    {}
func (WhyAwaits) isClaim()     {}
func (WhyEvicted) isClaim()    {}
func (WhyHeld) isClaim()       {}
