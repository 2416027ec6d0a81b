package beats

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/order"
)

func peerOf(e *raft.Event) sim.Host { return sim.Member(e.Peer.Machine()) }

// vote is a vote that a member has granted.
type vote struct {
	term      raft.Term
	candidate sim.Host
}

func (s *Story) readElection(r *journal.Record) {
	k, e := &s.known, &r.Member.Raft
	tell := func(what kind) {
		s.tell(r, topic{kind: what, other: peerOf(e), number: uint64(e.Term), variant: uint8(e.Why)}, r.Where, 0)
	}

	switch e.Kind {
	case raft.BecamePreCandidate:
		if k.preVoting&r.Where.Bit() == 0 || k.chapter.At == r.At {
			k.preVoting |= r.Where.Bit()
			s.tell(r, topic{kind: campaigned, number: uint64(e.Term + 1)}, r.Where, uint64(e.Kind))
		}
	case raft.BecameCandidate:
		s.tell(r, topic{kind: campaigned, number: uint64(e.Term)}, r.Where, uint64(e.Kind))
	case raft.VoteGranted, raft.VoteRefused:
		s.readVote(r)
	case raft.VoteIgnored:
		tell(ignored)
	case raft.StaleIgnored:
		if e.Message == raft.MsgApp || e.Message == raft.MsgHeartbeat || e.Message == raft.MsgVote {
			tell(ignored)
		}
	case raft.BecameLeader:
		if e.Term >= k.term {
			k.leader = r.Where
			k.term = e.Term
			k.electedAt = r.At
			k.quorum = int(e.Need)
			clear(k.match[:])
		}
		tell(elected)
	case raft.SteppedDown:
		if r.Where == k.leader {
			k.leader = 0
		}
		tell(steppedDown)
	case raft.BecameFollower, raft.LeaderFound:
		k.preVoting &^= r.Where.Bit()

		// It goes without saying that the voters follow the leader that they have just elected.
		isNews := e.From == raft.Candidate || r.At-k.electedAt > s.window
		if e.Peer != raft.None && isNews && !s.toldInTurn(r) {
			s.tell(r, topic{kind: followed, other: peerOf(e), number: uint64(e.Term)}, r.Where, 0)
		}
	}
}

func (s *Story) readVote(r *journal.Record) {
	k, e := &s.known, &r.Member.Raft
	if e.Kind == raft.VoteGranted && !e.Pre {
		before := k.votes[r.Where.Number()]
		k.votes[r.Where.Number()] = vote{term: e.Term, candidate: peerOf(e)}
		if before.term == e.Term && before.candidate != peerOf(e) {
			s.tell(r, topic{kind: votedTwice, other: before.candidate}, r.Where, r.Seq)
			return
		}
	}

	decides := !e.Pre && e.Term > k.term
	overtaken := k.turn.received == nil || k.turn.received.Sent < k.electedAt
	if decides || e.Kind == raft.VoteRefused && (e.Why != raft.WhyAlreadyVoted || !overtaken) {
		s.tell(r, topic{kind: voted, number: uint64(e.Term)}, r.Where, uint64(e.Peer))
	}
}

// toldInTurn reports whether the turn of a record already has a beat.
func (s *Story) toldInTurn(r *journal.Record) bool {
	return s.last() != nil && s.last().last().Turn == r.Turn
}

// inDetail reports whether every entry is followed to every member.
func (s *Story) inDetail(r *journal.Record) bool { return s.detailed && r.At >= s.known.loadUntil }

