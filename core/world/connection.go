package world

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Clients' connections on the network. What goes over them below the calls is not drawn and has no numbers, but it
// takes the same ways. A process that is down refuses connections and breaks those that it had. A process that is
// paused, or does not serve yet, lets its operating system take them, and sends nothing itself. A cut lets nothing
// through: TCP tries again for as long as the client wants the connection.
//
// A client stands beside the member with its own number: of the connections that it makes at once, that one is ready
// first, as that to the member on the same machine is in life. So a command of etcdctl at c1 is carried out by n1,
// unless n1 does not answer.

// TCP sends again after 200 ms, then after twice as long each time (RFC 6298); four seconds are enough here, because
// the client gives up sooner. Its first segment it sends again after a second, then after twice as long each time.
const (
	resendFirst = 200 * sim.Millisecond
	resendMost  = 4 * sim.Second
	synFirst    = sim.Second
	synMost     = 2 * sim.Minute
)

// resend puts a packet on the network again after a while.
func (n *network) resend(s *state, p *journal.Packet) {
	again := *p
	again.Resent = min(max(2*p.Resent, resendFirst), resendMost)
	s.queue.Push(s.now+again.Resent, event{kind: evResend, packet: &again})
}

// resent sends it, if somebody still wants it.
func (n *network) resent(s *state, p *journal.Packet) {
	switch {
	case beside(p.From, p.To):
		if !s.console.Waits(p.Conn, p.Payload) {
			return
		}
	case !p.From.IsMember() && p.Conn != 0 && !s.client(p.From).Holds(p.Conn),
		p.Response() != nil && !p.To.IsMember() && s.client(p.To).Over(p.Response().ID) == 0:
		return
	}
	s.cause = p.Record
	n.send(s, *p)
}

// signal is one on its way.
type signal struct {
	from, to sim.Host
	sim.Signal
	waited sim.Time // before TCP sent it again; 0: it is the first time

	rejection string // the client's error, if this ends a failed TLS handshake instead
}

// signalFrom sends a machine's signal.
func (w *cluster) signalFrom(h sim.Host, x *sim.Send) {
	if x.To == 0 { // nobody has that address
		w.net.pushSignal(&w.state, w.now, signal{to: h, Signal: sim.Signal{Kind: sim.Rst, Client: h, Conn: x.Conn}})
		return
	}
	g := signal{from: h, to: x.To, Signal: *x.Signal}
	if w.table != nil && h.IsMember() && g.Kind == sim.Settings {
		g.rejection = w.accept(h, x.Signal)
	}
	w.net.signal(&w.state, g)
}

func (n *network) signal(s *state, g signal) {
	fate, due := n.route(s, s.now, &journal.Packet{From: g.from, To: g.to, Conn: g.Conn})
	isNearby := g.from.Number() == g.to.Number() && n.Topology.Apart(n.ends(s, g.from, g.to, g.Conn)) == 0
	if g.Kind <= sim.Settings && isNearby && n.Takes(g.from, g.to) == 0 {
		due = min(due, s.now+n.Shortest())
	}
	if fate == sim.Pass && !n.cutAtMachine(s, &g) {
		n.pushSignal(s, due, g)
	} else {
		n.signalAgain(s, g)
	}
}

// cutAtMachine reports whether a command that runs on a member's machine, with ssh or in a container, is connecting to
// a member that this machine cannot reach.
func (n *network) cutAtMachine(s *state, g *signal) bool {
	if g.Kind != sim.Syn || !g.to.IsMember() {
		return false
	}
	from := s.console.MachineOf(s.client(g.Client).TaskOf(g.Conn))
	return from != 0 && from != g.to && (n.Cut(from, g.to) || n.Cut(g.to, from))
}

func (n *network) pushSignal(s *state, at sim.Time, g signal) {
	s.queue.Push(at, event{kind: evSignal, host: g.to, signal: &g, cause: s.cause})
}

