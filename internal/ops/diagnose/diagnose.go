// Package diagnose finds the likely causes of an etcd cluster's trouble in its logs, etcdctl output, metrics and flags.
//
// Each row of [Rules] describes one observation and gives points to the causes that can produce it. A rule counts once,
// however many lines match, because etcd samples its log and repeats itself. The causes with points are ranked and
// explained from [Causes]. Most rules match a log message. The others look at the whole input: the sequence of events
// in timeline.go, or the tables and metrics. Warnings that match no rule are explained by package messages.
//
// To add a cause:
//
//  1. Add a row to causes.go, and a row to one of the rules_*.go for each piece of evidence, with its source.
//  2. If it is the underlying cause of another one, list it in roots in rank.go.
//  3. Add a script that reproduces it to scenarios.go, or the reason why it has none.
//  4. Say how it is drawn in web/internal/ui/diagnose/sketch/sketch.go.
//
// A special case that needs only its own wording or fix, such as an expired certificate, is a row in forms.go. A new
// API error is a rule, or a row in messages/api.go.
//
// Reading order: diagnose.go, rules.go and its tables, causes.go, match.go, routine.go, rank.go, forms.go, advice.go,
// members.go, timeline.go, then the files that implement rules (context.go, peers.go, process.go, latency.go,
// status.go), those with one topic's rules and forms (limits.go, joins.go, cross.go, divergence.go, flags.go,
// proxy.go, leases.go), explain.go, repairs.go, recovery.go, scenarios.go, reproduce.go and words.go.
package diagnose