func (s *Story) readReplication(r *journal.Record) {
	k, e := &s.known, &r.Member.Raft
	inDetail := s.inDetail(r)

	switch e.Kind {
	case raft.ProposalForwarded:
		if k.turn.followed {
			s.tell(r, topic{kind: forwarded}, r.Where, r.Seq)
		}
	case raft.ProposalAppended:
		if r.Where == k.leader || e.Rule == rule.LeaderAppendsNoop { // An old leader may still be appending.
			k.lastIndex = e.Last
		}
		if e.Rule == rule.LeaderAppendsNoop {
			k.noop = e.Last
		} else if k.turn.followed || inDetail {
			k.entries = remember(k.entries, e.Last)
			k.unlogged = false
			s.tell(r, topic{kind: proposed}, r.Where, r.Seq)
		}
	case raft.Appended:
		t := topic{kind: appended, other: peerOf(e)}
		switch {
		case s.toldInTurn(r) && s.last().topic.kind == truncated:
		case inDetail || k.followsEntries(e.Index, e.Last):
			s.tell(r, t, r.Where, r.Seq)
		case e.Index <= k.behind[r.Where.Number()]:
			s.tell(r, t, r.Where, k.unlessLoaded(r, r.Seq))
		}
	case raft.EntriesCommitted:
		if e.Why != raft.WhyLeaderCommitted {
			s.readCommit(r)
		} else if inDetail && !s.toldInTurn(r) {
			s.tell(r, topic{kind: learnedCommit, number: uint64(e.Last)}, r.Where, 0)
		}
	case raft.ConfChanged:
		k.reconfigured = k.reconfigured || r.Where == k.leader
		if r.Where == k.leader {
			s.tell(r, topic{kind: reconfigured}, r.Where, r.Seq)
		}
	}
}

func (s *Story) readCommit(r *journal.Record) {
	k, e := &s.known, &r.Member.Raft
	if !k.followsEntries(e.Index, e.Last) && e.Index > k.noop && !s.inDetail(r) {
		return
	}
	k.entries = slices.DeleteFunc(slices.Clone(k.entries), func(i raft.Index) bool { return i <= e.Last })
	s.tell(r, topic{kind: committed}, r.Where, r.Seq)
}

func (s *Story) readRepair(r *journal.Record) {
	k, e := &s.known, &r.Member.Raft
	tell := func(what kind, subject sim.Host) {
		s.tell(r, topic{kind: what, number: uint64(e.Term)}, subject, k.unlessLoaded(r, uint64(e.Index)))
	}

	switch e.Kind {
	case raft.AppendRefused:
		k.behind[r.Where.Number()] = k.lastIndex
		t := topic{kind: rejected, other: peerOf(e), number: uint64(e.Index)}
		if r.At < k.loadUntil { // Every append in flight is rejected, but one for each member is enough.
			t = topic{kind: rejected, other: r.Where}
		}
		s.tell(r, t, r.Where, uint64(e.Term))
	case raft.BackedUp:
		tell(backedUp, peerOf(e))
	case raft.Truncated:
		tell(truncated, r.Where)
	case raft.SnapshotSent:
		tell(snapshotSent, peerOf(e))
	case raft.SnapshotRestored:
		tell(snapshotRestored, r.Where)
	case raft.LogCompacted:
		if r.At >= k.loadUntil {
			s.tell(r, topic{kind: logCompacted, number: uint64(e.Index)}, r.Where, 0)
		}
	case raft.Acknowledged:
		if target := &k.behind[e.Peer.Machine()]; *target != 0 && e.Index >= max(*target, k.upToDate(r)) {
			*target = 0
			if e.Why != raft.WhyItself {
				tell(caughtUp, peerOf(e))
			}
		}
		s.readAcknowledgment(r)
	}
}

// upToDate returns the entry that a member needs to have caught up. Under load, the newest are always on their way.
func (k *knowledge) upToDate(r *journal.Record) raft.Index {
	if r.At < k.loadUntil {
		return k.commit
	}
	return k.lastIndex
}

// readAcknowledgment tells when a new leader has counted a quorum for an entry that it may not commit yet.
func (s *Story) readAcknowledgment(r *journal.Record) {
	k, e := &s.known, &r.Member.Raft
	if !s.detailed || r.Where != k.leader || k.quorum == 0 || k.reconfigured {
		return
	}

	k.match[e.Peer.Machine()] = e.Index
	sorted := k.match
	order.Ascending(sorted[:])
	if onQuorum := sorted[len(sorted)-k.quorum]; k.commit < onQuorum && onQuorum < k.noop {
		s.tell(r, topic{kind: withheld, number: uint64(onQuorum)}, r.Where, 0)
	}
}
