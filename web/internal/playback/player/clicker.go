package player

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
)

// clicker is what a lecturer has done with a presentation clicker.
type clicker struct {
	moves      []move      // oldest first
	background *story.Stop // that the last Next has played for want of a beat
}

// move is the state before a Next or a command. Restoring it undoes the move exactly.
type move struct {
	run        *run.Run
	story      *story.Story
	command    string // empty for a Next
	background *story.Stop
	scrubbed   bool
}

// maxMoves limits the copies of the run. Further back, Back goes from beat to beat without them.
const maxMoves = 200

// halt finishes the beat that is being played, and pauses.
func (p *Player) halt() {
	p.FinishBeat()
	p.Hold()
	p.Playing = false
	p.Job = nil
	p.ReadStory()
}

func (p *Player) saveMove(command string) move {
	return move{run: p.Run.Copy(), story: p.copyStory(), command: command,
		background: p.clicker.background, scrubbed: p.scrubbed}
}

func (p *Player) pushMove(m move) {
	c := &p.clicker
	if len(c.moves) >= maxMoves && !p.ThinMoves() {
		c.moves = slices.Delete(c.moves, 1, 2) // The first leads back to the lesson.
	}
	c.moves = append(c.moves, m)
	c.background = nil
}

// ThinMoves frees the copies of the run that only Next has made, and reports whether there were any.
func (p *Player) ThinMoves() bool {
	before := len(p.clicker.moves)
	p.clicker.moves = slices.DeleteFunc(p.clicker.moves, func(m move) bool { return m.command == "" })
	return len(p.clicker.moves) < before
}

// ForgetMoves makes the moves so far final, because the run has changed in a way that Back must not undo.
func (p *Player) ForgetMoves() {
	p.clicker = clicker{}
	p.glide = nil
}

// undoMoves returns to the state before a move.
func (p *Player) undoMoves(from int) {
	c := &p.clicker
	m := c.moves[from]
	c.moves = slices.Delete(c.moves, from, len(c.moves))
	c.background = m.background

	p.interrupt()
	*p.Run = *m.run
	p.story = m.story
	p.Playing = false
	p.scrubbed = m.scrubbed
	p.moved = true
}

// NextBeat plays one beat and pauses.
func (p *Player) NextBeat() {
	p.halt()
	if p.Run.World().Broken() != nil {
		return
	}

	stop, told := p.story.Upcoming(p.Run)
	p.pushMove(p.saveMove(""))
	if !told {
		p.clicker.background = &stop
	}
	p.glideTo(stop.Position, stop.Beat.Onset())
}

// PreviousBeat undoes the last move. If the run has come here in another way, it goes back by one beat instead, but
// not to before an instant. It reports whether it has done either.
func (p *Player) PreviousBeat(earliest sim.Time) bool {
	p.halt()
	w, c := p.Run.World(), &p.clicker

	target := story.Position{At: earliest, Turn: story.Settled}
	var told uint64 // the turn in which the beat at the target ends
	for _, stop := range p.story.Stops() {
		if stop.At >= earliest && stop.Before(story.PositionOf(w)) {
			target = stop.Position
			told = stop.Beat.Ended().Turn
		}
	}

	if last := len(c.moves) - 1; last >= 0 {
		before := c.moves[last].run.World()
		justGiven := c.moves[last].command != "" && before.Now() >= target.At && before.Now() == w.Now()
		if justGiven || before.Turn() >= told && story.PositionOf(before).Before(story.PositionOf(w)) {
			p.undoMoves(last)
			return true
		}
	}
	if !target.Before(story.PositionOf(w)) {
		return false
	}
	p.goTo(target)
	return true
}

// Try calls a function that may give commands. If it does, Back and Return can undo them.
func (p *Player) Try(command string, give func()) {
	p.glide = nil
	p.Hold()
	before := p.saveMove(command)
	give()
	if p.Job != nil || len(p.Run.World().Commanded()) != len(before.run.World().Commanded()) {
		p.pushMove(before)
		p.scrubbed = false
	}
}

// WhatIf returns the last command that was tried and has not been undone, or "".
func (p *Player) WhatIf() string {
	for _, m := range slices.Backward(p.clicker.moves) {
		if m.command != "" {
			return m.command
		}
	}
	return ""
}

// LeftPreparedRun reports whether a command that was tried has taken the place of commands that were still to come.
func (p *Player) LeftPreparedRun() bool {
	return slices.ContainsFunc(p.clicker.moves, func(m move) bool {
		return m.command != "" && len(m.run.World().Commanded()) < len(m.run.Head().Tape())
	})
}

// Return undoes that command, and everything after it.
func (p *Player) Return() {
	for i, m := range slices.Backward(p.clicker.moves) {
		if m.command != "" {
			p.undoMoves(i)
			return
		}
	}
}

// stepStops returns the stops within the last step of a lesson.
func (p *Player) stepStops() []story.Stop {
	p.halt()
	first, _ := p.lastStep()
	return p.story.StopsBetween(first, story.PositionOf(p.Run.Head()))
}

// NextInStep plays the next beat of the last step, or else the rest of the step.
func (p *Player) NextInStep() {
	for _, stop := range p.stepStops() {
		if !stop.ReachedBy(p.Run.World()) {
			p.glideTo(stop.Position, stop.Beat.Onset())
			return
		}
	}

	end := story.PositionOf(p.Run.Head())
	p.glideTo(end, end.At)
	if p.glide == nil {
		p.Skip()
	} else {
		p.glide.endsStep = true
	}
}

// PreviousInStep goes to the previous beat of the last step, and reports whether there is one.
func (p *Player) PreviousInStep() bool {
	for _, stop := range slices.Backward(p.stepStops()) {
		if stop.Before(story.PositionOf(p.Run.World())) {
			p.goTo(stop.Position)
			p.scrubbed = true
			return true
		}
	}
	return false
}
