package repair

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// members resumes the processes that are paused, and starts the members that are down. One that has been removed from
// the cluster stays down.
func members(w *world.World) (commands []script.Command) {
	for i, m := range w.Members() {
		if m.Up() && m.Paused() {
			commands = append(commands, script.Resume{Member: script.MemberName(i + 1)})
		}
	}

	source := bestInformed(w)
	for _, id := range slices.Concat(source.Conf().Voters, source.Conf().Learners) {
		commands = append(commands, start(w, id, hasJoined(w, source, id))...)
	}
	return commands
}

// start returns the commands that start a member, if it is down and they can.
func start(w *world.World, id raft.ID, hasJoined bool) []script.Command {
	h := sim.Member(id.Machine())
	m := w.Members()[id.Machine()-1]
	if _, isStarting := w.Starting(h); isStarting || m.Up() {
		return nil
	}

	hasRun := m.Incarnation() > 0
	isWiped := hasRun && m.Directory().Empty()
	join := script.Restart{Member: name(h), State: script.Existing}
	switch {
	case m.ID() == id || !hasRun:
		return []script.Command{script.Restart{Member: name(h)}}
	case hasJoined: // Its data is gone, so it has to be removed and added again.
		return nil
	case isWiped:
		return []script.Command{join}
	}
	// It has been removed and added again, and still has the data of the member that was removed.
	return []script.Command{script.Wipe{Member: name(h)}, join}
}

// bestInformed returns the member whose list of members is the most recent.
func bestInformed(w *world.World) *etcd.Member {
	if leader := w.Leader(); leader != nil {
		return leader
	}
	best := w.Members()[0]
	for _, m := range w.Members() {
		if m.Applied() > best.Applied() {
			best = m
		}
	}
	return best
}

// hasJoined reports whether a member has ever run. One that has been removed and added again has a new ID, and has not.
func hasJoined(w *world.World, source *etcd.Member, id raft.ID) bool {
	isFounder := id <= raft.ID(w.Config().Members) // Its ID is the number of its machine.
	return isFounder || slices.ContainsFunc(source.Roster(), func(m api.MemberInfo) bool {
		return m.Member == api.Member(id) && m.Name != ""
	})
}

// Stopping returns the members that are shutting down. They can be started only once they have exited.
func Stopping(w *world.World) (hosts sim.Set) {
	for i, m := range w.Members() {
		if m.Up() && m.Stopping() {
			hosts |= sim.Member(i + 1).Bit()
		}
	}
	return hosts
}
