package figure

import (
	"runtime"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/pace"
)

// task is a section that is being run, a slice at a time.
type task struct {
	executor *executor.Executor
	current  instruction
	rest     []instruction
	waits    []script.Statement // that let the current command play out; they cannot fail
	waiting  bool
	ended    bool
	reported int // of the executor's checks

	section  *section // nil for commands that are not the script's
	setup    bool
	scripted bool // it is one of the script's buttons
	slices   int
	hurried  bool              // commands are given without playing out
	expects  bool              // a failed expect line is a mistake
	records  map[string]string // nil: record lines are skipped
	fromTurn uint64
	first    int // its first entry in the transcript
}

// What a figure may cost. A page can have dozens.
const (
	turnsMost = 20_000_000
	heapMost  = 1 << 30
)

// start begins a new run, and its setup.
func (f *Figure) start() error {
	list, err := f.program.compile(f.program.setup.lines, nil)
	if err != nil {
		return f.program.blame(err)
	}
	cfg, err := f.configuration(list)
	if err != nil {
		return f.program.blame(err)
	}
	if err := f.begin(func() error { return f.play.Begin(cfg, nil) }); err != nil {
		return err
	}
	if err := f.program.verify(list, f.play.Run.World().Aliases()); err != nil && !f.drafted {
		return err
	}
	if f.program.changesView() {
		if err := f.turnTo(f.spec.View); err != nil {
			return err
		}
	}
	f.program.started = f.program.expandedSetup()
	f.task = &task{executor: executor.New(f.play.Run), rest: list, setup: true, section: &f.program.setup,
		expects: !f.program.variables.Moved() && len(f.settings) == 0}
	f.play.Job = &player.Job{Kind: player.Preparing, Work: f.work}
	cold := slices.ContainsFunc(list, func(in instruction) bool { return strings.HasPrefix(in.text, "start ") })
	if !cold && !cfg.HasStart() {
		f.task.waits = []script.Statement{script.Do{Command: script.Campaign{Member: "n1"}},
			script.RunUntil{Goal: script.UntilLeader}, script.Run{For: 2 * pace.ElectionTimeout(f.play.Run.World())}}
		f.task.rest = append([]instruction{{line: line{text: "clear"}}}, list...)
	}
	if err := f.followControls(); err != nil || !f.sweeps() {
		return err
	}
	return f.startSweep()
}

// rerun starts over if the setup depends on the control that has moved. With the rerun control, it also takes the
// steps so far again.
func (f *Figure) rerun() error {
	if taken := f.pressed; f.has("rerun") && taken > 0 {
		if err := f.start(); err != nil {
			return err
		}
		return f.pressUpTo(taken)
	}
	if f.program.started == f.program.expandedSetup() && !f.sweeps() {
		return f.followControls()
	}
	return f.start()
}

func (f *Figure) configuration(list []instruction) (config.Config, error) {
	var settings script.Config
	var at line
	if len(list) > 0 {
		settings, _ = list[0].statement.(script.Config)
		at = list[0].line
	}
	for key, value := range f.settings {
		settings.Pairs = append(slices.DeleteFunc(settings.Pairs, func(p script.Pair) bool { return p.Key == key }),
			script.Pair{Key: key, Value: value})
	}
	cfg, errs := executor.Config([]script.Statement{settings})
	if errs != nil {
		return cfg, at.mistake(tr.Of(errs[0].Problem()))
	}
	return cfg, nil
}

// typed begins commands that do not come from the script.
func (f *Figure) typed(text string) error {
	if f.drafted {
		f.captured = text
		return nil
	}
	text, err := script.Decode(text)
	if err != nil {
		return &Mistake{Text: tr.Error(err)}
	}
	if err := f.performLines(linesOf(text)); err != nil {
		return err
	}
	f.task.expects = true
	return nil
}

func (f *Figure) performLines(lines []line) error {
	list, err := f.program.compile(lines, f.play.Run.World().Aliases())
	if err == nil {
		f.perform(list)
	}
	return err
}

// perform begins a step of the player.
func (f *Figure) perform(list []instruction) {
	step, before := player.Step{Work: f.work, Then: f.replay}, f.progress
	if f.offersBack() || f.previewing {
		view := when(f.program.changesView(), f.view)
		step.Undo = func() {
			f.progress = before
			_ = f.turnTo(view) // It has been shown before.
		}
	}
	f.play.Perform(step)
	f.transcript = transcript{}
	if f.play.View == nil && len(before.entries) <= entriesMost {
		f.entries = slices.Clone(before.entries)
	}
	f.task = &task{executor: executor.New(f.play.Run), rest: list, fromTurn: f.play.Run.World().Turn(),
		first: len(f.entries)}
}

func (f *Figure) replay() {
	if f.animates && f.failure == nil && f.play.View != nil {
		f.draw(f.width()) // Makes room for the result.
		if f.task.scripted && f.play.View.Flows || slices.Contains(f.play.Options, "clock") {
			f.play.ReplayPatiently()
		} else {
			f.play.Replay()
		}
	}
}

