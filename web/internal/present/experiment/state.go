package experiment

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/commentary"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

func member(w *world.World, h sim.Host) *etcd.Member { return w.Members()[h.Number()-1] }

// leader returns the leader of the latest term, or 0.
func leader(w *world.World) sim.Host {
	if w.Leader() == nil {
		return 0
	}
	return sim.Member(slices.Index(w.Members(), w.Leader()) + 1)
}

func isStarting(w *world.World, h sim.Host) bool {
	_, starting := w.Starting(h)
	return starting
}

// down returns the members that have crashed, and have not been restarted.
func down(w *world.World) (crashed say.Hosts) {
	for _, h := range hosts() {
		if !member(w, h).Up() && !isStarting(w, h) {
			crashed = crashed.With(h)
		}
	}
	return crashed
}

// isolated returns the member that a partition has cut off from the other two, or 0.
func isolated(w *world.World) sim.Host {
	all := hosts()
	for i, h := range all {
		if readings.Blocked(w, h, all[(i+1)%members]) && readings.Blocked(w, h, all[(i+2)%members]) {
			return h
		}
	}
	return 0
}

// isSettled reports whether the members have finished reacting. Either a leader's followers have all that it has, or
// there is no majority and every running member has noticed.
func isSettled(w *world.World) bool {
	if slices.ContainsFunc(hosts(), func(h sim.Host) bool { return isStarting(w, h) }) {
		return false
	}
	if !commentary.HasMajority(w) {
		return !slices.ContainsFunc(w.Members(), func(m *etcd.Member) bool {
			return m.Up() && m.Node().Role() != raft.PreCandidate
		})
	}
	isOnItsWay := func(f world.Flight) bool { return f.Due >= 0 } // The simulator would open with it frozen there.
	if !status.Of(w).CanWrite() || slices.ContainsFunc(w.InFlight(), isOnItsWay) {
		return false
	}

	last := w.Leader().Node().LastIndex()
	return !slices.ContainsFunc(commentary.Reached(w, leader(w)).All(), func(h sim.Host) bool {
		m := member(w, h)
		synced, _ := m.Directory().WAL().Synced()
		return !m.Serving() || m.Applied() != last || synced != last
	})
}

// isAtRest reports whether the members have settled, and no client is waiting.
func isAtRest(w *world.World) bool {
	isOver := commentary.Write{Client: commentary.Visitor}.IsOver(w) && commentary.Write{Client: teammate}.IsOver(w)
	return isOver && isSettled(w)
}

// lastValue returns the value that was sent last, or 0.
func lastValue(w *world.World) (value int) {
	for _, t := range w.Commanded() {
		call, _ := t.Command.(script.Call)
		if put, isPut := call.Call.(api.Put); isPut {
			value, _ = strconv.Atoi(put.Value) // The experiments write only numbers.
		}
	}
	return value
}

// splitAt returns when the network was last split.
func splitAt(w *world.World) (at sim.Time) {
	for _, t := range w.Commanded() {
		if _, splits := t.Command.(script.Split); splits {
			at = t.At
		}
	}
	return at
}
