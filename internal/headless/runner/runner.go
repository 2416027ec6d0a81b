package runner

import (
	"fmt"
	"io"
	"slices"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/budget"
)

// Options say what to print while a script runs.
type Options struct {
	Out     io.Writer // the transcript; nil: none
	Verbose bool      // print heartbeats and other routine, too
	Only    []string  // the hosts to print, such as n1 and c1; empty: all
	AllLogs bool      // keep every log line, instead of each member's newest

	// Meter measures memory against the script's memory setting; nil: the run has no budget.
	Meter budget.Meter
}

// Result is what came of a script.
type Result struct {
	World  *world.World     // at the end
	Checks []executor.Check // in the order in which they were made

	Stopped error // why the script did not run to its end: it reached its memory budget
}

// Failed returns the checks that do not hold.
func (r *Result) Failed() []executor.Check {
	return slices.DeleteFunc(slices.Clone(r.Checks), func(c executor.Check) bool { return c.Holds })
}

// Runner is a script that is being carried out.
type Runner struct {
	list       []script.Statement
	world      *world.World
	executor   *executor.Executor
	transcript *transcript
	checked    int           // of the executor's checks, those in the transcript
	guard      *budget.Guard // nil: no budget
	stopped    error
}

// Begin makes a world as the script's config line says. Its error is of type script.Errors: what in the script can
// never work.
func Begin(list []script.Statement, o Options) (*Runner, error) {
	cfg, errs := executor.Config(list)
	if errs != nil {
		return nil, errs
	}
	w, err := world.New(cfg, nil)
	if err != nil {
		return nil, err
	}
	if o.AllLogs {
		w.KeepAllLogs()
	}
	r := &Runner{list: list, world: w, executor: executor.New(executor.OnWorld(w)), transcript: newTranscript(o, w)}
	if o.Meter != nil {
		r.guard = budget.New(o.Meter, cfg.MemoryBudget())
	}
	return r, nil
}

// Run carries out the whole script. It goes on after a line that fails, so that all failures are reported, but not
// after a broken rule or past its memory budget.
func (r *Runner) Run() *Result {
	if r.guard != nil {
		defer r.guard.Limit()()
	}
	if r.Continue(r.list); r.stopped == nil {
		r.do(script.Run{}) // a run ends with its instant, wherever in it the last line stopped: so its replay does
		r.executor.Finish()
	}
	r.catchUp()
	r.transcript.end()
	return r.result()
}

func (r *Runner) result() *Result { return &Result{r.world, r.executor.Checks(), r.stopped} }

// Print changes what is printed from here on. What has happened without being printed stays so.
func (r *Runner) Print(o Options) {
	r.transcript = newTranscript(o, r.world)
	r.transcript.next, r.transcript.printed = r.world.Journal().Next(), r.world.Console().Printed().Len()
}

// Continue carries out more lines on the same world. The result grows with them.
func (r *Runner) Continue(list []script.Statement) *Result {
	for _, s := range list {
		if r.stopped != nil {
			break
		}
		if _, looks := s.(script.Expect); r.world.Broken() != nil && !looks {
			continue // nothing happens any more
		}
		r.transcript.line(s)
		r.do(s)
	}
	r.transcript.flush()
	return r.result()
}

// portion is how many turns are taken between two looks at the journal: few enough that it still holds all of them,
// and that they allocate little between two checks of the memory budget.
const portion = 128

// do carries out a line.
func (r *Runner) do(s script.Statement) {
	r.executor.Begin(s)
	r.catchUp()
	for ended := false; !ended && r.stopped == nil; {
		ended = r.executor.Continue(portion)
		r.catchUp()
		if r.guard == nil {
			continue
		}
		if err := r.guard.Check(); err != nil {
			r.stopped = fmt.Errorf("at %v, %w", r.world.Now(), err)
		}
	}
}

// catchUp prints what has happened since it was last called: records, and what came of the last demands.
func (r *Runner) catchUp() {
	r.transcript.catchUp()
	for all := r.executor.Checks(); r.checked < len(all); r.checked++ {
		r.transcript.check(all[r.checked])
	}
}
