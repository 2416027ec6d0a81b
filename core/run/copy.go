package run

import "slices"

// Copy returns a run with the same branches, each with its future, that shows the same moment. Unlike a Clone, it can
// take this run's place later without losing anything.
func (r *Run) Copy() *Run {
	c := &Run{cfg: r.cfg, branches: slices.Clone(r.branches), current: r.current, most: r.most,
		bounded: r.bounded, known: r.known}
	for i := range c.branches {
		b := &c.branches[i]
		b.head = b.head.Clone()
		b.frames = slices.Clone(b.frames)
	}

	c.world = c.Head()
	if !r.Live() {
		c.world = r.world.Clone()
	}
	return c
}