// finish runs the task to its end.
func (f *Figure) finish() error {
	for f.play.Job != nil {
		f.play.Pass(0)
	}
	return f.takeFailure()
}

func (f *Figure) takeFailure() (err error) {
	err, f.failure = f.failure, nil
	return err
}

// work runs a portion of the task, and reports whether it has ended or failed.
func (f *Figure) work() (done bool) {
	t := f.task
	ended := t.executor.Continue(player.Portion)
	t.slices++
	f.failure = t.failure()
	switch {
	case f.failure != nil:
	case f.play.Run.World().Turn()-t.fromTurn > turnsMost || t.slices%128 == 0 && outOfMemory():
		f.failure = t.current.mistake(tooMuch())
	case ended:
		f.failure = f.next()
	}
	return t.ended || f.failure != nil
}

func tooMuch() string {
	return tr.T("This is too much to simulate in a figure. Use less load or less time.")
}

func outOfMemory() bool {
	if runtime.GOARCH != "wasm" { // The heap holds other things too, and the turns are limited.
		return false
	}
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return m.HeapAlloc > heapMost
}

// failure returns the first new check that counts as a mistake. An exit code does not: errors are worth showing.
func (t *task) failure() error {
	checks := t.executor.Checks()[t.reported:]
	t.reported += len(checks)
	for _, c := range checks {
		switch t.current.statement.(type) {
		case script.Expect, script.ExpectError, script.RunUntil:
			c.Holds = c.Holds || !t.expects
		}
		if !c.Holds && !t.waiting && !strings.HasPrefix(c.Seen, "exit code ") {
			why := strings.TrimPrefix(c.Seen, world.ErrCommand.Error()+": ")
			return t.current.mistake(tr.T("This failed: %s.", strings.TrimSuffix(why, ".")))
		}
	}
	return nil
}

// next begins the next statement, or ends the task.
func (f *Figure) next() error {
	t, w := f.task, f.play.Run.World()
	t.waiting = len(t.waits) > 0
	if t.waiting {
		t.executor.Begin(t.waits[0])
		t.waits = t.waits[1:]
		return nil
	}
	if _, is := t.current.statement.(script.Do); is && t.expects {
		if complaint := f.misuse(); complaint != "" {
			return t.current.mistake(complaint)
		}
	}
	if len(t.rest) == 0 {
		t.ended, f.quiet = true, t.setup
		if t.section != nil {
			f.points = f.textsOf(t.section, walkthrough.Point)
			f.trail.end = f.mark()
		}
		return nil
	}
	in := t.rest[0]
	t.current, t.rest = in, t.rest[1:]
	switch word, rest := walkthrough.FirstWord(in.text); {
	case in.statement != nil:
		e := entry{at: w.Now(), command: in.text, id: w.Console().Commands() + 1, printed: w.Console().Printed().Len()}
		t.executor.Begin(in.statement)
		if do, is := in.statement.(script.Do); is {
			if f.play.Run.World().Console().Commands() < e.id {
				e.id = 0
			}
			e.line = in.number
			e.playsOut = !in.background && !t.hurried
			f.entries = append(f.entries, e)
			if e.playsOut {
				t.waits = f.playOut(do.Command)
			}
		} else if text := typedNow(in, w.Now()); text != "" {
			e.command = text
			f.entries = append(f.entries, e)
		}
	case word == "clear":
		f.entries, f.play.Since, t.first = nil, w.Now(), 0
		if t.setup {
			f.play.Origin = w.Now()
		}
	case word == "record" && t.records != nil:
		name, what := walkthrough.FirstWord(rest)
		var err error
		t.records[name], err = fact.Named(what, f.play.Run.Fact)
		if err != nil {
			return in.mistake(tr.Error(err))
		}
	case word == "say":
		var err error
		f.caption, err = fillIn(rest, f.play.Run.Fact)
		if err != nil {
			return in.mistake(tr.Error(err))
		}
	}
	return nil
}

// typedNow returns the text of a console command that an "at" line gives right now, as in a script from Share.
func typedNow(in instruction, now sim.Time) string {
	if at, is := in.statement.(script.At); is && at.At == now && in.background {
		switch c := at.Command.(type) {
		case script.Shell:
			return c.Text
		case script.Kubectl, script.Refused:
			return c.String()
		}
	}
	return ""
}

// playOut returns the waits after which a command's effect is complete: it is answered, or the cluster has reacted.
func (f *Figure) playOut(c script.Command) (waits []script.Statement) {
	rest := script.Run{For: pace.ElectionTimeout(f.play.Run.World()) / 2} // for the followers to catch up
	switch c.(type) {
	case script.Call, script.Health, script.Kubectl, script.CheckPerf:
		waits = append(waits, script.RunUntil{Goal: script.UntilDone, Within: 2 * sim.Minute})
	case script.ServerAdd, script.ControlPlaneStart:
		rest.For = 2 * sim.Second
	}
	if category := script.CategoryOf(c.String()); category == script.Kubernetes || category == script.Following {
		rest.For = max(rest.For, sim.Second/2)
	}
	rest.For = max(rest.For, pace.Reaction(f.play.Run.World(), c))
	return append(waits, rest)
}
