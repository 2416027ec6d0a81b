// Package inspect answers the questions about a world that several views have, and writes the scripts that they share.
package inspect

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Host returns the host that a member runs on.
func Host(w *world.World, m *etcd.Member) sim.Host {
	return sim.Member(slices.Index(w.Members(), m) + 1)
}

// HostNamed returns the host with a name such as n1, or 0.
func HostNamed(name string) sim.Host {
	h, _ := sim.ParseHost(name)
	return h
}

// MemberIn returns a frame's member at a host. A frame leaves out a spare machine, which is like a member that is down.
func MemberIn(f *wire.Frame, h sim.Host) *wire.Member {
	if h.Number() > len(f.Members) {
		return &wire.Member{Name: h.String(), Role: wire.RoleDown}
	}
	return &f.Members[h.Number()-1]
}

// Voters returns the IDs of the members that count toward quorum.
func Voters(w *world.World) []raft.ID { return readings.Authority(w).Conf().Voters }

// Quorum returns the size of a majority.
func Quorum(voters int) int { return voters/2 + 1 }

// Running returns the hosts of the voters that are up and not paused.
func Running(w *world.World) (hosts []sim.Host) {
	for _, id := range Voters(w) {
		if m := w.Members()[id.Machine()-1]; m.ID() == id && m.Up() && !m.Paused() {
			hosts = append(hosts, sim.Member(id.Machine()))
		}
	}
	return hosts
}

// Unelected reports whether a member was a candidate in its term, did not win, and knows of no winner. etcd makes it a
// follower again as soon as a quorum has refused, so its role does not show that.
func Unelected(m *etcd.Member) bool {
	if !m.Up() {
		return false
	}
	node := m.Node()
	return node.Role() == raft.Follower && node.Vote() == node.ID() && node.Lead() == raft.None &&
		node.LastTerm() < node.Term()
}

// Linked reports whether two hosts can exchange messages.
func Linked(w *world.World, a, b sim.Host) bool {
	if a.IsMember() && b.IsMember() && readings.InOtherCluster(w.Members()[a.Number()-1], w.Members()[b.Number()-1]) {
		return false
	}
	return !readings.Blocked(w, a, b) && !readings.Blocked(w, b, a)
}

// Connected returns the largest set of running voters that one of them can exchange messages with, itself included.
// It prefers the leader's if that is as large or is a quorum, because followers do not relay its messages.
func Connected(w *world.World) (best []sim.Host) {
	running := Running(w)
	for _, from := range running {
		reached := slices.DeleteFunc(slices.Clone(running), func(to sim.Host) bool { return !Linked(w, from, to) })
		leads := w.Members()[from.Number()-1] == w.Leader()
		if leads && len(reached) >= Quorum(len(Voters(w))) {
			return reached
		}
		if len(reached) > len(best) || len(reached) == len(best) && leads {
			best = reached
		}
	}
	return best
}

// Servers returns the hosts of the API servers.
func Servers(w *world.World) (hosts []sim.Host) {
	for i := range len(w.Callers()) - len(w.Clients()) {
		hosts = append(hosts, sim.Server(i+1))
	}
	return hosts
}

// Moment identifies a point in a run's history, so that a view can tell whether what it has cached still applies.
type Moment struct {
	branch int
	at     sim.Time
}

// Now returns the moment that a run shows.
func Now(r *run.Run) Moment {
	_, branch := r.Forks()
	return Moment{branch, r.World().Now()}
}

// Since returns the time that has passed since an earlier moment. It reports false if that moment is not in this one's
// past.
func (m Moment) Since(earlier Moment) (sim.Time, bool) {
	return m.at - earlier.at, m.branch == earlier.branch && m.at >= earlier.at
}
