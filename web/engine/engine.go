// Package engine wraps a player for the simulator page: it turns Ticks into Replies.
//
// In the browser it runs in a worker (wasm/), and in tests and tools it runs natively. The player has the run and its
// playback. The engine adds what only the page has: the console, detail tables, saving, lessons, classes and a memory
// budget.
//
// Reading order: engine.go, actions.go, playback.go, stage.go, console.go, script.go, playout.go, share.go, lesson.go,
// recording.go, live.go.
package engine

import (
	"cmp"
	"runtime"
	"time"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/playback/standin"
	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/internal/present/slideshow"
	"github.com/etcdscope/etcdscope/web/internal/present/steplesson"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// model is what the simulator models, as the page says it.
func model() string { return tr.T("simulates etcd 3.6 and 3.7") }

// Engine is one person's run. It is used by one goroutine.
type Engine struct {
	play    *player.Player
	run     *run.Run // the player's
	panels  []view.Panel
	stage   stage
	lens    view.Lens
	events  view.EventList
	playout playout
	lin     linear

	catalog *tr.Catalog // the language of everything that the engine says

	lines    []wire.Line // console lines for the next reply
	excerpts excerpts
	editing  editing
	awaited  []uint64 // commands from the console that are not over: what they print is shown there
	noted    []noted
	notes    notes
	heading  noted // of the output that the console ends with, if it ends with any
	printed  int   // position in what was printed up to which that has been done
	typing
	passwordKey standin.Key

	script *scriptRun // that the player's job runs, if its kind is Scripting
	asked  bool       // a tick has come
	onPage bool       // it runs for the simulator's page, rather than for an embed
	dirty  bool       // something changed since the last frame
	made   making     // the last frame
	now    func() time.Time

	memory   memory
	kept     keeping
	learns   learning
	directed *steplesson.Lesson // nil unless the open lesson is one
	beside   comparer
	solver   *solver // nil unless it is at work
	inClass

	source   wire.Source
	incoming incoming
	live     live

	walkthrough *slideshow.Walkthrough // nil unless one is open
	presenting  bool
	byBeat      bool // the clicker stops at each beat of a walkthrough
}

// typing is input of the console that is not complete.
type typing struct {
	more   string  // the beginning of a text for a shell that goes on in the next line; "": there is none
	prompt *prompt // a transaction that is being typed; nil: none
}

// making is what was made last.
type making struct {
	frame    time.Time // when
	panel    time.Time // when there was a frame with the content of the panel
	turn     uint64
	timeline wire.Timeline
	view     *viewdef.View // whose model was sent last
	entry    uint64        // the newest log entry at that moment
	health   []wire.Health // at that moment
}

// frameInterval bounds how often a frame is made while playing.
const frameInterval = 50 * time.Millisecond

// chartInterval bounds how often a panel is asked for what it may leave out (view.Lens, Still): metrics cost as much as
// all the rest, and figures that change faster cannot be read. Neither can other panels or the events from
// view.Readable on.
const chartInterval = 250 * time.Millisecond

// New returns an engine with the run that an embed shows first, paused just before the first election. It
// shows the first of the panels.
func New(panels []view.Panel) *Engine {
	e := &Engine{panels: panels, play: player.New(), now: timeslice.NewClock(),
		memory: memory{read: readUsage, gc: runtime.GC}}
	e.lens.Panel, e.lens.Lesson, e.lens.Course = panels[0].ID, lesson.Begin(lesson.FirstMinute), &e.learns.Course
	e.play.View, e.play.Rerun = &registry.All[0], e.rerunLesson
	e.play.Now = func() time.Time { return e.now() }
	e.play.Note = func(text string) { e.printf(wire.LineNote, "%s", text) }
	e.lens.Story = true
	e.play.TellStory()
	if err := e.begin(config.Default()); err != nil {
		panic(err) // the default configuration is valid: held by a test
	}
	e.skipToElection()
	return e
}

// begin starts another run, which is paused.
func (e *Engine) begin(cfg config.Config) error { return e.begun(e.play.Begin(cfg, nil)) }

// begun forgets everything about the previous run, unless the player has failed to begin another.
func (e *Engine) begun(err error) error {
	if err != nil {
		return err
	}
	e.endLesson()
	e.adoptRun()
	return nil
}

// adoptRun makes the player's new run the engine's.
func (e *Engine) adoptRun() {
	e.chooseSpeed()
	e.closeTerminal()
	e.run, e.stage.signals = e.play.Run, nil
	e.events.Choose(e.events.Filter, "")
	e.lens.Select, e.lens.Revision, e.lens.From = wire.Selection{}, 0, ""
	e.lens.Trace, e.lens.Around = 0, 0
	e.lens.Lesson.Restart()
	e.playout, e.lin, e.kept = playout{}, linear{}, keeping{begun: true}
	e.awaited, e.noted, e.printed, e.typing = nil, nil, 0, typing{}
	e.notes = notes{}
	if e.isLive() {
		e.say(wire.LineCaution, "This run is only in your browser. The real programs' cluster goes on without this page.")
	}
	e.source, e.incoming, e.live = wire.OwnRun, incoming{}, live{}
	e.memory.full, e.memory.collected = "", 0
	e.limit()
	e.dirty = true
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
	if t.Page && !e.asked {
		e.onPage = true
		e.lens.Sliders = true
		_ = e.beginExample(config.Default().Members) // That number is valid.
	}
	if !e.asked {
		e.passwordKey = t.PasswordKey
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
	if t.Feed != nil {
		before := e.run
		r.Fed = e.feed(t.Feed)
		r.Fed.Began = e.run != before
	}
	e.trimExample()
	e.pass(time.Duration(t.Elapsed) * time.Microsecond)
	if e.play.Playing { // the diagram follows time again
		e.lens.Around = 0
	}
	for _, a := range t.Actions {
		e.dirty = true
		e.dispatch(a.Upgraded(), &r)
	}
	if e.directed != nil {
		e.directed.Sync()
	}
	e.printOutcomes()
	e.pauseIfAnswered()
	e.keepRealTime()
	for (!e.lens.Sliders || e.lens.Lesson.Guided() != nil) && e.lens.Lesson.Watch(e.run) { // The example is no tour.
		e.dirty = true
	}
	w := e.run.World()
	// A frame of a step that is being computed would show its result too early.
	computing := e.isScripted() && e.play.Doing() == player.Performing && !e.play.Opening() && len(t.Actions) == 0
	due := !e.play.Moving() || len(t.Actions) > 0 || e.now().Sub(e.made.frame) >= e.frameGap()
	due = due || e.kept.begun && e.play.Job == nil // The page needs the frame to know which lesson a new run is.
	if t.Full || e.dirty && due && !computing {
		e.lens.Still = e.busy() && !t.Full && len(t.Actions) == 0 && e.now().Sub(e.made.panel) < chartInterval
		if t.Full {
			e.made.timeline = wire.Timeline{}
			e.events.Choose(e.events.Filter, e.events.Find)
			r.Catalog = view.Catalog()
			r.Catalog.Model, r.Catalog.Version = model(), version.Current
			r.Catalog.Memory = config.Size(cmp.Or(e.memory.device, config.DefaultMemory))
		}
		r.Frame, e.made.turn = e.frame(), w.Turn()
		e.dirty, e.made.frame = e.run.Looking() || !t.NoTables && e.events.Reading(), e.now()
	}
	r.Kept = e.keep(len(t.Actions) > 0)
	// While a moment is looked for, those who follow stay where they are. So they do during a drill, whose run would
	// show them its hidden fault.
	if l := &e.leads; l.on && e.play.Job == nil && !e.learns.Taken.OnCall() && e.fitsClass() &&
		(len(t.Actions) > 0 || !e.play.Moving() || e.now().Sub(l.at) >= momentInterval) {
		l.at, r.Moment = e.now(), l.moment(e.forClass(), e.play.Pace().Rate)
	}
	r.Lines, e.lines, r.Awaiting = e.lines, nil, e.play.Playing && e.unanswered()
	r.Send, e.live.outbox = e.live.outbox, ""
	r.Running = e.commandRuns()
	r.WantsPassword = e.wantsPassword()
	p := e.play.Pace()
	return r, wire.Motion{Now: float32(w.Now()) / 1000, Timers: view.Timers(w), Messages: view.Moving(w, &p)}
}

// frameGap returns how long the last frame stays while the run plays. The example may be left running for long,
// so it saves the frames in which nothing has happened. Its messages and timers move without them.
func (e *Engine) frameGap() time.Duration {
	if e.pageView().Network && e.made.turn == e.run.World().Turn() && e.isExample() {
		return chartInterval
	}
	return frameInterval
}

func (e *Engine) frame() *wire.Frame {
	e.judge()
	e.lens.Linear = e.lin.verdict
	e.lens.Since = e.shownFrom()
	f := e.play.Frame(&e.lens)
	e.describeWalkthrough(f)
	e.tellStory(f, e.lens.Since)
	e.project(f)
	e.describe(&f.Playback)
	e.describeDrill(f)
	if f.Card != nil {
		f.Card.Rewritten = e.learns.rewritten()
	}
	f.Run.Example = e.isExample()
	if f.Playback.Opening { // what flies past on the way to a link's moment would only cover names
		f.Messages = nil
	}
	if f.Run.Title = tr.T("This run"); e.follows.on {
		f.Run.Title = tr.T("The teacher's cluster")
	}
	f.Run.Source = e.source
	switch e.source {
	case wire.LiveCluster:
		f.Run.Title = tr.T("Live cluster")
	case wire.Recording:
		f.Run.Title = tr.T("Recording")
	}
	if t := e.learns.Taken; t != nil {
		f.Run.Title = tr.T("Lesson: %s", t.Prose.Title)
	}
	if e.walkthrough != nil {
		f.Run.Title = f.Card.Title
	}
	f.Changed, e.made.timeline = wire.TimelineDeltaOf(&e.made.timeline, &f.Timeline), f.Timeline
	return f
}
