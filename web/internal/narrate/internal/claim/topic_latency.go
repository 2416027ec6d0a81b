package claim

import "github.com/etcdscope/etcdscope/core/sim"

// The claims in this file that count writes leave out those of API servers.

// WritesEnded holds if so many writes have ended after an instant, with an error and without one. -1 is any number.
type WritesEnded struct {
	After             sim.Time
	Failed, Succeeded int
}

// WritesOpen holds if so many writes that were sent to some members are waiting for a reply, at least one at each.
type WritesOpen struct {
	To    sim.Set
	Count int
}

// WritesUnanswered holds if each of some members has recently left a write without a reply.
type WritesUnanswered struct{ To sim.Set }

// Percentile holds if a percentile of the latency of the successful writes that ended after From, and no later than To,
// is as close to Took as a histogram can be. Via limits them to those that were sent to one member.
type Percentile struct {
	From, To sim.Time
	Via      sim.Host
	Percent  int
	Took     sim.Time
}

// Reached holds if a request came to a milestone exactly some time after its client was asked to send it.
type Reached struct {
	Request   uint64
	Milestone Milestone
	After     sim.Time
}

// Milestone is a point in the life of a request.
type Milestone string

// The milestones.
const (
	LeftClient   Milestone = "left its client"
	WasCommitted Milestone = "was committed"
	ThisMoment   Milestone = "got to the present"
)

// SentTo holds if a request was last sent to a member.
type SentTo struct {
	Request uint64
	Member  sim.Host
}

// SyncOutlastedCommit holds if the leader that committed a request was in an fsync then, and applied it only after.
type SyncOutlastedCommit struct{ Request uint64 }

func (WritesEnded) isClaim()         {}
func (WritesOpen) isClaim()          {}
func (WritesUnanswered) isClaim()    {}
func (Percentile) isClaim()          {}
func (Reached) isClaim()             {}
func (SentTo) isClaim()              {}
func (SyncOutlastedCommit) isClaim() {}
