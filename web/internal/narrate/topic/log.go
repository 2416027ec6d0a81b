package topic

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Tally counts members toward a quorum: the confirmations of an entry, or the votes in an election.
type Tally struct {
	Counter      sim.Host // the leader or the candidate; 0 if nobody is counting
	Votes        bool
	Pre          bool // the votes are pre-votes
	Have, Voters int  // as the counter knows them

	Entry   uint64   // the oldest entry that is not committed, or else the newest one
	Commit  uint64   // the leader's commit index
	Waiting int      // how many of its entries are not committed
	Disks   int      // how many voters have Entry on disk
	Lost    sim.Host // a voter that confirmed the committed entry, and no longer has it
}

// TallyOf returns what the leader has counted for its log, or without one, the votes of the best candidate. A leader
// that is paused or has been replaced counts nothing, because its log is no longer the cluster's.
func TallyOf(w *world.World, s *status.Status) Tally {
	if s.Leader == 0 || s.Deposed.Has(s.Leader) {
		return bestCampaign(w)
	}
	node := w.Members()[s.Leader.Number()-1].Node()
	// A new leader may not know yet how far its predecessor has committed.
	next := max(uint64(node.Commit()), w.Observer().Committed()) + 1
	t := Tally{Counter: s.Leader, Voters: len(node.Conf().Voters), Entry: min(next, uint64(node.LastIndex())),
		Commit: uint64(node.Commit()), Waiting: max(int(node.LastIndex())+1-int(next), 0)}
	if t.Waiting == 0 && t.Entry > t.Commit { // Its successor has committed other entries, and is gone.
		return Tally{}
	}

	term, _ := node.TermAt(raft.Index(t.Entry))
	for _, id := range node.Conf().Voters {
		voter := w.Members()[id.Machine()-1]
		if hasOnDisk(voter, raft.Index(t.Entry), term) {
			t.Disks++
		}
		progress, _ := node.ProgressOf(id)
		if uint64(progress.Match) < t.Entry {
			continue
		}
		if t.Waiting == 0 && uint64(readings.LastIndex(voter)) < t.Entry {
			t.Lost = say.HostOf(id)
		} else {
			t.Have++
		}
	}
	if t.Entry <= t.Commit && t.Have < t.Needed() && t.Lost == 0 { // It was committed when there were fewer voters.
		return Tally{}
	}
	return t
}

func hasOnDisk(m *etcd.Member, index raft.Index, term raft.Term) bool {
	synced, _ := m.Directory().WAL().Synced()
	entry, found := m.Directory().WAL().EntryAt(index)
	return m.Up() && !m.Paused() && found && index <= synced && entry.Term == term
}

func bestCampaign(w *world.World) (best Tally) {
	for i, m := range w.Members() {
		if !m.Up() || m.Paused() {
			continue
		}
		role := m.Node().Role()
		if role != raft.Candidate && role != raft.PreCandidate {
			continue
		}
		votes := readings.Votes(m)
		if votes > best.Have {
			best = Tally{Counter: sim.Member(i + 1), Votes: true, Pre: role == raft.PreCandidate, Have: votes,
				Voters: len(m.Node().Conf().Voters)}
		}
	}
	return best
}

// Needed returns the size of the counter's quorum.
func (t *Tally) Needed() int { return t.Voters/2 + 1 }

func (t *Tally) leads() claim.Claim {
	return claim.All{claim.Is(0, claim.Leader, t.Counter), claim.Is(t.Counter, claim.Commit, t.Commit),
		claim.Is(t.Counter, claim.Quorum, t.Needed())}
}

func (t *Tally) confirmed() claim.Claim {
	return claim.Is(t.Counter, claim.Confirmed, t.Have).For(int64(t.Entry))
}

// Sentence says what has been counted. IsRejected means that applying the entry gave an error, and isDurable that
// members confirm only what is on disk.
func (t *Tally) Sentence(isRejected, isDurable bool) say.Sentence {
	switch {
	case t.Counter == 0:
		return say.Sentence{}
	case t.Votes:
		return t.campaign()
	case t.Entry > t.Commit:
		return t.uncommitted(isDurable)
	}

	committed := claim.All{t.leads(), claim.AtLeast(t.Counter, claim.Commit, t.Entry)}
	switch {
	case t.Lost != 0:
		lost := claim.All{committed, claim.AtMost(t.Lost, claim.LastIndex, t.Entry-1),
			claim.AtLeast(t.Counter, claim.Confirmed, t.Have+1).For(int64(t.Entry))}
		return say.That(lost, "Entry %d is committed, but %s's log no longer has it.", t.Entry, t.Lost)
	case isRejected:
		return say.That(claim.All{committed, claim.Has(0, claim.EntryRefused).For(int64(t.Entry))},
			"Entry %d is committed, but the store rejected its request.", t.Entry)
	}
	byQuorum := claim.All{committed, t.confirmed(), claim.Is(t.Counter, claim.Voters, t.Voters),
		claim.AtMost(t.Counter, claim.Quorum, t.Have)}
	return say.That(byQuorum, "Entry %d is committed: %d of %d confirmed it.", t.Entry, t.Have, t.Voters)
}

