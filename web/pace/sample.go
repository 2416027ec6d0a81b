package pace

import (
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/core/world"
)

// A load that updates one key is there to be watched, so some of its writes are followed as samples. A sample gives
// way to any other trace, and time never speeds up to wait for one.

// How long the run plays in real time before a sample: while the user is tuning the load, the network or the disks,
// and after any other command, whose result they need time to read.
const (
	shortRest = 900 * sim.Millisecond
	longRest  = 10 * sim.Second
)

// sample opens a trace for a load's request if one is due, and otherwise returns nil.
func (s *Traces) sample(w *world.World, r *journal.Record) *trace {
	if !s.Samples || s.Open() || s.led == 0 || r.At-s.rested < shortRest ||
		workload.LoadOf(w.Console().Workloads(r.Where)).Update == "" {
		return nil
	}
	switch done := w.Commanded(); done[len(done)-1].Command.(type) {
	case script.Load, script.Latency, script.Disk:
	default:
		if r.At-s.rested < longRest {
			return nil
		}
	}
	return s.begin(&trace{sample: true})
}

// dropSample stops following a sample that is stuck or no longer wanted.
func (s *Traces) dropSample() {
	for _, t := range s.open {
		if t.sample && (s.Own() || !s.Samples || !s.moves(t) && s.now-t.moved > sim.Second) {
			t.dropped = true
			s.remove(func(h *Hop) bool { return h.trace == t })
		}
	}
}
