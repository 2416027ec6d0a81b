package story

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

func peerOf(e *raft.Event) sim.Host { return say.HostOf(e.Peer) }

// cause returns the Raft message that the current turn handles, or an empty one.
func (t *turnFocus) cause() *raft.Message {
	if t.received == nil || t.received.Raft() == nil {
		return &raft.Message{}
	}
	return t.received.Raft()
}

func (s *Story) readElection(r *journal.Record) {
	f, e := &s.focus, &r.Member.Raft
	tell := func(what kind) {
		s.tell(r, topic{kind: what, other: peerOf(e), number: uint64(e.Term), variant: uint8(e.Why)}, r.Where, 0)
	}

	switch e.Kind {
	case raft.BecamePreCandidate:
		isRetry := e.From == raft.PreCandidate
		if !isRetry || f.chapter != nil && f.chapter.At == r.At {
			s.tell(r, topic{kind: campaigned, number: uint64(e.Term + 1)}, r.Where, uint64(e.Kind))
		}
	case raft.BecameCandidate:
		s.tell(r, topic{kind: campaigned, number: uint64(e.Term)}, r.Where, uint64(e.Kind))
	case raft.VoteGranted, raft.VoteRefused:
		s.readVote(r)
	case raft.VoteIgnored:
		if s.hasCampaigned(peerOf(e)) {
			s.tell(r, topic{kind: ignored, other: peerOf(e), variant: uint8(e.From)}, r.Where, 0)
		}
	case raft.TransferStarted:
		tell(handingOver)
	case raft.TransferAborted:
		if e.Why == raft.WhyTimeout {
			tell(handoverFailed)
		}
	case raft.StaleIgnored:
		if e.Message == raft.MsgApp || e.Message == raft.MsgHeartbeat || e.Message == raft.MsgVote {
			tell(outdated)
		}
	case raft.BecameLeader:
		if e.Term >= f.election.term {
			f.election = election{term: e.Term, at: r.At}
		}
		tell(elected)
	case raft.SteppedDown:
		tell(steppedDown)
	case raft.BecameFollower, raft.LeaderFound:
		// It goes without saying that the voters follow the leader that they have just elected.
		isNews := e.From == raft.Candidate || !announcesLeader(f.turn.cause())
		if e.Peer != raft.None && isNews && !s.toldInTurn(r) {
			s.tell(r, topic{kind: followedLeader, other: peerOf(e), number: uint64(e.Term)}, r.Where, 0)
		}
	}
}

// announcesLeader reports whether a message brings the empty entry with which a new leader begins its term.
func announcesLeader(m *raft.Message) bool {
	return m.Type == raft.MsgApp && slices.ContainsFunc(m.Entries, func(e raft.Entry) bool {
		return e.Term == m.Term && len(e.Data) == 0 && e.Index > m.Commit
	})
}

func (s *Story) readVote(r *journal.Record) {
	f, e := &s.focus, &r.Member.Raft
	if earlier := s.otherVote(r); earlier != nil {
		s.tell(r, topic{kind: votedTwice, other: peerOf(&earlier.Member.Raft), number: earlier.Seq}, r.Where, r.Seq)
		return
	}

	// A pre-vote changes nothing, so its answer is worth telling only if it explains why a member cannot win.
	if e.Pre && (e.Why != raft.WhyLogBehind || !s.hasCampaigned(peerOf(e))) {
		return
	}
	decides := !e.Pre && e.Term > f.election.term
	overtaken := f.turn.received == nil || f.turn.received.Sent < f.election.at
	if decides || e.Kind == raft.VoteRefused && (e.Why != raft.WhyAlreadyVoted || !overtaken) {
		s.tell(r, topic{kind: voted, number: uint64(e.Term)}, r.Where, uint64(e.Peer))
	}
}

// hasCampaigned reports whether the chapter has said that a member campaigns. An answer to it makes no sense otherwise.
func (s *Story) hasCampaigned(h sim.Host) bool {
	return slices.ContainsFunc(s.beats[max(0, len(s.beats)-repeatReach):], func(b Beat) bool {
		return b.chapter == s.focus.chapter && b.topic.kind == campaigned && b.subjects().Has(h)
	})
}

// otherVote returns the part in which a voter has already voted for another candidate of the same term, or nil.
func (s *Story) otherVote(r *journal.Record) *part {
	isVote := func(e *raft.Event) bool { return e.Kind == raft.VoteGranted && !e.Pre }
	e := &r.Member.Raft
	if !isVote(e) {
		return nil
	}
	for _, b := range slices.Backward(s.beats[max(0, len(s.beats)-repeatReach):]) {
		for i := range b.parts {
			p, other := &b.parts[i], &b.parts[i].Member.Raft
			isOwn := b.topic.kind == voted && p.Where == r.Where && p.Seq > s.focus.restoredAt
			if isOwn && isVote(other) && other.Term == e.Term && other.Peer != e.Peer {
				return p
			}
		}
	}
	return nil
}

