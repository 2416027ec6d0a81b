package claim

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Writable holds if a write that is sent now succeeds, and not just because a failed leader is replaced. Via limits the
// members that it is sent to.
type Writable struct{ Via sim.Set }

// Stuck holds if no write succeeds, however many elections there are, until something is repaired.
type Stuck struct{ Via sim.Set }

// Replaceable holds if writes that are sent from now on lead to the election of another leader.
type Replaceable struct{ Leader sim.Host }

// Outage holds if the cluster could not write for some time from an instant on.
type Outage struct{ From, Lasted sim.Time }

// Outages holds if each of some outages does, if they add up to a total, and if the cluster had a leader after each.
type Outages struct {
	Each  []Outage
	Total sim.Time
}

// NothingLost holds if the cluster still has every write that it has acknowledged.
type NothingLost struct{}

// Asked holds if a client has sent a request. The texts are checked if they are set.
type Asked struct {
	Request    uint64
	Client     sim.Host
	Key, Value string
	Command    string // the first words of the command that makes such a request
}

// Answered holds if a request has an outcome at its client, which may be that it is still waiting. The other fields
// are checked if they are set.
type Answered struct {
	Request uint64
	Outcome client.Outcome
	Err     string
	Took    sim.Time
	Numbers []int64 // each is in the response: its revision, a count or a TTL
	Value   string  // the first that a read has returned
}

// Compared holds if a transaction's response says whether its comparisons held.
type Compared struct {
	Request uint64
	Held    bool
}

// Saved holds if a request has changed the store at a revision, and if that survives a crash of every member.
type Saved struct {
	Request  uint64
	Revision int64
}

// NoEffect holds if a request has changed no store, and never will.
type NoEffect struct{ Request uint64 }

// Unapplied holds if no member has applied a request yet.
type Unapplied struct{ Request uint64 }

// Possible holds if there is something left that could still get a request applied.
type Possible struct{ Request uint64 }

// InLogs holds if exactly some members have a request in their logs. With Ever, it includes those that had it.
type InLogs struct {
	Request uint64
	Members sim.Set
	Ever    bool
}

// Gone holds if the cluster no longer has a change that a request once made.
type Gone struct{ Request uint64 }

// HasKey holds if a member's store has a key that was last written after a revision.
type HasKey struct {
	Member sim.Host
	Key    string
	After  int64
}

// ReplacedByOlder holds if a key's value at a member is from a request that was sent before another, but applied after.
type ReplacedByOlder struct {
	Request uint64
	Member  sim.Host
	Key     string
}

func (ReplacedByOlder) isClaim() {}
func (Writable) isClaim()        {}
func (Replaceable) isClaim()     {}
func (Stuck) isClaim()           {}
func (Outage) isClaim()          {}
func (NothingLost) isClaim()     {}
func (Asked) isClaim()           {}
func (Answered) isClaim()        {}
func (Saved) isClaim()           {}
func (NoEffect) isClaim()        {}
func (Unapplied) isClaim()       {}
func (Possible) isClaim()        {}
func (InLogs) isClaim()          {}
func (Gone) isClaim()            {}
func (HasKey) isClaim()          {}
func (Compared) isClaim()        {}
func (Outages) isClaim()         {}
