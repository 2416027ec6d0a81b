// Package steps runs one step of a lesson, a walkthrough or a figure, a few turns at a time.
//
// Each format compiles the text of a step to a list of lines, and that list says everything about timing. Take the
// line "crash n1". In a lesson it takes no time, and the author follows it with a run line. In a walkthrough it plays
// out, unless a run line follows:
//
//	lesson       crash n1   ──▶  Line{Statement: crash n1}
//	walkthrough  crash n1   ──▶  Line{Statement: crash n1, Wait: until the others have elected a leader}
//
// The package is not in core/ only because whatever is there is public. It follows the same rules.
package steps

import (
	"iter"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Line is one statement of a step.
type Line struct {
	Number    int              // in the file, from 1; 0 if that is not known
	Text      string           // as it was written
	Statement script.Statement // nil for a line that only its format understands, such as a caption

	// Wait returns the statements that let a command play out. It is called once the command has been given, and they
	// cannot fail. If Wait is nil, the next line follows at once.
	Wait func(w *world.World, c script.Command) []script.Statement
}

// Of returns the lines for statements that do all their waiting themselves.
func Of(statements []script.Statement) []Line {
	lines := make([]Line, len(statements))
	for i, s := range statements {
		lines[i].Statement = s
	}
	return lines
}

// Given is a command that a step has given.
type Given struct {
	At      sim.Time
	Text    string
	ID      uint64 // in the console; 0 if it prints nothing
	Printed int    // the position in the console's output at that time
	Refused string // why it could not be carried out; "" if it was
}

// Output returns what the command has printed up to a world's present, in the pieces in which it arrived.
func (g Given) Output(w *world.World) iter.Seq[*console.Printed] {
	return func(yield func(*console.Printed) bool) {
		all := w.Console().Printed()
		for i := max(g.Printed, all.First()); g.ID != 0 && i < all.Len(); i++ {
			if p := all.Ref(i); p.ID == g.ID && !yield(p) {
				return
			}
		}
	}
}

// Runner runs the lines of one step. Call Continue until it reports that the line has ended, and then Next.
type Runner struct {
	Current Line // the one that has begun last

	run      executor.Run
	executor *executor.Executor
	rest     []Line
	waits    []script.Statement // of the current line
	waiting  bool               // one of them has begun
	idle     bool               // the executor has ended its statement
}

// New returns a runner that has not begun its first line.
func New(r executor.Run, lines []Line) *Runner {
	return &Runner{run: r, executor: executor.New(r), rest: lines}
}

// Wait makes the current line, or the beginning of the step, last for some more statements.
func (r *Runner) Wait(statements ...script.Statement) { r.waits = append(r.waits, statements...) }

// Continue runs for at most some turns, and reports whether the current line has ended, waits included.
func (r *Runner) Continue(turns int) (ended bool) {
	if r.idle && len(r.waits) > 0 {
		r.waiting = true
		r.executor.Begin(r.waits[0])
		r.waits = r.waits[1:]
	}
	r.idle = r.executor.Continue(turns)
	return r.idle && len(r.waits) == 0
}

// Left returns how many lines have not begun.
func (r *Runner) Left() int { return len(r.rest) }

// Next begins the next line, of which there must be one. It returns the line's command, or nil if it has none.
func (r *Runner) Next() *Given {
	r.Current = r.rest[0]
	r.rest = r.rest[1:]
	r.waiting = false
	r.idle = false

	switch s := r.Current.Statement.(type) {
	case nil:
	case script.Do:
		return r.give(s)
	default:
		r.executor.Begin(s)
	}
	return nil
}

func (r *Runner) give(do script.Do) *Given {
	w := r.run.World()
	g := &Given{At: w.Now(), Text: r.Current.Text, ID: w.Console().Commands() + 1, Printed: w.Console().Printed().Len()}
	before := len(w.Commanded())
	r.executor.Begin(do)

	w = r.run.World() // A command in the past begins a branch, which is another world.
	if w.Console().Commands() < g.ID {
		g.ID = 0
	}
	if checks := r.Checks(); len(w.Commanded()) == before && len(checks) > 0 {
		g.Refused = checks[len(checks)-1].Seen
	}
	if r.Current.Wait != nil {
		r.Wait(r.Current.Wait(w, do.Command)...)
	}
	return g
}

// Waiting reports whether the current line has got as far as its waits.
func (r *Runner) Waiting() bool { return r.waiting }

// Checks returns what has come of the step's expectations so far, and the commands that were refused.
func (r *Runner) Checks() []executor.Check { return r.executor.Checks() }
