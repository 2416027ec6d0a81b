package world

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/observer"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// give carries out a command of the tape, and tells the observer whether it begins a new experiment.
func (w *World) give(c script.Command) error {
	if _, isRequest := c.(script.RPC); isRequest {
		return w.command(c)
	}

	faulted := w.hasFault()
	undecided := slices.ContainsFunc(w.observer.Requests(), func(r observer.Request) bool {
		return r.Operation.Outcome == client.Waiting
	})
	err := w.command(c)
	if err == nil {
		w.observer.Acted(w.now, faulted, undecided)
	}
	return err
}

// hasFault reports whether something is waiting to be repaired. A cluster that is electing its first leader has none.
func (w *World) hasFault() bool {
	isCut := func(r sim.Rule) bool { return r.Fate != sim.Pass }
	if w.paused.Any() || len(w.net.held) > 0 || slices.ContainsFunc(w.net.Rules(), isCut) {
		return true
	}

	leader := w.newestLeader()
	if leader == nil {
		return w.observer.Timeline().Leaderless(w.now) < w.now
	}
	return w.obstacle() != observer.NoObstacle || slices.ContainsFunc(w.members, func(m *etcd.Member) bool {
		votes := slices.Contains(leader.Conf().Voters, m.ID())
		return votes && (!m.Up() || m.Paused() || m.Disk().Stalled || m.Disk().Full)
	})
}

// UnderWay reports whether a message, or a queue at a member, could still bring a request into a log.
func (w *World) UnderWay(request uint64) bool {
	found := false
	look := func(p *journal.Packet) {
		found = found || p != nil && carries(p, request)
	}

	w.queue.Each(func(_ sim.Time, e *event) bool {
		if e.kind != evReport { // That only tells the sender what became of a message.
			look(e.packet)
		}
		return !found
	})
	for _, p := range w.net.held {
		look(p)
	}
	for _, x := range w.net.stalls {
		for b := x.backlog; b != nil; b = b.older {
			look(b.packet)
		}
	}
	return found || slices.ContainsFunc(w.members, func(m *etcd.Member) bool { return m.Queues(request) })
}

func carries(p *journal.Packet, request uint64) bool {
	if r := p.Request(); r != nil {
		return r.ID == request
	}
	return etcd.Carries(p.Raft(), request)
}
