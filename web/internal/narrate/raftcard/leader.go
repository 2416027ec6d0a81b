package raftcard

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

func (s *step) explainToLeader() {
	progress, _ := s.before.ProgressOf(s.sent.From)
	retreat := s.event(raft.BackedUp)
	switch {
	case s.before.Role() != raft.Leader:
		s.conclude(say.That(claim.All{s.ignores(), claim.Not{Claim: s.was(raft.Leader)}},
			"Ignore it, because I am not the leader."))
	case s.sent.Type == raft.MsgHeartbeatResp:
		s.explainHeartbeatReply(progress.Match, progress.Next)
	case retreat != nil:
		s.explainRetreat(retreat, progress.Next)
	case s.event(raft.Acknowledged) != nil:
		raised := claim.All{s.is(of(after(claim.Match), s.from), int64(s.sent.Index)),
			s.compares(before(claim.Match), "<", after(claim.Match))}
		s.conclude(say.That(raised, "Set %s's matchIndex to %d.", s.from, s.sent.Index))
		s.explainCommit()
	default:
		s.conclude(say.That(claim.All{s.keeps(claim.Match), s.is(after(claim.Match), int64(progress.Match))},
			"Nothing is new, so matchIndex stays %d.", progress.Match))
	}
}

func (s *step) explainRetreat(e *raft.Event, next raft.Index) {
	m := answer(Failed, s.accepts())
	differ := claim.All{s.rejects(), s.is(sent(claim.CardIndex), int64(e.Index))}
	s.check(m, say.That(m.claim, "Did the append succeed?"), say.That(differ, "The logs differ at entry %d.", e.Index))

	wasNext := s.is(before(claim.CardNext), int64(next))
	if s.event(raft.SnapshotSent) != nil {
		s.conclude(s.sendsSnapshot(e.Last))
	} else {
		previous := reply(raft.MsgApp, claim.CardIndex)
		previous.Plus = 1
		// A leader that is waiting for its disk may still have an earlier append to send.
		moves := claim.Any{s.is(previous, int64(e.Last)), s.is(after(claim.CardNext), int64(e.Last))}
		s.conclude(say.That(claim.All{wasNext, moves}, "Move nextIndex from %d to %d, and try again.",
			next, e.Last))
	}
	term, _ := s.before.TermAt(e.Last - 1)
	s.highlight(s.to, e.Last-1, term, Open)
	s.highlight(s.from, s.sent.RejectHint, s.sent.LogTerm, Open)
}

func (s *step) sendsSnapshot(needed raft.Index) say.Sentence {
	sends := claim.All{s.compares(number(int64(needed)), "<", before(claim.FirstIndex)),
		s.names(reply(raft.MsgSnap, claim.CardTo), s.from),
		s.compares(after(claim.CardNext), ">", reply(raft.MsgSnap, claim.CardSnapshotIndex))}
	return say.That(sends, "Entry %d is gone, so send a snapshot and skip nextIndex ahead.", needed)
}

func (s *step) explainHeartbeatReply(match, next raft.Index) {
	mark := Passed
	if match < s.before.LastIndex() {
		mark = NotYet
	}
	its, mine := of(before(claim.Match), s.from), before(claim.LastIndex)
	m := answer(mark, s.compares(its, ">=", mine))
	printed, indexes := relation(s.claims, its, match, mine, s.before.LastIndex())
	s.check(m, say.That(m.claim, "Has %s acknowledged my whole log?", s.from), say.Quote(printed, "matchIndex "+indexes))

	if s.event(raft.SnapshotSent) != nil {
		s.conclude(s.sendsSnapshot(next))
		return
	}
	s.conclude(say.That(s.is(of(after(claim.CardActive), s.from), 1), "Note that %s is reachable.", s.from))
}

// explainCommit says why an acknowledgment does or does not commit its entry.
func (s *step) explainCommit() {
	index, commit := s.sent.Index, s.event(raft.EntriesCommitted)
	switch {
	case commit != nil:
		index = commit.Last
		s.concludeCommit()
	case index <= s.before.Commit():
		s.conclude(say.That(s.compares(sent(claim.CardIndex), "<=", before(claim.Commit)),
			"That entry is already committed."))
		return
	default:
		s.conclude(say.That(s.keeps(claim.Commit), "Do not commit yet."))
	}

	term, _ := s.after.TermAt(index)
	s.checkQuorum(index, term)
	mark := MarkOf(term == s.after.Term())
	if commit != nil && mark == Failed {
		mark = Skipped
	}
	m := answer(mark, s.compares(at(after(claim.EntryTerm), index), "=", after(claim.Term)),
		s.is(after(claim.Term), int64(s.after.Term())))
	s.check(m, say.That(m.claim, "Is entry %d from my term, %d?", index, s.after.Term()), s.isFromTerm(index, term))
	s.excuse(rule.CurrentTermCommit)
}

func (s *step) checkQuorum(index raft.Index, term raft.Term) {
	voters, holders := s.after.Conf().Voters, 0
	for _, id := range voters {
		progress, _ := s.after.ProgressOf(id)
		if progress.Match >= index {
			holders++
			s.highlight(say.HostOf(id), index, term, Passed)
		}
	}

	mark := NotYet
	if holders > len(voters)/2 {
		mark = Passed
	}
	confirmed := at(after(claim.Confirmed), index)
	m := answer(mark, s.compares(confirmed, ">=", after(claim.Quorum)))
	counted := claim.All{s.is(confirmed, int64(holders)), s.is(after(claim.Voters), int64(len(voters)))}
	s.check(m, say.That(m.claim, "Has a quorum acknowledged entry %d?", index),
		say.That(counted, "%d of %d", holders, len(voters)))
}
