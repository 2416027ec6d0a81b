package jq

import (
	"context"
	"math"
	"math/big"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

const (
	maxSteps = 1 << 23 // instructions of gojq's virtual machine
	maxUnits = 1 << 24 // of values built, in all; a unit is one element or unitBytes of text
	maxDepth = 500     // of nested arrays and objects

	unitBytes        = 16
	printedUnitBytes = 2            // Output costs more than text that is only built.
	overBudget       = maxUnits + 1 // a cost that always stops the program
	maxBigWords      = 1 << 13      // A number of this many words is already over budget, and its square cannot overflow.
)

// budget stops a program after a fixed amount of work, so that it stops at the same point on every machine. It is a
// context because gojq asks its context before each instruction whether it is done.
type budget struct {
	context.Context
	steps, units int
	done         chan struct{}
	refusal      *unsupported.Error
}

func newBudget() *budget {
	return &budget{Context: context.Background(), done: make(chan struct{})}
}

func (b *budget) Done() <-chan struct{} {
	b.steps++
	if b.steps > maxSteps {
		b.stop("a jq program that runs this long", "Give it less input, or check it for an endless loop.")
	}
	return b.done
}

func (b *budget) Err() error {
	if b.refusal == nil {
		return nil
	}
	return b.refusal
}

// stop ends the program in a way that try cannot catch.
func (b *budget) stop(what, instead string) {
	if b.refusal == nil {
		b.refusal = &unsupported.Error{What: what, Instead: instead}
		close(b.done)
	}
}

func (b *budget) pay(units int) bool {
	b.units += units
	if b.units > maxUnits {
		b.stop("a jq program that builds this much data", "Select fewer fields, or give it less input.")
	}
	return b.refusal == nil
}

// payFor pays a number of units that a program has calculated.
func (b *budget) payFor(units any) {
	switch n := units.(type) {
	case int:
		b.pay(min(max(n, 0), overBudget))
	case float64:
		if !math.IsNaN(n) {
			b.pay(int(min(max(n, 0), overBudget)))
		}
	default:
		b.pay(overBudget)
	}
}

// weigh pays for a value as if none of its parts were shared, which is how large it is when printed.
func (b *budget) weigh(value any, depth int) bool {
	if depth > maxDepth {
		return b.pay(overBudget)
	}
	switch v := value.(type) {
	case string:
		return b.pay(1 + len(v)/unitBytes)
	case *big.Int: // multiplying and printing these takes more than linear time
		words := min(len(v.Bits()), maxBigWords)
		return b.pay(1 + words*words)
	case []any:
		for _, element := range v {
			if !b.weigh(element, depth+1) {
				return false
			}
		}
	case map[string]any:
		for key, element := range v { //tidy:unordered only the total matters
			if !b.pay(1+len(key)/unitBytes) || !b.weigh(element, depth+1) {
				return false
			}
		}
	}
	return b.pay(1)
}
