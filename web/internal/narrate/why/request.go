package why

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// OperationTitle names a request, with a label for its outcome.
func OperationTitle(op *client.Operation, outcome string) say.Sentence {
	return say.Quote(story.Answered(op), readings.Asked(op)+": "+outcome)
}

// Outcome says what a client has learned about its request, and what really became of it.
func Outcome(w *world.World, op *client.Operation) say.Sentence {
	ended := claim.Answered{Request: op.Request.ID, Outcome: op.Outcome, Err: op.Err}
	switch op.Outcome {
	case client.Waiting:
		return say.That(ended, "The client is still waiting for a response.")
	case client.Acknowledged:
		return say.That(ended, "The client received: %s.", tr.Of(op.ResultText())).And(safe(w, op))
	}
	return say.That(ended, "The request failed with: %s.", tr.Of(op.ResultText())).And(effect(w, op))
}

// entryInLedger returns what the cluster did with a request, or nil for one that is old or comes from a load.
func entryInLedger(w *world.World, op *client.Operation) *observer.Request {
	requests := w.Observer().Requests()
	i := slices.IndexFunc(requests, func(r observer.Request) bool { return r.Operation.Request.ID == op.Request.ID })
	if i < 0 {
		return nil
	}
	return &requests[i]
}

// effect says what a request that has ended with an error did.
func effect(w *world.World, op *client.Operation) (s say.Sentence) {
	id, known := op.Request.ID, entryInLedger(w, op)
	if op.Reported() == client.Indeterminate {
		s = say.That(claim.Answered{Request: id, Outcome: client.Indeterminate},
			"The client cannot tell whether it took effect, or still will.")
	}
	switch {
	case known != nil && known.Changed:
		return s.And(say.That(claim.WhyApplied{Request: id, Revision: known.Revision},
			"In fact, the write was applied, at revision %d.", known.Revision))
	case known != nil && !known.Applied && op.Outcome != client.Failed && op.Request.Changes():
		return s.And(say.That(claim.Unapplied{Request: id}, "In fact, no member has applied it."))
	case op.Outcome != client.Failed || !op.Request.Changes():
		return s
	case known == nil && op.Err == api.ErrNoSpace:
		return say.That(claim.Answered{Request: id, Outcome: client.Failed, Err: api.ErrNoSpace},
			"That does not prove that it had no effect: the write that exceeds the quota is still applied.")
	}
	return say.That(claim.NoEffect{Request: id}, "It definitely had no effect.")
}

// safe says since when an acknowledged write has been durable, if that is known and still true.
func safe(w *world.World, op *client.Operation) say.Sentence {
	b, isKnown := w.Observer().Monitor().Latency().Breakdown(op.Request.ID, op.Return)
	isLasting := status.Of(w).KeepsEveryWrite()
	if !isKnown || !b.Changes || b.Committed == 0 || !isLasting || spansOutage(w, op) {
		return say.Sentence{}
	}

	decided := claim.WhyDecided{Request: op.Request.ID}
	isSafe := claim.All{claim.PastAt{At: b.Committed, Claim: decided},
		claim.PastAt{At: b.Committed - 1, Claim: not(decided)},
		claim.Always(status.CommitRules)}
	if known := entryInLedger(w, op); known != nil && known.Changed {
		isSafe = append(isSafe, claim.Saved{Request: op.Request.ID, Revision: known.Revision})
	}
	return say.That(isSafe, "The write has been safe since %s, when its leader committed it.", say.Clock(b.Committed))
}

// spansOutage reports whether the cluster was unable to write at some point of an operation. Two leaders may then have
// committed it, and its breakdown has only the second.
func spansOutage(w *world.World, op *client.Operation) bool {
	changes := w.Observer().Timeline().Availability()
	for i := changes.Len() - 1; i >= 0; i-- {
		if change := changes.At(i); change.From <= op.Return {
			return change.From > op.Call || change.Obstacle != observer.NoObstacle
		}
	}
	return false
}

// ClientTitle says what a client is.
func ClientTitle(w *world.World, h sim.Host) say.Sentence {
	if w.Paused(h) {
		return say.That(claim.Has(h, claim.Paused), "%v is paused", h)
	}
	return say.That(claim.Has(h, claim.WhyIsClient), "%v is a client", h)
}

func asked(op *client.Operation) claim.Claim {
	return claim.Asked{Request: op.Request.ID, Client: op.Request.Client, Key: readings.FirstKey(op.Request.Call)}
}

// Waiting says what a client is waiting for, and for how long it will.
func Waiting(op *client.Operation) say.Sentence {
	id := op.Request.ID
	waits := say.That(claim.All{asked(op), claim.Answered{Request: id, Outcome: client.Waiting}},
		"It is waiting for a response to: %s.", readings.Asked(op))

	patience, hasDeadline := op.Patience()
	deadline := claim.WhyDeadline{Client: op.Request.Client, Request: id, After: patience}
	switch {
	case !hasDeadline:
		return waits.And(say.That(claim.WhyDeadline{Client: op.Request.Client, Request: id},
			"It has no deadline, so it waits as long as the connection stays open."))
	case op.Request.Changes():
		return waits.And(say.That(deadline,
			"The request times out after %s. If it does, the outcome of the write is unknown.", say.Span(patience)))
	}
	return waits.And(say.That(deadline, "The request times out after %s.", say.Span(patience)))
}

// Finished says what came of a client's request.
func Finished(w *world.World, op *client.Operation) say.Sentence {
	return say.That(asked(op), "It sent the request: %s.", readings.Asked(op)).And(Outcome(w, op))
}

// Idle is about a client that has done nothing so far.
func Idle(h sim.Host) say.Sentence {
	return say.That(claim.Is(h, claim.WhyRequests, 0), "It has not sent a request yet.")
}
