// Package claim has the statements that can be checked on a run. They are only data: the narrator builds them, and
// package audit evaluates them without any of the narrator's code.
//
// A claim is about the moment that is shown, unless Past or After moves it to another.
package claim

import (
	"math"

	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Claim is a statement about a run that is either true or false.
type Claim interface{ isClaim() }

// All holds if each of its claims does.
type All []Claim

// Any holds if one of its claims does.
type Any []Claim

// Not holds if its claim does not.
type Not struct{ Claim Claim }

// Past holds if its claim held just after a turn.
type Past struct {
	Turn  uint64
	Claim Claim
}

// PastAt holds if its claim held at the end of an instant.
type PastAt struct {
	At    sim.Time
	Claim Claim
}

// After holds if its claim comes true within some time, when nothing is done but its commands. Each is given once the
// previous one has ended.
type After struct {
	Do     []string
	Within sim.Time
	Claim  Claim
	AtEnd  bool // It has to hold when the time is up, whatever held earlier.
}

// Always is for a sentence about etcd in general. It holds if the rules that it depends on have never been switched off
// in this run.
type Always []rule.ID

// Off holds if a rule is switched off, or the run's configuration leaves it out.
type Off struct{ Rule rule.ID }

// Measure holds if a quantity is within bounds.
type Measure struct {
	Of       sim.Host // 0 for a quantity of the whole run
	What     Quantity
	At       int64 // for a quantity that takes an argument, such as the index of an entry
	Min, Max int64
}

// Quantity is something that can be counted or measured. One that is true or false is 1 or 0.
type Quantity string

type integer interface {
	~int | ~int64 | ~uint8 | ~uint64
}

// Is claims an exact value.
func Is[I integer](of sim.Host, what Quantity, value I) Measure {
	return Measure{Of: of, What: what, Min: int64(value), Max: int64(value)}
}

// AtLeast claims a lower bound.
func AtLeast[I integer](of sim.Host, what Quantity, value I) Measure {
	return Measure{Of: of, What: what, Min: int64(value), Max: math.MaxInt64}
}

// AtMost claims an upper bound.
func AtMost[I integer](of sim.Host, what Quantity, value I) Measure {
	return Measure{Of: of, What: what, Min: math.MinInt64, Max: int64(value)}
}

// Has claims that something is true of a machine.
func Has(of sim.Host, what Quantity) Measure { return Is(of, what, 1) }

// Lacks claims that it is false.
func Lacks(of sim.Host, what Quantity) Measure { return Is(of, what, 0) }

// For returns the measure with its quantity's argument.
func (m Measure) For(argument int64) Measure {
	m.At = argument
	return m
}

// Each returns the claims that a function makes about some machines.
func Each(hosts []sim.Host, about func(sim.Host) Claim) (all All) {
	for _, h := range hosts {
		all = append(all, about(h))
	}
	return all
}

func (All) isClaim()     {}
func (Any) isClaim()     {}
func (Not) isClaim()     {}
func (Past) isClaim()    {}
func (PastAt) isClaim()  {}
func (After) isClaim()   {}
func (Always) isClaim()  {}
func (Off) isClaim()     {}
func (Measure) isClaim() {}