func (t *Tally) campaign() say.Sentence {
	counted := claim.All{claim.Lacks(t.Counter, claim.Paused), claim.Is(t.Counter, claim.Votes, t.Have),
		claim.Is(t.Counter, claim.Quorum, t.Needed())}
	if t.Pre {
		return say.That(claim.All{counted, claim.Is(t.Counter, claim.Role, raft.PreCandidate)},
			"%s needs %d pre-votes to start an election, and has %d.", t.Counter, t.Needed(), t.Have)
	}
	return say.That(claim.All{counted, claim.Is(t.Counter, claim.Role, raft.Candidate)},
		"%s has %d of the %d votes it needs to lead.", t.Counter, t.Have, t.Needed())
}

func (t *Tally) uncommitted(isDurable bool) say.Sentence {
	open := claim.All{t.leads(), t.confirmed(), claim.AtMost(t.Counter, claim.Commit, t.Entry-1),
		claim.AtLeast(t.Counter, claim.LastIndex, t.Entry)}
	switch {
	case t.Have >= t.Needed():
		inherited := claim.All{open, claim.AtMost(t.Counter, claim.Quorum, t.Have),
			claim.Has(t.Counter, claim.EntryInherited).For(int64(t.Entry))}
		return say.That(inherited, "Entry %d has a quorum, but waits for an entry of the current term.", t.Entry)
	case t.Disks >= t.Needed():
		onDisks := claim.AtLeast(t.Counter, claim.DisksWithEntry, t.Needed()).For(int64(t.Entry))
		return say.That(claim.All{open, onDisks, claim.AtLeast(t.Counter, claim.Quorum, t.Have+1)},
			"Entry %d is on a majority of disks, but %s is still waiting for their confirmations.", t.Entry, t.Counter)
	case t.Needed() == 1:
		return say.That(claim.All{open, claim.AtMost(t.Counter, claim.Synced, t.Entry-1)}, "Entry %d is not on disk yet.",
			t.Entry)
	case !isDurable:
		return say.That(open, "Entry %d needs %d confirmations. So far, it has %d.", t.Entry, t.Needed(), t.Have)
	}
	return say.That(claim.All{open, durable}, "Entry %d must reach %d disks. So far, %d confirmed it.", t.Entry,
		t.Needed(), t.Have)
}

// Progress says how far a leader has committed its log. It is for a tally whose Commit is the cluster's.
func (t *Tally) Progress() say.Sentence {
	counted := claim.All{t.leads(), claim.Is(t.Counter, claim.Uncommitted, t.Waiting)}
	if t.Waiting == 0 {
		return say.That(counted, "The log is committed through entry %d.", t.Commit)
	}
	return say.Plural(counted, t.Waiting, "The log is committed through entry %d, and %d more is waiting for a quorum.",
		"The log is committed through entry %d, and %d more are waiting for a quorum.", t.Commit, t.Waiting)
}

// SlowToApply is for a member whose slow disk has left its store far behind its log.
func SlowToApply(member sim.Host, applied, commit uint64) say.Line {
	behind := claim.All{claim.Is(member, claim.Applied, applied), claim.Is(member, claim.Commit, commit)}
	return say.That(behind, "%s has applied only %d of %d committed entries to its store.", member, applied, commit).
		Plain().With(say.That(claim.All{behind, slowDisk(member)},
		"Its slow disk also delays the writes sent to it, so they can be committed after newer ones."))
}

func slowDisk(member sim.Host) claim.Claim {
	const recommendedFsync = 10 * sim.Millisecond
	return claim.Any{claim.AtLeast(member, claim.DiskFactor, 2), claim.Has(member, claim.DiskStalled),
		claim.AtLeast(member, claim.LongestFsync, recommendedFsync)}
}

// Doomed is for the last entries of a member's log, which conflict with committed ones.
func Doomed(member sim.Host, entries int) say.Sentence {
	return say.Plural(claim.Conflicting{Member: member, Entries: entries}, entries,
		"%d unconfirmed entry will be discarded.", "%d unconfirmed entries will be discarded.", entries)
}
