package why

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
)

// ofRaft says why a member's Raft did something.
func (e *event) ofRaft() say.Sentence {
	if e.Member.Kind != etcd.RaftEvent {
		return say.Sentence{}
	}
	return e.ofElection(&e.Member.Raft).Or(e.ofLog(&e.Member.Raft))
}

func (e *event) ofElection(x *raft.Event) say.Sentence {
	switch x.Kind {
	case raft.ElectionTimedOut:
		return say.That(e.happened,
			"Each heartbeat resets the election timeout. If it expires, the follower assumes that the leader has failed.")
	case raft.BecameCandidate:
		return say.That(e.happened, "A candidate starts a new term, in which every member gets a new vote.")
	case raft.VoteGranted, raft.VoteRefused:
		return e.ofVote(x)
	case raft.BecameLeader:
		return say.That(e.happened, "No other member can win a quorum in this term. The new leader's log is at least as "+
			"up to date as that of each member that voted for it.")
	case raft.SteppedDown:
		return e.ofSteppingDown(x)
	case raft.LeaderFound, raft.BecameFollower:
		return say.That(e.happened, "Each heartbeat names the leader and its term.")
	case raft.HandedOver:
		return say.That(e.happened,
			"The new leader has every entry and does not wait for an election timeout, so the handover is quick.")
	}
	return say.Sentence{}
}

func (e *event) ofSteppingDown(x *raft.Event) say.Sentence {
	because := func(why raft.Why) claim.Claim {
		return claim.All{e.happened, recordHas(e.Record, field("Member.Raft.Why", why))}
	}
	switch x.Why {
	case raft.WhyHigherTerm:
		return say.That(because(raft.WhyHigherTerm), "A leader steps down when it learns of a later term.")
	case raft.WhyQuorumSilent:
		return say.That(because(raft.WhyQuorumSilent),
			"A leader steps down when it loses contact with a quorum or learns of a later term.")
	}
	return say.Sentence{}
}

func (e *event) ofVote(x *raft.Event) say.Sentence {
	h := e.Where
	isAhead := claim.AheadOf{Member: h, LastIndex: x.Index, LastTerm: x.LogTerm}
	isPre := recordHas(e.Record, field("Member.Raft.Pre", true))
	switch {
	case x.Kind == raft.VoteRefused && x.Why == raft.WhyLogBehind:
		return say.That(e.during(isAhead),
			"The candidate's log is less up to date than its own, so the candidate might be missing committed entries.")
	case x.Kind == raft.VoteRefused:
		return say.Sentence{}
	case !x.Pre:
		mayVote := claim.Any{claim.Is(h, claim.Vote, say.HostOf(x.Peer)), claim.AtLeast(h, claim.Term, x.Term+1)}
		wasFree := claim.Any{claim.Is(h, claim.Vote, 0), claim.Is(h, claim.Vote, say.HostOf(x.Peer)),
			claim.AtMost(h, claim.Term, x.Term-1)}
		// A full disk crashes the member before its vote can be seen.
		crashed := claim.All{e.leaving(claim.Lacks(h, claim.Up)), claim.Past{Turn: e.Turn - 1, Claim: wasFree}}
		voted := claim.Any{e.leaving(mayVote), crashed}
		return say.That(claim.All{e.during(not(isAhead)), voted}, "It has not voted for anyone else in this "+
			"term, and the candidate's log is at least as up to date as its own. Logs are compared by last term first, "+
			"then by last index.")
	case !e.w.Uses(rule.CheckQuorum) || status.Lapsed(e.w, rule.CheckQuorum) != rule.None:
		return say.That(claim.All{isPre, e.during(not(isAhead))},
			"The candidate's log is at least as up to date as its own. A pre-vote does not use up its vote.")
	}
	return say.That(claim.All{isPre, e.during(not(isAhead)), e.during(claim.Lacks(h, claim.WhyHasLeader))},
		"It has not heard from a leader recently, and the candidate's log is at least as up to date as its own. A "+
			"pre-vote does not use up its vote.")
}

func (e *event) ofLog(x *raft.Event) say.Sentence {
	switch x.Kind {
	case raft.ProposalForwarded:
		return say.That(e.happened, "The leader orders all writes, so every member applies them in the same order.")
	case raft.ProposalAppended:
		return say.That(e.happened,
			"The leader sends the entry while it writes it to its own disk. Any quorum of disks is enough.")
	case raft.Appended:
		return say.That(e.happened,
			"It acknowledges entries only after they are on its disk, so that they survive a crash.")
	case raft.Truncated:
		if e.w.Observer().Lost() {
			return say.Sentence{}
		}
		uncommitted := claim.Past{Turn: e.Turn - 1, Claim: not(claim.WhyCommitted{Member: e.Where, Index: x.Index})}
		return say.That(claim.All{e.happened, uncommitted},
			"An earlier leader wrote these entries but never committed them, so no client was told they succeeded.")
	case raft.AppendRefused:
		return say.That(e.happened, "A member only accepts entries that follow one it already has. That keeps logs free "+
			"of gaps, and identical up to any entry they share.")
	case raft.BackedUp:
		return say.That(e.happened,
			"The leader has to guess how long a follower's log is. A rejection tells it where to try next.")
	case raft.EntriesCommitted:
		return say.That(e.happened,
			"Any two quorums share a member, so every future leader needs the vote of a member that has this entry.")
	case raft.SnapshotSent:
		return say.That(e.leaving(claim.AtLeast(e.Where, claim.FirstIndex, 2)), "The leader has already discarded the "+
			"entries that this member needs, so it sends a snapshot of the data instead.")
	}
	return say.Sentence{}
}
