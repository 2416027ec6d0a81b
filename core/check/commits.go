package check

import (
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// mark says in which term entries were committed: those from an index on, up to the next mark. Leader Completeness
// speaks of "an entry committed in a given term", which is not the term that the entry was written in. An entry is
// committed when any member first says so, which is the leader that counted its replicas, in the term that it leads.
//
// Invariant: from grows from mark to mark. The terms may fall, in a run that breaks the rules.
type mark struct {
	from uint64
	term uint64
	by   uint64
}

// lastCommitted returns the index of the last entry that anybody has taken for committed.
func (s *Safety) lastCommitted() uint64 { return uint64(s.committed.Len()) - 1 }

// Committed returns the highest index that any member has ever committed.
func (s *Safety) Committed() uint64 { return s.lastCommitted() }

// IsCommitted reports whether the entry with an index and a term is among the committed ones that it still remembers.
func (s *Safety) IsCommitted(index, term uint64) bool {
	return has(&s.committed, index) && s.committed.At(int(index)).term == term
}

// judgeCommit judges a member's commit index, and takes note of what is newly committed.
func (s *Safety) judgeCommit(m *member, before View) *Violation {
	commit := m.view.Commit
	if commit > m.last() {
		return m.broken(rule.StateMachineSafety, commit, "Member %d has commit index %d, but its log ends at index %d.", m.id,
			commit, m.last())
	}
	if commit < before.Commit {
		return m.broken(rule.StateMachineSafety, commit, "Member %d moved its commit index back from %d to %d.", m.id,
			before.Commit, commit)
	}
	if bad := s.judgeAgreement(m, min(commit, s.lastCommitted())); bad != nil {
		return bad
	}
	if commit <= s.lastCommitted() || m.blind {
		return nil
	}
	s.recordCommitted(m)
	return s.judgeLeadersHold()
}

// judgeAgreement judges whether a member's log up to an index that it takes for committed is what others took for it.
func (s *Safety) judgeAgreement(m *member, upTo uint64) *Violation {
	judged := s.judged(m, upTo)
	if judged == nil || m.blind || !has(&m.log, upTo) || m.log.Ref(int(upTo)).chain == judged.Ref(int(upTo)).chain {
		return nil
	}
	at := difference(&m.log, judged, upTo)
	mine, theirs := m.log.Ref(int(at)).term, judged.Ref(int(at)).term
	return m.broken(rule.StateMachineSafety, at, "Member %d considers an entry of term %d committed at index %d, but a "+
		"different entry, of term %d, was committed there%v.", m.id, mine, at, theirs, s.knownAt(at)).since(s.committedIn(at))
}

// committedIn returns the term in which an index was committed; 0 if that is not known.
func (s *Safety) committedIn(index uint64) uint64 {
	for i := s.marks.Len() - 1; i >= 0; i-- {
		if c := s.marks.Ref(i); c.from <= index {
			return c.term
		}
	}
	return 0
}

// knownAt says in which term an index was committed, and at which member this was first known.
func (s *Safety) knownAt(index uint64) msg.Text {
	for i := s.marks.Len() - 1; i >= 0; i-- {
		if c := s.marks.Ref(i); c.from <= index {
			return msg.New(" (%v)", msg.New("in term %d, first seen on member %d", c.term, c.by))
		}
	}
	return msg.Text{}
}

// recordCommitted takes over the entries that a member is the first to know as committed.
func (s *Safety) recordCommitted(m *member) {
	next := s.committed.Len()
	if first := m.log.First(); first > next {
		s.committed.Reset(first) // a snapshot of what was never committed: a violation that has been reported
		next = first
	}
	if n := s.marks.Len(); n == 0 || s.marks.Ref(n-1).term != m.view.Term || s.marks.Ref(n-1).by != m.id {
		s.marks.Append(mark{from: uint64(next), term: m.view.Term, by: m.id})
	}
	for i := next; i <= int(m.view.Commit); i++ {
		s.committed.Append(m.log.At(i))
	}
}

// judgeLeadersHold judges Leader Completeness for leaders that were elected before the newest entries were committed:
// an old leader may receive its last acknowledgement when the next term's leader is at work already, and that one must
// have the entry, too.
func (s *Safety) judgeLeadersHold() *Violation {
	c := s.marks.Ref(s.marks.Len() - 1)
	for i := range s.members {
		if m := &s.members[i]; m.view.Leader && m.view.Term > c.term {
			if bad := s.judgeHolds(m, s.lastCommitted()); bad != nil {
				return bad
			}
		}
	}
	return nil
}

// Applied reports that a member gave an entry to its state machine. It judges State Machine Safety, by way of what was
// committed: each member applies what was committed at the index, one index after the other. After a crash a member may
// begin anywhere.
func (s *Safety) Applied(id, index, term, digest uint64) *Violation {
	m := s.member(id)
	var bad *Violation
	if m.started && index != m.applied+1 {
		bad = m.broken(rule.ApplyInOrder, index, "Member %d applied index %d after index %d.", id, index, m.applied)
	}
	m.started, m.applied = true, index
	switch {
	case bad != nil:
		return bad
	case index > s.lastCommitted():
		return m.broken(rule.StateMachineSafety, index,
			"Member %d applied index %d, but nothing after index %d was ever committed.", id, index,
			s.lastCommitted()).since(term)
	}
	judged := s.judged(m, index-1)
	if judged == nil || !has(judged, index) {
		return nil // what was committed there has been forgotten
	}
	want := judged.Ref(int(index))
	switch got := judged.Ref(int(index)-1).after(term, digest); {
	case term != want.term:
		return m.broken(rule.StateMachineSafety, index,
			"Member %d applied an entry of term %d at index %d, but an entry of term %d was committed there%v.", id, term, index,
			want.term, s.knownAt(index)).since(s.committedIn(index))
	case got != *want:
		return m.broken(rule.StateMachineSafety, index,
			"Member %d applied an entry of term %d at index %d, but an entry with different data was committed there%v.", id,
			term, index, s.knownAt(index)).since(s.committedIn(index))
	}
	return nil
}

// Installed reports that a member's state machine took over a snapshot, which stands for all entries up to an index: it
// applies the one behind it next. (Its log took the snapshot over earlier, when entries before it may still have been
// on their way to the state machine.)
func (s *Safety) Installed(id, index uint64) {
	m := s.member(id)
	m.started, m.applied = true, index
}
