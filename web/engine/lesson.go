package engine

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/steps"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// A lesson begins behind its start, a script that is carried out before anything is shown. What a person has done in it
// is their run alone: who comes back has it replayed, and the lesson looks on as it did then.

// logPanel is the ID of the panel that the engine opens unless a link or a lesson names another.
const logPanel = "log"

// learning is the lessons, and how the one that is taken comes to where it is shown.
type learning struct {
	view.Course
	asked    wire.Lesson        // the lesson that was wanted last
	next     *view.Taken        // the one that is being prepared
	script   []script.Statement // that has to be carried out for that
	runner   *steps.Runner
	rest     int      // how much of it lies behind the lesson's start
	began    sim.Time // when the start was over
	commands uint64   // the number of its last command
	shift    shift
}

// preparation is a lesson that has been read. shown lets its own solution be seen.
func preparation(asked *wire.Lesson, shown bool, chosen controls.Set) (l learning, cfg config.Config, err error) {
	seed := seedOf(asked)
	f, err := lesson.ParseWith(asked.ID, asked.Logic, seed, chosen)
	if err != nil {
		return l, cfg, msg.Errorf("in its script, %v", err)
	}
	p, err := lesson.ParseProse(asked.Prose)
	if err != nil {
		return l, cfg, msg.Errorf("in its text, %v", err)
	}
	if !p.Fits(f) {
		return l, cfg, msg.Errorf("its text and its script have different options, steps or stops")
	}
	cfg, errs := executor.Config(f.Start)
	if errs != nil {
		return l, cfg, errs
	}
	if isBegun := f.Drill != nil || asked.Step > wire.Predict; isBegun && !shown {
		cfg = keepSettings(cfg, asked.Run)
	}
	t := view.Take(f, p)
	t.Step, t.Hints = asked.Step, min(max(asked.Hints, 0), len(p.Hints))
	if asked.Chosen >= 0 && asked.Chosen < len(p.Options) {
		t.Choose(asked.Chosen)
		t.Committed = !f.Directed()
	}
	if f.Drill != nil {
		t.Step, t.Committed, t.Prose = wire.Act, false, f.Drill.Narrate(p)
	}
	l = learning{asked: *asked, next: t, script: f.Start, shift: shift{seed: seed}}
	if shown {
		t.Step, t.Shown, l.asked.Run, l.rest = wire.Act, true, "", len(f.Solution)+1
		l.script = slices.Concat(f.Start, f.Solution, []script.Statement{f.Goal})
	}
	return l, cfg, nil
}

// keepSettings lets a lesson that was left halfway go on with the version and the TCP backoff that it began with,
// whatever their defaults are today.
func keepSettings(cfg config.Config, fragment string) config.Config {
	left, err := player.Decode(fragment)
	if err != nil {
		return cfg
	}
	stored, err := left.Settings()
	if err == nil {
		cfg.Version = stored.Version
		cfg.TCPBackoff = stored.TCPBackoff
	}
	return cfg
}

// begin begins to prepare a lesson that has been read, on a run of its own.
func (l *learning) begin(next learning, r *run.Run) {
	next.Course = l.Course
	next.runner = steps.New(r, steps.Of(next.script))
	*l = next
}

// prepare goes on with what comes before the lesson is shown, for some turns. It reports whether all is done: then the
// lesson is taken.
func (l *learning) prepare(r *run.Run) bool {
	if !l.runner.Continue(player.Portion) {
		return false
	}
	if l.runner.Left() == l.rest {
		l.began, l.commands = r.World().Now(), r.World().Console().Commands()
	}
	if l.runner.Left() == 0 {
		l.next.Given = slices.Clone(r.World().Commanded())
		l.next.StartCommands = len(l.next.Given)
		if d := l.next.File().Drill; d != nil {
			l.shift.ledger = d.Ledger(r.World())
		}
		l.Taken, l.next, l.runner = l.next, nil, nil
		return true
	}
	l.runner.Next()
	return false
}

// resumed returns the run as the user left it. If that started differently, the lesson restarts.
func (l *learning) resumed(here link.Run) (left link.Run, same bool) {
	left, err := player.Decode(l.asked.Run)
	stored, invalid := left.Settings()
	same = err == nil && invalid == nil && slices.Equal(link.ConfigOf(stored), here.Config)
	same = same && len(left.Tape) >= len(here.Tape)
	for i := 0; same && i < len(here.Tape); i++ {
		a, b := &left.Tape[i], &here.Tape[i]
		same = a.At == b.At && a.Command.String() == b.Command.String()
	}
	l.shift.rewritten, l.shift.ended = !same && err == nil, same && l.asked.Step == wire.Explain
	if l.shift.resumesAt = left.At; !same {
		l.Taken.Choose(-1)
		l.Taken.Step, l.Taken.Committed = wire.Predict, false
	} else if left.At < l.began { // The lesson is not shown before its start, and the digest is of that earlier moment.
		left.At, left.Hash = l.began, ""
	}
	return left, same
}

// rewritten reports whether the user had worked on a run that the lesson could not resume.
func (l *learning) rewritten() bool {
	return l.shift.rewritten && l.Taken != nil && (l.Taken.OnCall() || l.asked.Step > wire.Predict)
}

// Watch implements player.Watcher for a lesson in which the user finds the way to the goal.
func (l *learning) Watch(r *run.Run) bool {
	t := l.Taken
	if t.OnCall() {
		l.shift.ledger.Follow(r.World())
	}
	if t.Done() || r.World().Now() < l.began || !t.Watch(r) {
		return false
	}
	if t.Done() {
		l.Learn(t.File().ID)
	}
	return true
}

// shows reports whether something was printed during the lesson by a command of its start, such as a watch, or
// of its solution.
func (l *learning) shows(command uint64, at sim.Time) bool {
	return l.Taken != nil && !l.Taken.File().Directed() && l.Taken.File().Drill == nil &&
		(command <= l.commands || l.Taken.Shown) && at > l.began
}

// Unseen implements player.Watcher. A leap into the solution would miss stops, and what the answers claim.
func (l *learning) Unseen() bool { return l.Taken.Shown && !l.Taken.Done() }

// refuses reports whether an action has to wait until an answer is chosen. What lets time pass or changes the run
// begins the next step.
func (l *learning) refuses(a wire.Action, r *run.Run) bool {
	t := l.Taken
	if t.At() != wire.Predict {
		return false
	}
	switch a.Kind {
	case wire.Do, wire.Paste, wire.Undo, wire.Play:
	case wire.Step, wire.Jump:
		if a.N < 0 || !r.Live() {
			return false
		}
	case wire.Seek:
		if sim.Time(a.N) <= r.Head().Now() {
			return false
		}
	default:
		return false
	}
	if t.Waits() {
		return true
	}
	t.Step, t.Committed = wire.Act, true
	return false
}