// signalAgain lets TCP send it again, while somebody still wants it.
func (n *network) signalAgain(s *state, g signal) {
	if g.Kind != sim.Closed && !s.client(g.Client).Holds(g.Conn) && !s.console.Waits(g.Conn, nil) {
		return
	}
	first := resendFirst
	if g.Kind == sim.Syn || g.Kind == sim.SynAck {
		first = synFirst
	}
	if g.Kind == sim.Ping {
		n.unacknowledged(s, g.from, g.Conn)
	}
	g.waited = min(max(2*g.waited, first), synMost)
	s.queue.Push(s.now+g.waited, event{kind: evSignal, signal: &g, cause: s.cause, ok: true})
}

// answers reports whether the operating system of a member's machine answers a signal itself: whether anybody listens,
// and that a connection leads nowhere.
func (n *network) answers(s *state, g *signal) bool {
	m := s.member(g.to)
	back := signal{from: g.to, to: g.from}
	back.Signal = sim.Signal{Client: g.Client, Conn: g.Conn, Incarnation: m.Incarnation()}
	switch {
	case g.Kind == sim.Syn && m.Up() && !m.Stopping() && s.listens(g):
		back.Kind = sim.SynAck
	case g.Kind == sim.Syn:
		back.Kind = sim.Rst
	case !m.Up() || m.Incarnation() != g.Incarnation:
		n.reset(s, g.to, g.from, g.Incarnation)
		return true
	default:
		return false
	}
	n.signal(s, back)
	return true
}

// reset signals a client that its connections to a process that has ended are closed.
func (n *network) reset(s *state, member, to sim.Host, incarnation uint32) {
	n.signal(s, signal{from: member, to: to, Signal: sim.Signal{Kind: sim.Closed, Client: to, Incarnation: incarnation}})
}

// disconnect ends the connections of a process that has ended. Its number is the one that the member still has.
func (n *network) disconnect(s *state, h sim.Host) {
	n.ports.Close(h)
	for i := range s.clients {
		n.reset(s, h, s.clients[i].Host, s.member(h).Incarnation())
	}
}

// arrives reports whether what a client sent over a connection reaches the process that the connection leads to. If
// that process has ended, the client's connection is reset.
func (n *network) arrives(s *state, p *journal.Packet) bool {
	m := s.member(p.To)
	if m.Up() && m.Incarnation() == p.Incarnation {
		return true
	}
	s.record(journal.Record{Kind: journal.Lost, Where: p.To,
		Packet: p}.Because(msg.New("the connection broke when %v stopped", p.To)))
	n.reset(s, p.To, p.From, p.Incarnation)
	return false
}

// unacknowledged gives a connection up some seconds after data on it was lost, if its ways are still cut then
// (TCP_USER_TIMEOUT).
func (n *network) unacknowledged(s *state, h sim.Host, conn uint64) { n.giveUp(s, h, conn, false) }

// giveUp ends a connection because the client has waited too long: in any case, or only if its ways are cut then.
func (n *network) giveUp(s *state, h sim.Host, conn uint64, certain bool) {
	if patience, ok := s.client(h).Patience(conn); ok {
		s.queue.Push(s.now+patience, event{kind: evUnacked, host: h, conn: conn, cause: s.cause, ok: certain})
	}
}

// gaveUp reports whether a client has given a connection up whose time is over.
func (n *network) gaveUp(s *state, e *event) bool {
	from, to := n.ends(s, e.host, s.client(e.host).Leads(e.conn), e.conn)
	return to != 0 && (e.ok || n.Cut(from, to) || n.Cut(to, from))
}

// dropped carries out the drop of a message. A call, or its answer, is not sent again, and its connection breaks; all
// else is as if a cut had swallowed it.
func (n *network) dropped(s *state, p *journal.Packet) {
	switch {
	case client.IsExternal(p.Conn), p.Response() != nil && !p.To.IsMember() &&
		client.IsExternal(s.client(p.To).Over(p.Response().ID)): // Its real connection does not break.
		n.reportCut(s, p)
	case p.Response() != nil && !p.To.IsMember():
		n.giveUp(s, p.To, s.client(p.To).Over(p.Response().ID), true)
	case p.Request() == nil || p.From.IsMember():
		n.reportCut(s, p)
	default:
		n.giveUp(s, p.From, p.Conn, true)
	}
}
