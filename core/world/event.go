package world

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// eventKind and event are what waits in the queue.
type eventKind uint8

const (
	evTick    eventKind = iota // host, wake.Incarnation
	evDeliver                  // packet
	evWake                     // host, wake
	evClient                   // host
	evConsole                  // host, timer, wake.Incarnation, ok, cause: see console.Wake
	evStart                    // host; ok, conn: it waits for a slow or stalled disk
	evReport                   // host, packet, ok: what became of a message
	evRemoved                  // host, cause: others refuse its member of that ID, since it was removed
	evResend                   // packet: of a stream, TCP sends it again
	evTaken                    // host, stream: a client has taken a message
	_                          // was of the console: the numbers are in the hashes of runs
	_                          // likewise
	evServe                    // host, packet, wake.Incarnation, cause: the member comes to what waited for it
	_                          // likewise
	evSignal                   // signal, cause; ok: TCP sends it again, else it has arrived
	evUnacked                  // host, conn, cause: data has not been acknowledged for long; ok: it never will
	evYielded                  // packet: the first of a connection's watches that waited for answers
	evSaving                   // host, packet, wake.Incarnation, cause, conn: a received snapshot is being saved
	evStream                   // a stalled stream between members times out or resumes
	evDial                     // packet: a member tries to connect, to forward this request
	evKubelet                  // host: its kubelet looks at the static pods
	evService                  // host: its systemd starts etcd
	evRedial                   // members repeat the TLS handshakes that have failed
)

type event struct {
	kind   eventKind
	host   sim.Host
	ok     bool // here they take no room: the queue copies events about
	timer  uint8
	wake   sim.Wake
	packet *journal.Packet
	stream watch.StreamID
	signal *signal
	conn   uint64
	cause  uint64
}

// receiver returns the host that an event is an input for.
func (e *event) receiver() sim.Host {
	if e.kind == evDeliver {
		return e.packet.To
	} else if e.kind == evSignal && !e.ok {
		return e.signal.to
	}
	return e.host
}

// happen carries out one event of the queue.
func (w *World) happen(e *event) {
	if w.paused.Any() && w.paused.Has(e.receiver()) {
		w.paused.Keep(e.receiver(), *e)
		return
	}
	switch e.kind {
	case evTick:
		w.tick(e)
	case evDeliver:
		w.deliver(e.packet)
	case evWake:
		w.cause = w.causesOf(e.host).OfWake(e.wake.Kind)
		w.atMember(e.host, func(m *etcd.Member, out *etcd.Output) {
			m.Wake(w.now, e.wake, &w.machine(e.host).links, out)
		})
	case evClient:
		w.atClient(e.host, func(c *client.Client, out *client.Output) { c.Wake(w.now, out) })
	case evConsole:
		w.consoleDue(e)
	case evReport:
		w.reported(e)
	case evResend:
		w.net.resent(&w.state, e.packet)
	case evYielded:
		for _, p := range w.net.ports.Release(e.packet) {
			w.cause = p.Record
			w.net.send(&w.state, *p)
		}
	case evTaken:
		if !e.host.IsMember() {
			w.toConsole(e.host, console.Arrival{Taken: uint64(e.stream)})
			return
		}
		w.atMember(e.host, func(m *etcd.Member, out *etcd.Output) { m.Taken(w.now, e.stream, out) })
	case evServe:
		w.dequeued(e)
	case evSignal:
		w.signalDue(e)
	case evUnacked:
		w.unacked(e)
	case evRemoved:
		if m := w.member(e.host); m.ID() == raft.ID(e.cause) {
			w.atMember(e.host, func(m *etcd.Member, out *etcd.Output) { m.RefusedByPeer(w.now, out) })
		}
	case evStart:
		w.startDue(e)
	case evStream:
		w.net.relink(&w.state)
	case evRedial:
		w.redialPeers()
	case evDial:
		w.dialDue(e.packet)
	case evKubelet:
		w.syncNode(e.host)
	case evService:
		w.serviceDue(e.host)
	case evSaving:
		w.savingSnapshot(e)
	}
}
