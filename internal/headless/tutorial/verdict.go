package tutorial

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/compare"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Judging a result by what its step expects. Nothing in this file changes either.

// Status is how a command has turned out so far. The values appear in the JSON of `etcdscope check`.
type Status string

// The statuses.
const (
	Working      Status = "working" // the session is waiting for it
	Running      Status = "running" // it goes on in the background, as a watch or a server does
	Ran          Status = "ran"     // it succeeded, or failed as the page says that it does
	Differs      Status = "differs" // it printed something other than the page shows
	Failed       Status = "failed"
	NotSimulated Status = "not-simulated"
	Skipped      Status = "skipped" // it is not needed here, or lacks a value
	Stopped      Status = "stopped"
)

// Verdict is what a result amounts to.
type Verdict struct {
	Status Status
	// Why is the reason for the status, unless the command's own output says it.
	Why msg.Text
	// Unproven is set if the status is NotSimulated although the command has run without a fault.
	Unproven bool
	// Doubtful is set if an earlier command was not simulated, so that a real cluster may answer differently.
	Doubtful bool
	Remarks  []plan.Remark
}

// Doubt is the warning for a Verdict that is Doubtful.
func Doubt() msg.Text {
	return msg.New("An earlier command was not simulated, so a real cluster may answer differently")
}

// Verdict judges a command while the reader is still following the page.
func (r *Result) Verdict() Verdict { return r.complete(r.outcome()) }

// FinalVerdict is for a page that has been run to its end, when a watch has printed all that it is going to.
func (r *Result) FinalVerdict() Verdict {
	v := r.outcome()
	// A watch that the reader would have stopped by now is canceled when a later block takes the quorum away.
	wasCanceled := r.outlivedBlock && strings.Contains(r.Printed(), "canceled (etcdserver: no leader)")
	if v.Status == Running || v.Status == Stopped || v.Status == Failed && wasCanceled {
		v = r.outcomeWhileRunning()
	}
	return r.complete(v)
}

// complete adds what does not depend on how the command has ended.
func (r *Result) complete(v Verdict) Verdict {
	if v.Status == Ran && !r.Step.Unproven.IsZero() {
		v.Status, v.Why, v.Unproven = NotSimulated, r.Step.Unproven, true
	}
	if v.Status == Ran && r.Exit == 0 {
		v.Remarks = append(v.Remarks, r.doubtsAboutFailures()...)
	}
	v.Doubtful = r.doubtful && v.Status != NotSimulated && v.Status != Skipped

	var remarks []plan.Remark
	for _, replaced := range r.Replacements {
		remarks = append(remarks, replaced.Remark())
	}
	v.Remarks = slices.Concat(remarks, r.Step.Remarks, r.remarks, v.Remarks)
	if r.Exit == 0 && v.Status != Failed && !r.IsServer() { // A note that would apply to every command is made once.
		v.Remarks = slices.DeleteFunc(v.Remarks, func(remark plan.Remark) bool {
			return slices.Contains(r.repeated, remark.Text.String())
		})
	}
	concernsLease := strings.Contains(r.Text, r.expiredLease) || r.Output == nil
	if r.expiredLease != "" && concernsLease && (v.Status == Failed || v.Status == Differs) {
		v.Remarks = append(v.Remarks, plan.Remark{Kind: plan.Note, Text: msg.New("Lease %s has expired, along with its "+
			"keys, because time passes here as on a real cluster. Run its block again", r.expiredLease)})
	}
	return v
}

