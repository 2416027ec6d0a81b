package cli

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"

	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/web/still"
)

// runReport is the outcome of one run. Its JSON form is a public format, so fields may only be added.
type runReport struct {
	Seed          uint64 `json:"seed"`
	ExitCode      int    `json:"exit_code"` // the program's
	HasFailed     bool   `json:"failed"`    // for that or another reason, such as a suspicion under --strict
	IsInterrupted bool   `json:"interrupted"`
	evidence.Report

	// These are files, and empty unless the run has failed, or was the first to raise a kind of suspicion.
	ScriptFile    string `json:"script,omitempty"`
	RecordingFile string `json:"recording,omitempty"`

	script          string
	hasScriptFailed bool
}

// hasProgramFailed leaves out an exit code that is only the program's response to an interruption.
func (r *runReport) hasProgramFailed() bool { return r.ExitCode != ok && !r.IsInterrupted }

// savesFailure reports whether a run that goes wrong is saved without the user having asked.
func (o *clusterOptions) savesFailure() bool { return o.chaos || o.runs > 1 }

// runTrials runs the program with one seed after another, reports on each run, and returns the exit code.
func runTrials(interrupted context.Context, o *clusterOptions, s Streams, n *notices) (code int) {
	runs := []runReport{}
	save := func() error { return saveReports(o.reportFile, runs) }

	for i := 0; i < o.runs && code == ok && interrupted.Err() == nil; i++ {
		own := *o
		own.config.Seed += uint64(i)
		c := &liveCluster{options: &own, streams: s, notices: n}
		if err := c.open(interrupted); err != nil {
			return failure("cluster", err, s)
		}
		if i == 0 {
			if err := save(); err != nil { // An earlier report must not pass for this one if we are killed.
				c.instance.Close()
				return failure("cluster", err, s)
			}
			c.greet()
		}
		c.announce(i)

		code = c.serve(interrupted)
		r := c.report(interrupted.Err() != nil)
		if r.HasFailed && code == ok {
			code = bad
		}

		var err error
		if o.savesFailure() && (r.HasFailed || hasNewSuspicion(&r, runs)) {
			err = c.saveFailure(&r)
		}
		runs = append(runs, r)
		c.printReport(&r)
		if err := errors.Join(err, save()); err != nil {
			n.add("etcdscope cluster: " + err.Error())
			code = max(code, bad)
		}
		if r.Requests == 0 {
			break // Another seed would not make it connect.
		}
	}

	if o.runs > 1 {
		printTally(n, runs, o)
	}
	if code == ok && isInconclusive(o, runs) {
		return bad
	}
	return code
}

// isInconclusive reports whether runs without a failure must still not count as a pass, as in CI. Ctrl+C is how a
// single run without --for ends, so that is no reason.
func isInconclusive(o *clusterOptions, runs []runReport) bool {
	wasCutShort := len(runs) == 0 || runs[len(runs)-1].IsInterrupted
	isTested := slices.ContainsFunc(runs, func(r runReport) bool { return r.IsTouched })
	return wasCutShort && (o.runs > 1 || o.length > 0) || o.strict && !isTested
}

func (c *liveCluster) report(isInterrupted bool) runReport {
	r := runReport{
		Seed:            c.options.config.Seed,
		ExitCode:        c.programCode,
		IsInterrupted:   isInterrupted,
		Report:          still.Report(&c.trial.findings),
		hasScriptFailed: c.scriptFailed.Load(),
	}
	r.HasFailed = r.hasProgramFailed() || r.hasScriptFailed || c.hasBroken || c.options.strict && len(r.Suspicions) > 0
	r.script = c.trial.injected.Script(c.options.config, &c.trial.findings, r.hasProgramFailed())
	return r
}

func hasNewSuspicion(r *runReport, earlier []runReport) bool {
	seen := map[evidence.Kind]bool{}
	for i := range earlier {
		for _, s := range earlier[i].Suspicions {
			seen[s.Kind] = true
		}
	}
	return slices.ContainsFunc(r.Suspicions, func(s evidence.SuspicionReport) bool { return !seen[s.Kind] })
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
