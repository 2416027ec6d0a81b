package raftview

import (
	"math"
	"weak"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/world"
)

// replay is a copy of the world that trails the run. The journal says what a member decided, but not the values that
// it had beforehand, so those are read from here.
type replay struct {
	head  weak.Pointer[world.World] // identifies the history that the copy belongs to
	world *world.World
	until uint64 // the last turn that the copy may advance to
}

// replayTurns is how far one copy advances. Starting again from a keyframe is cheaper than a longer jump, and lets the
// copy share its memory with the run again.
const replayTurns = 2048

// before returns the world as it was just before a turn in the run's past.
func (p *replay) before(r *run.Run, turn uint64) *world.World {
	head, target := weak.Make(r.Head()), turn-1
	if p.head != head || target < p.world.Turn() || target > p.until {
		past := r.Clone()
		past.SeekTurn(target, math.MaxInt)
		*p = replay{head: head, world: past.World(), until: target + replayTurns}
	}
	p.world.Follow(r.Head().Tape())
	p.world.AdvanceTurns(target)
	return p.world
}
