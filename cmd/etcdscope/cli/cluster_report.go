package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/live/chaos"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
)

// announce says what is about to happen in a run, which counts from 0.
func (c *liveCluster) announce(run int) {
	o := c.options
	if o.chaos && o.length == 0 && run == 0 && len(o.program) > 0 {
		c.notices.add("Faults go on until the program exits. If it is a service, press Ctrl+C for the report, or add " +
			"--for 30s.")
	}
	if o.runs > 1 {
		c.notices.add(fmt.Sprintf("\nRun %d of %d, with seed %d", run+1, o.runs, o.config.Seed))
	}
}

// printReport prints in one piece, so that no part of it can be dropped.
func (c *liveCluster) printReport(r *runReport) {
	var b strings.Builder
	w := reportWriter{&b}
	defer func() { _, _ = c.notices.Write([]byte(b.String())) }()

	w.line("")
	w.paragraph("", fmt.Sprintf("Seed %d: %s %s", r.Seed, c.outcomeOf(r), r.Summary))
	w.faults(r)
	w.suspicions(r.Suspicions)
	w.undecided(r.Undecided)
	w.untested(r.Untested)
	for _, hint := range c.hints(r) {
		w.line("")
		w.paragraph("", hint)
	}
	c.printReplay(w, r)
}

func (c *liveCluster) outcomeOf(r *runReport) string {
	var parts []string
	if r.IsInterrupted {
		parts = append(parts, "the run was interrupted")
	}
	if r.hasProgramFailed() {
		parts = append(parts, fmt.Sprint("the program exited with code ", r.ExitCode))
	}
	if r.hasScriptFailed {
		parts = append(parts, "the script failed")
	}
	if n := len(r.Suspicions); n == 1 {
		parts = append(parts, "there is 1 suspicion")
	} else if n > 1 {
		parts = append(parts, fmt.Sprintf("there are %d suspicions", n))
	}

	switch {
	case parts != nil:
		return strings.Join(parts, ", and ") + "."
	case r.HasFailed:
		return "the cluster stopped with an error."
	case !r.IsTouched && c.options.runs > 1: // Other runs may make up for it.
		return "this run proves nothing."
	case !r.IsTouched:
		return "nothing was tested."
	}
	return "nothing looks wrong."
}

// maxFaults is how many of a long run's faults are printed, besides those that a suspicion refers to. They are the
// latest that have affected the program.
const maxFaults = 12

func isPrinted(r *runReport, fault int) bool {
	isBlamed := slices.ContainsFunc(r.Suspicions, func(s evidence.SuspicionReport) bool { return s.Fault == fault+1 })
	later := 0
	for _, f := range r.Faults[fault+1:] {
		if f.IsTouched {
			later++
		}
	}
	return len(r.Faults) <= maxFaults || isBlamed || r.Faults[fault].IsTouched && later < maxFaults
}

func (w reportWriter) faults(r *runReport) {
	if len(r.Faults) == 0 {
		return
	}
	w.line("")
	w.line("Faults")
	omitted := 0
	for i, f := range r.Faults {
		if !isPrinted(r, i) {
			omitted++
			continue
		}

		when := fmt.Sprintf("From %.1f s to %.1f s", f.Start, f.End)
		if f.End-f.Start < 0.1 {
			when = fmt.Sprintf("At %.1f s", f.Start)
		}
		number := fmt.Sprintf("  %d. ", i+1)
		w.paragraph(number, when+": "+f.Summary+".")
		for _, effect := range f.Effects {
			w.paragraph(strings.Repeat(" ", len(number)), effect)
		}
	}
	if omitted > 0 {
		w.line(fmt.Sprintf("  Not shown: %d more. To save them all, pass --report-json FILE.", omitted))
	}
}

func (w reportWriter) suspicions(list []evidence.SuspicionReport) {
	if len(list) == 0 {
		return
	}
	w.line("")
	w.line("Suspicions")
	for _, s := range list {
		grounds := s.Evidence
		if s.Fault > 0 {
			grounds += fmt.Sprintf(" This followed fault %d.", s.Fault)
		}
		if s.Count > 1 {
			grounds += fmt.Sprintf(" It happened %d times in all.", s.Count)
		}
		w.paragraph("  * ", s.Summary)
		w.paragraph("    ", grounds)
		w.paragraph("    ", "Usual fix: "+s.Advice)
		w.line("    In the guide (etcdscope serve): " + s.Guide)
	}
}

