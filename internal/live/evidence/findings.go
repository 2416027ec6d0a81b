package evidence

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Findings are what a Collector has made of a run. The narrator puts them into words.
type Findings struct {
	At         sim.Time // when they were taken
	Requests   int      // that real programs have made, counting each watch as one
	Faults     []Fault
	Suspicions []Suspicion // in the order in which they began

	// Undecided are losses that would be suspicious if they had lasted, but that the program had no time to make good.
	Undecided []Suspicion

	// Idle are watches whose keys have not changed since the first fault, so that no bug of theirs could show.
	Idle []Watched
}

// Watched is a range of keys that a client has watched.
type Watched struct {
	Client   sim.Host
	Key, End string
}

// IsTouched reports whether any fault has had an effect on a program.
func (f *Findings) IsTouched() bool {
	hasEffects := func(fault Fault) bool { return len(fault.Effects) > 0 }
	return slices.ContainsFunc(f.Faults, hasEffects) || len(f.Faults) > 0 && len(f.Suspicions) > 0
}

// Fault is a stretch of trouble, however many commands it has taken.
type Fault struct {
	Causes     []world.Timed // its commands, without those that have repaired it
	Begin, End sim.Time      // End is when it was repaired, or when the findings were taken
	IsRepaired bool
	Effects    []Effects // one for each client that it has touched
}

// Effects are what a client's programs have met from the beginning of a fault until the cluster had recovered. The
// lists hold the numbers of journal records.
type Effects struct {
	Client sim.Host

	Failed  []uint64 // requests that have returned an error
	Error   string   // the first one's
	Applied []uint64 // those of them that have changed a key nevertheless
	Delayed []uint64 // requests that have succeeded, but took at least Slow
	Longest sim.Time // the time of the slowest

	Broken     []uint64 // watches that have ended with an error
	WatchError string   // the first one's
	Stalled    []uint64 // the creation of watches that have stayed behind for at least Slow

	Dropped uint64  // a call of the Lock or Election service after which the program's connection was reset, or 0
	Renewal uint64  // the number of a keep-alive stream that has broken, or 0
	Expired []int64 // leases that were being kept alive, or were for a lock
	Held    sim.Set // the members whose connections to the client have been held up
}

// Slow is how long a request or a watch has to wait to count as delayed.
const Slow = 500 * sim.Millisecond

// Kind is a kind of suspicion. The values are part of the report's JSON.
type Kind string

// The kinds.
const (
	LostRegistration Kind = "lost-registration"
	LostWatch        Kind = "watch-not-reopened"
	WatchGap         Kind = "watch-gap"
	StaleWatch       Kind = "stale-watch"
	UnguardedWrite   Kind = "unguarded-write"
	AppliedTwice     Kind = "applied-twice"
)

// Suspicion is something that a program has done, or left undone, with the harm that has come of it.
type Suspicion struct {
	Kind   Kind
	Client sim.Host
	At     sim.Time // when it began
	Fault  int      // the index of the latest fault by then, or -1
	Others int      // how many more of its kind the client has, with other keys or at other times

	Key, End string // of the registration, the watch or the write

	// Of a watch.
	Record  uint64   // in which it ended; for StaleWatch, in which it was created
	Error   string   // with which it ended
	Resumed int64    // WatchGap: the first revision of its successor
	Member  sim.Host // StaleWatch
	Missed  []Change // at most maxMissed
	Until   sim.Time // when the program had still not received or read them

	// Of the others.
	Place  Place  // UnguardedWrite: what the client had lost
	Lease  int64  // of a registration
	Loss   Change // the expiry of the registration or the lock; AppliedTwice: the first attempt
	Write  Change // the unguarded write; the second attempt or, if that was refused, the update after it
	Rival  Change // another's write to the same key, if there is one
	Return uint64 // AppliedTwice: the record in which the first attempt has failed
}

// Change is a put or a deletion of a key. The zero Change is none.
type Change struct {
	Key       string
	Revision  int64
	At        sim.Time // when a member first applied it
	IsDeleted bool
	By        sim.Host // the client whose real program has made it, or 0
}

// Place is what a contender's key stood for when it expired.
type Place uint8

// The places.
const (
	Holder Place = iota
	Leader
	Waiter // Campaign does not notice that, and returns once the older keys are gone
)
