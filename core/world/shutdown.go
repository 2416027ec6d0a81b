package world

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A member that is stopped cleanly waits for its clients' calls and streams. It does not track their connections, and
// sees a keep-alive stream only as single requests, so the world tells it when the wait is over.

// shutDown is SIGTERM. It adds to the member's output, which the caller carries out.
func (w *cluster) shutDown(h sim.Host, m *etcd.Member) {
	if m.Stopping() && !m.Paused() {
		return
	}
	m.Drain(w.now, &w.memberOut)
	for _, c := range w.clients {
		if c.IsConnectedTo(h) {
			goAway := sim.Signal{Kind: sim.GoAway, Client: c.Host, Incarnation: m.Incarnation()}
			w.net.signal(&w.state, signal{from: h, to: c.Host, Signal: goAway})
		}
	}
	if w.hasDrained(h) {
		m.Drained(w.now, &w.machine(h).links, &w.memberOut)
	}
}

// continueShutdown is called at each of a member's ticks.
func (w *cluster) continueShutdown(h sim.Host) {
	if w.hasDrained(h) {
		w.atMember(h, func(m *etcd.Member, out *etcd.Output) { m.Drained(w.now, &w.machine(h).links, out) })
	}
}

// hasDrained reports whether a member that waits for its clients can stop waiting.
func (w *cluster) hasDrained(h sim.Host) bool {
	m := w.member(h)
	until, isDraining := m.Draining()
	if !isDraining || m.Paused() {
		return false
	}
	isBusy := m.HasWatchStreams() || slices.ContainsFunc(w.clients, func(c *client.Client) bool { return c.WaitsAt(h) })
	return !isBusy || w.now >= until
}
