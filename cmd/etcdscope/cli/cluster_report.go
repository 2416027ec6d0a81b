package cli

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/script"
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

	isUneventful := !r.HasFailed && len(r.Suspicions) == 0 && r.IsTouched
	if c.options.runs > 1 && isUneventful {
		w.paragraph("", fmt.Sprintf("Seed %d: nothing looks wrong. %s", r.Seed, r.Summary))
		return
	}

	w.line("")
	w.paragraph("", fmt.Sprintf("Seed %d: %s %s", r.Seed, outcomeOf(r), r.Summary))
	w.faults(r)
	w.suspicions(r.Suspicions)
	w.undecided(r.Undecided)
	for _, hint := range c.hints(r) {
		w.line("")
		w.paragraph("", hint)
	}
	c.printReplay(w, r)
}

func outcomeOf(r *runReport) string {
	suspicions := api.Count(len(r.Suspicions), "suspicion")
	switch {
	case r.HasFailed && r.ExitCode != ok && len(r.Suspicions) > 0:
		return fmt.Sprintf("the run failed with exit code %d, and raised %s.", r.ExitCode, suspicions)
	case r.HasFailed && r.ExitCode != ok:
		return fmt.Sprintf("the run failed with exit code %d.", r.ExitCode)
	case len(r.Suspicions) > 0:
		return "the run raised " + suspicions + "."
	case len(r.Faults) == 0:
		return "the program met no fault."
	}
	return "nothing looks wrong."
}

// maxFaults is how many of the latest faults are printed, besides those that a suspicion refers to.
const maxFaults = 12

func (w reportWriter) faults(r *runReport) {
	if len(r.Faults) == 0 {
		return
	}
	w.line("")
	w.line("Faults")
	omitted := 0
	for i, f := range r.Faults {
		isBlamed := slices.ContainsFunc(r.Suspicions, func(s evidence.SuspicionReport) bool { return s.Fault == i+1 })
		if i < len(r.Faults)-maxFaults && !isBlamed {
			omitted++
			continue
		}

		when := fmt.Sprintf("From %.1f s to %.1f s", f.Start, f.End)
		if f.End-f.Start < 0.1 {
			when = fmt.Sprintf("At %.1f s", f.Start)
		}
		number := fmt.Sprintf("  %d. ", i+1)
		w.paragraph(number, when+": "+f.Summary)
		for _, effect := range f.Effects {
			w.paragraph(strings.Repeat(" ", len(number)), effect)
		}
	}
	if omitted > 0 {
		w.line(fmt.Sprintf("  The other %d are in the file of --report-json.", omitted))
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
			grounds += fmt.Sprintf(" %s has %d cases of this kind.", s.Client, s.Count)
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

// hints say how to get more out of the next run.
func (c *liveCluster) hints(r *runReport) (list []string) {
	o := c.options
	switch {
	case r.Requests == 0 && len(o.program) > 0:
		list = append(list, "Check that it connects to $ETCDCTL_ENDPOINTS. If it is go test, pass -count=1 so that it "+
			"cannot report a cached result.")
	case r.HasFailed && r.ExitCode != ok && !r.IsTouched:
		list = append(list, "It probably fails without faults too.")
	case o.chaos && len(r.Faults) == 0 && r.Requests > 0:
		list = append(list, "It ended before the first fault. Make it run for longer, or try more seeds with --runs.")
	}
	if needs := c.trial.injected.LeaseNeeds; needs > 0 {
		list = append(list, fmt.Sprintf("The run was too short for an outage that outlasts the program's leases. "+
			"Use --for %v or more.", time.Duration(needs)*time.Microsecond))
	}
	if len(r.Suspicions) > 0 && !o.strict {
		list = append(list, "Suspicions can be wrong, so they change the exit code only with --strict.")
	}
	return list
}

func (c *liveCluster) printReplay(w reportWriter, r *runReport) {
	if r.ScriptFile != "" {
		w.line("")
		w.line("These faults probably led to it. They are saved in " + r.ScriptFile + ":")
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
		words = append(words, "--strict")
	}
	if len(o.program) > 0 {
		words = append(words, "--runs", "5", "--")
	}
	for _, word := range o.program {
		words = append(words, script.Word(word))
	}
	return strings.Join(words, " ")
}

func printTally(n *notices, runs []runReport) {
	untouched := 0
	for i := range runs {
		if !runs[i].IsTouched {
			untouched++
		}
	}

	tally := "After " + api.Count(len(runs), "run")
	switch suspect := countSuspect(runs); {
	case len(runs) == 0:
		return
	case runs[len(runs)-1].HasFailed:
		tally += fmt.Sprintf(", the one with seed %d has failed.", runs[len(runs)-1].Seed)
	case suspect > 0:
		tally += fmt.Sprintf(", none has failed, but %d raised suspicions.", suspect)
	case untouched == len(runs):
		tally += ", no fault has touched any request, so nothing has been tested."
	default:
		tally += ", none has failed or raised a suspicion."
	}
	n.add("\n" + tally)
}
