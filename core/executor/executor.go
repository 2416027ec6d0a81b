package executor

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Run is what a script is carried out on: a run of core/run, or a world alone (OnWorld).
type Run interface {
	World() *world.World
	Fact(f script.Fact) (string, bool)
	Do(c script.Command) error
	Advance(to sim.Time, turns int) bool
}

// OnWorld returns a world as a run that has no past, and pays for none.
func OnWorld(w *world.World) Run { return alone{w} }

type alone struct{ world *world.World }

func (a alone) World() *world.World                 { return a.world }
func (a alone) Fact(f script.Fact) (string, bool)   { return fact.Of(a.world, f) }
func (a alone) Do(c script.Command) error           { return a.world.Do(c) }
func (a alone) Advance(to sim.Time, turns int) bool { return a.world.Advance(to, turns) }

// Check is one thing that a script demanded, and what was seen. Besides the lines that demand something, a command that
// could not be carried out is one, and so are a rule that was broken and clients' answers that no order explains.
type Check struct {
	Pos   script.Pos // of the line; Line 0: of no line
	Text  string
	Holds bool
	Seen  string
}

// Executor carries out statements, one after the other.
type Executor struct {
	run    Run
	later  []script.At // commands whose time has not come, by time
	checks []Check

	statement script.Statement // under way; nil: none
	end       sim.Time         // when it has lasted as long as it may
	late      bool             // that instant has been reached
	lines     uint64           // the command whose lines a shell carries out; 0: none
	prompted  uint64           // likewise, if it has stopped at a password prompt
	meant     bool             // the script expects the rule to be broken that was broken
	held      Held             // of what the statement awaits
	marks     int              // that the timeline had when the statement began
	client    script.Name      // that was given a command last
}

// New returns an executor that has carried out nothing yet.
func New(r Run) *Executor { return &Executor{run: r} }

// Checks returns what has been checked so far, in that order.
func (x *Executor) Checks() []Check { return x.checks }

func (x *Executor) check(c Check) { x.checks = append(x.checks, c) }

// Begin begins a statement. The one before must have ended.
func (x *Executor) Begin(s script.Statement) {
	now := x.run.World().Now()
	x.statement, x.end, x.late, x.lines = s, now, true, 0
	x.held, x.marks = Held{}, x.run.World().Observer().Timeline().Marks().Len()
	switch s := s.(type) {
	case script.Config: // it made the run
	case script.Do:
		x.typed(s)
	case script.At:
		x.schedule(s)
	case script.Run:
		x.end, x.late = now+s.For, false
	case script.RunUntil:
		x.end, x.late = now+span(s), false
	case script.Expect:
		x.end, x.late = now+s.For, s.For == 0
	case script.ExpectError:
		err, seen := x.run.Do(s.Command), "the command was accepted"
		if err != nil {
			seen = err.Error()
		}
		x.check(Check{s.Pos, s.String(), err != nil && refusalSays(err, s.Text), seen})
	}
}

// Continue goes on with the statement for at most so many turns. It reports whether the statement has ended; it also
// returns when something has been checked, so that the caller can print that before more happens.
func (x *Executor) Continue(turns int) (ended bool) {
	for checked := len(x.checks); x.statement != nil; {
		if x.concluded() {
			x.statement = nil
			break
		}
		if turns <= 0 || len(x.checks) > checked {
			return false
		}
		n := 1 // what is awaited is asked for after every turn
		if _, ok := x.statement.(script.Run); ok {
			n = turns
		}
		x.late = x.advance(x.end, n)
		turns -= n
	}
	return true
}

// concluded reports whether the statement has come to its end, and checks what it came to.
func (x *Executor) concluded() bool {
	w := x.run.World()
	over := x.late || w.Broken() != nil
	if s, ok := x.statement.(script.Expect); ok && (over || !s.Expr.Holds(x.run.Fact)) {
		x.expect(s)
		return true
	}
	if s, ok := x.statement.(script.RunUntil); ok {
		if s.Goal == script.UntilExpr && !over && !x.held.For(s.For, s.Expr, x.run) {
			return false
		}
		reached, seen := x.Reached(s)
		if !reached && !over {
			return false
		}
		if !reached {
			seen = fmt.Sprintf("timed out after %v: %s", span(s), seen)
		}
		x.check(Check{s.Pos, s.String(), reached, seen})
		return true
	}
	if x.lines != 0 {
		return x.shellEnded(over)
	}
	return over
}

