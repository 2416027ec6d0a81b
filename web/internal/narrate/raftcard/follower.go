package raftcard

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

func (s *step) explainFromLeader() {
	switch {
	case s.after.Role() == raft.Leader:
		s.conclude(say.That(claim.All{s.ignores(), s.was(raft.Leader)}, "Ignore it, because I am a leader myself."))
	case s.event(raft.LogLost) != nil:
		m := answer(Failed, s.compares(before(claim.LastIndex), ">=", number(int64(s.sent.Commit))))
		s.check(m, say.That(m.claim, "Do I have entry %d?", s.sent.Commit), s.logEnds())
		s.conclude(say.That(s.is(after(claim.CardFindsLoss), 1), "Stop, because I have lost entries that I acknowledged."))
	case s.sent.Type == raft.MsgApp:
		s.explainAppend()
	case s.sent.Type == raft.MsgSnap:
		s.explainSnapshot()
	default:
		s.conclude(say.That(s.is(after(claim.CardElapsed), 0), "Reset my election timer."))
	}
	s.concludeCommit()
}

func (s *step) concludeCommit() {
	commit := s.event(raft.EntriesCommitted)
	if commit == nil {
		return
	}
	raised := claim.All{s.is(after(claim.Commit), int64(commit.Last)),
		s.compares(before(claim.Commit), "<", after(claim.Commit))}
	s.conclude(say.That(raised, "Commit through #%d.", commit.Last))
}

func (s *step) logEnds() say.Sentence {
	last := s.before.LastIndex()
	return say.That(s.is(before(claim.LastIndex), int64(last)), "My log ends at %d.", last)
}

func (s *step) isFromTerm(index raft.Index, term raft.Term) say.Sentence {
	return say.That(s.is(at(before(claim.EntryTerm), index), int64(term)), "It is from term %d.", term)
}

func (s *step) appends(e *raft.Event) say.Sentence {
	return say.That(claim.All{s.changesFrom(e.Index), s.is(after(claim.LastIndex), int64(e.Last))}, "Append #%s.",
		Span{e.Index, e.Last})
}

func (s *step) explainAppend() {
	if s.sent.Index < s.before.Commit() {
		s.explainOldAppend()
		return
	}
	refusal := s.event(raft.AppendRefused)
	s.checkPrevious(refusal == nil)
	if refusal != nil {
		s.explainHint(refusal.Hint)
		return
	}

	if cut := s.event(raft.Truncated); cut != nil {
		deleted := claim.All{s.changesFrom(cut.Index), s.is(before(claim.LastIndex), int64(cut.Last))}
		s.conclude(say.That(deleted, "Delete my conflicting #%s.", Span{cut.Index, cut.Last}))
	}
	if added := s.event(raft.Appended); added != nil {
		s.conclude(s.appends(added))
		return
	}
	s.conclude(say.That(claim.All{s.keepsLog(), s.is(reply(raft.MsgAppResp, claim.CardRejects), 0)}, "Accept it."))
}

// explainOldAppend covers an append that starts among the receiver's committed entries.
func (s *step) explainOldAppend() {
	first, commit := s.sent.Index+1, s.before.Commit()
	m := answer(NotYet, s.compares(sent(claim.CardIndex), ">=", before(claim.Commit)))
	s.check(m, say.That(m.claim, "Does it start after my commitIndex?"),
		say.That(s.compares(before(claim.Commit), ">=", number(int64(first))), "I have committed entry %d.", first))

	replies := claim.All{s.keepsLog(), s.is(reply(raft.MsgAppResp, claim.CardRejects), 0),
		s.is(reply(raft.MsgAppResp, claim.CardIndex), int64(commit))}
	s.conclude(say.That(replies, "Reply that my log matches through #%d.", commit))
	s.card.Note = say.That(claim.All{m.claim, replies},
		"etcd skips the paper's log check here, because it assumes that committed entries match.")
}

