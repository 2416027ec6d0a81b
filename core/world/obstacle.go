package world

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Obstacle returns what would keep a write that is sent to the leader now from succeeding.
func (w *World) Obstacle() observer.Obstacle { return w.obstacle() }

func (w *cluster) obstacle() observer.Obstacle {
	leader := w.newestLeader()
	if leader == nil || leader.Paused() {
		return observer.NoLeader
	}
	voters := leader.Conf().Voters
	reached, writing := w.reachedBy(leader)
	switch alarms := leader.Alarms(); {
	case reached <= len(voters)/2:
		return observer.NoQuorum
	case w.isOutvoted(leader):
		return observer.NoLeader
	case leader.Disk().Stalled || writing <= len(voters)/2:
		return observer.StalledDisk
	case slices.ContainsFunc(alarms, func(a api.AlarmInfo) bool { return a.Alarm == api.AlarmNoSpace }):
		return observer.NoSpaceAlarm
	case len(alarms) > 0:
		return observer.CorruptAlarm
	}
	return observer.NoObstacle
}

// isOutvoted reports whether so many voters have moved on to a later term that a leader can commit nothing more.
func (w *cluster) isOutvoted(leader *etcd.Member) bool {
	voters, from, listening := leader.Conf().Voters, sim.Member(leader.ID().Machine()), 0
	for i, m := range w.members {
		isReached := m == leader || w.net.reaches(&w.state, from, sim.Member(i+1))
		if isReached && m.Up() && slices.Contains(voters, m.ID()) && m.Node().Term() <= leader.Node().Term() {
			listening++
		}
	}
	return listening <= len(voters)/2
}

// reachedBy counts the voters that a leader can reach, and those of them whose disks work.
func (w *cluster) reachedBy(leader *etcd.Member) (reached, writing int) {
	voters, from := leader.Conf().Voters, sim.Member(leader.ID().Machine())
	for i, m := range w.members {
		isReached := m == leader || w.net.reaches(&w.state, from, sim.Member(i+1))
		if !isReached || !slices.Contains(voters, m.ID()) {
			continue
		}
		reached++
		if !m.Disk().Stalled {
			writing++
		}
	}
	return reached, writing
}

func (w *cluster) noteObstacle() {
	obstacle := w.obstacle()
	w.observer.NoteObstacle(w.now, obstacle)
	if obstacle == observer.StalledDisk {
		leader := w.newestLeader()
		synced, _ := leader.Directory().WAL().Synced()
		isIdle := leader.Node().LastIndex() <= synced && len(leader.Alarms()) == 0
		isHarmless := isIdle && slices.ContainsFunc(w.members, w.couldLead)
		w.observer.NoteStall(w.now, sim.Member(leader.ID().Machine()), isHarmless)
	}
}

// couldLead reports whether a member can reach a quorum of working disks, its own included.
func (w *cluster) couldLead(m *etcd.Member) bool {
	if !m.Up() || m.Paused() || m.Disk().Stalled || !slices.Contains(m.Conf().Voters, m.ID()) {
		return false
	}
	_, writing := w.reachedBy(m)
	return writing > len(m.Conf().Voters)/2
}

// affectsObstacle reports whether an event can change the obstacle. Any command can too.
func affectsObstacle(e *etcd.Event) bool {
	switch e.Kind {
	case etcd.Started, etcd.Crashed, etcd.Configured, etcd.AlarmRaised, etcd.AlarmCleared:
		return true
	case etcd.RaftEvent:
		kind := e.Raft.Kind
		return kind == raft.BecameLeader || kind == raft.BecameFollower || kind == raft.SteppedDown ||
			kind == raft.BecameCandidate
	}
	return false
}

// heldUp returns the members that are waiting for a faulty disk, if that can explain an event. Raft does not tick
// meanwhile, so a leader sends no heartbeats, and a follower does not notice that its leader is gone.
func (w *cluster) heldUp(e *etcd.Event) (members uint16) {
	kind := e.Raft.Kind
	if kind != raft.BecamePreCandidate && kind != raft.BecameCandidate && kind != raft.VoteIgnored {
		return 0
	}
	for i, m := range w.members {
		if _, isSyncing := m.Syncing(); isSyncing && m.Disk().Delays() {
			members |= uint16(sim.Member(i + 1).Bit())
		}
	}
	return members
}
