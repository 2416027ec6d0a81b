package engine

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/pace"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A command that is typed while the run is paused plays out: time passes until the command has its answer, and then
// pauses again. That does not happen while the user is stepping, or in a lesson, which decides for itself when to play.
type playout struct {
	then       wire.Then // of the console input that is being carried out
	atOnce     bool      // that input was typed, so its answer does not wait for slow motion
	traveling  bool      // a typed command is on its way at a constant speed
	stepping   bool      // the user's last move in time was a single step or beat
	playing    bool      // the run plays only until the expected commands have their answers
	expected   []uint64  // console commands that will end by themselves
	serverBy   sim.Time  // until when a new API server is waited for
	reactionBy sim.Time  // until when the reaction to a fault is
}

// endsByItself reports whether a command finishes without being interrupted, unlike a watch or a lock.
func endsByItself(c script.Command) bool {
	switch c.(type) {
	case script.Call, script.Health, script.Kubectl, script.Shell, script.CheckPerf:
		return true
	}
	return false
}

// startupMost is how long the console waits for a new API server, which never gets ready if etcd has no quorum.
const startupMost = 10 * sim.Second

// expect notes what there is to wait for after a command with a given number.
func (e *Engine) expect(c script.Command, id uint64) {
	switch c.(type) {
	case script.ServerAdd, script.ControlPlaneStart:
		e.playout.serverBy = e.run.World().Now() + startupMost
	}
	if w := e.run.World(); e.playout.then == wire.UntilSettled && !e.play.Playing {
		e.playout.reactionBy = w.Now() + pace.Reaction(w, c)
	}
	if id != 0 && endsByItself(c) {
		e.playout.expected = append(e.playout.expected, id)
	}
}

// serverStarts reports whether the newest API server has just been added and cannot serve requests yet.
func (e *Engine) serverStarts() bool {
	w := e.run.World()
	if servers := len(w.Callers()) - len(w.Clients()); servers > 0 && w.Now() < e.playout.serverBy {
		ready, _ := e.run.Fact(script.Fact{Of: script.Name(sim.Server(servers).String()), Name: "ready"})
		return ready != "true"
	}
	return false
}

// commandRuns reports whether a real terminal would still be waiting for a command.
func (e *Engine) commandRuns() bool {
	return slices.ContainsFunc(e.playout.expected, func(id uint64) bool { return slices.Contains(e.awaited, id) })
}

// unanswered reports whether a console command that will end is still running.
func (e *Engine) unanswered() bool {
	e.playout.expected = slices.DeleteFunc(e.playout.expected,
		func(id uint64) bool { return !slices.Contains(e.awaited, id) })
	return len(e.playout.expected) > 0 || e.serverStarts() || e.run.World().Now() < e.playout.reactionBy
}

// playOut starts playing if the run is paused and a command is waiting for its answer, or has asked for it.
func (e *Engine) playOut() {
	e.printOutcomes()
	switch out := &e.playout; {
	case out.stepping || e.learns.Taken != nil || e.follows.on:
	case out.then == wire.KeepPlaying, out.then == wire.UntilAnswered && e.hasHosts():
		e.play.Playing, out.playing = e.run.World().Broken() == nil, false
	case !e.play.Playing && e.unanswered():
		e.play.Playing, out.playing = true, true
	}
	if e.playout.then == wire.KeepPlaying {
		e.playout.then = wire.Stay
	}
}

// pauseIfAnswered ends what playOut has started.
func (e *Engine) pauseIfAnswered() {
	if e.playout.playing && (!e.play.Playing || !e.unanswered()) {
		e.play.Playing, e.playout.playing, e.dirty = false, false, true
	}
}