import (
	"io"
	"slices"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// Analysis collects evidence from any number of files. It keeps a bounded amount, however long they are.
type Analysis struct {
	in       input.Reader
	matcher  *matcher
	hits     []hit // one for each rule
	roster   roster
	timeline timeline
	latency  latency
	repairs  repairs
	config   configuration
	sizes    database // as last logged

	exit         exit
	distribution distribution
	owner        owner
	dials        dials // of clients
	peerDials    dials // of members

	aboutEtcd bool // some line so far has been
	ordinary  int  // lines in which a member reports nothing wrong
	raftLines int
	remarks   []Remark
	unruled   int // warnings and errors that match no rule and are not harmless
	unknown   int // those of them that have no meaning either
}

// New returns an analysis that has read nothing.
func New() *Analysis {
	a := &Analysis{matcher: matchers(), hits: make([]hit, len(Rules))}
	for i := range Rules {
		a.hits[i].id = Rules[i].ID
	}
	a.in.OnEntry, a.in.OnFrame, a.in.OnBlock = a.entry, a.exit.observeFrame, a.block
	return a
}

// block takes in a run of lines that are nothing else, and reports whether they are about etcd's flags.
func (a *Analysis) block(text string, first input.Line) bool {
	isUsage := a.usageBlock(text, first)
	return a.config.block(text, first) || isUsage
}

// Read reads a file. Its name labels quoted lines, and is never evidence.
func (a *Analysis) Read(name string, file io.Reader) error {
	a.roster.nextFile()
	a.owner.lines = 0
	return a.in.Read(name, file)
}

// Verdict sums up a report.
type Verdict string

// The verdicts.
const (
	Found        Verdict = "found"
	Undecided    Verdict = "undecided"      // the evidence fits the first causes about equally
	NothingWrong Verdict = "nothing-wrong"  // the input shows a working cluster, and no trouble
	Inconclusive Verdict = "inconclusive"   // it shows neither a fault nor a working cluster
	Unexplained  Verdict = "unexplained"    // it has warnings or errors that point to no cause
	Unrecognized Verdict = "not-understood" // no line of the input was recognized
)

// Report is the result of an analysis.
type Report struct {
	Verdict      Verdict
	Findings     []Finding  // best first, but current faults before those that are over
	Notes        []Evidence // observations that support none of the findings
	Counts       input.Counts
	Unknown      []input.Line          // the first lines that were not understood
	Remarks      []Remark              // on the warnings and errors that match no rule, the worst first
	Unruled      int                   // how many of those lines are not harmless
	Health       []input.Line          // that show a working cluster
	Distribution *runbook.Distribution // nil if the input shows none
	Cluster      Cluster
	Kubernetes   bool // the input shows that this etcd holds a Kubernetes cluster's data
	NeedsLogin   bool // it shows that authentication is on

	application bool            // it shows that the data is another program's
	answered    map[string]bool // the checks whose output the input has
	quorumLost  bool
	hasPeers    bool // although the size may be unknown
	statuses    int  // rows of endpoint status
	unknown     int  // lines whose format is known, but not their message
}

// Finding is a cause that the evidence supports.
type Finding struct {
	Cause    *Cause
	Score    int
	Likely   bool      // the evidence is strong, and fits no other cause as well
	Tied     bool      // it is one of the causes between which the evidence cannot decide
	Thin     bool      // it rests only on messages that many causes produce
	Members  []string  // the affected members, by name if that is known
	Recovery *Recovery // nil unless the fault seems to be over
	Advice   Advice
	Evidence []Evidence
	Against  []Evidence
}

// Evidence is what one rule has found.
type Evidence struct {
	Rule    *Rule
	Detail  msg.Text // its numbers
	Members []string
	Lines   []input.Line

	Worst int64 // the longest duration that was measured, in µs, or 0
	Space Space

	hint     bool // it is too weak or too rare to establish a cause
	vague    bool // in this input it has an innocent reading too, so it cannot make a cause likely
	standing standing
}

// Space is the sizes of a database in bytes. Those that are not known are 0.
type Space struct{ Size, InUse, Quota int64 }

// Report ranks the causes. Call it once, after the last file.
func (a *Analysis) Report() *Report {
	a.roster.complete(&a.in, a.config.flags["initial-cluster"])
	a.timeline.replay(&a.roster, a.in.Statuses)
	a.distribution.lines, a.owner.lines = 0, 0
	for _, command := range a.in.Commands {
		a.distribution.observe(command)
		a.owner.observe(command)
	}
	evidence := a.evidence()
	r := &Report{Counts: a.in.Counts, Unknown: a.in.Unknown, Remarks: a.remarks, Unruled: a.unruled, Health: a.health(),
		Cluster: a.cluster(), Distribution: a.distribution.found, statuses: len(a.in.Statuses), unknown: a.unknown}
	r.Kubernetes = a.owner.kubernetes || isKubernetes(r.Distribution)
	r.application = a.owner.application && !r.Kubernetes
	r.NeedsLogin = slices.ContainsFunc(a.hit("auth").lines, showsAuthIsOn)

	// Starting a member again is no answer to a fatal error, so an unexplained one is the result.
	crashed := a.exit.line.Text != "" && !a.exit.explained
	answering, _ := a.leadership()
	r.rank(evidence, func(id CauseID) bool {
		return id == MemberDown && crashed || id == EtcdUnreachable && (crashed || answering.Lines != nil && r.Health == nil)
	})
	if crashed && len(r.Findings) > 0 && r.Findings[0].Thin {
		r.Findings, r.Notes = nil, nil
		r.rank(evidence, func(CauseID) bool { return true })
	}
	a.markRecoveries(r, evidence)
	r.quorumLost = weigh(QuorumLost, evidence).solid > strong+2 && !r.isOver(QuorumLost)
	r.hasPeers = a.roster.size() > 1 || len(a.timeline.events) > 0 && a.hit("peer-connection").count > 0 ||
		a.hit("bootstrapped").count+a.hit("log-lost").count+a.hit("alert-down").count > 0
	if r.hasPeers && r.Cluster.Size == 1 { // kubeadm gives its first member only its own name.
		r.Cluster.Size, r.Cluster.Peers = 0, nil
	}
	r.answered = a.answered(evidence)
	for i := range r.Findings {
		r.Findings[i].specialize()
		r.Findings[i].Advice = r.advise(&r.Findings[i])
	}
	switch c := r.Counts; {
	case len(r.Findings) > 0:
	case c.Unknown == c.Total():
		r.Verdict = Unrecognized
	case crashed || slices.ContainsFunc(r.Remarks, func(remark Remark) bool { return !remark.IsHarmless() }):
		r.Verdict = Unexplained
	case r.Health != nil && 2*c.Unknown <= c.Total() &&
		!slices.ContainsFunc(r.Notes, func(e Evidence) bool { return e.standing == stray }):
		r.Verdict = NothingWrong
	default:
		r.Verdict = Inconclusive
	}
	return r
}
