package world

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/handshake"
	"github.com/etcdscope/etcdscope/core/internal/hosts"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Each member dials every other one, and receives Raft messages over that stream. Without a stream, the sender posts
// them over a connection of its own (rafthttp/peer.go, pick). So Raft works as long as either of two members can dial
// the other, whereas a snapshot or a forwarded request needs its sender to.
//
// Probes of a peer's health, and the first request forwarded to it, use new connections. They fail as soon as a
// certificate has expired, while Raft carries on.

const redialInterval = 100 * sim.Millisecond // rafthttp's DialRetryFrequency

// dialer returns how the process connects to a peer URL.
func (p *process) dialer(url string) dialer {
	return dialer{config: p.tls[hosts.Peers], files: p.files, protocol: handshake.HTTP, tls: hosts.Parse(url).TLS}
}

// tryPeer returns the process's handshake with the first of a member's URLs that accepts it, or else with the last that
// is listening. The Result is nil if none is.
func (s *state) tryPeer(t *hosts.Table, p *process, urls string) (h Handshake) {
	for url := range strings.SplitSeq(urls, ",") {
		if r := s.shakeHandsOn(t, p.dialer(url), url); r != nil && !passed(h.Result) {
			h = Handshake{Program: "etcd", Address: url, Result: r}
		}
	}
	return h
}

// dialStream makes a member's handshake for a stream that is closed. It reports whether TLS lets the stream open.
func (n *network) dialStream(s *state, from, to sim.Host) bool {
	n.rejectedBy[from.Number()] &^= to.Bit()
	m, other := s.member(from), s.member(to)
	if s.table == nil || from == to || !m.Up() || !other.Up() || !m.Finds(other, to) {
		return true
	}
	h := s.tryPeer(s.table, s.machine(from).process, m.PeerURLsOf(other.ID()))
	if h.Result == nil {
		return true
	}

	h.From = from
	h.To = to
	if n.connects(s, from, to) {
		s.remember(h)
	}
	if passed(h.Result) {
		return true
	}

	n.rejectedBy[from.Number()] |= to.Bit()
	if n.redialAt <= s.now {
		n.redialAt = s.now + redialInterval
		s.queue.Push(n.redialAt, event{kind: evRedial})
	}
	return false
}

func (n *network) isRejected(from, to sim.Host) bool {
	return n.rejectedBy[from.Number()]&to.Bit() != 0
}

// separatedByTLS reports whether a failed handshake leaves two members without any connection.
func (n *network) separatedByTLS(s *state, a, b sim.Host) bool {
	dials := func(from, to sim.Host) bool { return !n.isRejected(from, to) && s.member(from).Finds(s.member(to), to) }
	return (n.isRejected(a, b) || n.isRejected(b, a)) && !dials(a, b) && !dials(b, a)
}

// SeparatedByTLS reports whether failed handshakes keep two members from exchanging Raft messages.
func (w *World) SeparatedByTLS(a, b sim.Host) bool { return w.net.separatedByTLS(&w.state, a, b) }

// stoppedByTLS loses a packet between members that has no connection to travel on, and reports whether it did.
func (w *cluster) stoppedByTLS(p *journal.Packet) bool {
	stopped := w.net.isRejected(p.From, p.To)
	switch {
	case p.Raft() != nil && p.Database() == nil:
		stopped = w.net.separatedByTLS(&w.state, p.From, p.To)
	case p.Request() != nil && api.RowOf(p.Request().Call).PassedOn && w.net.idle[p.From.Number()]&p.To.Bit() == 0:
		stopped = w.newConnectionFails(p.From, p.To) != nil
	}
	if stopped {
		w.bounce(p, msg.New("the TLS handshake failed"))
	}
	return stopped
}

// newConnectionFails returns the handshake if a member could not connect to another one now, or else nil.
func (w *cluster) newConnectionFails(from, to sim.Host) *handshake.Result {
	if w.table == nil || from == to || !w.member(from).Up() {
		return nil
	}
	h := w.tryPeer(w.table, w.machine(from).process, w.member(from).PeerURLsOf(w.member(to).ID()))
	if passed(h.Result) {
		return nil
	}
	return h.Result
}

// probePeer makes the handshake of a member's probe of a peer whose stream is open, and reports whether it succeeds.
func (w *cluster) probePeer(now sim.Time, from, to sim.Host) bool {
	w.logs.failedProbes[from.Number()] &^= to.Bit()
	r := w.newConnectionFails(from, to)
	if r != nil {
		w.logs.failedProbes[from.Number()] |= to.Bit()
		w.logRejection(now, to, hosts.Peers, r)
	}
	return r == nil
}

// probeError returns the error of those probes while they fail, or "".
func (w *cluster) probeError(from, to sim.Host) string {
	if w.logs.failedProbes[from.Number()]&to.Bit() == 0 {
		return ""
	}
	if r := w.newConnectionFails(from, to); r != nil {
		return r.Client.Error
	}
	return ""
}

// rejection returns the failed handshake that a member keeps repeating with another, or nil.
func (w *cluster) rejection(from, to sim.Host) *handshake.Result {
	if !w.net.isRejected(from, to) || !w.net.connects(&w.state, from, to) {
		return nil
	}
	for _, h := range w.handshakes {
		if h.From == from && h.To == to {
			return h.Result
		}
	}
	return nil
}

// redialPeers repeats the handshakes that have failed. A member logs each once a second, where etcd logs every attempt.
func (w *cluster) redialPeers() {
	w.net.relink(&w.state)
	w.noteObstacle()
	if w.now%sim.Second >= redialInterval {
		return
	}
	for _, h := range w.handshakes {
		if h.From.IsMember() && !w.member(h.From).Paused() && w.rejection(h.From, h.To) != nil {
			w.logRejection(w.now, h.To, hosts.Peers, h.Result)
		}
	}
}
