// Package compare carries out runs that have one seed and differ in one thing, and says where they part and what each
// comes to.
//
//	other, err := base.With("members=5")
//	c, err := compare.New(until, base, other)
//	for !c.Step() {
//	}
//
// Reading order: change.go, compare.go, figures.go.
package compare

import (
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Comparison is runs that go on together.
type Comparison struct {
	Sides []*Side
	// Parted are the first records in which the first side and the last differ. One is nil if nothing more happened on
	// its side, both are while there is no difference.
	Parted [2]*journal.Record
	Until  sim.Time
	Cut    bool // Until is earlier than was asked for

	next sim.Time // the instant that all are on their way to
	same uint64   // records before it are alike
}

// Side is one of the runs.
type Side struct {
	Variant
	Run *run.Run
	counts
}

const (
	stride    = 20 * sim.Millisecond // no side is further ahead of another
	portion   = 256                  // turns of a step: far fewer than the journal keeps records of
	turnsMost = 500_000              // of a side: some seconds in a browser
)

// New begins runs that are to go on until an instant. Its error is that of run.New.
func New(until sim.Time, variants ...Variant) (*Comparison, error) {
	c := &Comparison{Until: until, same: 1}
	for _, v := range variants {
		r, err := run.New(v.Config, v.Tape)
		if err != nil {
			return nil, err
		}
		c.Sides = append(c.Sides, &Side{Variant: v, Run: r})
	}
	return c, nil
}

// Step lets each side take some turns. It reports whether all have come to the end.
func (c *Comparison) Step() (done bool) {
	there := true
	for _, s := range c.Sides {
		there = (s.Run.Advance(c.next, portion) || s.Run.Head().Broken() != nil) && there
		if s.count(); s.Run.Head().Turn() > turnsMost {
			c.Stop()
		}
	}
	c.look(there)
	if done = there && c.next == c.Until; there {
		c.next = min(c.next+stride, c.Until)
	}
	return done
}

// Stop lets the comparison end at the next instant at which all sides are.
func (c *Comparison) Stop() { c.Until, c.Cut = c.next, c.Cut || c.next < c.Until }

// Percent returns how much of the time has passed.
func (c *Comparison) Percent() int { return int(100 * c.next / max(c.Until, 1)) }

// Differs returns when the sides part; false if they do not.
func (c *Comparison) Differs() (at sim.Time, does bool) {
	for _, r := range c.Parted {
		if r != nil && (!does || r.At < at) {
			at, does = r.At, true
		}
	}
	return at, does
}

// look compares the records that are new. When the sides are at one instant, one that the other lacks is a difference.
func (c *Comparison) look(together bool) {
	first, last := c.Sides[0].Run.Head().Journal(), c.Sides[len(c.Sides)-1].Run.Head().Journal()
	for ; c.Parted == [2]*journal.Record{}; c.same++ {
		a, b := first.At(c.same), last.At(c.same)
		switch both := a != nil && b != nil; {
		case a == nil && b == nil, !both && !together:
			return
		case !both || !alike(a, b):
			c.Parted = [2]*journal.Record{kept(a), kept(b)}
		}
	}
}

func alike(a, b *journal.Record) bool {
	if a.At != b.At || a.Where != b.Where || a.Kind != b.Kind || a.Until != b.Until {
		return false
	}
	if a.Packet != nil {
		return a.Packet.Hash() == b.Packet.Hash()
	}
	return a.Verb() == b.Verb() && a.Detail() == b.Detail()
}

// kept copies a record: the journal uses its memory again.
func kept(r *journal.Record) *journal.Record {
	if r == nil {
		return nil
	}
	return new(*r)
}
