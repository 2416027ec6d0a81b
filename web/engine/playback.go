package engine

import (
	"time"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// busy reports whether the run is moving or being computed.
func (e *Engine) busy() bool { return e.play.Moving() || e.play.Job != nil }

// pass lets wall time pass, as far as memory allows.
func (e *Engine) pass(elapsed time.Duration) {
	p := e.play
	if e.isLive() {
		e.passLive(elapsed)
		return
	}
	if !e.busy() || (p.Moving() || p.Doing() != player.Rewinding) && !e.hasMemory() {
		return
	}
	if e.dirty = true; p.Job == nil && e.follows.on {
		e.goAlong(elapsed)
	} else {
		p.Urgent = e.urgent()
		p.Pass(elapsed)
	}
}

// move carries out an action that moves through time.
func (e *Engine) move(a wire.Action) {
	p, out := e.play, &e.playout
	if p.Doing() == player.Preparing { // The lesson would be lost.
		return
	}
	e.reportStoppedScript()
	p.Job, e.lens.Around = nil, 0
	p.Playing = p.Playing && !out.playing // The user had not asked it to play.
	out.stepping, out.playing, out.reactionBy = a.Kind == wire.Step, false, 0
	out.traveling = false
	if a.Kind == wire.Pause && e.run.World().Preset().Textbook { // An exercise is set up while time is paused.
		out.stepping = true
	}
	if a.Kind != wire.Play && a.Kind != wire.Pause {
		e.memory.makeRoom(e.budget())
	}
	if a.Kind == wire.Seek && e.presenting { // A setup has no beats to show.
		a.N = max(a.N, int64(e.shownFrom()))
	}
	if a.Kind == wire.Goto {
		e.goTo(int(a.N))
	}
	_ = p.Act(a) // Only Choose can fail.
}

// goTo shows another branch, at the same instant if it reaches that far.
func (e *Engine) goTo(branch int) {
	at := e.run.World().Now()
	if !e.run.Switch(branch) {
		e.say(wire.LineErr, "There is no branch %d.", branch+1)
	}
	e.resetPrinted()
	e.play.Seek(min(at, e.run.Head().Now()))
}

func (e *Engine) undo() {
	if tape, done := e.run.Tape(); e.isLive() || done > 0 && isRequest(tape[done-1]) {
		e.say(wire.LineErr, "What real programs have seen cannot be undone.")
		return
	}
	c, there := e.run.Undo(0)
	if c == nil {
		e.say(wire.LineErr, "There is no command to undo in this branch.")
		return
	}
	e.say(wire.LineNote, "Undid: %s. The original run is kept as a branch.", c)
	e.resetPrinted()
	e.play.Rewind(there, e.resetPrinted)
}

// goAlong goes on to where the run is that this one follows, and never beyond. What the other shows again has not
// happened here: whoever is asked what comes next cannot look it up.
func (e *Engine) goAlong(elapsed time.Duration) {
	f, p := &e.follows, e.play
	if f.slides != nil && f.slides.Work() {
		return
	}
	to := sim.Time(f.last.Now)
	if f.new || e.run.Head().Now() > to {
		if !e.run.Retape(f.tape, to, 0) {
			p.Rewind(false, nil)
			return
		}
		f.new = false
	}
	here := e.run.World().Now()
	if far := int64(to-here) > max(f.last.Rate, player.RealTime); here < to && (far || f.last.Rate == 0) {
		if p.Seek(to); p.Doing() == player.Seeking {
			p.Job.Opens = true
		}
		return
	}
	if p.PlayAt(f.rate, elapsed, to); here == to && f.last.Rate == 0 || e.run.World().Broken() != nil {
		p.Playing = false
	}
}

// describe adds what only the page needs to the state of playback.
func (e *Engine) describe(v *wire.Playback) {
	v.Hash, v.Full = link.Digest(e.run.World().Hash()), e.memory.full
	v.Staging = e.play.Opening() && (e.directed != nil || e.showsSlides() ||
		e.learns.next != nil && e.learns.next.File().Directed())
	if e.memory.thinning {
		v.Working, v.Opening = tr.T("low on memory, dropping old history"), false
	}
	if tape, done := e.run.Tape(); done > 0 && !e.isExample() && !isRequest(tape[done-1]) {
		v.CanUndo = tape[done-1].Command.String()
	}
	if e.isLive() {
		e.describeLive(v)
	}
}
