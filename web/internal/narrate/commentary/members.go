package commentary

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
)

// Crashed is for the instant at which a member has crashed. Led says whether it was the leader until then.
func Crashed(w *world.World, h sim.Host, led bool) Remark {
	down := claim.Lacks(h, claim.Up)
	if !led {
		return Remark{Text: say.That(down, "%v has crashed.", h).And(leftAlone(w))}
	}

	text := say.That(claim.All{down, claim.Past{Turn: w.Turn() - 1, Claim: claim.Has(h, claim.Leads)}},
		"The leader, %v, has crashed.", h)
	if status.Of(w).CannotWrite() {
		text = text.And(say.That(claim.Not{Claim: claim.Writable{}}, "Nothing can be written without a leader."))
	}
	return Remark{Text: text}
}

// leftAlone says what becomes of a leader that has no follower left, if there is one.
func leftAlone(w *world.World) say.Sentence {
	h := status.Of(w).Leader
	if h == 0 || !isAlone(w, h) {
		return say.Sentence{}
	}
	stepsDown := claim.After{Within: 10 * sim.Second, Claim: claim.Lacks(h, claim.Leads)}
	return say.That(claim.All{alone(h), stepsDown}, "A leader needs a majority, so %v will soon step down.", h)
}

// Restarted is for the instant at which some members have been told to start again.
func Restarted(hosts say.Hosts) Remark {
	comeUp := claim.After{Within: 10 * sim.Second,
		Claim: claim.Each(hosts.All(), func(h sim.Host) claim.Claim { return claim.Has(h, claim.Up) })}
	return Remark{Text: say.Plural(comeUp, hosts.Len(), "%v starts again, with the log that it had on disk.",
		"%v start again, with the logs that they had on disk.", hosts)}
}

// Isolated is for the instant at which a partition has cut a member off from the other two.
func Isolated(w *world.World, h sim.Host) Remark {
	others := membersThat(w, func(other sim.Host, _ *etcd.Member) bool { return other != h })
	apart := claim.Each(others.All(), func(other sim.Host) claim.Claim { return claim.Severed(h, other) })
	if Leads(member(w, h)) {
		return Remark{Text: say.That(claim.All{apart, claim.Has(h, claim.Leads)},
			"The network splits. The leader, %v, is cut off from %v, but does not know it yet.", h, others)}
	}
	return Remark{Text: say.That(apart, "The network splits, and %v is cut off from %v.", h, others)}
}

// Healed is for the instant at which a partition has ended.
func Healed() Remark {
	return Remark{Text: say.That(claim.Is(0, claim.BlockedLinks, 0), "The network is back, so the two sides can talk.")}
}

// Campaigning is a member that can win asking for votes. The picture leaves out that it asks twice, with a pre-vote.
func Campaigning(w *world.World) Remark {
	sent := justSent(w, ofType(raft.MsgPreVote))
	if len(sent) == 0 || isAlone(w, sent[0].From) {
		return Remark{}
	}
	h := sent[0].From
	return Remark{say.That(claim.Is(h, claim.Role, raft.PreCandidate),
		"%v has waited too long to hear from a leader, so it asks the others to vote for it.", h), sent}
}

// CampaigningAlone is a member asking for votes that it cannot get, when no other member could get them either.
func CampaigningAlone(w *world.World) Remark {
	sent := justSent(w, ofType(raft.MsgPreVote))
	if len(sent) == 0 || HasMajority(w) {
		return Remark{}
	}
	h := sent[0].From
	return Remark{say.That(claim.All{claim.Is(h, claim.Role, raft.PreCandidate), alone(h)},
		"%v asks for votes, but nobody answers. It needs two, and has only its own.", h), sent}
}

// Voting is a member giving another its vote.
func Voting(w *world.World) Remark {
	sent := justSent(w, ofType(raft.MsgVoteResp))
	if len(sent) == 0 {
		return Remark{}
	}
	voter, candidate := sent[0].From, sent[0].To
	votes := claim.All{claim.Is(voter, claim.Vote, candidate), claim.Is(candidate, claim.Vote, candidate)}
	return Remark{say.That(votes, "%v votes for %v. With the candidate's own vote, that is two of three: a majority.",
		voter, candidate), sent[:1]}
}

// HasMajority reports whether any two members can reach each other.
func HasMajority(w *world.World) bool { return status.Of(w).Connected >= Majority }
