package raftcard

import (
	"errors"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// step is a message given to a copy of its receiver. Every verdict comes from the events of that copy, so the narrator
// holds no second implementation of Raft: it only puts the values next to each decision.
type step struct {
	claims
	sent          *raft.Message
	from, to      sim.Host
	before, after *raft.Node
	events        []raft.Event
	err           error
	card          Card
}

func newStep(w *world.World, p *journal.Packet, turn uint64) *step {
	receiver := w.Members()[p.To.Number()-1].Node()
	s := &step{claims: claims{claim.CardStep{Record: p.Record, Turn: turn}}, sent: p.Raft(), from: p.From, to: p.To,
		before: receiver, after: receiver.Clone()}
	s.err = s.after.Step(*s.sent)
	s.events = s.after.Events()
	return s
}

// beganWith reports whether the copy did what the journal says that the member did.
func (s *step) beganWith(effect *raft.Event) bool {
	if len(s.events) == 0 {
		return effect == nil
	}
	return effect != nil && *effect == s.events[0]
}

func (s *step) event(kind raft.EventKind) *raft.Event {
	for i := range s.events {
		if s.events[i].Kind == kind {
			return &s.events[i]
		}
	}
	return nil
}

// marked is a mark, and the claim that it is the right answer to a question.
type marked struct {
	mark  Mark
	claim claim.Claim
}

// answer marks a question to which the answer is yes if a claim holds. The other claims are for the question's numbers.
func answer(mark Mark, yes claim.Claim, about ...claim.Claim) marked {
	switch mark {
	case Open:
	case Passed:
		about = append(about, yes)
	default:
		about = append(about, claim.Not{Claim: yes})
	}
	return marked{mark, claim.All(about)}
}

func (s *step) check(m marked, question, answer say.Sentence) {
	s.card.Checks = append(s.card.Checks, Check{m.mark, question, answer})
}

// excuse adds to the last check, if that was skipped, that a rule was off.
func (s *step) excuse(id rule.ID) {
	last := &s.card.Checks[len(s.card.Checks)-1]
	if last.Mark == Skipped {
		last.Answer = last.Answer.And(say.That(s.off(id), "(rule off)"))
	}
}

func (s *step) off(id rule.ID) claim.Claim {
	if s.step.Turn == 0 {
		return claim.Off{Rule: id}
	}
	return claim.Past{Turn: s.step.Turn - 1, Claim: claim.Off{Rule: id}}
}

func (s *step) conclude(next say.Sentence) { s.card.Outcome = s.card.Outcome.And(next) }

func (s *step) highlight(member sim.Host, index raft.Index, term raft.Term, mark Mark) {
	if index > 0 {
		s.card.Compared = append(s.card.Compared, Compared{member.String(), uint64(index), uint64(term), mark})
	}
}

func (s *step) explain() Card {
	if errors.Is(s.err, raft.ErrPeerNotFound) {
		stranger := claim.All{s.ignores(), s.is(of(before(claim.CardTracks), s.from), 0)}
		return Card{Outcome: say.That(stranger, "Ignore it, because %s is not a member.", s.from)}
	}
	if s.sent.Term > 0 && !s.explainTerm() {
		return s.card
	}

	switch s.sent.Type {
	case raft.MsgVote, raft.MsgPreVote:
		s.explainVote()
	case raft.MsgVoteResp, raft.MsgPreVoteResp:
		s.explainVoteReply()
	case raft.MsgApp, raft.MsgHeartbeat, raft.MsgSnap:
		s.explainFromLeader()
	case raft.MsgAppResp, raft.MsgHeartbeatResp:
		s.explainToLeader()
	default:
		s.conclude(s.otherOutcome())
	}
	return s.card
}

func (s *step) isReply() bool {
	switch s.sent.Type {
	case raft.MsgAppResp, raft.MsgVoteResp, raft.MsgPreVoteResp, raft.MsgHeartbeatResp, raft.MsgReadIndexResp:
		return true
	}
	return false
}

// explainTerm covers the check that all messages share, and reports whether the receiver goes on after it.
func (s *step) explainTerm() bool {
	printed, terms := relation(s.claims, sent(claim.Term), s.sent.Term, before(claim.Term), s.before.Term())
	hypothetical := s.sent.Type == raft.MsgPreVote || s.sent.Type == raft.MsgPreVoteResp && !s.sent.Reject
	term := s.after.Term()
	switch {
	case s.event(raft.StaleIgnored) != nil:
		s.checkItsTerm(Failed, say.Quote(printed, terms))
		stale := claim.All{s.keepsState(), s.is(sent(claim.Term), int64(s.sent.Term)),
			s.compares(sent(claim.Term), "<", before(claim.Term))}
		s.conclude(say.That(stale, "Disregard it, because term %d is over.", s.sent.Term))
		if !s.isReply() && !hypothetical {
			s.card.Note = say.That(stale, "The paper always replies with the newer term. etcd does so only to a leader, "+
				"with pre-vote or check-quorum.")
		}
		return false
	case s.event(raft.VoteIgnored) != nil:
		s.checkItsTerm(Passed, say.Quote(printed, terms))
		s.explainLease()
		return false
	case s.event(raft.HigherTermSeen) != nil && s.isReply():
		s.checkMyTerm(Failed)
		s.conclude(say.That(s.becomes(raft.Follower, term), "Become a follower in term %d.", term))
		return false
	case s.event(raft.HigherTermSeen) != nil:
		moves := claim.All{printed, s.is(after(claim.Term), int64(term)),
			s.compares(before(claim.Term), "<", after(claim.Term))}
		s.checkItsTerm(Passed, say.That(moves, "%s, so I move to term %d.", terms, term))
	case s.sent.Term > s.before.Term() && term == s.before.Term() && !hypothetical:
		s.checkMyTerm(Skipped)
	default:
		s.checkItsTerm(Passed, say.Quote(printed, terms))
	}

	if s.before.Role() != raft.Follower && s.after.Role() == raft.Follower && !s.isReply() {
		s.conclude(say.That(claim.All{claim.Not{Claim: s.was(raft.Follower)}, s.becomes(raft.Follower, term)}, "Step down."))
	}
	return true
}

func (s *step) checkItsTerm(mark Mark, terms say.Sentence) {
	m := answer(mark, s.compares(sent(claim.Term), ">=", before(claim.Term)))
	s.check(m, say.That(m.claim, "Is its term at least mine?"), terms)
}

func (s *step) checkMyTerm(mark Mark) {
	m := answer(mark, s.compares(before(claim.Term), ">=", sent(claim.Term)))
	terms := say.Quote(relation(s.claims, before(claim.Term), s.before.Term(), sent(claim.Term), s.sent.Term))
	s.check(m, say.That(m.claim, "Is my term still current?"), terms)
	s.excuse(rule.TermStepDown)
}

// otherOutcome covers the messages that Figure 2 of the paper does not have.
func (s *step) otherOutcome() say.Sentence {
	appended := s.event(raft.ProposalAppended)
	switch {
	case s.event(raft.BecameCandidate) != nil:
		return s.startsElection()
	case appended != nil:
		return s.appends(appended)
	case s.event(raft.ProposalForwarded) != nil || s.event(raft.ReadForwarded) != nil:
		leader := say.HostOf(s.after.Lead())
		return say.That(s.names(reply(s.sent.Type, claim.CardTo), leader), "Forward it to %s.", leader)
	case s.event(raft.ReadRequested) != nil:
		noted := claim.All{s.isA(raft.MsgReadIndex), s.was(raft.Leader), s.is(before(claim.Commit), int64(s.after.Commit()))}
		return say.That(noted, "Note commitIndex %d for this read.", s.after.Commit())
	case s.sent.Type == raft.MsgReadIndexResp && s.after.Role() == raft.Follower:
		return say.That(s.is(after(claim.CardReleaseRead), int64(s.sent.Index)), "Serve the read once entry %d is applied.",
			s.sent.Index)
	}
	return say.That(s.keepsLog(), "My log stays as it is for now.")
}
