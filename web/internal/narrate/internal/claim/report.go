package claim

import "github.com/etcdscope/etcdscope/core/sim"

// These are about real programs. Records are those of the journal, and no list may have one twice.

// Requests holds if real programs have made so many calls and watches in all.
type Requests struct{ Count int }

// Failures holds if each record is the end, with an error, of a real program's call or watch at a client. The first has
// the Error, unless that is empty.
type Failures struct {
	Client  sim.Host
	Records []uint64
	Error   string
}

// AppliedAnyway holds if each record is the failure of a call that a member has applied, and that has changed a key.
type AppliedAnyway struct{ Records []uint64 }

// Delays holds if each record is the success of a call of a client that took at least some time, and the slowest of
// them took the Longest.
type Delays struct {
	Client           sim.Host
	Records          []uint64
	AtLeast, Longest sim.Time
}

// FellBehind holds if each record is the creation of a client's watch that has had to wait for a change for at least
// some time.
type FellBehind struct {
	Client  sim.Host
	Records []uint64
	AtLeast sim.Time
}

// Expiries holds if each lease was granted to a client, and a leader has found it expired.
type Expiries struct {
	Client sim.Host
	Leases []int64
}

// ResetDuring holds if a record is the end of a call that the Lock or Election service has made for a client, and the
// client's connection to that member was reset in the same turn.
type ResetDuring struct {
	Client sim.Host
	Record uint64
}

// RenewalBroke holds if a client has opened a keep-alive stream, which a reset or the end of its member has closed.
type RenewalBroke struct {
	Client sim.Host
	Stream uint64
}

// HeldBack holds if since an instant, something was held up on a client's connection to each of some members.
type HeldBack struct {
	Client  sim.Host
	Members sim.Set
	Since   sim.Time
}

// Untouched holds if no real program's call that ended in a span of time was slow, or failed because the cluster could
// not be reached, and no watch was broken then.
type Untouched struct{ From, To sim.Time }

// Lasted holds if two instants of the run so far are a Span apart. Either may be the present.
type Lasted struct{ From, To, Span sim.Time }

// Changed holds if the first member to apply a revision did so at an instant, and it has put or deleted a key.
type Changed struct {
	Key         string
	Revision    int64
	At          sim.Time
	By          sim.Host // whose request it was; 0 claims nothing
	IsExpiry    bool     // it was the deletion of an expired lease's key
	IsUnguarded bool     // its request had no condition
}

// WasQueued holds if, just before an instant, a key was named after its lease, and its directory had an older one.
type WasQueued struct {
	Key string
	At  sim.Time
}

// Unchanged holds if nothing has put or deleted a key since a revision.
type Unchanged struct {
	Key   string
	Since int64
}

// Idle holds if a client has watched a range, in which no key has changed since an instant.
type Idle struct {
	Client   sim.Host
	Key, End string
	Since    sim.Time
}

// Missed holds if each of some revisions has changed a key that a watch was for, and by an instant, that watch had not
// received it, nor had its client read that key since. The Record is one about the watch.
type Missed struct {
	Client    sim.Host
	Record    uint64
	Member    sim.Host // that the watch was on; 0 claims nothing
	Revisions []int64
	By        sim.Time
}

// Rewatched holds if, after a record about a watch, its client has created one that covers the same keys and begins at
// a revision. With revision 0, it holds if the client has created any.
type Rewatched struct {
	Record   uint64
	Revision int64
}

// LacksLeader holds if the watch of a record is on a stream that does not require a leader, and its member had none at
// an instant.
type LacksLeader struct {
	Record uint64
	At     sim.Time
}

// Repeated holds if the call that has failed in a record was made again by the same client. If IsRefused, the answer
// was that its comparison had failed.
type Repeated struct {
	Record    uint64
	IsRefused bool
}

// HasRead holds if a client has read a key as a revision left it, or later, by an instant.
type HasRead struct {
	Client   sim.Host
	Key      string
	Revision int64
	By       sim.Time
}

func (Requests) isClaim()      {}
func (Failures) isClaim()      {}
func (AppliedAnyway) isClaim() {}
func (Delays) isClaim()        {}
func (FellBehind) isClaim()    {}
func (Expiries) isClaim()      {}
func (ResetDuring) isClaim()   {}
func (RenewalBroke) isClaim()  {}
func (HeldBack) isClaim()      {}
func (Untouched) isClaim()     {}
func (Lasted) isClaim()        {}
func (Changed) isClaim()       {}
func (WasQueued) isClaim()     {}
func (Unchanged) isClaim()     {}
func (Idle) isClaim()          {}
func (Missed) isClaim()        {}
func (Rewatched) isClaim()     {}
func (LacksLeader) isClaim()   {}
func (Repeated) isClaim()      {}
func (HasRead) isClaim()       {}
