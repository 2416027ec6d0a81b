package topic

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// durable is the claim that a reply means that the write is on disk.
var durable = claim.Always{rule.PersistBeforeReply}

// NotDurable takes the place of a sentence about disks, in a run where replies have not always waited for them.
func NotDurable() say.Sentence {
	return say.That(claim.Not{Claim: durable},
		"With persist-before-reply off, a reply does not mean that a quorum has the write on disk.")
}

// NothingWritten is for a run in which no write has succeeded, and that has no API server.
func NothingWritten() say.Line {
	return say.That(claim.All{claim.WritesEnded{Failed: -1}, claim.Is(0, claim.APIServers, 0)},
		"Nothing has been written yet.").Plain()
}

// Write is the timing of one write. Like the story's, its times count from when the client was asked to send it.
type Write struct {
	Request   Request
	Connected sim.Time // when it had a connection
	Committed sim.Time // 0 if that is not known
	Took      sim.Time // so far, if it is still waiting
}

func (w *Write) reached(milestone claim.Milestone, after sim.Time) claim.Claim {
	return claim.Reached{Request: w.Request.ID, Milestone: milestone, After: after}
}

func (w *Write) took(outcome client.Outcome) claim.Claim {
	return claim.Answered{Request: w.Request.ID, Outcome: outcome, Took: w.Took}
}

// Waiting is for a write without an outcome.
func (w *Write) Waiting(isDurable bool) say.Line {
	waits := claim.All{claim.Asked{Request: w.Request.ID, Client: w.Request.Client},
		claim.Answered{Request: w.Request.ID, Outcome: client.Waiting}, w.reached(claim.ThisMoment, w.Took)}
	line := say.That(waits, "%s has been waiting for %s.", w.Request.Client, say.Span(w.Took)).Plain()
	if !isDurable {
		return line.With(NotDurable())
	}
	return line.With(say.That(claim.All{waits, durable}, "It gets its reply after a majority has the write on disk."))
}

// Failure is for a write that has ended with an error.
func (w *Write) Failure() say.Line {
	if w.Request.Outcome == client.Indeterminate {
		return say.That(w.took(client.Indeterminate),
			"After %s, the client got an error, and cannot tell whether the write was saved.", say.Span(w.Took)).Bad().
			With(w.Request.QuotedError())
	}
	return say.That(w.took(client.Failed), "The write failed after %s.", say.Span(w.Took)).Bad().
		With(w.Request.QuotedError())
}

// Success is for a write that has been acknowledged.
func (w *Write) Success() say.Line {
	if w.Committed == 0 {
		return say.That(w.took(client.Acknowledged), "The client had its reply after %s.", say.Span(w.Took)).
			And(w.connecting()).Plain()
	}
	return say.That(claim.All{w.took(client.Acknowledged), w.reached(claim.WasCommitted, w.Committed)},
		"This write was committed after %s, and the client had its reply after %s.", say.Span(w.Committed),
		say.Span(w.Took)).And(w.connecting()).Plain()
}

// HeldUp is Success for a write that the followers had on disk before the leader was done with its own fsync.
func (w *Write) HeldUp() say.Line {
	return say.That(claim.All{w.took(client.Acknowledged), w.reached(claim.WasCommitted, w.Committed)},
		"A quorum had this write after %s, but the reply took %s.", say.Span(w.Committed), say.Span(w.Took)).
		And(w.connecting()).Plain().
		With(say.That(claim.SyncOutlastedCommit{Request: w.Request.ID},
			"The leader can't act on a commit until its own fsync ends."))
}

// connecting accounts for the difference from the waterfall, which starts once there is a connection.
func (w *Write) connecting() say.Sentence {
	if w.Connected < sim.Millisecond {
		return say.Sentence{}
	}
	return say.That(w.reached(claim.LeftClient, w.Connected), "That includes %s to connect.", say.Span(w.Connected))
}

// ReplyRule says what a member waits for before it answers a write that was sent to it.
func ReplyRule(request uint64, member sim.Host, isDurable bool) say.Line {
	if !isDurable {
		return NotDurable().Plain()
	}
	return say.That(claim.All{durable, claim.SentTo{Request: request, Member: member}},
		"Once a quorum has this write on disk, %s can apply it and reply.", member).Plain()
}

// Period is the time after From, up to and including To.
type Period struct{ From, To sim.Time }

// Percentiles gives the latency of the writes that succeeded in a period.
func (p Period) Percentiles(p50, p99 sim.Time) say.Sentence {
	measured := claim.All{claim.Percentile{From: p.From, To: p.To, Percent: 50, Took: p50},
		claim.Percentile{From: p.From, To: p.To, Percent: 99, Took: p99}}
	return say.That(measured, "For recent writes, p50 is %s and p99 is %s.", say.Span(p50), say.Span(p99))
}

// SlowMember gives the median latency of the writes that were sent to one member.
func (p Period) SlowMember(member sim.Host, median sim.Time) say.Sentence {
	measured := claim.Percentile{From: p.From, To: p.To, Via: member, Percent: 50, Took: median}
	return say.That(measured, "Writes sent to %s take %s.", member, say.Span(median)).
		And(say.That(measured, "A member replies only once it has applied the write itself."))
}

// Throughput counts the writes that succeeded in the second before now.
func Throughput(now sim.Time, succeeded int) say.Sentence {
	return say.That(claim.WritesEnded{After: now - sim.Second, Failed: -1, Succeeded: succeeded},
		"%s completed in the last second.", say.Count(succeeded))
}

// Failures counts the writes that ended in the second before now, of which several had an error.
func Failures(now sim.Time, failed, succeeded int) say.Line {
	return say.That(claim.WritesEnded{After: now - sim.Second, Failed: failed, Succeeded: succeeded},
		"In the last second, %s writes failed or timed out, and %s succeeded.", say.Count(failed), say.Count(succeeded)).
		Bad()
}
