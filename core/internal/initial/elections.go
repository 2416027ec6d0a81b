package initial

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// settleVotes checks that each vote went to a member that was a candidate in that term, and so voted for itself.
func (s *State) settleVotes() error {
	for _, m := range s.Members {
		if m.Vote <= 0 {
			continue
		}
		candidate := s.member(m.Vote)
		switch {
		case m.Term == 0:
			return refuse(m.key("vote"), "n%d is in term 0, but the first election is for term 1", m.Number)
		case candidate.Term < m.Term:
			return refuse(m.key("vote"), "n%d voted for n%d in term %d, but that member has only reached term %d",
				m.Number, m.Vote, m.Term, candidate.Term)
		case candidate.Term > m.Term:
		case candidate.Vote == Unset:
			candidate.Vote = candidate.Number
		case candidate.Vote != candidate.Number:
			return refuse(m.key("vote"), "n%d voted for n%d in term %d, but that member did not vote for itself, "+
				"as every candidate does", m.Number, m.Vote, m.Term)
		}
	}
	return nil
}

// termsWithLeader returns the terms that are known to have had a leader, in order.
func (s *State) termsWithLeader() (terms []int) {
	for _, m := range s.Members {
		terms = append(terms, m.Log...)
	}
	if s.Leader != 0 {
		terms = append(terms, s.member(s.Leader).Term)
	}
	order.Ascending(terms)
	return slices.Compact(terms)
}

func (s *State) isLeadersTerm(term int) bool { return s.Leader != 0 && s.member(s.Leader).Term == term }

// logAtElection returns the log with which a term's leader was elected, and a member whose log shows it. That member is
// 0 if nothing is known about the term.
func (s *State) logAtElection(term int) (log Log, witness int) {
	if s.isLeadersTerm(term) {
		return s.member(s.Leader).Log.before(term), s.Leader
	}
	for _, m := range s.Members {
		if slices.Contains(m.Log, term) {
			return m.Log.before(term), m.Number
		}
	}
	return nil, 0
}

// settleElections finds a majority for each term that had a leader. It records those votes, because otherwise a member
// in an earlier term could win the same term again.
func (s *State) settleElections() error {
	for _, term := range s.termsWithLeader() {
		winner := s.likelyWinner(term)
		if winner == 0 {
			return s.explainNoWinner(term)
		}
		for _, number := range s.Voters(term, winner) {
			if voter := s.member(number); voter.Term == term {
				voter.Vote = winner
			}
		}
	}
	return nil
}

// likelyWinner returns a member that could have won a term, or 0. It prefers the one with most of that term's entries.
func (s *State) likelyWinner(term int) (winner int) {
	elected, _ := s.logAtElection(term)
	for _, m := range s.Members {
		voters := s.Voters(term, m.Number)
		switch {
		case s.isLeadersTerm(term) && m.Number != s.Leader:
		case m.Term == term && !m.Log.startsWith(elected):
		case len(voters) < s.quorum() || !slices.Contains(voters, m.Number):
		case winner == 0 || m.Log.before(term+1).newerThan(s.member(winner).Log.before(term+1)):
			winner = m.Number
		}
	}
	return winner
}

// Voters returns the numbers of the members that could have made a candidate the leader of a term.
func (s *State) Voters(term, candidate int) (numbers []int) {
	for _, m := range s.Members {
		free := m.Term > term || m.Term == term && (m.Vote == Unset || m.Vote == candidate)
		if free && !s.wasAhead(&m, term) {
			numbers = append(numbers, m.Number)
		}
	}
	return numbers
}

// wasAhead reports whether a member's log must have been more up to date than that of a term's leader at its election.
// Being ahead now is not enough, because a later leader may have sent it those entries since.
func (s *State) wasAhead(m *Member, term int) bool {
	elected, _ := s.logAtElection(term)
	own := m.Log.before(term)
	if !own.newerThan(elected) {
		return false
	}
	for later := term + 1; later <= m.Term; later++ {
		log, witness := s.logAtElection(later)
		if witness == 0 || log.startsWith(own) {
			return false
		}
	}
	return true
}

func (s *State) explainNoWinner(term int) error {
	elected, witness := s.logAtElection(term)
	key := s.member(witness).key("log")
	claim := msg.New("n%d has an entry of term %d at index %d, but no member could have won that term",
		witness, term, len(elected)+1)
	if s.isLeadersTerm(term) {
		key = "leader"
		claim = msg.New("n%d could not have won term %d", witness, term)
	}

	var ahead []string
	reached := 0
	for _, m := range s.Members {
		if m.Term < term {
			continue
		}
		reached++
		if s.wasAhead(&m, term) {
			ahead = append(ahead, name(m.Number))
		}
	}

	switch {
	case reached < s.quorum():
		return refuse(key, "%v: that takes a majority, and only %d of %d members reached it", claim, reached, len(s.Members))
	case reached-len(ahead) < s.quorum():
		return refuse(key, "%v: %s would not vote for a less up-to-date log, which leaves no majority",
			claim, strings.Join(ahead, ", "))
	}
	return refuse(key, "%v: the given votes leave no majority", claim)
}
