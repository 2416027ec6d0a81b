package cli

import (
	"bufio"
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/export"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/headless/budget"
	"github.com/etcdscope/etcdscope/internal/headless/runner"
)

// runScript carries out a script and prints what happened, as a transcript or as JSON lines.
func runScript(args []string, s Streams) int {
	f := flags("run", s)
	asJSON := f.Bool("json", false, "print a trace as JSON Lines instead of the transcript")
	verbose := f.Bool("v", false, "include heartbeats and other routine events")
	only := f.String("only", "", "print only the events of these hosts, such as n1,c1")
	metrics := f.String("metrics", "",
		"finish with a member's Prometheus metrics: n1, or n1/PREFIX")
	logs := f.Bool("logs", false, "print the members' etcd logs instead of the transcript")
	rest, err := parse(f, args, 1)
	if err != nil {
		return usage
	}
	o := runner.Options{Out: s.Out, Verbose: *verbose, AllLogs: *logs}
	if *only != "" {
		o.Only = strings.Split(*only, ",")
	}
	if *asJSON && *logs {
		fmt.Fprintln(s.Err, "etcdscope: -json and -logs cannot be combined. The log lines are JSON already")
		return usage
	}
	if *asJSON || *logs {
		o.Out = nil
	}
	result, code := runFile(rest[0], o, s)
	if result == nil {
		return code
	}
	if *asJSON {
		run := export.Of(result.World)
		if err := replayWithin(run, func() error { return export.Trace(s.Out, run) }); err != nil {
			fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
			return bad
		}
	}
	if *logs {
		printLogs(result.World, o.Only, s)
	}
	if *metrics != "" {
		member, prefix, _ := strings.Cut(*metrics, "/")
		text, err := fact.Exposition(result.World, member, prefix)
		if err != nil {
			fmt.Fprintf(s.Err, "etcdscope: %v\n", err)
			return usage
		}
		fmt.Fprint(s.Out, text)
	}
	return verdict(rest[0], result, s)
}

// printLogs prints the logs of some members, or of all. If they are several, each line says whose it is, as with
// kubectl logs --prefix.
func printLogs(w *world.World, only []string, s Streams) {
	out := bufio.NewWriter(s.Out)
	defer out.Flush()
	for _, line := range w.Logs() {
		name := w.Members()[line.Host.Number()-1].Site().Name
		if len(only) > 0 && !slices.Contains(only, name) && !slices.Contains(only, line.Host.String()) {
			continue
		}
		if len(only) != 1 && len(w.Members()) > 1 {
			fmt.Fprintf(out, "[pod/etcd-%s/etcd] ", name)
		}
		fmt.Fprintln(out, line.String())
	}
}

// meter measures the memory that the budgets apply to. Tests replace it.
var meter budget.Meter = budget.Process{}

// runFile runs a script within its memory budget. If the script cannot start or finish, it prints why and returns no
// result and the exit code.
func runFile(file string, o runner.Options, s Streams) (*runner.Result, int) {
	o.Meter = meter
	r, fine := begin(file, o, s)
	if !fine {
		return nil, usage
	}
	result := r.Run()
	if result.Stopped != nil {
		verdict(file, result, s)
		fmt.Fprintf(s.Err, "etcdscope: %s: %v\n", file, result.Stopped)
		return nil, bad
	}
	return result, ok
}

// replayWithin does work that replays a run, within the run's memory budget.
func replayWithin(run *export.Run, work func() error) error {
	return budget.New(meter, run.Config.MemoryBudget()).Watch(work)
}

// withinMaxBudget does work that has no memory setting of its own, within the largest budget.
func withinMaxBudget(work func() error) error {
	return budget.New(meter, budget.Max).Watch(work)
}

// resultWithinBudget is withinMaxBudget for work that has a result.
func resultWithinBudget[T any](work func() (T, error)) (T, error) {
	var result, none T
	err := withinMaxBudget(func() (err error) {
		result, err = work()
		return err
	})
	if err != nil {
		return none, err // The work may still be running, and about to set the result.
	}
	return result, nil
}

// verdict prints the failures at the end, where a person finds them, and returns the exit code.
func verdict(file string, result *runner.Result, s Streams) int {
	failed := result.Failed()
	for _, c := range failed {
		if c.Pos.Line == 0 {
			fmt.Fprintf(s.Err, "%s: %s\n", file, c.Seen)
			continue
		}
		fmt.Fprintf(s.Err, "%s:%d:%d: %s: %s\n", file, c.Pos.Line, c.Pos.Col, c.Text, c.Seen)
	}
	if len(failed) > 0 {
		return bad
	}
	return ok
}

// hash prints what a run can be recognised by.
func hash(args []string, s Streams) int {
	rest, err := parse(flags("hash", s), args, 1)
	if err != nil {
		return usage
	}
	result, code := runFile(rest[0], runner.Options{}, s)
	if result == nil {
		return code
	}
	fmt.Fprintf(s.Out, "journal %s  state %s  %s\n", export.Hash(result.World.Journal().Hash()),
		export.Hash(result.World.Hash()), rest[0])
	return verdict(rest[0], result, s)
}