func (r *Result) outcome() Verdict {
	if r.state != Ran {
		return Verdict{Status: r.state, Why: r.why}
	}
	problem := r.problem()
	switch {
	case slices.ContainsFunc(r.Output, waitsForDatabase):
		return Verdict{Status: Failed, Why: msg.New("This would wait forever, because etcd is using the data directory")}
	case slices.ContainsFunc(r.Output, isRefusal):
		return Verdict{Status: NotSimulated}
	case slices.ContainsFunc(r.linesOf(true), innerRefusal().MatchString) && !r.misspellsTool():
		return Verdict{Status: NotSimulated}
	case r.mergesHosts():
		return Verdict{Status: NotSimulated,
			Why: msg.New("Several hosts were taken for the same machine. Call them n1, n2 and n3")}
	case problem.IsZero() && r.foundNothing():
		v := r.compared(false)
		v.Remarks = []plan.Remark{{Kind: plan.Note, Text: msg.New("grep found no match")}}
		return v
	case problem.IsZero() && r.skippedRest():
		v := r.compared(false)
		v.Remarks = []plan.Remark{{Kind: plan.Guess,
			Text: msg.New("It ended with exit code 1, which was taken for its grep finding no match")}}
		return v
	case r.Exit != 0 || !problem.IsZero():
		return r.outcomeOfFailure(problem)
	case r.serverDied && !plan.ShowsError(r.Step.Shown) && r.Step.Unproven.IsZero(): // It has the page's configuration.
		return Verdict{Status: Failed, Why: msg.New("etcd exited right after it was started. To see why, run: " +
			"journalctl -u etcd")}
	case r.Step.Failure == plan.Required, r.showsExit():
		return Verdict{Status: Failed, Why: msg.New("It succeeded, although the page says that it fails")}
	}
	return r.compared(false)
}

var (
	// misuse matches the errors that nothing but a command's own text can cause.
	misuse = lazy.Regexp(`flag provided but not defined|unknown (?:flag|command|shorthand)|invalid value`)
	// absence matches those that a command which was not simulated could have prevented, by making or starting something.
	absence = lazy.Regexp(`(?i)no such|not ?found|not exist|not loaded|cannot access|not running|refused|` +
		`deadline exceeded|unhealthy|unable to`)
	// lacksArgument matches those that come of a variable which such a command would have set.
	lacksArgument = lazy.Regexp(`(?i)is empty|is required|requires|needs|expects|bad .* arg`)
)

func (r *Result) outcomeOfFailure(problem msg.Text) Verdict {
	shown, isMisuse := r.Step.Shown, misuse().MatchString(r.Printed()+problem.String())
	switch {
	case r.isShownToFail():
		return r.compared(false)
	case shown == nil && r.Step.Failure == plan.Required && !isMisuse:
		return Verdict{Status: Ran, Remarks: []plan.Remark{{Kind: plan.Note,
			Text: msg.New("It failed, as the page says, with: %v", r.Reason(Verdict{}))}}}
	case shown == nil && r.Step.Failure == plan.Possible && !isMisuse:
		return Verdict{Status: Ran, Remarks: []plan.Remark{{Kind: plan.Guess, Rule: "failure",
			Text: msg.New("A comment next to this speaks of an error, so its failure was accepted")}}}
	case plan.ShowsError(shown):
		return Verdict{Status: Differs}
	case r.afterGap && !isMisuse && r.lacksSomething(problem):
		return Verdict{Status: NotSimulated, Why: msg.New("It probably depends on an earlier command that was not simulated")}
	case r.Exit == 0, r.linesOf(true) == nil: // Its own output does not say why.
		return Verdict{Status: Failed, Why: problem}
	}
	return Verdict{Status: Failed}
}

func (r *Result) lacksSomething(problem msg.Text) bool {
	printed := r.Printed() + problem.String()
	return absence().MatchString(printed) || r.Step.Syntax.Variables() != nil && lacksArgument().MatchString(printed)
}

// isShownToFail reports whether the page has the command's error.
func (r *Result) isShownToFail() bool {
	if r.showsExit() {
		return true
	}
	errors := r.linesOf(true)
	if errors == nil { // They may have been sent to standard output.
		return plan.ShowsError(r.Step.Shown) || r.Exit == 0 && r.Step.Shown != nil
	}
	shown := slices.Concat(r.Step.Shown, r.Step.Shared)
	return slices.ContainsFunc(errors, func(line string) bool { return compare.Shows(shown, line, r.context) })
}

func (r *Result) showsExit() bool {
	return slices.ContainsFunc(r.Step.Shown, exitCode().MatchString)
}

var exitCode = lazy.Regexp(`^exit [1-9]\d*\s*$`)

func isGrep(c codeblock.Call) bool { return c.Is("grep") || c.Is("egrep") }

// foundNothing reports whether a command has ended with 1 only because its grep had no match. That is an answer, unless
// the exit code is what the command is for, as with grep -q or under set -e.
func (r *Result) foundNothing() bool {
	calls := r.Step.Calls
	if r.Exit != 1 || len(r.Output) > 0 || len(calls) == 0 || r.errexit {
		return false
	}
	isPipeline := !slices.ContainsFunc(calls[:len(calls)-1], func(c codeblock.Call) bool {
		return c.Silenced || !c.Piped && !c.Substituted
	})
	last := calls[len(calls)-1]
	isQuiet := slices.ContainsFunc(last.Words, func(w codeblock.Word) bool { return quietFlag().MatchString(w.Text) })
	return isPipeline && isGrep(last) && !isQuiet
}

