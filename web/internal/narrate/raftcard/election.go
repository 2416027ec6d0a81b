package raftcard

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// explainLease covers a candidate's request to a member that still has a leader.
func (s *step) explainLease() {
	isRecent := s.compares(before(claim.CardElapsed), "<", before(claim.CardTimeout))
	m := answer(Failed, claim.Any{s.is(before(claim.Follows), 0), claim.Not{Claim: isRecent}})
	leader := say.HostOf(s.before.Lead())
	evidence := say.That(claim.All{s.names(before(claim.Follows), leader), isRecent}, "%s was active recently.", leader)
	if s.before.Role() == raft.Leader {
		evidence = say.That(s.was(raft.Leader), "I am the leader.")
	}
	s.check(m, say.That(m.claim, "Has the leader gone silent?"), evidence)

	stays := claim.All{s.ignores(), s.is(after(claim.Term), int64(s.after.Term()))}
	s.conclude(say.That(stays, "Ignore the request, and stay in term %d.", s.after.Term()))
}

func (s *step) explainVote() {
	refusal := s.event(raft.VoteRefused)
	s.explainUpToDate(refusal != nil && refusal.Why == raft.WhyLogBehind)
	s.explainFreeVote(refusal)

	response := raft.MsgVoteResp
	if s.sent.Type == raft.MsgPreVote {
		response = raft.MsgPreVoteResp
	}
	granted := claim.All{s.is(reply(response, claim.CardRejects), 0), s.names(reply(response, claim.CardTo), s.from)}
	switch {
	case refusal != nil:
		s.conclude(say.That(s.is(reply(response, claim.CardRejects), 1), "Refuse the vote."))
	case s.sent.Type == raft.MsgPreVote:
		s.conclude(say.That(claim.All{granted, s.keepsState()}, "Reply that I would vote for %s.", s.from))
	default:
		noted := claim.Any{s.names(after(claim.Vote), s.from), s.off(rule.TermStepDown)}
		s.conclude(say.That(claim.All{granted, noted}, "Vote for %s.", s.from))
	}
}

func (s *step) explainFreeVote(refusal *raft.Event) {
	isLater := s.compares(sent(claim.Term), ">", before(claim.Term))
	hasNotVoted := s.is(before(claim.Vote), 0)
	isFree := claim.Any{isLater, s.compares(before(claim.Vote), "=", sent(claim.CardFrom)),
		claim.All{hasNotVoted, s.is(before(claim.Follows), 0)}}
	sameTerm := s.compares(sent(claim.Term), "=", before(claim.Term))

	mark, evidence := MarkOf(refusal == nil), say.That(claim.Any{isLater, hasNotVoted}, "I have not voted.")
	switch {
	case refusal != nil && refusal.Why == raft.WhyLogBehind: // Raft gives only its first reason.
		mark, evidence = Open, say.Sentence{}
	case refusal != nil && refusal.Why == raft.WhyKnowsLeader:
		leader := say.HostOf(s.before.Lead())
		evidence = say.That(claim.All{sameTerm, s.names(before(claim.Follows), leader)}, "%s already leads it.", leader)
	case s.before.Term() == s.sent.Term && s.before.Vote() != raft.None:
		vote := say.HostOf(s.before.Vote())
		evidence = say.That(claim.All{sameTerm, s.names(before(claim.Vote), vote)}, "I voted for %s.", vote)
	}
	m := answer(mark, isFree, s.is(sent(claim.Term), int64(s.sent.Term)))
	s.check(m, say.That(m.claim, "Can I still vote in term %d?", s.sent.Term), evidence)
}

