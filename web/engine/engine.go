// Package engine owns a run and plays it: it turns Ticks into Replies.
//
// It is a plain machine: Tick is called, it answers. In the browser it lives in a worker (wasm/), in tests and tools it
// runs natively. It keeps the run (core/run), the lens (web/view.Lens), and playback: whether time passes, how
// fast, and any long computation that is under way, such as opening a link or looking for the next election. Long work
// is done in slices, one a tick, so that the page always has an answer soon and can show how far it is.
//
// Reading order: engine.go, playback.go, actions.go, stage.go, console.go, engine_commands.go, console_lines.go,
// prompt.go,
// script.go, playout.go, hint.go, metrics.go, share.go, replay.go, export.go, keep.go, class.go, lesson.go,
// linearizable.go, measure.go, memory.go;
// sessions.go for several engines in one worker, planner.go for what somebody plans, compare.go for runs side by side;
// language.go for translation; convert.go is for all.
package engine

import (
	"cmp"
	"runtime"
	"slices"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/views/viewdef"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// model is what the simulator models, as the page says it.
func model() string { return tr.T("simulates etcd 3.6 and 3.7") }

// Engine is one person's run. It is used by one goroutine.
type Engine struct {
	run    *run.Run
	panels []view.Panel
	stage  stage
	lens   view.Lens
	events view.EventList
	play   playback
	link   replay
	lin    linear

	catalog *tr.Catalog // the language of everything that the engine says

	lines    []wire.Line // console lines for the next reply
	excerpts excerpts
	awaited  []uint64 // commands from the console that are not over: what they print is shown there
	noted    []noted
	printed  int // position in what was printed up to which that has been done
	typing
	asked bool   // a tick has come
	dirty bool   // something changed since the last frame
	made  making // the last frame
	now   func() time.Time

	memory memory
	kept   keeping
	learns learning
	beside comparer
	inClass
}

// typing is input of the console that is not complete.
type typing struct {
	more   string       // the beginning of a text for a shell that goes on in the next line; "": there is none
	paste  *shell.Paste // what the last line wants the text of a file for; nil: nothing
	prompt *prompt      // a transaction that is being typed; nil: none
}

// making is what was made last.
type making struct {
	frame    time.Time // when
	panel    time.Time // when there was a frame with the content of the panel
	timeline wire.Timeline
	view     *viewdef.View // whose model was sent last
}

// frameInterval bounds how often a frame is made while playing.
const frameInterval = 50 * time.Millisecond

// chartInterval bounds how often a panel is asked for what it may leave out (view.Lens, Still): metrics cost as much as
// all the rest, and figures that change faster cannot be read. Neither can other panels or the events from
// view.Readable on.
const chartInterval = 250 * time.Millisecond

// newClock returns the clock that limits how long a tick computes. Tests replace it with a fake one.
var newClock = func() func() time.Time { return time.Now }

// New returns an engine with the run that a visitor sees first: time stands still just before the first election. It
// shows the first of the panels.
func New(panels []view.Panel) *Engine {
	e := &Engine{panels: panels, now: newClock(), memory: memory{read: readUsage, gc: runtime.GC}}
	e.lens.Panel, e.play.speed, e.lens.Lesson = panels[0].ID, wire.Adaptive, lesson.Begin(lesson.FirstMinute)
	e.lens.Course, e.stage.view = &e.learns.Course, &registry.All[0]
	e.beginFirst(config.Default())
	return e
}

func (e *Engine) beginFirst(cfg config.Config) {
	if err := e.begin(cfg, nil); err != nil {
		panic(err) // the default configuration is valid: held by a test
	}
	e.skipToElection()
	e.play.playing = false
}

// begin starts another run.
func (e *Engine) begin(cfg config.Config, tape []world.Timed) error {
	run, err := run.New(cfg, tape)
	if err != nil {
		return err
	}
	e.run = run
	e.stage.reset()
	e.events.Choose(e.events.Filter, "")
	e.lens.Select, e.lens.Revision, e.lens.From = wire.Selection{}, 0, ""
	e.lens.Trace, e.lens.Around = 0, 0
	e.lens.Lesson.Restart()
	e.learns.Taken = nil
	e.play = playback{speed: e.play.speed, playing: true, left: true}
	e.link, e.lin, e.kept = replay{}, linear{}, keeping{begun: true}
	e.awaited, e.noted, e.printed, e.typing = nil, nil, 0, typing{}
	e.memory.full, e.memory.collected = "", 0
	e.limit()
	e.dirty = true
	return nil
}

// beforeElection is how long before the first leader is elected a fresh run is first shown: long enough to see the
// votes.
const beforeElection = 45 * sim.Millisecond

// skipToElection takes a fresh run to just before its first election: before it, nothing happens. Another world finds
// out when that is, so that the run itself has no future yet to branch off from.
func (e *Engine) skipToElection() {
	const patience = 10 * sim.Second
	w, err := world.New(e.run.Config(), nil)
	if err != nil {
		return // the run was begun with the same configuration
	}
	for w.Leader() == nil && w.Now() < patience && w.Step() {
	}
	e.run.Advance(max(w.Now()-beforeElection, 0), 1<<20)
}

// Tick goes on by the time that has passed, carries out what the person did, and answers.
func (e *Engine) Tick(t wire.Tick) (wire.Reply, wire.Motion) {
	if t.Latest && !e.asked {
		e.beginFirst(config.Latest())
	}
	e.asked = true
	t.Full = e.setLanguage(t.Actions) || t.Full
	defer e.useLanguage()()
	r := wire.Reply{Version: wire.Version, Seq: t.Seq}
	if t.Version != wire.Version {
		r.Fatal = tr.T("The page uses protocol version %d, but the engine uses version %d. Reload the page.",
			t.Version, wire.Version)
		return r, wire.Motion{}
	}
	if t.Memory > 0 {
		e.memory.device = t.Memory
		e.limit()
	}
	e.stage.noTables = t.NoTables
	e.pass(time.Duration(t.Elapsed) * time.Microsecond)
	if e.play.playing { // the diagram follows time again
		e.lens.Around = 0
	}
	for _, a := range t.Actions {
		e.dirty = true
		if e.direct(&a) || e.onCall(&a) {
			continue
		}
		if e.learns.refuses(&a, e.run) {
			e.say(wire.LineNote, "Choose an answer in the lesson first.")
			continue
		}
		e.act(a, &r)
		pauses(e)
	}
	e.printOutcomes()
	e.pauseIfAnswered()
	e.keepRealTime()
	for e.lens.Lesson.Watch(e.run) {
		e.dirty = true
	}
	w := e.run.World()
	computing := e.play.work.kind == toStepEnd && !e.play.work.opens && len(t.Actions) == 0 // It would show the result.
	due := !e.play.playing || len(t.Actions) > 0 || e.now().Sub(e.made.frame) >= frameInterval
	if t.Full || e.dirty && due && !computing {
		busy := e.play.playing || e.play.work.kind != noWork
		e.lens.Still = busy && !t.Full && len(t.Actions) == 0 && e.now().Sub(e.made.panel) < chartInterval
		if t.Full {
			e.made.timeline = wire.Timeline{}
			e.events.Choose(e.events.Filter, e.events.Find)
			r.Catalog = view.Catalog()
			r.Catalog.Model, r.Catalog.Version = model(), version.Current
			r.Catalog.Memory = config.Size(cmp.Or(e.memory.device, config.DefaultMemory))
		}
		r.Frame = e.frame()
		e.dirty, e.made.frame = e.run.Looking() || !t.NoTables && e.events.Reading(), e.now()
	}
	r.Kept = e.keep(len(t.Actions) > 0)
	// While a moment is looked for, those who follow stay where they are.
	if l := &e.leads; l.on && e.play.work.kind == noWork &&
		(len(t.Actions) > 0 || !e.play.playing || e.now().Sub(l.at) >= momentInterval) {
		l.at, r.Moment = e.now(), l.moment(e.here(), e.play.seen().Rate)
	}
	r.Lines, e.lines, r.Awaiting = e.lines, nil, e.play.playing && e.unanswered()
	r.Running = slices.ContainsFunc(e.play.expected, func(id uint64) bool { return slices.Contains(e.awaited, id) })
	p := e.play.seen()
	return r, wire.Motion{Now: float32(w.Now()) / 1000, Timers: view.Timers(w), Messages: view.Moving(w, &p)}
}

func (e *Engine) frame() *wire.Frame {
	e.judge()
	e.follow()
	e.lens.Linear, e.lens.Pace = e.lin.verdict, e.play.seen()
	f := view.Project(e.run, e.lens)
	e.project(f)
	f.Playback = e.playback()
	if f.Playback.Opening { // what flies past on the way to a link's moment would only cover names
		f.Messages = nil
	}
	if f.Run.Title = tr.T("Your cluster"); e.follows.on {
		f.Run.Title = tr.T("The teacher's cluster")
	}
	if t := e.learns.Taken; t != nil {
		f.Run.Title = tr.T("Lesson: %s", t.Prose.Title)
	}
	f.Run.Replay, f.Run.Warning = e.link.verdict, e.link.warning()
	f.Changed, e.made.timeline = wire.TimelineDeltaOf(&e.made.timeline, &f.Timeline), f.Timeline
	return f
}
