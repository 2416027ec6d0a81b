package run

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// A run can follow a cluster that is running elsewhere. Its tape then keeps growing, and time must not pass beyond the
// instant up to which that tape is complete.

// Extend gives the current branch a longer tape, which is complete up to an instant. The run goes no further than that
// until Extend is called again, or Release.
func (r *Run) Extend(tape []world.Timed, known sim.Time) {
	r.bounded = true
	r.known = known
	for _, w := range [...]*world.World{r.Head(), r.world, r.travel.world} {
		if w != nil {
			w.Follow(tape)
		}
	}
}

// Release lets the run go on by itself.
func (r *Run) Release() { r.bounded = false }

// Detach keeps showing the current moment while AdvanceHead goes on.
func (r *Run) Detach() {
	if r.Live() {
		r.world = r.world.Clone()
	}
}

// AdvanceHead computes what Extend has added, with at most budget turns, and reports whether it has got to the end.
func (r *Run) AdvanceHead(budget int) bool {
	done := r.Head().Advance(r.known, min(budget, frameSpacing))
	r.frame()
	return done || r.Head().Broken() != nil
}
