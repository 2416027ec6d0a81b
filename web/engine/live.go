package engine

import (
	"time"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/headless/recording"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The page shows a running cluster by replaying its recording as that grows. The head of the run always keeps up. What
// is shown is either the head, or an earlier moment that the user has gone to. Commands go to the cluster, and come
// back in the recording.

// live is the state of following a cluster.
type live struct {
	known     sim.Time // the cluster's time, according to what has been read
	hasUnread bool     // the cluster has more of its recording waiting to be read
	rate      int64    // at which the head gets there smoothly, in µs per second
	isPresent bool     // the head is shown
	hasJoined bool     // the head has caught up once, so what it prints from now on is new
	printed   int      // position in the head's output
	outbox    string   // commands for the cluster
}

const (
	// catchUpTime is a little longer than the page waits between two pieces, so that the picture does not stop.
	catchUpTime = 150 * time.Millisecond
	// farBehind is the lag from which the head catches up as fast as it can, and the page says so.
	farBehind = sim.Second
)

func (e *Engine) isLive() bool { return e.source == wire.LiveCluster }

// followCluster takes what has been read of a running cluster's recording.
func (e *Engine) followCluster(r *recording.Reader, piece *wire.Feed) (*wire.Fed, error) {
	if r.Config == nil {
		return &wire.Fed{More: true}, nil
	}
	if !e.isLive() {
		l, err := e.beginRecorded(r, wire.LiveCluster)
		if err != nil {
			return nil, err
		}
		e.play.CheckModel(l)
		e.goLive()
	}

	e.run.Extend(r.Tape, r.Known)
	e.live.known = r.Known
	e.live.hasUnread = piece.Behind
	e.live.rate = int64(r.Known-e.run.Head().Now()) * 1000 / catchUpTime.Milliseconds()
	if r.End == nil && !piece.Closed {
		return &wire.Fed{More: true}, nil
	}

	e.leaveCluster()
	switch {
	case r.End == nil:
		return &wire.Fed{IsError: true, Notice: tr.T("The connection to the cluster was lost. This is now a replay, " +
			"and commands no longer reach the cluster.")}, nil
	case r.End.Full:
		return &wire.Fed{IsError: true, Notice: tr.T("The cluster is still running, but has outgrown what the page can " +
			"follow. This is now a replay, and commands no longer reach the cluster.")}, nil
	}
	return &wire.Fed{Notice: tr.T("The cluster has stopped. You can still rewind it, but commands now act only on " +
		"this replay.")}, nil
}

// leaveCluster turns the run into an ordinary recording.
func (e *Engine) leaveCluster() {
	if !e.isLive() {
		return
	}
	e.source = wire.Recording
	e.dirty = true
	e.run.Release()
	e.play.Led = 0
	if e.live.isPresent {
		e.play.Playing = false
		e.play.Seek(e.live.known)
	}
}

// goLive shows the present.
func (e *Engine) goLive() {
	e.play.Rejoin()
	e.lens.Around = 0
	e.live.isPresent = true
	e.play.Playing = true
	e.play.Led = player.RealTime
}

// lookBack lets the cluster go on without what is shown.
func (e *Engine) lookBack() {
	e.live.isPresent = false
	e.play.Led = 0
	e.run.Detach()
}

// passLive is pass for a running cluster.
func (e *Engine) passLive(elapsed time.Duration) {
	p, l := e.play, &e.live
	if !e.hasMemory() {
		e.lookBack()
		return
	}

	switch head := e.run.Head().Now(); {
	case !l.isPresent:
		e.replayLive(elapsed)
	case l.known-head > farBehind:
		p.AdvanceHead()
		e.dirty = true
	default:
		p.PlayAt(l.rate, elapsed, l.known)
		e.dirty = true
	}
	e.printLive()
}

// timelineInterval is how often a paused page is shown how far the cluster has got.
const timelineInterval = 500 * time.Millisecond

func (e *Engine) replayLive(elapsed time.Duration) {
	p := e.play
	e.run.Detach()
	p.AdvanceHead()
	e.dirty = e.dirty || e.busy() || e.now().Sub(e.made.frame) >= timelineInterval
	if !e.busy() {
		return
	}

	p.Pass(elapsed)
	if e.run.Live() && p.Playing && p.Job == nil && !isSlow(p.Speed) {
		e.goLive()
	}
}

func isSlow(speed int64) bool { return speed > 0 && speed < player.RealTime }

// printLive prints the output of simulated commands, wherever they were typed.
func (e *Engine) printLive() {
	l, head := &e.live, e.run.Head()
	all := head.Console().Printed()
	for l.printed = max(l.printed, all.First()); l.printed < all.Len(); l.printed++ {
		if l.hasJoined {
			e.printOne(all.Ref(l.printed))
		}
	}
	l.hasJoined = l.hasJoined || !l.hasUnread && l.known-head.Now() <= farBehind
}

// liveTakes carries out the actions that mean something else on a running cluster, and reports whether this is one.
func (e *Engine) liveTakes(a wire.Action, r *wire.Reply) bool {
	if !e.isLive() {
		return false
	}
	switch a.Kind {
	case wire.Do, wire.Paste: // Not even a lecturer's can be taken back.
		e.act(a, r)
		return true
	case wire.Live:
		e.goLive()
		return true
	case wire.Play:
		return e.live.isPresent
	case wire.Pause, wire.Seek, wire.Step, wire.Jump, wire.Click, wire.ReplayBeat:
		e.lookBack()
	case wire.Speed:
		if isSlow(a.N) {
			e.lookBack()
		}
	}
	return false
}

// send passes a script on to the cluster. It takes effect in the present, so that is what has to be shown.
func (e *Engine) send(text string) {
	e.live.outbox += text + "\n"
	if !e.live.isPresent {
		e.say(wire.LineNote, "Commands go to the running cluster, so the page has returned to the present.")
		e.goLive()
	}
}

// sendCommand is give for a running cluster.
func (e *Engine) sendCommand(c script.Command) {
	e.send(c.String())
	e.signal(c)
}

// describeLive says whether the page is behind the cluster.
func (e *Engine) describeLive(v *wire.Playback) {
	v.CanUndo = ""
	v.Present = e.live.isPresent
	v.Lags = e.live.hasUnread || e.live.known-e.run.World().Now() > farBehind
	if v.Present {
		v.Text = tr.T("real time")
	}
}
