package view

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// ofEveryWrite reports whether a record is of a kind that background writes produce all the time.
func ofEveryWrite(r *journal.Record) bool {
	switch e := &r.Member; {
	case r.Kind == journal.AtClient:
		return r.Client.Kind == client.WatchReceived
	case r.Kind != journal.AtMember:
		return r.Kind == journal.Lost
	case e.Kind == etcd.RaftEvent:
		k := e.Raft.Kind
		return k == raft.ProposalForwarded || k == raft.ProposalAppended || k == raft.Appended || k == raft.EntriesCommitted
	default:
		return e.Kind == etcd.SyncDone || e.Kind == etcd.Applied || e.Kind == etcd.AwaitsLeader || e.Kind == etcd.Expired ||
			e.Kind == etcd.Withdrawn
	}
}

// backgroundText describes the background writes, if there are any.
func backgroundText(w *world.World) string {
	if l, h := readings.Background(w); h != 0 {
		return tr.T("Client %v keeps updating the key “%s”.", h, tr.Clip(readings.Key(l.Update), 24))
	}
	return ""
}

// backgroundInSplit explains why some background writes hang during a partition, and can be committed out of order.
func backgroundInSplit(w *world.World) string {
	for _, c := range w.Clients() {
		l := workload.LoadOf(w.Console().Workloads(c.Host))
		if l.PerSecond > 0 && l.Endpoint == "" &&
			!slices.ContainsFunc(w.Network().Sides(), func(side sim.Set) bool { return side&c.Host.Bit() != 0 }) {
			return tr.T("%v still reaches each side. Its writes to cut-off members hang, and are lost or committed late.",
				c.Host)
		}
	}
	return ""
}

// faultUnderLoad reports whether a load goes on during a fault, which matters more than any one of its writes. With
// slow hardware, the steps of a light load are still worth following.
func faultUnderLoad(w *world.World) bool {
	const heavy = 50 // writes a second
	rate, obstacle := 0, w.Obstacle()
	for _, c := range w.Clients() {
		rate += workload.LoadOf(w.Console().Workloads(c.Host)).PerSecond
	}
	return rate > 0 && !anyWaiting(w) && (obstacle == observer.NoLeader || obstacle == observer.NoQuorum ||
		len(w.Network().Sides()) > 1 ||
		rate >= heavy && obstacle == observer.NoObstacle && healthOfHardware(w).Tone == wire.Warn)
}

// isIdle reports whether there is nothing but heartbeats. Kubernetes and loads write again soon, even if nothing is in
// flight at this moment.
func isIdle(w *world.World) bool {
	if requests, _ := readings.RecentRequests(w, 5*sim.Second); requests > 0 {
		return false
	}
	for i := range len(w.Callers()) - len(w.Clients()) {
		if s, paused := w.Console().Server(sim.Server(i + 1)); s.Running() && !paused {
			return false
		}
	}
	for _, c := range w.Clients() {
		if workload.LoadOf(w.Console().Workloads(c.Host)).PerSecond > 0 {
			return false
		}
	}
	return !slices.ContainsFunc(w.InFlight(), func(f world.Flight) bool { return class(f.Packet) != wire.ClassBeat })
}
