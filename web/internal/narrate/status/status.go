// Package status finds out whether the cluster can write now, why not, and what would repair it. The header, the
// verdict, the captions and the screen reader all start from the same Status, so they cannot disagree.
package status

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Condition is the most important thing about the cluster's ability to write.
type Condition uint8

// The conditions.
const (
	Writable Condition = iota

	// In these there is a leader with a quorum, but nobody can promise that a write would succeed.

	Unsettled // the leader has yet to be followed by a quorum, or is being replaced, or no member serves clients yet
	Slow      // a disk or a link that every write needs
	FullDisk  // of a member that will crash when it next writes
	Diverged  // the leader needs a member whose log it can no longer change
	NearQuota // the next write raises the NOSPACE alarm

	// In these, writes fail or wait.

	NoSpace
	Corrupt
	StalledDisk
	LeaderCutOff // it cannot reach a quorum, but others can
	LeaderPaused
	Electing
	FirstElection
	Starting // members whose processes will bring the quorum back
	NoQuorum
	Founding // under hosts=, the user has yet to start enough members
	Stopped
	Unstarted
)

// Status is the state of the cluster, as far as it decides whether a write can succeed.
type Status struct {
	Condition Condition
	Leader    sim.Host // of the latest term; 0 if there is none, or if it is paused
	Term      raft.Term

	Voters, Quorum int
	Running        int // voters that are up and not paused
	Connected      int // voters that the leader can reach, or without a quorum there, the most that any member can
	HasLearners    bool

	// Culprits are the members that the condition is about, such as those whose disks have stalled.
	Culprits say.Hosts
	// Deposed are the members that still take themselves for the leader, although a later term has begun.
	Deposed say.Hosts

	w         *world.World
	authority *etcd.Member // whose membership counts
}

// CanWrite reports whether a write that is sent now succeeds.
func (s *Status) CanWrite() bool { return s.Condition == Writable }

// CannotWrite reports whether it fails or has to wait for a new leader. In some conditions, neither is certain.
func (s *Status) CannotWrite() bool { return s.Condition >= NoSpace }

// IsChanging reports whether the condition will end by itself in a moment.
func (s *Status) IsChanging() bool {
	switch s.Condition {
	case Electing, FirstElection:
		return s.hindrance().IsZero()
	case Unsettled, LeaderCutOff, LeaderPaused, Starting:
		return true
	}
	return false
}

// Of returns the status of the moment that a world shows.
func Of(w *world.World) *Status {
	s := &Status{w: w, authority: readings.Authority(w)}
	conf := s.authority.Conf()
	s.Voters = VoterCount(w)
	s.Quorum = s.Voters/2 + 1
	s.HasLearners = len(conf.Learners) > 0

	for _, m := range s.voters() {
		if runs(m) {
			s.Running++
		}
		s.Connected = max(s.Connected, s.reachedBy(m).Len())
	}
	if leader := w.Leader(); leader != nil && !leader.Paused() {
		s.Leader = s.host(leader)
		s.Term = leader.Node().Term()
		if reached := s.reachedBy(leader); reached.Len() >= s.Quorum && reached.Has(s.Leader) {
			s.Connected = reached.Len() // Followers do not relay, so it is no help if one of them reaches more.
		}
	}
	for _, m := range w.Members() {
		if s.IsDeposed(m) {
			s.Deposed = s.Deposed.With(s.host(m))
		}
	}
	s.Condition, s.Culprits = s.diagnose()
	return s
}

// VoterCount returns how many members count toward the quorum.
func VoterCount(w *world.World) int {
	conf := readings.Authority(w).Conf()
	if len(conf.Voters) > 0 || slices.ContainsFunc(w.Members(), (*etcd.Member).Up) {
		return len(conf.Voters)
	}
	if w.Config().Hosts != "" {
		return len(w.Members())
	}
	return w.Config().Members // Every member was wiped, so none remembers the others.
}

func (s *Status) diagnose() (Condition, say.Hosts) {
	w, leader := s.w, s.w.Leader()
	starting := s.among(s.hostsOf(w.Members()), s.isStarting)
	switch {
	case s.Connected < s.Quorum && starting != 0:
		return Starting, starting
	case !s.hasAppeared():
		return Unstarted, 0
	case !slices.ContainsFunc(w.Members(), (*etcd.Member).Up):
		return Stopped, 0
	case s.awaitsFounders():
		return Founding, 0
	case s.Connected < s.Quorum:
		return NoQuorum, 0
	case s.Leader != 0 && s.reachedBy(leader).Len() >= s.Quorum:
		return s.diagnoseLeader(leader)
	}

	stalled := s.Stalled()
	switch {
	case s.Running-stalled.Len() < s.Quorum:
		return StalledDisk, stalled
	case s.Leader != 0:
		return LeaderCutOff, 0
	case leader != nil:
		return LeaderPaused, say.Hosts(s.host(leader).Bit())
	case w.Observer().Timeline().Leaderless(w.Now()) == w.Now():
		return FirstElection, 0
	}
	return Electing, 0
}