func (s *step) explainUpToDate(refused bool) {
	lastTerm, lastIndex := s.before.LastTerm(), s.before.LastIndex()
	itsTerm, myTerm := sent(claim.CardLogTerm), before(claim.CardLastTerm)
	itsIndex, myIndex := sent(claim.CardIndex), before(claim.LastIndex)
	sameTerm := s.compares(itsTerm, "=", myTerm)

	var evidence say.Sentence
	switch {
	case lastIndex == 0 && s.sent.Index == 0:
		evidence = say.That(claim.All{s.is(itsIndex, 0), s.is(myIndex, 0)}, "Both are empty.")
	case s.sent.LogTerm == lastTerm:
		printed, indexes := relation(s.claims, itsIndex, s.sent.Index, myIndex, lastIndex)
		evidence = say.That(claim.All{sameTerm, printed}, "Same last term, index %s", indexes)
	default:
		printed, terms := relation(s.claims, itsTerm, s.sent.LogTerm, myTerm, lastTerm)
		evidence = say.That(printed, "Last term %s", terms)
	}

	mark := MarkOf(!refused)
	isBehind := s.sent.LogTerm < lastTerm || s.sent.LogTerm == lastTerm && s.sent.Index < lastIndex
	if isBehind && !refused {
		mark = Skipped
	}
	m := answer(mark, claim.Any{s.compares(itsTerm, ">", myTerm),
		claim.All{sameTerm, s.compares(itsIndex, ">=", myIndex)}})
	s.check(m, say.That(m.claim, "Is its log as up to date as mine?"), evidence)
	s.excuse(rule.ElectionRestriction)
	s.highlight(s.from, s.sent.Index, s.sent.LogTerm, Open)
	s.highlight(s.to, lastIndex, lastTerm, mark)
}

func (s *step) explainVoteReply() {
	count := s.event(raft.VoteReceived)
	if count == nil {
		counts := claim.Any{claim.All{s.isA(raft.MsgVoteResp), s.was(raft.Candidate)},
			claim.All{s.isA(raft.MsgPreVoteResp), s.was(raft.PreCandidate)}}
		s.conclude(say.That(claim.All{s.ignores(), claim.Not{Claim: counts}},
			"Ignore it, because I am no longer counting these votes."))
		return
	}

	mark, won, term := NotYet, s.event(raft.BecameLeader), s.after.Term()
	switch {
	case won != nil:
		mark = Passed
		s.conclude(say.That(s.becomes(raft.Leader, term), "Become the leader of term %d.", term))
		noOp := claim.All{s.changesFrom(won.Index), s.compares(at(after(claim.EntryTerm), won.Index), "=", after(claim.Term))}
		s.card.Note = say.That(noOp,
			"A new leader starts its term with an empty entry, the no-op of §8. Here, that is entry %d.", won.Index)
	case s.event(raft.BecameCandidate) != nil:
		mark = Passed
		s.conclude(s.startsElection())
	case s.event(raft.BecameFollower) != nil:
		mark = Failed
		tooMany := int64(len(s.before.Conf().Voters)) - int64(count.Need) + 1
		lost := claim.All{s.becomes(raft.Follower, term), s.compares(before(claim.CardRefused), ">=", number(tooMany))}
		s.conclude(say.That(lost, "Become a follower, because too many have refused."))
		s.card.Note = say.That(lost,
			"In the paper, a candidate waits for its timeout. etcd gives up as soon as it cannot win.")
	default:
		s.conclude(say.That(s.keepsState(), "Wait for more votes."))
	}

	m := answer(mark, s.compares(before(claim.CardGranted), ">=", before(claim.Quorum)))
	have, against, need := int64(count.Have), int64(count.Against), int64(count.Need)
	counted := claim.All{s.is(before(claim.CardGranted), have), s.is(before(claim.CardRefused), against),
		s.is(before(claim.Quorum), need)}
	s.check(m, say.That(m.claim, "Do I have a quorum?"),
		say.That(counted, "%d for, %d against, %d needed.", have, against, need))
}

func (s *step) startsElection() say.Sentence {
	term := s.after.Term()
	starts := claim.All{s.becomes(raft.Candidate, term), s.compares(before(claim.Term), "<", after(claim.Term))}
	return say.That(starts, "Start an election for term %d.", term)
}
