package world

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A follower forwards lease requests and promotions to the leader over HTTP. When the link is cut, the outcome depends
// on the connection. A request on one that an earlier request has left open hangs until the request timeout. A request
// that needs a new one fails much sooner, and the follower tries again, by then usually with the new leader.

// resendForwarded handles a request or a response between members that was lost.
func (n *network) resendForwarded(s *state, p *journal.Packet) {
	forwarded := p.Request() != nil && !p.Refused() && api.RowOf(p.Request().Call).PassedOn
	if forwarded && p.Resent == 0 {
		idle := &n.idle[p.From.Number()]
		if *idle&p.To.Bit() == 0 {
			n.dialPeer(s, p)
			return
		}
		*idle &^= p.To.Bit()
	}
	if p.Resent < resendMost {
		n.resend(s, p)
	}
}

// dialPeer schedules the next attempt to connect for a request.
func (n *network) dialPeer(s *state, p *journal.Packet) {
	s.queue.Push(min(s.now+synFirst, n.dialDeadline(s, p)), event{kind: evDial, packet: p})
}

// dialDeadline returns when a new connection fails. With a one-way cut, the other side's read timeout ends it.
func (n *network) dialDeadline(s *state, p *journal.Packet) sim.Time {
	timeout := etcd.PeerReadTimeout
	if n.Cut(p.To, p.From) {
		cfg := s.member(p.From).Config()
		timeout = sim.Second + cfg.Tick*sim.Time(cfg.ElectionTicks) // config.go, PeerDialTimeout
	}
	return max(p.Sent+timeout, s.now)
}

// dialDue is such an attempt.
func (w *cluster) dialDue(p *journal.Packet) {
	w.cause = p.Record
	switch {
	case !w.member(p.From).Up():
	case !w.net.Cut(p.From, p.To):
		w.net.send(&w.state, *p)
	case w.now < w.net.dialDeadline(&w.state, p):
		w.net.dialPeer(&w.state, p)
	default:
		w.atMember(p.From, func(m *etcd.Member, out *etcd.Output) {
			m.Receive(w.now, &etcd.Refusal{Request: p.Request()}, nil, out)
		})
	}
}