func (s *step) checkPrevious(accepted bool) {
	previous := s.sent.Index
	term, has := s.before.TermAt(previous)
	mark := MarkOf(accepted)
	if accepted && term != s.sent.LogTerm {
		mark = Skipped
	}

	m := answer(mark, s.is(at(before(claim.EntryTerm), previous), int64(s.sent.LogTerm)),
		s.is(sent(claim.CardIndex), int64(previous)), s.is(sent(claim.CardLogTerm), int64(s.sent.LogTerm)))
	question := say.That(m.claim, "Is my entry %d from term %d?", previous, s.sent.LogTerm)
	switch {
	case previous == 0:
		s.check(m, say.That(m.claim, "Does the previous entry match?"),
			say.That(s.is(sent(claim.CardIndex), 0), "There is none to compare."))
	case has:
		s.check(m, question, s.isFromTerm(previous, term))
	default:
		s.check(m, question, s.logEnds())
	}
	s.excuse(rule.LogMatchingCheck)
	s.highlight(s.from, previous, s.sent.LogTerm, Open)
	s.highlight(s.to, previous, term, mark)
}

// explainHint says what a rejection tells the leader. The hinted entry need not match: it can be the one that failed.
func (s *step) explainHint(hint raft.Index) {
	rejected := claim.All{s.keepsLog(), s.is(reply(raft.MsgAppResp, claim.CardRejects), 1)}
	hinted := reply(raft.MsgAppResp, claim.CardHint)
	term, _ := s.before.TermAt(hint)
	if term == 0 {
		hinted.Plus = 1
		s.conclude(say.That(claim.All{rejected, s.is(hinted, int64(hint+1))}, "Reject it, and hint: go back to entry %d.",
			hint+1))
		return
	}

	hintedTerm := reply(raft.MsgAppResp, claim.CardLogTerm)
	hints := claim.All{rejected, s.is(hinted, int64(hint)), s.is(hintedTerm, int64(term)),
		s.is(at(before(claim.EntryTerm), hint), int64(term))}
	s.conclude(say.That(hints, "Reject it, and hint: my entry %d is from term %d.", hint, term))

	index, limit := number(int64(s.sent.Index)), number(int64(s.sent.LogTerm))
	isLast := claim.Any{s.compares(hinted, "=", index), s.compares(hinted, "=", before(claim.LastIndex)),
		s.compares(at(before(claim.EntryTerm), hint+1), ">", limit)}
	s.card.Note = say.That(claim.All{s.compares(hinted, "<=", index), s.compares(hintedTerm, "<=", limit), isLast},
		"etcd adds a hint: the follower's last entry up to index %d whose term is at most %d.", s.sent.Index, s.sent.LogTerm)
}

func (s *step) explainSnapshot() {
	index, term := s.sent.Snapshot.Index, s.sent.Snapshot.Term
	has := claim.Any{s.compares(before(claim.Commit), ">=", sent(claim.CardSnapshotIndex)),
		s.is(at(before(claim.EntryTerm), index), int64(term))}
	check := func(mark Mark, evidence say.Sentence) {
		m := answer(mark, claim.Not{Claim: has}, s.is(sent(claim.CardSnapshotIndex), int64(index)),
			s.is(sent(claim.CardSnapshotTerm), int64(term)))
		s.check(m, say.That(m.claim, "Am I missing entry %d of term %d?", index, term), evidence)
	}

	ignored := s.event(raft.SnapshotIgnored)
	if ignored == nil {
		lastIndex, lastTerm := s.before.LastIndex(), s.before.LastTerm()
		ends := claim.All{s.is(before(claim.LastIndex), int64(lastIndex)), s.is(before(claim.CardLastTerm), int64(lastTerm))}
		check(Passed, say.That(ends, "My log ends at %d, in term %d.", lastIndex, lastTerm))
		replaced := claim.All{s.is(after(claim.LastIndex), int64(index)), s.is(after(claim.FirstIndex), int64(index+1))}
		s.conclude(say.That(replaced, "Replace my log and my data with the snapshot."))
		return
	}
	if ignored.Why == raft.WhyLogHasIt {
		check(NotYet, say.That(has, "I already have it."))
	}
	s.conclude(say.That(claim.All{s.keepsLog(), s.keeps(claim.FirstIndex)}, "Ignore the snapshot."))
}
