package view

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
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

// faultUnderLoad reports whether a load goes on during a fault, which matters more than any one of its writes. With
// slow hardware, the steps of a light load are still worth following.
func faultUnderLoad(w *world.World, now *status.Status) bool {
	const heavy = 50 // writes a second
	rate := 0
	for _, c := range w.Clients() {
		rate += workload.LoadOf(w.Console().Workloads(c.Host)).PerSecond
	}
	isFaulty := now.CannotWrite() || len(w.Network().Sides()) > 1 || rate >= heavy && now.Condition == status.Slow
	return rate > 0 && isFaulty && !anyWaiting(w)
}

// anyWaiting reports whether one of the user's requests has no response yet.
func anyWaiting(w *world.World) bool {
	return slices.ContainsFunc(w.Clients(), func(c *client.Client) bool {
		return slices.ContainsFunc(c.Open(), func(op client.Operation) bool { return story.IsPersons(&op) })
	})
}