// diagnoseLeader is for a leader that can reach a quorum.
func (s *Status) diagnoseLeader(leader *etcd.Member) (Condition, say.Hosts) {
	reached := s.reachedBy(leader)
	// needed returns the members with some trouble, if a write cannot do without all of them.
	needed := func(has func(*etcd.Member) bool) say.Hosts {
		troubled := s.among(reached, has)
		if troubled.Has(s.Leader) || (reached&^troubled).Len() < s.Quorum {
			return troubled
		}
		return 0
	}
	isStalled := func(m *etcd.Member) bool { return m.Disk().Stalled }
	isFull := func(m *etcd.Member) bool { return isStalled(m) || m.Disk().Full || m.Stopping() }
	isSlow := func(m *etcd.Member) bool { return isFull(m) || m.Disk().Slow > 1 || s.isFar(leader, m) }

	running := s.among(s.hostsOf(s.w.Members()), runs)
	switch {
	case needed(isStalled) != 0 && Lapsed(s.w, rule.PersistBeforeReply) != rule.None:
		return Unsettled, 0
	case needed(isStalled) != 0:
		return StalledDisk, needed(isStalled)
	case (reached &^ s.Diverged()).Len() < s.Quorum:
		return Diverged, s.Diverged()
	case hasAlarm(leader, api.AlarmCorrupt):
		return Corrupt, 0
	case hasAlarm(leader, api.AlarmNoSpace):
		return NoSpace, 0
	case s.among(running, isOverQuota) != 0:
		return NearQuota, s.among(running, isOverQuota)
	case s.isUnsettled(leader, reached):
		return Unsettled, 0
	case s.among(reached, (*etcd.Member).Serving) == 0:
		// A member serves clients once it has published its name. If a leader crashed with that, it takes seconds.
		return Unsettled, 0
	case needed(isFull) != 0:
		return FullDisk, s.among(reached, func(m *etcd.Member) bool { return m.Disk().Full })
	case needed(isSlow) != 0:
		return Slow, s.among(reached, func(m *etcd.Member) bool { return m.Disk().Slow > 1 })
	}
	return Writable, 0
}

// isUnsettled reports whether the leader may lose its office before a write could be committed.
func (s *Status) isUnsettled(leader *etcd.Member, reached say.Hosts) bool {
	node := leader.Node()
	followers := s.among(reached, func(m *etcd.Member) bool {
		follows := m.Node().Lead() == leader.ID() && m.Node().Term() == node.Term()
		_, isUnreached := s.w.AwaitsTCP(s.Leader, s.host(m))
		_, isUnheard := s.w.AwaitsTCP(s.host(m), s.Leader)
		return follows && !m.Stopping() && !m.Disk().Stalled && !isUnreached && !isUnheard
	})
	// A member in a later term deposes the leader with its first reply, even over a link that works only one way.
	rivals := s.among(s.hostsOf(s.w.Members()), func(m *etcd.Member) bool {
		isHeard := !readings.Blocked(s.w, s.host(m), s.Leader) && !readings.InOtherCluster(leader, m)
		return runs(m) && isHeard && m.Node().Term() > node.Term() && leader.Knows(m.ID())
	})
	isLeaving := leader.Stopping() || node.Transferee() != raft.None || !reached.Has(s.Leader) // or has been removed
	return followers.Len() < s.Quorum || rivals != 0 || isLeaving
}

// isFar reports whether a round trip between two members takes longer than the heartbeat interval.
func (s *Status) isFar(a, b *etcd.Member) bool {
	return a != b && readings.Distance(s.w, s.host(a), s.host(b)) > a.Config().Heartbeat()
}

func hasAlarm(m *etcd.Member, kind api.AlarmType) bool {
	return slices.ContainsFunc(m.Alarms(), func(a api.AlarmInfo) bool { return a.Alarm == kind })
}

func isOverQuota(m *etcd.Member) bool {
	return m.Up() && m.Quota() > 0 && m.Store().Size() >= m.Quota()
}
