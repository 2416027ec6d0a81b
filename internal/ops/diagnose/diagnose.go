// Package diagnose finds the likely causes of an etcd cluster's trouble in its logs, etcdctl output, metrics and flags.
//
// Each row of [Rules] describes one observation and gives points to the causes that can produce it. A rule counts once,
// however many lines match, because etcd samples its log and repeats itself. The causes with enough points are ranked
// and explained from [Causes]. Most rules match a log message. The others look at the whole input: the sequence of
// events in timeline.go, or the tables and metrics.
//
// Reading order: diagnose.go, rules.go, causes.go, match.go, rank.go, members.go, timeline.go, then the files that
// implement rules (peers.go, latency.go, status.go), scenarios.go, reproduce.go and words.go.
package diagnose

import (
	"io"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
)

// Analysis collects evidence from any number of files. It keeps a bounded amount, however long they are.
type Analysis struct {
	in       input.Reader
	matcher  matcher
	hits     []hit // one for each rule
	roster   roster
	timeline timeline
	latency  latency
	config   configuration
	sizes    database // as last logged

	warnings int        // the server's warnings and errors, and its lines that match a rule
	crash    input.Line // the first panic or fatal error that no rule knows
	unruled  int        // warnings and errors that no rule knows
	examples []input.Line
}

// New returns an analysis that has read nothing.
func New() *Analysis {
	a := &Analysis{matcher: newMatcher(), hits: make([]hit, len(Rules))}
	for i := range Rules {
		a.hits[i].id = Rules[i].ID
	}
	a.in.OnEntry, a.in.OnBlock = a.entry, a.config.block
	return a
}

// Read reads a file. Its name labels quoted lines, and is never evidence.
func (a *Analysis) Read(name string, file io.Reader) error {
	a.roster.nextFile()
	return a.in.Read(name, file)
}

// Verdict sums up a report.
type Verdict string

// The verdicts.
const (
	Found        Verdict = "found"
	Undecided    Verdict = "undecided" // the evidence fits the first causes about equally
	NothingWrong Verdict = "nothing-wrong"
	Unexplained  Verdict = "unexplained"    // no rule applies, but there are errors that the rules don't know
	Unrecognized Verdict = "not-understood" // no line of the input was recognized
)

// Report is the result of an analysis.
type Report struct {
	Verdict  Verdict
	Findings []Finding  // best first
	Notes    []Evidence // observations that support none of the findings
	Counts   input.Counts
	Unknown  []input.Line // the first lines that were not understood
	Unruled  int          // warnings and errors in the logs that no rule knows
	Examples []input.Line // the first of those
	Cluster  Cluster

	statuses int // rows of endpoint status
}

// Finding is a cause that the evidence supports.
type Finding struct {
	Cause    *Cause
	Score    int
	Likely   bool     // the evidence is strong, and fits no other cause as well
	Tied     bool     // it is one of the causes between which the evidence cannot decide
	Members  []string // the affected members, by name if that is known
	Evidence []Evidence
	Against  []Evidence
}

// Evidence is what one rule has found.
type Evidence struct {
	Rule    *Rule
	Detail  msg.Text // its numbers
	Members []string
	Lines   []input.Line

	hint bool // it is too weak or too rare to establish a cause
}

// Report ranks the causes. Call it once, after the last file.
func (a *Analysis) Report() *Report {
	a.roster.complete(&a.in, a.config.flags["initial-cluster"])
	a.timeline.replay(&a.roster, a.in.Statuses)
	r := &Report{Counts: a.in.Counts, Unknown: a.in.Unknown, Unruled: a.unruled, Examples: a.examples,
		Cluster: a.cluster(), statuses: len(a.in.Statuses)}
	r.rank(a.evidence(), a.isExcerpt())
	switch c := r.Counts; {
	case len(r.Findings) > 0:
	case c.Unknown == c.Total():
		r.Verdict = Unrecognized
	case a.crash.Text != "" || a.unruled > 0 && a.unruled == c.Total()-c.Unknown:
		r.Verdict = Unexplained
	default:
		r.Verdict = NothingWrong
	}
	return r
}

// isExcerpt reports whether the input is only error messages, or a single warning. Somebody who pastes those wants to
// know what they mean, even if the same line in a whole log would be no cause for concern.
func (a *Analysis) isExcerpt() bool {
	c := &a.in.Counts
	return c.Metrics == 0 && len(a.in.Statuses) == 0 && a.warnings <= 1 && c.Log <= 2*a.warnings && a.healthy() == 0
}