var quietFlag = lazy.Regexp(`^(?:-[A-Za-z]*q[A-Za-z]*|--quiet)$`)

// skippedRest reports whether a grep has kept the rest of its line from running, as in: grep -q NOSPACE && disarm.
func (r *Result) skippedRest() bool {
	calls := r.Step.Calls
	if r.Exit != 1 || len(r.Output) > 0 || len(calls) == 0 {
		return false
	}
	guards := func(c codeblock.Call) bool { return isGrep(c) && !c.Piped && !c.Substituted }
	isSilenced := slices.ContainsFunc(calls, func(c codeblock.Call) bool { return c.Silenced })
	return slices.ContainsFunc(calls[:len(calls)-1], guards) && !isSilenced
}

// mergesHosts reports whether ssh has taken several hosts for the same machine.
func (r *Result) mergesHosts() bool {
	var machines []string
	for _, remark := range r.remarks {
		text := remark.Text
		if !isPairedHost(remark) {
			continue
		}
		machine := fmt.Sprint(text.Args[0])
		if slices.Contains(machines, machine) {
			return true
		}
		machines = append(machines, machine)
	}
	return false
}

// outcomeWhileRunning judges a command that has not ended by itself.
func (r *Result) outcomeWhileRunning() Verdict {
	switch {
	case r.IsServer() && r.showsExit():
		return Verdict{Status: Differs}
	case r.IsServer():
		return Verdict{Status: Ran}
	case !r.Step.Endless && r.state == Running:
		return Verdict{Status: Failed, Why: unfinished(r.Step.Patience)}
	case r.unanswered && r.linesOf(false) == nil:
		return Verdict{Status: Failed, Why: msg.New("etcd never answered this")}
	case !r.problem().IsZero() && !r.outlivedBlock && !r.isShownToFail():
		return Verdict{Status: Failed, Why: r.problem()}
	}
	v := r.compared(true)
	if r.Step.Queued && r.state == Running {
		v.Remarks = append(v.Remarks, plan.Remark{Kind: plan.Guess, Rule: "duration",
			Text: msg.New("This was still waiting for the lock at the end of the page, so its command never ran")})
	}
	return v
}

// isRefusal reports whether the simulator is speaking, and not the program.
func isRefusal(p compare.Piece) bool {
	return p.Stderr && strings.Contains("\n"+p.Text, "\netcdscope: ")
}

// innerRefusal is how the shell refuses a script that it has read only while running, as for ssh with a variable.
var innerRefusal = lazy.Regexp(`^\w+: line \d+, column \d+: (?:Unknown command|.* is not simulated)`)

func (r *Result) misspellsTool() bool {
	return slices.ContainsFunc(r.Step.Calls, func(c codeblock.Call) bool { return codeblock.IsMisspelled(c.Program()) })
}

func waitsForDatabase(p compare.Piece) bool {
	return isRefusal(p) && strings.Contains(p.Text, "waiting for the database lock")
}

// Reason returns why a command did not succeed: the verdict's reason, or else the program's error.
func (r *Result) Reason(v Verdict) msg.Text {
	if !v.Why.IsZero() {
		return v.Why
	}
	reason := ""
	for _, p := range r.Streams() {
		for line := range strings.Lines(p.Text) {
			isFinal := strings.HasPrefix(reason, "Error") || strings.HasPrefix(reason, "etcdscope: ")
			if p.Stderr && !isFinal && strings.TrimSpace(line) != "" {
				reason = strings.TrimSpace(line)
			}
		}
	}
	if reason != "" {
		return msg.Raw(strings.TrimPrefix(reason, "etcdscope: "))
	}
	return msg.New("exit code %d", r.Exit)
}

// Corrections returns the mistakes in the page's text that would trip a reader.
func (v Verdict) Corrections() (list []msg.Text) {
	for _, remark := range v.Remarks {
		if remark.Kind == plan.Correction {
			list = append(list, remark.Text)
		}
	}
	return list
}
