package cli

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"

	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/web/still"
)

// runReport is the outcome of one run. Its JSON form is a public format, so fields may only be added.
type runReport struct {
	Seed      uint64 `json:"seed"`
	ExitCode  int    `json:"exit_code"` // the program's
	HasFailed bool   `json:"failed"`
	evidence.Report

	// These are files, and empty unless the run was the first to fail or to raise a suspicion.
	ScriptFile    string `json:"script,omitempty"`
	RecordingFile string `json:"recording,omitempty"`

	script string
}

// savesFailure reports whether a run that goes wrong is saved without the user having asked.
func (o *clusterOptions) savesFailure() bool { return o.chaos || o.runs > 1 }

// runTrials runs the program with one seed after another, reports on each run, and returns the exit code.
func runTrials(interrupted context.Context, o *clusterOptions, s Streams, n *notices) (code int) {
	runs := []runReport{}
	save := func() error { return saveReports(o.reportFile, runs) }
	if err := save(); err != nil { // It is better to find out before the runs than after them.
		return failure("cluster", err, s)
	}

	for i := 0; i < o.runs && code == ok && interrupted.Err() == nil; i++ {
		own := *o
		own.config.Seed += uint64(i)
		c := &liveCluster{options: &own, streams: s, notices: n}
		if err := c.open(interrupted); err != nil {
			return failure("cluster", err, s)
		}
		if i == 0 {
			c.greet()
		}
		c.announce(i)

		code = c.serve(interrupted)
		r := c.report(code, interrupted.Err() != nil)
		if r.HasFailed && code == ok {
			code = bad
		}

		var err error
		isFirstSuspect := len(r.Suspicions) > 0 && countSuspect(runs) == 0
		if o.savesFailure() && (r.HasFailed || isFirstSuspect) {
			err = c.saveFailure(&r)
		}
		runs = append(runs, r)
		c.printReport(&r)
		if err = errors.Join(err, save()); err != nil {
			n.add("etcdscope cluster: " + err.Error())
			code = max(code, bad)
		}
		if r.Requests == 0 {
			break // Another seed would not make it connect.
		}
	}

	if o.runs > 1 {
		printTally(n, runs)
	}
	return code
}

func (c *liveCluster) report(code int, isInterrupted bool) runReport {
	r := runReport{Seed: c.options.config.Seed, ExitCode: code, Report: still.Report(&c.trial.findings)}
	hasExitedBadly := code != ok && !isInterrupted && !c.hasBroken
	r.HasFailed = hasExitedBadly || c.options.strict && len(r.Suspicions) > 0
	r.script = c.trial.injected.Script(c.options.config, &c.trial.findings, hasExitedBadly)
	return r
}

func countSuspect(runs []runReport) (count int) {
	for i := range runs {
		if len(runs[i].Suspicions) > 0 {
			count++
		}
	}
	return count
}

func saveReports(name string, runs []runReport) error {
	if name == "" {
		return nil
	}
	text, err := json.MarshalIndent(map[string]any{"version": 1, "runs": runs}, "", "  ")
	if err != nil {
		return err
	}
	return os.WriteFile(name, append(text, '\n'), 0o600)
}

// saveFailure writes a run's script and its recording into the working directory.
func (c *liveCluster) saveFailure(r *runReport) (err error) {
	if r.Requests == 0 {
		return nil
	}
	stem := unusedStem(fmt.Sprint("etcdscope-seed-", r.Seed))
	if r.script != "" {
		if err := os.WriteFile(stem+".etcd", []byte(r.script), 0o600); err != nil {
			return err
		}
		r.ScriptFile = stem + ".etcd"
	}

	if c.file != nil {
		r.RecordingFile = c.file.name
		return nil
	}
	if err := os.WriteFile(stem+".rec", c.log.Text(), 0o600); err != nil {
		return err
	}
	r.RecordingFile = stem + ".rec"
	return nil
}

// unusedStem returns a name, with a number if need be, that neither a script nor a recording has.
func unusedStem(name string) string {
	isFree := func(file string) bool {
		_, err := os.Lstat(file)
		return err != nil // If it is not for want of the file, writing it will say so.
	}
	stem := name
	for number := 2; !isFree(stem+".etcd") || !isFree(stem+".rec"); number++ {
		stem = fmt.Sprint(name, "-", number)
	}
	return stem
}
