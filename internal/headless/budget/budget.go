// Package budget stops command-line work before the process runs out of memory.
//
// It applies the same thresholds as the page: garbage is collected at 7/8 of the budget, and the work must stop if more
// than 3/4 is still in use after that.
package budget

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
)

// Max is the largest budget that the memory setting accepts.
const Max = 3 << 30

// Meter measures memory. Tests supply their own.
type Meter interface {
	// Used returns the bytes in use, garbage included.
	Used() int64
	// Collect frees garbage.
	Collect()
	// Ceiling returns the largest budget that the process can have.
	Ceiling() int64
}

// Guard compares what a Meter measures with a budget.
type Guard struct {
	meter  Meter
	budget int64
}

// New returns a guard for a budget in bytes, or for the meter's ceiling if that is lower.
func New(m Meter, budget int64) *Guard { return &Guard{m, min(budget, m.Ceiling())} }

// Check returns an error for the user if the work has to stop.
func (g *Guard) Check() error {
	if g.meter.Used() <= g.budget/8*7 {
		return nil
	}
	g.meter.Collect()
	used := g.meter.Used()
	if used <= g.budget/4*3 {
		return nil
	}
	advice := "Shorten the run or lighten its load"
	switch ceiling := g.meter.Ceiling(); {
	case g.budget < min(ceiling, Max):
		advice += ", or raise the budget in the script's config line: memory=" + config.Size(min(2*g.budget, Max))
	case ceiling < Max:
		advice += ", or raise the process's limit (ulimit -v)"
	}
	return fmt.Errorf("stopped at the memory budget: the run holds %d MiB, too much to continue within %d MiB. %s",
		used>>20, g.budget>>20, advice)
}

// Limit makes the Go runtime collect garbage rather than grow past the budget, until restore is called.
func (g *Guard) Limit() (restore func()) {
	before := debug.SetMemoryLimit(min(g.budget/16*15, debug.SetMemoryLimit(-1)))
	return func() { debug.SetMemoryLimit(before) }
}

// pollInterval is short enough that a run cannot allocate much between two checks.
const pollInterval = 5 * time.Millisecond

// Watch runs work that cannot call Check itself. It returns the work's error, or Check's as soon as there is one. In
// that case the work is still running, and the caller must let the process exit.
func (g *Guard) Watch(work func() error) error {
	if err := g.Check(); err != nil {
		return err
	}
	defer g.Limit()()
	done := make(chan error, 1)
	go func() { done <- work() }()
	poll := time.NewTicker(pollInterval)
	defer poll.Stop()
	for {
		select {
		case err := <-done:
			return err
		case <-poll.C:
			if err := g.Check(); err != nil {
				return err
			}
		}
	}
}

// Process is the Meter of this process's heap.
type Process struct{}

// Used returns the bytes of heap objects.
func (Process) Used() int64 {
	sample := []metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}

// Live returns the bytes of the goroutines' stacks, and of the heap objects that the last collection found in use.
func (Process) Live() int64 {
	sample := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/stacks:bytes"}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64() + sample[1].Value.Uint64())
}

// Collect runs the garbage collector.
func (Process) Collect() { runtime.GC() }

// Ceiling returns what fits into the process's address space.
func (Process) Ceiling() int64 {
	// The Go runtime reserves over a gigabyte of addresses for itself, and the heap needs room for fragmentation.
	const reserved, least = 3 << 29, 64 << 20
	return min(max((addressSpace()-reserved)/3*2, least), Max)
}
