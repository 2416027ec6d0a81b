package run

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Run is a world with its whole history: it can be taken to any instant, and acting in the past begins a new branch
// that leaves the old one as it was.
//
// Going back means: clone the nearest keyframe, replay (keyframe.go, seek.go).
type Run struct {
	cfg      config.Config
	branches []branch
	current  int
	world    *world.World // what is shown: on the current branch, at or before its head
	travel   travel       // to another instant, while that takes longer than one call
	look     lookup
	found    finding
	most     int          // keyframes of a branch
	old      *world.World // shown before, in the past: the next one to be replayed uses its memory; nil: none was

	bounded bool     // see Extend
	known   sim.Time // likewise
}

// branch is one line of history.
type branch struct {
	head   *world.World // as far as it has been computed
	frames []*world.Keyframe
	parent int
	forked sim.Time // when it left its parent; -1: it is the first
	text   string   // the command that began it
}

// New begins a run. The tape's commands are carried out when their time comes.
func New(cfg config.Config, tape []world.Timed) (*Run, error) {
	w, err := world.New(cfg, tape)
	if err != nil {
		return nil, err
	}
	r := &Run{cfg: cfg, world: w, most: framesMost}
	r.branches = []branch{{head: w, frames: []*world.Keyframe{w.Keyframe()}, forked: -1}}
	return r, nil
}

// Clone returns a run whose only branch is the current one, up to the moment that is shown.
func (r *Run) Clone() *Run {
	w := r.world.Clone()
	only := branch{head: w, frames: r.branches[r.current].framesBefore(w), forked: -1}
	return &Run{cfg: r.cfg, world: w, most: r.most, branches: []branch{only}}
}

// World returns the world as it is shown. It may be looked at, not changed; it is valid until the run is moved.
func (r *Run) World() *world.World { return r.world }

// Head returns the current branch as far as it has been computed, likewise.
func (r *Run) Head() *world.World { return r.branches[r.current].head }

// Live reports whether the instant shown is the end of what has been computed.
func (r *Run) Live() bool { return r.world == r.Head() }

// Advance lets time pass up to an instant, with at most budget turns. It reports whether it got there. At the head the
// run grows; before it, the past is shown again.
func (r *Run) Advance(to sim.Time, budget int) bool {
	r.travel = travel{}
	if r.bounded {
		to = min(to, r.known)
	}
	b := &r.branches[r.current]
	for budget > 0 {
		if !r.Live() {
			before := r.world.Turn()
			n := min(budget, int(b.head.Turn()-before))
			done := r.world.Advance(min(to, b.head.Now()), n)
			if done && to < b.head.Now() {
				return true
			}
			budget -= int(r.world.Turn() - before)
			r.join()
			if !done && !r.Live() {
				return false
			}
			r.world = b.head
			continue
		}
		n := min(budget, frameSpacing)
		done := b.head.Advance(to, n)
		r.frame()
		if done || b.head.Broken() != nil {
			return done
		}
		budget -= n
	}
	return false
}

// join makes the head what is shown once the past has been shown again up to it.
func (r *Run) join() {
	if h := r.Head(); r.world.Turn() >= h.Turn() {
		r.world = h
	}
}

// Step goes on by one recorded thing. It reports false if nothing can happen any more.
func (r *Run) Step() bool {
	r.travel = travel{}
	if r.bounded && r.Live() {
		return false
	}
	if r.Live() {
		ok := r.world.Step()
		r.frame()
		return ok
	}
	ok := r.world.Step()
	r.join()
	return ok
}

// Do carries out a command at the instant shown. If that is in the past, a new branch begins there and becomes the
// current one.
func (r *Run) Do(c script.Command) error {
	w := r.world
	if !r.Live() {
		w = w.Clone()
	}
	if err := w.Do(c); err != nil {
		return err
	}
	r.travel = travel{}
	if r.Live() {
		r.frame()
	} else {
		r.grow(w, c.String())
	}
	return nil
}

// grow begins a branch whose head is w.
func (r *Run) grow(w *world.World, text string) {
	frames := r.branches[r.current].framesBefore(w)
	r.branches = append(r.branches, branch{head: w, frames: frames, parent: r.current, forked: w.Now(), text: text})
	r.current, r.look = len(r.branches)-1, lookup{}
	r.world = w
}

// framesBefore returns the keyframes of the way to a world that leaves the branch.
func (b *branch) framesBefore(w *world.World) []*world.Keyframe {
	n := 1
	for n < len(b.frames) && b.frames[n].Turn() < w.Turn() && b.frames[n].Now() <= w.Now() {
		n++
	}
	return append([]*world.Keyframe(nil), b.frames[:n]...)
}

// Fork is one line of history, for a person to choose from.
type Fork struct {
	At     sim.Time // when it left Parent; -1: it is the first
	Parent int
	Text   string // what began it
	End    sim.Time
}

// Forks returns the branches and which is the current one.
func (r *Run) Forks() (forks []Fork, current int) {
	for i := range r.branches {
		b := &r.branches[i]
		forks = append(forks, Fork{b.forked, b.parent, b.text, b.head.Now()})
	}
	return forks, r.current
}

// Fact looks up what an expression of a script names, at the moment that is shown.
func (r *Run) Fact(f script.Fact) (string, bool) {
	switch {
	case f.Of != "":
	case f.Name == "branches":
		return strconv.Itoa(len(r.branches)), true
	case f.Name == "newest":
		return strconv.FormatBool(r.Live()), true
	}
	return fact.Of(r.world, f)
}

// Switch goes to the end of another branch.
func (r *Run) Switch(i int) bool {
	if i < 0 || i >= len(r.branches) {
		return false
	}
	r.current, r.look = i, lookup{}
	r.GoLive()
	return true
}

// GoLive shows the end of the current branch.
func (r *Run) GoLive() { r.world, r.travel = r.Head(), travel{} }

// Config returns what the run was begun with.
func (r *Run) Config() config.Config { return r.cfg }

// Tape returns the commands of the current branch: done ones, then those still to come.
func (r *Run) Tape() (tape []world.Timed, done int) {
	h := r.Head()
	return h.Tape(), len(h.Commanded())
}