// expect asks whether an expression holds now. Whether the answers are linearizable is judged here, not all the time.
func (x *Executor) expect(s script.Expect) {
	broken := x.run.World().Broken()
	names := slices.ContainsFunc(s.Expr, func(c script.Condition) bool { return c.Fact.Name == "violation" })
	if names && broken == nil {
		broken = x.disorder()
	}
	holds, seen := s.Expr.Eval(func(f script.Fact) (string, bool) {
		if f.Name == "violation" && broken != nil {
			return broken.Rule.String(), true
		}
		return x.run.Fact(f)
	})
	x.check(Check{s.Pos, s.String(), holds, seen})
	x.meant = x.meant || holds && names && broken != nil
}

// typed carries out a command now. Time passes until lines for a shell have been carried out.
func (x *Executor) typed(s script.Do) {
	id := x.run.World().Console().Commands() + 1
	_, waits := s.Command.(script.Shell)
	if typed, is := s.Command.(script.Password); is && typed.StandIn == "" {
		id = x.prompted
		waits = id != 0
	}
	if x.command(s, s.Command) && waits {
		x.lines, x.end, x.late = id, x.end+shellMost, false
	}
}

// command carries out a command now, and reports whether it could be.
func (x *Executor) command(s script.Statement, c script.Command) bool {
	if f, is := x.run.World().Console().Takes(c); is {
		x.client = f.Client
	}
	err := x.run.Do(c)
	if err != nil {
		seen := err.Error()
		if world.IsMissingMessage(err) {
			seen += ". If this script used to work, the model has changed since and its messages have different IDs now"
		}
		x.check(Check{Pos: s.Where(), Text: c.String(), Seen: seen})
	}
	return err == nil
}

// shellMost is how long the lines for a shell may take: longer than check perf, and than anything that ends by itself.
const shellMost = 10 * sim.Minute

// shellEnded reports whether the lines for a shell need no more time. One that fails is a demand that does not hold.
func (x *Executor) shellEnded(over bool) bool {
	w := x.run.World()
	runs, _ := w.Console().ShellRuns(x.lines)
	n, _ := x.client.Client()
	if _, prompts := w.Console().PasswordPrompt(sim.Client(max(n, 1))); runs && prompts {
		x.prompted = x.lines
		return true // The script goes on to its password line.
	}
	if runs && !over {
		return false
	}
	where, text := x.statement.Where(), x.statement.String()
	switch exit, at := w.Console().ShellExit(x.lines); {
	case runs:
		x.check(Check{Pos: where, Text: text,
			Seen: fmt.Sprintf("it did not finish within %v. To run a command in the background, end it with &", shellMost)})
	case exit != 0:
		where.Line += at - 1
		x.check(Check{Pos: where, Text: text, Seen: fmt.Sprintf("exit code %d", exit)})
	}
	return true
}

// schedule keeps a command until its time. Commands of one instant are carried out in the order of their lines.
func (x *Executor) schedule(s script.At) {
	if now := x.run.World().Now(); s.At < now {
		x.check(Check{Pos: s.Pos, Text: s.String(), Seen: fmt.Sprintf("that time has passed: the run is already at %v", now)})
		return
	}
	i, _ := slices.BinarySearchFunc(x.later, s.At+1, func(a script.At, t sim.Time) int { return int(a.At - t) })
	x.later = slices.Insert(x.later, i, s)
}

// advance takes at most a number of turns, or carries out one command. It reports whether the instant has been reached.
func (x *Executor) advance(to sim.Time, turns int) bool {
	if len(x.later) == 0 || x.later[0].At > to {
		return x.run.Advance(to, turns)
	}
	next := x.later[0]
	if x.run.Advance(next.At, turns) {
		x.later = x.later[1:]
		x.command(next, next.Command)
	}
	return false
}

// Finish checks what holds for a run as a whole.
func (x *Executor) Finish() {
	if x.meant {
		return // what comes of a broken rule is not judged
	}
	w := x.run.World()
	if b := w.Broken(); b != nil {
		x.check(Check{Text: "no rule is violated", Seen: b.Error()})
	} else {
		for _, s := range x.later {
			x.check(Check{Pos: s.Pos, Text: s.String(),
				Seen: fmt.Sprintf("it never ran, because the script ended at %v", w.Now())})
		}
	}
	if v := x.disorder(); v != nil {
		x.check(Check{Text: "the history is linearizable", Seen: v.Error()})
	}
}

// disorder returns why no order explains the answers of the run so far; nil: one does.
func (x *Executor) disorder() *check.Violation {
	w := x.run.World()
	if l := w.Observer().Linearizable(w.Callers(), check.Budget{}); l.Verdict == check.Violated {
		return l.Violation
	}
	return nil
}