func (w reportWriter) undecided(list []evidence.SuspicionReport) {
	if len(list) == 0 {
		return
	}
	w.line("")
	w.line("Too recent to judge, because the program had no quiet spell in which to recover")
	for _, s := range list {
		w.paragraph("  * ", s.Summary)
	}
}

func (w reportWriter) untested(list []string) {
	const most = 3
	if len(list) == 0 {
		return
	}
	w.line("")
	w.line("Not tested")
	for _, text := range list[:min(len(list), most)] {
		w.paragraph("  * ", text)
	}
	w.paragraph("    ", "A watch can only miss changes if there are some. Have your command also start a writer, "+
		"connected to $ETCDSCOPE_C2_ENDPOINTS.")
}

// hints say how to get more out of the next run.
func (c *liveCluster) hints(r *runReport) (list []string) {
	o := c.options
	switch {
	case r.Requests == 0 && len(o.program) > 0:
		list = append(list, "Check that it connects to $ETCDCTL_ENDPOINTS. If it is go test, pass -count=1 so that it "+
			"cannot report a cached result.")
	case r.IsInterrupted:
	case r.hasProgramFailed() && !r.IsTouched:
		list = append(list, "It probably fails without faults too.")
	case o.chaos && len(r.Faults) == 0 && r.Requests > 0:
		list = append(list, "It ended before the first fault. Make it run for longer, or try more seeds with --runs.")
	}
	if needs := c.trial.injected.LeaseNeeds; needs > 0 {
		list = append(list, fmt.Sprintf("The run was too short for an outage that outlasts the program's leases. "+
			"Use --for %v or more.", time.Duration(needs)*time.Microsecond))
	}
	if len(r.Suspicions) > 0 && o.strict {
		list = append(list, "A suspicion fails the run. If it is wrong about your program, pass --strict=false.")
	}
	return list
}

func (c *liveCluster) printReplay(w reportWriter, r *runReport) {
	if r.ScriptFile != "" {
		w.line("")
		w.line("The faults that are most likely to blame are saved in " + r.ScriptFile + ":")
		for line := range strings.Lines(r.script) {
			w.line("    " + strings.TrimSuffix(line, "\n"))
		}
		w.line("")
		w.paragraph("", "Real programs are not deterministic, so the same faults may need several tries:")
		w.line("    " + c.replayCommand(r))
	}
	if r.RecordingFile != "" {
		w.line("")
		w.paragraph("", "To see what happened, drop "+r.RecordingFile+" on the simulator's page (etcdscope serve). "+
			"It contains every key, value and password that the program sent.")
	}
}

func (c *liveCluster) replayCommand(r *runReport) string {
	o := c.options
	words := []string{"etcdscope", "cluster", "--script", r.ScriptFile}
	if o.port != defaultPort {
		words = append(words, "--port", fmt.Sprint(o.port))
	}
	if o.length > 0 {
		words = append(words, "--for", o.length.String())
	}
	if len(r.Suspicions) > 0 {
		words = append(words, "--report")
	} else if !o.strict {
		words = append(words, "--strict=false")
	}
	if len(o.program) > 0 {
		words = append(words, "--runs", "5", "--")
	}
	for _, word := range o.program {
		words = append(words, script.Word(word))
	}
	return strings.Join(words, " ")
}

func printTally(n *notices, runs []runReport, o *clusterOptions) {
	if len(runs) == 0 {
		return
	}
	untouched := 0
	for i := range runs {
		if !runs[i].IsTouched {
			untouched++
		}
	}

	last := &runs[len(runs)-1]
	tally := "All " + api.Count(len(runs), "run") + " passed."
	switch suspect := countSuspect(runs); {
	case last.HasFailed:
		tally = fmt.Sprintf("Run %d (seed %d) failed.", len(runs), last.Seed)
	case last.IsInterrupted:
		tally = fmt.Sprintf("Interrupted during run %d of %d.", len(runs), o.runs)
	case untouched == len(runs):
		tally = "No run failed. But no fault affected any request, so nothing was tested."
	case suspect > 0:
		tally = fmt.Sprintf("No run failed, but %d of %d raised suspicions.", suspect, len(runs))
	case untouched > 0:
		tally += fmt.Sprintf(" But in %d of them, no fault affected the program.", untouched)
	case o.chaos && len(runs) < chaos.SeedsToCover():
		tally += fmt.Sprintf(" It can take %d runs to try every kind of fault.", chaos.SeedsToCover())
	}
	n.add("\n" + tally)
}
