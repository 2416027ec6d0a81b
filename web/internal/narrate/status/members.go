package status

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

func runs(m *etcd.Member) bool { return m.Up() && !m.Paused() }

func (s *Status) host(m *etcd.Member) sim.Host { return sim.Member(slices.Index(s.w.Members(), m) + 1) }

func (s *Status) member(h sim.Host) *etcd.Member { return s.w.Members()[h.Number()-1] }

// Authority returns the member whose view of the membership counts.
func (s *Status) Authority() sim.Host { return s.host(s.authority) }

func (s *Status) hostsOf(members []*etcd.Member) (hosts say.Hosts) {
	for _, m := range members {
		hosts = hosts.With(s.host(m))
	}
	return hosts
}

func (s *Status) among(hosts say.Hosts, is func(*etcd.Member) bool) (some say.Hosts) {
	for i, m := range s.w.Members() {
		if h := sim.Member(i + 1); hosts.Has(h) && is(m) {
			some = some.With(h)
		}
	}
	return some
}

// voters returns the voters that exist. One that was added and never started, or was wiped, has no member yet.
func (s *Status) voters() (list []*etcd.Member) {
	for _, id := range s.authority.Conf().Voters {
		m := s.member(say.HostOf(id))
		if m.ID() == id && !readings.InOtherCluster(s.authority, m) {
			list = append(list, m)
		}
	}
	return list
}

// reachedBy returns the running voters that a running member can exchange messages with, itself included.
func (s *Status) reachedBy(m *etcd.Member) (reached say.Hosts) {
	from := s.host(m)
	for _, peer := range s.voters() {
		to := s.host(peer)
		isLinked := peer == m || !readings.Blocked(s.w, from, to) && !readings.Blocked(s.w, to, from)
		if runs(m) && runs(peer) && isLinked {
			reached = reached.With(to)
		}
	}
	return reached
}

// isReconnecting reports whether any two members have yet to hear from each other after a partition has healed.
func (s *Status) isReconnecting() bool {
	for _, from := range s.w.Members() {
		for _, to := range s.w.Members() {
			if _, awaits := s.w.AwaitsTCP(s.host(from), s.host(to)); awaits {
				return true
			}
		}
	}
	return false
}

// Reaches returns how many voters a member can exchange messages with, itself included.
func (s *Status) Reaches(m *etcd.Member) int { return s.reachedBy(m).Len() }

// IsDeposed reports whether a member takes itself for the leader although it is being replaced. A later term alone does
// not show that: without pre-vote, an isolated member raises its term while the leader carries on with its quorum.
func (s *Status) IsDeposed(m *etcd.Member) bool {
	if !m.Leads() || s.w.Observer().Outside(m) || !readings.IsOvertaken(s.w, m) {
		return false
	}
	return m != s.w.Leader() || s.Reaches(m) < s.Quorum
}

// hasAppeared reports whether there is any member to show. Under hosts=, the user starts them one by one.
func (s *Status) hasAppeared() bool {
	return slices.ContainsFunc(s.w.Members(), func(m *etcd.Member) bool { return s.w.Appeared(s.host(m)) })
}

// awaitsFounders reports whether a new cluster lacks a quorum only because some of its members have yet to be started.
func (s *Status) awaitsFounders() bool {
	if s.w.Config().Hosts == "" || s.w.Leader() != nil {
		return false
	}
	started := 0
	for _, id := range s.authority.Conf().Voters {
		switch m := s.member(say.HostOf(id)); {
		case m.ID() == id && runs(m) && m.Node().LastTerm() <= 1:
			started++
		case s.w.Appeared(say.HostOf(id)):
			return false
		}
	}
	return started > 0 && started < s.Quorum
}

// Strangers returns the running members that are not in the cluster that the views follow.
func (s *Status) Strangers() say.Hosts {
	return s.among(s.hostsOf(s.w.Members()), func(m *etcd.Member) bool { return m.Up() && readings.IsStranger(s.w, m) })
}

// membership returns the IDs of the voters and the learners.
func (s *Status) membership() []raft.ID {
	return slices.Concat(s.authority.Conf().Voters, s.authority.Conf().Learners)
}

// isStarting reports whether a member's process is not up yet, or has yet to read its membership from its log.
func (s *Status) isStarting(m *etcd.Member) bool {
	const maxEntries = 64 // so that a long backlog costs little
	_, starting := s.w.Starting(s.host(m))
	// A forced member has to apply the others' removal, after which it needs nobody.
	isHeldUp := m.Disk().Stalled || m.Disk().Delays() && m.History() == 0
	if starting || !runs(m) || isHeldUp || m.Node().Lead() != raft.None {
		return starting
	}
	node := m.Node()
	for i := node.Applied() + 1; i <= min(node.Commit(), node.Applied()+maxEntries); i++ {
		if entry, _ := node.EntryAt(i); entry.Type != raft.EntryNormal {
			return true
		}
	}
	return false
}

// HasWipedMember reports whether a member of the cluster has had its data deleted.
func (s *Status) HasWipedMember() bool { return s.wiped() != 0 }

// WipedCaveat says why a write that was applied cannot be called saved, if a wiped member is the reason.
func (s *Status) WipedCaveat() say.Sentence {
	wiped := s.wiped()
	if wiped == 0 {
		return say.Sentence{}
	}
	return say.That(all(wiped, claim.Synced, 0), "The data of %v is gone, so it survives only if another member has it.",
		wiped)
}

func (s *Status) wiped() say.Hosts {
	return s.among(s.hostsOf(s.w.Members()), func(m *etcd.Member) bool {
		isExpected := len(s.membership()) == 0 || slices.ContainsFunc(s.membership(), func(id raft.ID) bool {
			return say.HostOf(id) == s.host(m)
		})
		return isExpected && isWiped(m)
	})
}

// KeepsEveryWrite reports whether all that has ever been committed is certain to last.
func (s *Status) KeepsEveryWrite() bool {
	return IsSound(s.w) && !s.HasWipedMember() && !s.w.Observer().Restored()
}

func isWiped(m *etcd.Member) bool { return m.Incarnation() > 0 && m.Directory().Empty() }

// Working returns how many voters can take part in a write: those that are connected, less those whose disks have
// stalled.
func (s *Status) Working() (most int) {
	working := func(m *etcd.Member) int { return (s.reachedBy(m) &^ s.Stalled()).Len() }
	if s.CanWrite() {
		return working(s.member(s.Leader))
	}
	for _, m := range s.voters() {
		most = max(most, working(m))
	}
	return most
}

// Stalled returns the running voters whose disks have stalled.
func (s *Status) Stalled() say.Hosts {
	return s.among(s.hostsOf(s.voters()), func(m *etcd.Member) bool { return runs(m) && m.Disk().Stalled })
}

// isOutside reports whether a machine has been removed from the cluster, or has never been added.
func (s *Status) isOutside(h sim.Host) bool {
	members := s.membership()
	return len(members) > 0 && !slices.ContainsFunc(members, func(id raft.ID) bool { return say.HostOf(id) == h })
}

// WasReplaced reports whether a machine is in the cluster under another ID than the one that its data directory has.
func (s *Status) WasReplaced(h sim.Host) bool {
	return !s.isOutside(h) && !slices.Contains(s.membership(), s.member(h).ID())
}

// KnowsVoters reports whether the authority knows the membership. It does not if every member has been wiped.
func (s *Status) KnowsVoters() bool { return len(s.authority.Conf().Voters) > 0 }
