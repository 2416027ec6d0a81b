package check

import (
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// leadership is a term and the member that led it.
type leadership struct{ term, id uint64 }

// judgeLeader judges what concerns leaders: a member that has just become one, or one that goes on leading.
func (s *Safety) judgeLeader(m *member, before View) *Violation {
	if !m.view.Leader {
		return nil
	}
	if before.Leader && before.Term == m.view.Term {
		return m.judgeAppendOnly()
	}
	if bad := s.judgeElection(m, m.view.Term); bad != nil {
		return bad
	}
	return s.judgeComplete(m)
}

// judgeAppendOnly judges Leader Append-Only: a member that led a term before and after an event has not taken entries
// away.
func (m *member) judgeAppendOnly() *Violation {
	if !m.cut {
		return nil
	}
	return m.broken(rule.LeaderAppendOnly, m.cutTo+1,
		"Member %d truncated its own log from index %d to %d while it was the leader for term %d.", m.id, m.cutFrom, m.cutTo,
		m.view.Term)
}

// Elected judges Election Safety for a member that leads a term, before its log is looked at: a second leader's first
// entries contradict the first one's, but that is what came of it.
func (s *Safety) Elected(id, term uint64) *Violation { return s.judgeElection(s.member(id), term) }

// judgeElection judges Election Safety: nobody else has ever led the term of a new leader. Terms need not be seen in
// their order, because the votes for an older one may arrive late; elections are rare enough to look at all of them.
func (s *Safety) judgeElection(m *member, term uint64) *Violation {
	for i := s.leaders.Len() - 1; i >= 0; i-- {
		l := s.leaders.Ref(i)
		if l.term != term {
			continue
		}
		if l.id == m.id {
			return nil
		}
		return m.broken(rule.ElectionSafety, 0, "Members %d and %d were both elected leader for term %d.", l.id, m.id,
			l.term).since(l.term)
	}
	s.leaders.Append(leadership{term, m.id})
	return nil
}

// judgeComplete judges Leader Completeness: a leader's log has all that was committed in earlier terms.
func (s *Safety) judgeComplete(m *member) *Violation {
	upTo := s.lastCommitted()
	for i := s.marks.Len() - 1; i >= 0; i-- {
		c := s.marks.Ref(i)
		if c.term < m.view.Term {
			return s.judgeHolds(m, upTo)
		}
		upTo = c.from - 1
	}
	return nil
}

// judgeHolds judges whether a leader's log has the committed entries up to an index.
func (s *Safety) judgeHolds(m *member, upTo uint64) *Violation {
	at, how := s.lacks(m, upTo)
	if at == 0 {
		return nil
	}
	what := msg.New("the entry")
	if has(&s.committed, at) {
		what = msg.New("the entry of term %d", s.committed.Ref(int(at)).term)
	}
	return m.broken(rule.LeaderCompleteness, at,
		"Member %d is the leader for term %d, but is missing %v at index %d, which was committed%v: %v.", m.id, m.view.Term,
		what, at, s.knownAt(at), how).since(s.committedIn(at))
}

// lacks returns the lowest index up to a limit at which a member's log does not have what was committed, and what it
// has instead; 0 if there is none. What the member's snapshot stands for was judged when the member got it.
func (s *Safety) lacks(m *member, upTo uint64) (at uint64, how msg.Text) {
	top := min(m.last(), upTo)
	if !m.blind && has(&m.log, top) && has(&s.committed, top) &&
		m.log.Ref(int(top)).chain != s.committed.Ref(int(top)).chain {
		at = difference(&m.log, &s.committed, top)
		return at, msg.New("its log has an entry of term %d there", m.log.Ref(int(at)).term)
	}
	if top < upTo {
		return top + 1, msg.New("its log ends at index %d", top)
	}
	return 0, msg.Text{}
}
