// Package verdict answers the user's experiment: whether the cluster can write, what became of each of their writes,
// what else was lost, and what would repair it.
//
// A verdict depends only on the world that is shown, so it is the same after a seek, in a figure and in an export. The
// core decides where an experiment begins (see observer.Experiment).
package verdict

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/wire"
)

// maxFindings keeps the verdict short enough to read. Only an experiment with many failures reaches it.
const maxFindings = 8

// Verdict is the few findings that answer the user's experiment.
type Verdict struct {
	Headline say.Line  // whether the cluster can write, and for how long it could not
	Findings []Finding // most important first
	Repair   say.Line  // zero if nothing is wrong, or while the cluster is still reacting

	// IsRoutine is set if the headline only says that all is well, so that the findings matter more.
	IsRoutine bool
}

// Finding is what became of a request, a lease, a lock or a watch.
type Finding struct {
	say.Line
	Record uint64 // that explains it, or 0

	isRequest bool

	// No repair undoes these.
	isDeletion     bool // of a lease, or of a contender's key
	isCancellation bool // of a watch
	isLatest       bool // it is about the latest action, and so comes first
}

// judge makes one verdict.
type judge struct {
	w          *world.World
	now        *status.Status
	experiment observer.Experiment
	ledger     []observer.Request
	since      sim.Time // before which nothing is the user's doing
	leases     topic.Programs
	troubles   []topic.Trouble
}

// Of returns the verdict on the experiment that a world is in. What was asked before an instant is left out, because it
// only set up the run.
func Of(w *world.World, now *status.Status, since sim.Time) *Verdict {
	j := &judge{w: w, now: now, experiment: w.Observer().Experiment(), ledger: requestsOf(w), since: since}
	v := &Verdict{}
	if !now.IsChanging() {
		v.Repair = now.Repair()
	}
	v.Headline, v.IsRoutine = j.headline(v.Repair.IsZero())
	if w.Broken() != nil { // Nothing can be relied on any more.
		return v
	}

	j.leases = topic.ProgramsOf(w, now)
	j.troubles = j.leases.Troubles()
	isAfterFault := j.experiment.Faulted || !v.IsRoutine
	v.Findings = slices.Concat(j.requests(), j.programs(), j.watches(), j.writes(), j.heldUpWatches(), j.losses(),
		j.leaseTroubles(), j.holders(isAfterFault), j.services(), j.frozenLeases(), j.corruption(), j.aftermath(),
		j.backoff(), j.recovery(), j.writeCost(), j.load(v.Repair.IsZero()))
	order.Stable(v.Findings, func(a, b Finding) int { return b.urgency() - a.urgency() })
	v.Findings = v.Findings[:min(len(v.Findings), maxFindings)]
	v.Repair = withLimits(v.Repair, v.Findings)
	return v
}

// withLimits keeps a repair, which is shown below the findings, from reading as if it undid a loss among them.
func withLimits(repair say.Line, findings []Finding) say.Line {
	if repair.IsZero() {
		return repair
	}
	if slices.ContainsFunc(findings, func(f Finding) bool { return f.isDeletion }) {
		repair = repair.With(say.That(claim.Always{}, "That does not bring back a lost lease or lock."))
	}
	if slices.ContainsFunc(findings, func(f Finding) bool { return f.isCancellation }) {
		repair = repair.With(say.That(claim.Always{}, "A canceled watch also has to be started again."))
	}
	return repair
}

func (f *Finding) urgency() int {
	const ofLatest = 3
	urgency := slices.Index([]wire.Tone{wire.Warn, wire.Bad}, f.Tone) + 1
	if f.isLatest {
		return urgency + ofLatest
	}
	return urgency
}

// Lead returns the one line to show where there is no room for more.
func (v *Verdict) Lead() say.Line {
	if len(v.Findings) == 0 {
		return v.Headline
	}
	first := v.Findings[0]
	switch {
	case v.IsRoutine, first.Tone == wire.Bad && v.Headline.Tone != wire.Bad:
		return first.Line
	case first.isRequest:
		return say.Line{Text: v.Headline.Text, Detail: first.Text, Tone: v.Headline.Tone}
	}
	return v.Headline
}

// isInExperiment reports whether something that happened at an instant is part of the verdict.
func (j *judge) isInExperiment(at sim.Time) bool { return at >= max(j.experiment.Began, j.since) }

// requestsOf returns the user's requests. Only its client knows where a waiting one has been sent in the meantime.
func requestsOf(w *world.World) []observer.Request {
	requests := slices.Clone(w.Observer().Requests())
	for i := range requests {
		op := &requests[i].Operation
		if op.Outcome != client.Waiting {
			continue
		}
		caller := slices.IndexFunc(w.Callers(), func(c *client.Client) bool { return c.Host == op.Request.Client })
		open := w.Callers()[caller].Open()
		if k := slices.IndexFunc(open, func(x client.Operation) bool { return x.Request == op.Request }); k >= 0 {
			*op = open[k]
		}
	}
	return requests
}
