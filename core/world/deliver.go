package world

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// What machines receive: packets that arrive, and reports on those that did not.

// atMember gives a member an input, and does what it leads to.
func (w *cluster) atMember(h sim.Host, input func(*etcd.Member, *etcd.Output)) {
	w.memberOut.Reset()
	input(w.member(h), &w.memberOut)
	w.carryOutMember(h)
}

// atClient does the same with a client.
func (w *World) atClient(h sim.Host, input func(*client.Client, *client.Output)) {
	w.clientOut.Reset()
	input(w.client(h), &w.clientOut)
	w.carryOutClient(h)
}

// deliver hands a packet to its receiver, unless the network was cut meanwhile or nobody is there.
func (w *World) deliver(p *journal.Packet) {
	w.cause = p.Record
	if w.net.Cut(w.net.ends(&w.state, p.From, p.To, p.Conn)) && !w.isLocal(p) {
		w.net.lose(&w.state, p)
		return
	}
	if beside(p.From, p.To) {
		w.record(journal.Record{Kind: journal.Received, Where: p.To, Packet: p})
		w.judged(w.observer.Passed(w.moment(), p.Payload))
		w.toConsole(p.To, console.Arrival{From: p.From, Send: sim.Send{To: p.To, Conn: p.Conn, Incarnation: p.Incarnation,
			Payload: p.Payload}})
		return
	}
	switch p.Payload.(type) {
	case *etcd.ServerMessage, *etcd.Response, *etcd.Refusal:
		if !p.To.IsMember() {
			w.deliverToClient(p)
		} else {
			w.relay(p)
		}
		return
	}
	if !p.From.IsMember() {
		if !w.net.arrives(&w.state, p) {
			return
		}
	} else if !w.member(p.To).Up() {
		w.deliverToNobody(p)
		return
	} else if w.table != nil && w.stoppedByTLS(p) {
		return
	}
	if why := w.member(p.To).Mistakes(p.Peer()); why != "" {
		w.record(journal.Record{Kind: journal.Lost, Where: p.To, Packet: p, Text: why})
		w.net.report(&w.state, p, false)
		return
	}
	if !w.isTurnedAway(p) {
		w.observer.Received(w.moment(), p.From, p.To, p.Sent, p.Payload)
	}
	w.record(journal.Record{Kind: journal.Received, Where: p.To, Packet: p})
	if m := p.ClientMessage(); m != nil && m.Seq != 0 {
		for _, next := range w.client(p.From).Reassemble(m) {
			inOrder := *p
			inOrder.Payload = next
			w.handle(&inOrder)
		}
		return
	}
	if !w.deferSnapshot(p) && !w.enqueue(p) {
		w.handle(p)
	}
}

// relay hands a member the leader's answer to what it passed on, or an error if no process was there.
func (w *cluster) relay(p *journal.Packet) {
	if !w.member(p.To).Up() {
		w.deliverToNobody(p)
		return
	}
	w.record(journal.Record{Kind: journal.Received, Where: p.To, Packet: p})
	if w.member(p.From).Up() && (!p.Refused() || w.newConnectionFails(p.To, p.From) == nil) {
		w.net.idle[p.To.Number()] |= p.From.Bit()
	}
	w.atMember(p.To, func(m *etcd.Member, out *etcd.Output) { m.Receive(w.now, p.Payload, nil, out) })
}

// deliverToNobody is what a machine does whose process is down with what other members send.
func (w *cluster) deliverToNobody(p *journal.Packet) { w.bounce(p, msg.New("%v is down", p.To)) }

// bounce loses a packet whose sender finds that it cannot connect.
func (w *cluster) bounce(p *journal.Packet, why msg.Text) {
	w.record(journal.Record{Kind: journal.Lost, Where: p.To, Packet: p}.Because(why))
	w.net.report(&w.state, p, false)
	if p.Request() != nil && !p.Refused() {
		w.net.send(&w.state, journal.Packet{From: p.To, To: p.From, Payload: &etcd.Refusal{Request: p.Request()}})
	}
}

