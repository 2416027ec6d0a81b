package shell

import (
	"cmp"
	"slices"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/wire"
)

// loop talks to the engine. It sends at most one tick per animation frame, and none before the last is answered, so no
// queue can build up. While the run is paused it sends nothing until the user acts, and then sends at once.
type loop struct {
	env         *ui.Env
	schedule    *schedule
	needsTables func() bool
	held        func() bool // the first tick has to wait; may be nil
	onReply     func(r *wire.Reply, motion js.Value)

	queue    []wire.Action
	sent     []wire.Action // in the tick that is waiting for its answer
	feed     *wire.Feed    // for the next tick
	seq      uint64
	sentAt   float64
	wantsAll bool // the next frame has to be complete
	waiting  bool
	idle     bool // no tick followed the last answer
	stopped  bool

	onFrame   js.Func
	requested bool     // a call of onFrame is on its way
	animation js.Value // its ID
}

// longestTick is the most wall time that a tick reports, in µs, so that a tab that has slept doesn't jump ahead.
const longestTick = 100_000

func (l *loop) start(env *ui.Env, s *schedule, needsTables func() bool, onReply func(*wire.Reply, js.Value)) {
	*l = loop{env: env, schedule: s, needsTables: needsTables, onReply: onReply, wantsAll: true}
	l.onFrame = env.Callback(func(at js.Value) { l.tick(at.Float()) })
	env.OnValue(env.Host.Get("worker"), "message", func(e dom.Event) { l.answered(e.Get("data")) })
	l.wake()
}

// ask adds requests to the next tick. Of consecutive seeks only the last is worth sending.
func (l *loop) ask(requests ...wire.Action) {
	for _, r := range requests {
		if n := len(l.queue); n > 0 && r.Kind == wire.Seek && l.queue[n-1].Kind == wire.Seek {
			l.queue = l.queue[:n-1]
		}
		l.queue = append(l.queue, r)
	}
	l.wake()
}

// wake schedules a tick. An idle loop doesn't wait for an animation frame, only for the current event to end, so that
// everything the event asks for is in one tick.
func (l *loop) wake() {
	if l.requested || l.stopped || l.waiting && l.schedule.due == 0 {
		return
	}
	l.requested = true
	if l.idle && !l.waiting && l.wanted() {
		js.Global().Get("Promise").Call("resolve", dom.Now()).Call("then", l.onFrame)
	} else {
		l.animation = js.Global().Call("requestAnimationFrame", l.onFrame)
	}
}

// stop ends the loop, and lets the worker forget the session.
func (l *loop) stop() {
	l.stopped = true
	js.Global().Call("cancelAnimationFrame", l.animation)
	l.env.Host.Get("worker").Call("postMessage", map[string]any{"session": l.env.Options.Session, "close": true})
}

// tick asks the engine, and paints while the engine works.
func (l *loop) tick(now float64) {
	l.requested = false
	if !l.stopped && !l.waiting && l.wanted() {
		if l.resting(now) {
			l.wake()
		} else {
			l.send(now)
		}
	}
	l.schedule.paintSome()
	if l.schedule.due != 0 {
		l.wake()
	}
}

// resting reports whether to skip an animation frame. The example may be left running for long, so it makes do
// with 30 a second.
func (l *loop) resting(now float64) bool {
	const minTickGap = 28 // ms; at 60 Hz, this lets every second animation frame through
	return now-l.sentAt < minTickGap && len(l.queue) == 0 && l.env.Frame != nil && l.env.Frame.Run.Example
}

func (l *loop) wanted() bool {
	f := l.env.Frame
	if f == nil && l.held != nil && l.held() {
		return false
	}
	return l.wantsAll || len(l.queue) > 0 || l.feed != nil ||
		f != nil && (f.Playback.Playing || f.Playback.Working != "")
}

func (l *loop) send(now float64) {
	l.seq++
	t := wire.Tick{Version: wire.Version, Seq: l.seq, Full: l.wantsAll, Actions: l.queue, Notices: l.env.Options.Notices,
		NoTables: !l.needsTables(), Feed: l.feed}
	l.feed = nil
	if l.seq == 1 {
		t.Memory, t.Page = thisDevice().memoryBudget(), l.env.Options.Storage // An embed has no storage.
		t.PasswordKey = passwordKey(l.env)
	} else if !l.idle {
		t.Elapsed = int64(min(longestTick, max(0, (now-l.sentAt)*1000)))
	}
	l.wantsAll, l.idle, l.waiting, l.sentAt = false, false, true, now
	l.sent, l.queue = l.queue, nil

	data, err := wire.Encode(&t)
	if err != nil {
		l.fail(err.Error())
		return
	}
	buffer := dom.Array(data).Get("buffer")
	l.env.Host.Get("worker").Call("postMessage", map[string]any{"session": l.env.Options.Session, "tick": buffer},
		[]any{buffer})
}

func (l *loop) answered(data js.Value) {
	if fatal := data.Get("fatal"); fatal.Type() == js.TypeString {
		l.fail(fatal.String())
		return
	}
	if !data.Get("reply").Truthy() || data.Get("session").Int() != l.env.Options.Session {
		return
	}
	var r wire.Reply
	if err := wire.Decode(dom.Bytes(data.Get("reply")), &r); err != nil {
		l.fail(err.Error())
		return
	}
	if r.Fatal != "" || r.Version != wire.Version {
		l.fail(cmp.Or(r.Fatal, tr.T("the page and the engine have different versions")))
		return
	}
	l.waiting = false
	l.onReply(&r, data.Get("motion"))
	l.sent = nil
	l.idle = !l.wanted()
	if !l.idle || l.schedule.due != 0 {
		l.wake()
	}
}

// asked reports whether the tick that is being answered had a request of one of some kinds.
func (l *loop) asked(kinds ...wire.ActionKind) bool {
	return slices.ContainsFunc(l.sent, func(r wire.Action) bool { return slices.Contains(kinds, r.Kind) })
}

// fail stops the page for good, and says why and what to do.
func (l *loop) fail(why string) {
	l.stopped = true
	advice := tr.T("Try again.")
	if l.env.Options.Address {
		advice = tr.T("Your run is saved, so you can try again. If it keeps stopping, start over. " +
			"The run will still be under Saved runs.")
	}
	l.env.El("fatal-fresh").Show(l.env.Options.Address)
	l.env.Host.Call("fail", tr.T("The simulator stopped: %s.", why), advice)
}
