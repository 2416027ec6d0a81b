package world

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// tick counts one interval of a member's ticker and sets the next. The ticker ends with its process.
func (w *cluster) tick(e *event) {
	m := w.member(e.host)
	if !m.Up() || m.Incarnation() != e.wake.Incarnation {
		return
	}
	w.queue.Push(w.now+w.interval(e.host), *e)
	m.FastForward(w.now, &w.machine(e.host).links)
	w.atMember(e.host, func(m *etcd.Member, out *etcd.Output) { m.Tick(w.now, out) })
	w.continueShutdown(e.host)
}

// interval returns how long a tick of a member takes: a fast clock ticks more often.
func (w *cluster) interval(h sim.Host) sim.Time {
	return w.member(h).Config().Tick * 100 / sim.Time(100+w.machine(h).drift)
}

// carryOutMember does what a member's output asks for, and asks the judges.
func (w *cluster) carryOutMember(h sim.Host) {
	out := &w.memberOut
	o := w.causesOf(h)
	for i := range out.Events {
		e := &out.Events[i]
		seq := w.record(journal.Record{Kind: journal.AtMember, Where: h, Rule: e.Rule, Until: e.Until, Member: *e,
			Cause: o.OfEvent(e), HeldUp: w.heldUp(e)})
		o.Recorded(e, seq)
		w.judged(w.observer.MemberEvent(w.moment(), h, e, seq))
		w.reconnect(h, e)
		if affectsObstacle(e) {
			w.noteObstacle()
		}
	}
	if len(out.Logs) > 0 {
		w.keepLogs(h, out, w.cause)
	}
	w.carryOut(h, &out.Output)
	if removed := sim.Member(out.Removed.Machine()); out.Removed != raft.None && !w.net.Cut(h, removed) {
		w.queue.Push(w.now+w.net.Latency(w.now, h, removed), event{kind: evRemoved, host: removed,
			cause: uint64(out.Removed)})
	}
	w.judged(w.observer.MemberTurn(w.moment(), h, out.Events))
}

// carryOutClient does what a client's output asks for. In the middle of that the client may be given something else.
func (w *World) carryOutClient(h sim.Host) {
	out := w.clientOut
	w.clientOut = client.Output{}
	for i := range out.Events {
		e := out.Events[i]
		w.record(journal.Record{Kind: journal.AtClient, Where: h, Rule: e.Rule, Client: &e})
		w.judged(w.observer.ClientEvent(w.moment(), h, &e))
		if e.Kind == client.Unreachable {
			w.logAPIServerDial(h, &e)
		}
		if e.Kind == client.Returned {
			w.saved(h, &e.Operation)
		}
		printed := w.console.Event(w.consoleIn(h), &e)
		w.carryOutConsole(h, &printed)
	}
	for i := 0; w.deliveries != nil && i < len(out.Deliveries); i++ {
		w.deliveries(out.Deliveries[i])
	}
	for i := range out.Reports {
		printed := w.console.Reported(w.consoleIn(h), &out.Reports[i])
		w.carryOutConsole(h, &printed)
	}
	asks, cause := out.Asks, w.cause
	w.carryOut(h, &out.Output)
	for _, a := range asks {
		w.cause = cause
		w.carry(h, a)
	}
	w.clientOut = out
}

// carryOut does what a machine asks for that any machine may: it sends, and wants to go on at some instant.
func (w *cluster) carryOut(h sim.Host, out *sim.Output) {
	last := w.cause
	var work config.Handing
	for _, list := range out.Sends {
		for i := range list {
			s := &list[i]
			w.cause = last
			if s.Signal != nil {
				w.signalFrom(h, s)
				continue
			}
			p := journal.Packet{From: h, To: s.To, Payload: s.Payload, Conn: s.Conn, Incarnation: s.Incarnation}
			if h.IsMember() {
				w.cause = w.causesOf(h).OfPayload(s.Payload, last)
				w.observer.MemberSends(w.member(h), h, s.Payload)
			}
			if msg := p.Raft(); msg != nil && p.To == 0 && p.Database() == nil {
				p.To = w.caller(h, msg.To)
			}
			if p.To == 0 || (p.To.IsMember() && p.To.Number() > len(w.members)) {
				w.net.sendNowhere(&w.state, p)
				continue
			}
			work.Add(&w.preset.Costs, p.To, s.Payload)
			w.net.send(&w.state, p)
		}
	}
	w.cause = last
	if h.IsMember() {
		w.machine(h).processor.Charge(w.now, work.Nanos)
	}
	for _, t := range out.Taken { // the news comes back with TCP's acknowledgements, which are not drawn
		w.queue.Push(w.now+w.net.Latency(w.now, h, t.To), event{kind: evTaken, host: t.To, stream: watch.StreamID(t.Stream)})
	}
	for _, k := range out.Wakes {
		e := event{kind: evWake, host: h, wake: k}
		if !h.IsMember() {
			e, k.At = event{kind: evClient, host: h}, w.paused.Due(k.At, w.now) // it has one kind of wake
		}
		w.queue.Push(k.At, e)
	}
}

// caller returns the machine of a member that has connected to another one, or 0. Raft messages other than snapshots
// go over the stream that their receiver has opened, so they reach it even at a stale address (rafthttp/stream.go).
func (w *cluster) caller(to sim.Host, id raft.ID) sim.Host {
	if n := id.Machine(); n >= 1 && n <= len(w.members) {
		if m := w.members[n-1]; m.Up() && m.ID() == id && m.Finds(w.member(to), to) {
			return sim.Member(n)
		}
	}
	return 0
}

// carry makes the call, or the watch, that a client asks for.
func (w *World) carry(h sim.Host, a client.Ask) {
	w.redial(h, &a)
	w.clientOut.Reset()
	if a.Watch != nil {
		w.client(h).Watch(w.now, a, &w.clientOut)
	} else {
		w.requests++
		a.After = w.observer.History().Len()
		req := &etcd.Request{ID: w.requests, Client: h, Call: w.twins.ShareValue(a.Call), Load: a.Load}
		w.client(h).Call(w.now, req, a, &w.clientOut)
	}
	w.carryOutClient(h)
}