// toldInTurn reports whether the turn of a record already has a beat.
func (s *Story) toldInTurn(r *journal.Record) bool {
	return s.last() != nil && s.last().last().Turn == r.Turn
}

// inDetail reports whether every entry is followed to every member.
func (s *Story) inDetail() bool { return s.detailed && !s.focus.loaded }

func (s *Story) readReplication(r *journal.Record) {
	f, e := &s.focus, &r.Member.Raft
	switch e.Kind {
	case raft.ProposalForwarded:
		if f.turn.request.stepByStep() {
			s.tell(r, topic{kind: forwarded}, r.Where, r.Seq)
		}
	case raft.ProposalAppended:
		// A later leader uses the same indexes for other entries.
		f.entries = slices.DeleteFunc(slices.Clone(f.entries), func(x followed) bool { return x.id >= uint64(e.Index) })
		request := f.turn.request
		if e.Rule == rule.LeaderAppendsNoop || request == nil && !s.inDetail() {
			return
		}
		var entry followed
		if request != nil {
			entry = *request
		}
		entry.id = uint64(e.Last)
		f.entries = remember(f.entries, entry)
		f.unlogged = false
		if !entry.folded {
			s.tell(r, topic{kind: proposed}, r.Where, r.Seq)
		}
	case raft.Appended:
		s.readAppended(r)
	case raft.EntriesCommitted:
		if e.Why != raft.WhyLeaderCommitted {
			s.readCommit(r)
		} else if s.inDetail() && !s.toldInTurn(r) {
			s.tell(r, topic{kind: learnedCommit, number: uint64(e.Last)}, r.Where, 0)
		}
	case raft.ConfChanged:
		if r.Where == r.Leader {
			s.tell(r, topic{kind: reconfigured}, r.Where, r.Seq)
		}
	}
}

func (s *Story) readAppended(r *journal.Record) {
	f, e := &s.focus, &r.Member.Raft
	t := topic{kind: appended, other: peerOf(e)}
	isCatchingUp := f.lagging&r.Where.Bit() != 0 && e.Index <= f.turn.cause().Commit
	switch {
	case s.toldInTurn(r) && s.last().topic.kind == truncated:
	case s.inDetail() || f.entry(e.Index, e.Last).stepByStep():
		s.tell(r, t, r.Where, r.Seq)
	case isCatchingUp:
		s.tell(r, t, r.Where, f.unlessLoaded(r.Seq))
	}
}

func (s *Story) readCommit(r *journal.Record) {
	f, e := &s.focus, &r.Member.Raft
	entry := f.entry(e.Index, e.Last)
	if entry == nil && !e.FirstOfTerm && !s.inDetail() {
		return
	}

	t := topic{kind: committed}
	if entry != nil && entry.folded && !e.FirstOfTerm {
		t.kind = replicated
		f.turn.request = entry
	}
	f.entries = slices.DeleteFunc(slices.Clone(f.entries), func(x followed) bool { return x.id <= uint64(e.Last) })
	s.tell(r, t, r.Where, r.Seq)
}

func (s *Story) readRepair(r *journal.Record) {
	f, e := &s.focus, &r.Member.Raft
	tell := func(what kind, subject sim.Host) {
		s.tell(r, topic{kind: what, number: uint64(e.Term)}, subject, f.unlessLoaded(uint64(e.Index)))
	}

	switch e.Kind {
	case raft.AppendRefused:
		f.lagging |= r.Where.Bit()
		t := topic{kind: rejected, other: peerOf(e), number: uint64(e.Index)}
		if f.loaded { // Every append in flight is rejected, but one for each member is enough.
			t = topic{kind: rejected, other: r.Where}
		}
		s.tell(r, t, r.Where, uint64(e.Term))
	case raft.BackedUp:
		tell(backedUp, peerOf(e))
	case raft.Truncated:
		tell(truncated, r.Where)
	case raft.SnapshotSent:
		f.lagging |= peerOf(e).Bit()
		tell(snapshotSent, peerOf(e))
	case raft.SnapshotRestored:
		tell(snapshotRestored, r.Where)
	case raft.LogCompacted:
		if !f.loaded {
			s.tell(r, topic{kind: logCompacted, number: uint64(e.Index)}, r.Where, 0)
		}
	case raft.Acknowledged:
		hasCaughtUp := f.lagging&peerOf(e).Bit() != 0 && e.UpToDate
		if hasCaughtUp {
			f.lagging &^= peerOf(e).Bit()
		}
		if hasCaughtUp && e.Why != raft.WhyItself {
			tell(caughtUp, peerOf(e))
		}
		if s.detailed && e.Hint != 0 {
			s.tell(r, topic{kind: withheld, number: uint64(e.Hint)}, r.Where, 0)
		}
	}
}