func (w *World) deliverToClient(p *journal.Packet) {
	if w.dropsAnswer(p) {
		return
	}
	w.record(journal.Record{Kind: journal.Received, Where: p.To, Packet: p})
	w.atClient(p.To, func(c *client.Client, out *client.Output) {
		if m := p.ServerMessage(); m != nil {
			w.observer.WatchConfirmed(c, m)
		}
		c.Receive(w.now, p.Payload, out)
	})
}

// enqueue puts a packet behind those that a member works on. It reports false if there are none: then the packet is
// taken now.
func (w *cluster) enqueue(p *journal.Packet) bool {
	cost := w.preset.Costs.Taking(p.Payload)
	if cost == 0 {
		return false
	}
	start := w.machine(p.To).processor.Take(w.now, cost)
	if start == w.now {
		return false
	}
	process := sim.Wake{Incarnation: w.member(p.To).Incarnation()}
	w.queue.Push(start, event{kind: evServe, host: p.To, packet: p, wake: process, cause: w.cause})
	return true
}

// dequeued hands a member what waited, unless its process has ended meanwhile.
func (w *cluster) dequeued(e *event) {
	w.cause = e.cause
	p := e.packet
	if m := w.member(e.host); m.Up() && m.Incarnation() == e.wake.Incarnation {
		w.handle(p)
	} else if p.Request() != nil && p.From.IsMember() {
		w.net.send(&w.state, journal.Packet{From: p.To, To: p.From,
			Payload: &etcd.Response{ID: p.Request().ID, Err: api.ErrConnection, Executed: true}})
	}
}

// handle lets a member take a packet.
func (w *cluster) handle(p *journal.Packet) {
	w.atMember(p.To, func(m *etcd.Member, out *etcd.Output) {
		if msg := p.Raft(); msg != nil {
			w.causesOf(p.To).Received(msg, w.cause)
		} else if req := p.Request(); req != nil && !p.From.IsMember() {
			w.observer.RequestTaken(w.now, req.ID)
		}
		m.Receive(w.now, w.withStandIn(p), &w.machine(p.To).links, out)
		w.net.report(&w.state, p, true)
	})
}

// reported reports to a member what became of its message. If the way back is cut, the connection has failed.
func (w *cluster) reported(e *event) {
	p := e.packet
	w.cause = p.Record
	w.atMember(e.host, func(m *etcd.Member, out *etcd.Output) {
		if p.Database() != nil {
			m.Reported(w.now, p.Incarnation, p.Raft().To, e.ok && !w.net.Cut(p.To, e.host), out)
		} else {
			m.Unreachable(w.now, p.Incarnation, p.Raft().To, out)
		}
	})
}

// signalDue is a signal that has arrived, or that TCP sends again.
func (w *World) signalDue(e *event) {
	s := *e.signal
	w.cause = e.cause
	switch {
	case e.ok:
		w.net.signal(&w.state, s)
	case s.from != 0 && !client.IsLocal(s.Conn) && w.net.Cut(w.net.ends(&w.state, s.from, s.to, s.Conn)):
		w.net.signalAgain(&w.state, s)
	case beside(s.from, s.to) && s.from != 0:
		w.toConsole(s.to, console.Arrival{From: s.from, Send: sim.Send{To: s.to, Conn: s.Conn, Incarnation: s.Incarnation,
			Signal: &s.Signal}})
	case s.rejection != "":
		w.atClient(s.to, func(c *client.Client, out *client.Output) { c.OnBroken(w.now, s.Conn, s.rejection, out) })
	case !s.to.IsMember():
		w.atClient(s.to, func(c *client.Client, out *client.Output) { c.OnSignal(w.now, s.from, &s.Signal, out) })
	case !w.net.answers(&w.state, &s):
		w.atMember(s.to, func(m *etcd.Member, out *etcd.Output) { m.Signal(w.now, &s.Signal, out) })
	}
}

// unacked is the instant at which a client gives up a connection on which data was not acknowledged.
func (w *World) unacked(e *event) {
	if w.net.gaveUp(&w.state, e) {
		w.cause = e.cause
		w.atClient(e.host, func(c *client.Client, out *client.Output) {
			c.OnBroken(w.now, e.conn, api.ErrTimedOut, out)
		})
	}
}
