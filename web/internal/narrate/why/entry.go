package why

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Entry is what is known about an entry in a member's log.
type Entry struct {
	Member    sim.Host
	Index     raft.Index
	Term      raft.Term
	Committed bool      // by some leader
	OnDisk    say.Hosts // the members that have synced it, learners included

	w   *world.World
	now *status.Status
}

// EntryOf looks at an entry that a member has.
func EntryOf(w *world.World, now *status.Status, h sim.Host, entry *raft.Entry) *Entry {
	holder := memberOf(w, h)
	e := &Entry{Member: h, Index: entry.Index, Term: entry.Term, w: w, now: now}
	e.Committed = readings.IsCommitted(w, holder, entry)
	for i, m := range w.Members() {
		kept, has := m.Directory().WAL().EntryAt(e.Index)
		if has && kept.Term == e.Term && m.History() == holder.History() {
			e.OnDisk = e.OnDisk.With(sim.Member(i + 1))
		}
	}
	return e
}

// Title names the entry, with a description of its content.
func (e *Entry) Title(content string) say.Sentence {
	return say.That(claim.Is(e.Member, claim.EntryTerm, e.Term).For(int64(e.Index)), "Entry %d of term %d: %s", e.Index,
		e.Term, content)
}

func (e *Entry) voters() (voters say.Hosts) {
	conf := memberOf(e.w, e.now.Authority()).Conf()
	for _, h := range e.OnDisk.All() {
		if slices.Contains(conf.Voters, memberOf(e.w, h).ID()) {
			voters = voters.With(h)
		}
	}
	return voters
}

// HasQuorum reports whether a quorum has the entry on disk.
func (e *Entry) HasQuorum() bool { return e.voters().Len() >= e.now.Quorum }

// Fate says whether the entry is committed, and what follows from that.
func (e *Entry) Fate() say.Sentence {
	voters, now := e.voters(), e.now
	committed := claim.WhyCommitted{Member: e.Member, Index: e.Index}
	counted := claim.All{now.Sized(), claim.WhyOnDisk{Member: e.Member, Authority: now.Authority(), Index: e.Index,
		Voters: sim.Set(voters), Count: voters.Len()}}
	quorate := claim.AtMost(now.Authority(), claim.Quorum, voters.Len())

	isOutside := e.w.Observer().Outside(memberOf(e.w, e.Member))
	var fate say.Sentence
	switch {
	case isOutside && e.Committed: // The quorum that the status knows is another cluster's.
		return say.That(committed, "It is committed.")
	case isOutside, !e.Committed && e.isForgotten():
		return say.Sentence{}
	case e.Committed && !e.HasQuorum(): // Others have compacted it or lost their disks, or the membership has changed.
		return say.That(committed, "It is committed.").And(e.afterCommit())
	case e.Committed:
		fate = say.That(claim.All{committed, counted, quorate},
			"It is committed: %d of %d members have it on disk, and a quorum is %d.", voters.Len(), now.Voters, now.Quorum)
	case e.HasQuorum() && !memberOf(e.w, e.Member).Up(): // It may have committed the entry just as it crashed.
		fate = say.That(claim.All{counted, quorate}, "A quorum (%s) has it on disk.", voters)
	case e.HasQuorum():
		fate = say.That(claim.All{not(committed), counted, quorate},
			"A quorum (%s) has it on disk, but no leader has committed it yet.", voters)
	default:
		fate = say.That(claim.All{not(committed), counted, not(quorate)}, "It is not committed: it is on %d of %d disks, "+
			"and a quorum is %d. Until it is committed, a new leader can overwrite it.", voters.Len(), now.Voters, now.Quorum)
	}
	if e.OnDisk != voters {
		fate = now.CountingVoters(fate)
	}
	return fate.And(e.afterCommit())
}

// isForgotten reports whether the entry may have been committed without leaving a trace: the members that knew have
// compacted their logs, or have crashed in a run whose commits the observer no longer follows.
func (e *Entry) isForgotten() bool {
	o, history := e.w.Observer(), memberOf(e.w, e.Member).History()
	if o.Lost() && e.Term < e.now.Term { // The leader may have been elected by members that had lost it.
		if term, _ := e.w.Leader().Node().TermAt(e.Index); term != e.Term {
			return true
		}
	}

	isUnfollowed := (o.Lost() || o.Restored()) && !knowsAllCommits(e.w.Leader(), history)
	isPassed := isUnfollowed || uint64(e.Index) <= o.Committed()
	for _, m := range e.w.Members() {
		if !m.Up() || m.History() != history || m.Node().Commit() < e.Index {
			continue
		}
		if _, has := m.Node().EntryAt(e.Index); has {
			return false
		}
		isPassed = true
	}
	return isPassed
}

// knowsAllCommits reports whether there is a leader that has committed an entry of its own term.
func knowsAllCommits(leader *etcd.Member, history uint32) bool {
	if leader == nil || leader.History() != history {
		return false
	}
	term, _ := leader.Node().TermAt(leader.Node().Commit())
	return term == leader.Node().Term()
}

// DisksMatter says why slow disks slow down writes.
func DisksMatter(w *world.World) say.Sentence {
	waits := say.That(claim.Always{rule.PersistBeforeReply}, "Every write has to wait for a quorum of disks.")
	return status.Assuming(w, waits, rule.PersistBeforeReply)
}

func (e *Entry) afterCommit() (s say.Sentence) {
	if !e.Committed {
		return s
	}
	if m := memberOf(e.w, e.Member); m.Up() && m.Node().Commit() < e.Index {
		s = say.That(claim.AtMost(e.Member, claim.Commit, e.Index-1), "%v does not know that yet.", e.Member)
	}
	if e.w.Observer().Lost() {
		return s
	}
	kept := claim.All{claim.WhyCommitted{Member: e.Member, Index: e.Index}, claim.Always(status.CommitRules)}
	return s.And(status.Assuming(e.w, say.That(kept, "Every future leader will have it."), status.CommitRules...))
}
