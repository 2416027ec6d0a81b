package story

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// inRaft claims that every part of the beat is a Raft event of its kind, with its peer and its term.
func (b *Beat) inRaft() claim.Claim {
	return b.each(func(p *part) claim.Claim { return p.recorded(p.Member.Raft.Kind, int64(p.Member.Raft.Term)) })
}

func (b *Beat) electionLine(w *world.World) say.Line {
	p, names, happened := b.last(), b.subjects(), b.inRaft()
	e := &p.Member.Raft
	n, peer := names.Len(), peerOf(e)
	switch b.topic.kind {
	case campaigned:
		return b.campaignLine()
	case voted:
		return b.voteLine()
	case votedTwice:
		earlier := claim.Recorded{Seq: b.topic.number, Kind: raft.VoteGranted, Hosts: say.Hosts(0).With(p.Where).
			With(b.topic.other).All(), Numbers: []int64{int64(e.Term)}}
		return say.That(happened, "%v votes again in term %d, for %v", p.Where, e.Term, peer).Bad().
			With(say.That(earlier, "It has forgotten its vote for %v.", b.topic.other))
	case ignored:
		return say.Plural(happened, n, "%v ignores %v's request for votes", "%v ignore %v's request for votes", names, peer).
			Plain().With(b.whyIgnore())
	case outdated:
		isOver := b.each(func(p *part) claim.Claim { return p.leaves(claim.AtLeast(p.Where, claim.Term, e.Term+1)) })
		return say.Plural(happened, n, "%v ignores %v", "%v ignore %v", names, peer).Plain().
			With(say.That(claim.All{happened, isOver}, "The message is from term %d, which is over.", e.Term))
	case elected:
		return electedLine(w, p)
	case steppedDown:
		return say.That(p.before(claim.Has(p.Where, claim.Leads)), "%v steps down", p.Where).Plain().With(p.whyStepsDown())
	case handingOver:
		return say.That(happened, "%v starts to hand over leadership to %v", p.Where, peer).Plain()
	case handoverFailed:
		return say.That(happened, "The handover to %v times out", peer).Bad()
	}
	follows := b.each(func(p *part) claim.Claim {
		return p.leaves(claim.Is(p.Where, claim.Follows, peer), claim.Is(p.Where, claim.Term, e.Term))
	})
	return say.Plural(follows, n, "%v follows %v in term %d", "%v follow %v in term %d", names, peer, e.Term).Plain()
}

func (b *Beat) whyIgnore() say.Sentence {
	p := b.last()
	if p.Member.Raft.From == raft.Leader {
		return say.That(p.leaves(claim.Has(p.Where, claim.Leads)), "It is the leader itself.")
	}
	if held := b.where(func(p *part) bool { return p.isHeldUp(p.Where) }); len(held.parts) > 0 {
		awaits := held.each(func(p *part) claim.Claim { return p.after(claim.Has(p.Where, claim.AwaitsDisk)) })
		return say.Plural(awaits, held.subjects().Len(),
			"%v is waiting for its disk, which stops its election timer, so it has not given up on its last leader.",
			"%v are waiting for their disks, which stops their election timers, so they have not given up on their last "+
				"leader.", held.subjects())
	}
	return say.That(p.leaves(claim.AtLeast(p.Where, claim.Follows, 1), claim.Lacks(p.Where, claim.Leads)),
		"A member does not vote until an election timeout has passed since it last heard from a leader.")
}

func (p *part) isHeldUp(h sim.Host) bool { return sim.Set(p.HeldUp)&h.Bit() != 0 }

// whyTimesOut names a cause that no earlier beat shows: a leader that is running, but is held up by its disk.
func (b *Beat) whyTimesOut() say.Sentence {
	p := b.first()
	if p.Leader == 0 || p.Leader == p.Where || !p.timedOut() || !p.isHeldUp(p.Leader) {
		return say.Sentence{}
	}
	return say.That(p.after(claim.Has(p.Leader, claim.Leads), claim.Has(p.Leader, claim.AwaitsDisk)),
		"The leader, %v, sends no heartbeats while it waits for its disk.", p.Leader)
}

func electedLine(w *world.World, p *part) say.Line {
	e := &p.Member.Raft
	if p.At == 0 { // The run starts with this leader.
		return say.That(p.recorded(e.Kind, int64(e.Term)), "%v leads term %d", p.Where, e.Term).Plain()
	}
	leads := p.after(claim.Has(p.Where, claim.Leads), claim.Is(p.Where, claim.Term, e.Term))
	line := say.That(leads, "%v wins, and leads term %d", p.Where, e.Term).Plain()
	if w.Preset().Textbook { // The paper's leader does not, so the entry needs an explanation.
		return line.With(say.That(leads, "It appends an empty entry first."))
	}
	return line
}

func (p *part) whyStepsDown() say.Sentence {
	e := &p.Member.Raft
	switch e.Why {
	case raft.WhyQuorumSilent:
		return say.That(p.recorded(e.Kind, int64(e.Why)), "It has not heard from a quorum for an election timeout.")
	case raft.WhyHigherTerm:
		return say.That(p.recorded(e.Kind, int64(e.Why)), "It has learned that a later term has begun.")
	}
	return say.Sentence{}
}

