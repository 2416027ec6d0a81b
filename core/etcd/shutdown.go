package etcd

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
)

// A clean shutdown, as on SIGTERM, has three steps (embed/etcd.go, Close). The member closes its client port, and
// drains the calls and streams that are open for at most the request timeout. A leader then transfers its leadership.
// Last, the backend is committed. A watch never ends by itself, so one is enough to make the first step last 7 s.

const (
	whyStopped = "it was shut down"

	// killAfter is how long systemd waits for a process to exit before it kills it (TimeoutStopSec).
	killAfter = 90 * sim.Second
)

// WasStopped reports whether a process ended by a clean shutdown.
func WasStopped(why string) bool { return why == whyStopped }

// shutdown is one that is under way.
type shutdown struct {
	begun     bool
	draining  bool
	since     sim.Time // when the current step began
	successor raft.ID  // the transfer's target, or raft.None once the transfer has ended
}

// Shutdown makes the process exit cleanly, without waiting for clients.
func (m *Member) Shutdown(now sim.Time, links *Links, out *Output) {
	m.Drain(now, out)
	m.Drained(now, links, out)
}

// Drain begins a clean shutdown, which goes on when Drained is called. A paused process is resumed, as systemd sends
// SIGCONT too.
func (m *Member) Drain(now sim.Time, out *Output) {
	if m.Paused() {
		m.Resume(now, out)
	}
	p := m.process
	if p == nil || p.shutdown.begun {
		return
	}
	t := m.turn(now, out)
	p.shutdown = shutdown{begun: true, draining: true, since: now}
	t.log(etcdlog.SignalReceived).Text("signal", "terminated")
}

// Draining reports whether the member is shutting down and still serves its open streams, and until when at most.
func (m *Member) Draining() (until sim.Time, is bool) {
	if m.process == nil || !m.process.shutdown.draining {
		return 0, false
	}
	return m.process.shutdown.since + m.self.cfg.RequestTimeout(), true
}

// HasWatchStreams reports whether a client has a watch stream open at the member.
func (m *Member) HasWatchStreams() bool { return m.process != nil && len(m.process.streams.flows) > 0 }

// Drained continues a shutdown. A leader hands over to the voter that it has been connected to for the longest time.
func (m *Member) Drained(now sim.Time, links *Links, out *Output) {
	p := m.process
	if p == nil || !p.shutdown.draining {
		return
	}
	t := m.turn(now, out)
	p.shutdown = shutdown{begun: true, since: now}
	if voters := p.loop.node.Conf().Voters; p.loop.holdsOffice() && len(voters) > 1 {
		p.handOver(&t, longestConnected(voters, t.self.id, links))
	}
	if !p.ended {
		p.continueShutdown(&t)
	}
	m.reap()
}

func longestConnected(voters []raft.ID, self raft.ID, links *Links) (best raft.ID) {
	for _, id := range voters {
		if since := links[id.Machine()]; id != self && since >= 0 && (best == raft.None || since < links[best.Machine()]) {
			best = id
		}
	}
	return best
}

func (p *process) handOver(t *turn, to raft.ID) {
	own := t.etcdID(t.self.id)
	if to == raft.None {
		t.log(etcdlog.TransferFailed).ID("local-member-id", own).Text("error", "etcdserver: unhealthy cluster")
		return
	}
	t.log(etcdlog.TransferStarting).ID("local-member-id", own).ID("current-leader-member-id", own).
		ID("transferee-member-id", t.etcdID(to))
	p.shutdown.successor = to
	p.loop.node.TransferLeader(to)
	p.round(t)
}

// continueShutdown ends the process unless it has something to wait for. It looks again after each heartbeat interval.
func (p *process) continueShutdown(t *turn) {
	s, own := &p.shutdown, t.etcdID(t.self.id)
	switch {
	case s.successor == raft.None:
	case p.loop.lead == s.successor:
		t.log(etcdlog.TransferFinished).From(s.since).ID("local-member-id", own).ID("old-leader-member-id", own).
			ID("new-leader-member-id", t.etcdID(s.successor)).Span("took", t.now-s.since)
		s.successor = raft.None
	case t.now >= s.since+t.self.cfg.RequestTimeout():
		t.log(etcdlog.TransferFailed).ID("local-member-id", own).
			Text("error", "etcdserver: request timed out, leader transfer took too long")
		s.successor = raft.None
	}
	switch disk := &t.storage.disk; {
	case t.now >= s.since+killAfter:
		p.end(t, false, "")
	case s.successor != raft.None || disk.Stalled || p.mustWait(t):
		t.wake(t.now+t.self.cfg.Tick, WakeShutdown)
	default:
		if !disk.Full && p.applier.applied != t.storage.backend.index {
			p.writeBackend(t)
		}
		t.log(etcdlog.ServerClosed).Text("name", t.self.cfg.Sites.Of(t.self.host).Name).Text("data-dir", t.self.dataDir)
		p.end(t, false, whyStopped)
	}
}

// Stopping reports whether the member is shutting down, and has yet to exit.
func (m *Member) Stopping() bool { return m.process != nil && m.process.shutdown.begun }