func (b *Beat) campaignLine() say.Line {
	candidates := b.only(raft.BecameCandidate)
	if len(candidates.parts) == 0 {
		names, happened := b.subjects(), b.inRaft()
		return say.Plural(happened, names.Len(), "%v times out waiting for a leader", "%v time out waiting for a leader",
			names).Plain().With(b.whyTimesOut().
			Or(say.That(happened, "A member first asks whether it could win, which is called a pre-vote.")))
	}

	names, term := candidates.subjects(), candidates.last().Member.Raft.Term
	n := names.Len()
	stand := candidates.each(func(p *part) claim.Claim {
		return p.leaves(claim.Is(p.Where, claim.Term, term), claim.Is(p.Where, claim.Vote, p.Where))
	})
	line := say.Plural(stand, n, "%v asks for votes", "%v ask for votes", names).Plain()
	// Without a timeout in this beat, it has won a pre-vote earlier, or the leader is handing over.
	if b.where((*part).timedOut).subjects()&names == names {
		line = say.Plural(stand, n, "%v times out and asks for votes", "%v time out and ask for votes", names).Plain()
	}
	votes := say.Plural(stand, n, "It votes for itself in term %d.", "Each votes for itself in term %d.", term)
	return line.With(votes).With(b.whyTimesOut().Or(candidates.failedElections()))
}

// failedElections accounts for the rounds that a list leaves out: see Superseded.
func (b *Beat) failedElections() say.Sentence {
	p := b.last()
	first, last := p.focus.election.term+1, p.Member.Raft.Term-1
	if p.focus.election.term == 0 || last <= first {
		return say.Sentence{}
	}
	return say.That(claim.Past{Turn: p.Turn, Claim: claim.NoWinner{First: first, Last: last}},
		"Nobody has won terms %d to %d.", first, last)
}

// timedOut reports whether a timer, and not a message, has made a member campaign.
func (p *part) timedOut() bool { return p.focus.turn.number == p.Turn && p.focus.turn.received == nil }

// voteLine names the voters of each candidate, and those who refuse.
func (b *Beat) voteLine() say.Line {
	var clauses []say.Sentence
	for _, voters := range b.only(raft.VoteGranted).byRaft(func(e *raft.Event) uint64 { return uint64(e.Peer) }) {
		clauses = append(clauses, voters.grant())
	}

	refusals := b.only(raft.VoteRefused)
	if len(refusals.parts) == 0 {
		return say.Clauses(clauses).Plain()
	}
	e := &b.decisive().Member.Raft
	contested := len(b.byRaft(func(e *raft.Event) uint64 { return uint64(e.Peer) })) > 1
	if contested && e.Why == raft.WhyAlreadyVoted {
		if len(clauses) == 0 {
			taken := refusals.where(func(p *part) bool { return p.Member.Raft.Why == e.Why })
			clauses = append(clauses, say.Plural(taken.haveVoted(), taken.subjects().Len(), "%v has already voted",
				"%v have already voted", taken.subjects()))
		}
		return say.Clauses(clauses).Plain().With(say.That(b.decisive().recorded(e.Kind, int64(e.Why), int64(e.Term)),
			"Each member has one vote in term %d, and refuses other candidates.", e.Term))
	}

	refusals = refusals.where(func(p *part) bool { return p.Member.Raft.Peer == e.Peer })
	names := refusals.subjects()
	refuse := say.Plural(refusals.inRaft(), names.Len(), "%v refuses to vote for %v", "%v refuse to vote for %v", names,
		peerOf(e))
	if e.Pre {
		refuse = say.That(refusals.inRaft(), "%v would not vote for %v", names, peerOf(e))
	}
	clauses = append(clauses, refuse)
	line := say.Clauses(clauses).Plain()
	if p := refusals.first(); !e.Pre && e.Term == p.focus.election.term { // The winner's first entry changes the logs.
		won := claim.Not{Claim: claim.NoWinner{First: e.Term, Last: e.Term}}
		return line.With(say.That(p.after(won), "The election for term %d is already decided.", e.Term))
	}
	for _, alike := range refusals.byRaft(func(e *raft.Event) uint64 { return uint64(e.Why) }) {
		line = line.With(alike.whyRefuse())
	}
	return line
}

// grant words votes for one candidate.
func (b *Beat) grant() say.Sentence {
	names, e := b.subjects(), &b.last().Member.Raft
	if e.Pre {
		return say.That(b.inRaft(), "%v would vote for %v", names, peerOf(e))
	}
	votes := b.each(func(p *part) claim.Claim { return p.leaves(claim.Is(p.Where, claim.Vote, peerOf(e))) })
	return say.Plural(votes, names.Len(), "%v votes for %v", "%v vote for %v", names, peerOf(e))
}

func (b *Beat) haveVoted() claim.Claim {
	return b.each(func(p *part) claim.Claim {
		return p.leaves(claim.AtLeast(p.Where, claim.Vote, 1), claim.Is(p.Where, claim.Term, p.Member.Raft.Term))
	})
}

// whyRefuse words refusals that have the same reason.
func (b *Beat) whyRefuse() say.Sentence {
	names, e := b.subjects(), &b.last().Member.Raft
	switch e.Why {
	case raft.WhyLogBehind:
		ahead := b.each(func(p *part) claim.Claim {
			candidate := &p.Member.Raft
			isAhead := claim.AheadOf{Member: p.Where, LastIndex: candidate.Index, LastTerm: candidate.LogTerm}
			// A member that resumes may append and vote in one turn.
			return claim.All{p.recorded(e.Kind, int64(candidate.Index), int64(candidate.LogTerm)),
				claim.Any{p.before(isAhead), p.after(isAhead)}}
		})
		return say.Plural(ahead, names.Len(), "%v has a more up-to-date log.", "%v have more up-to-date logs.", names)
	case raft.WhyAlreadyVoted:
		return say.Plural(b.haveVoted(), names.Len(), "%v has already voted in term %d.",
			"%v have already voted in term %d.", names,
			e.Term)
	}
	return say.Sentence{}
}
