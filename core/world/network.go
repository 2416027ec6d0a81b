package world

import (
	"cmp"
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/port"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// network is what lies between the machines: the ways, what a person holds back, and what each machine may send at a
// time. What it reports to a machine waits in the queue.
type network struct {
	sim.Network
	packets uint64              // the last id given out
	held    []*journal.Packet   // replaced, never written in place
	lines   [sim.Hosts]sim.Line // by host
	ports   port.Ports
	stalls  []stall
	idle    [sim.MaxMembers + 1]sim.Set // by member: the members to which it has an idle HTTP connection

	rejectedBy [sim.MaxMembers + 1]sim.Set // by member: the members with which its TLS handshakes fail
	redialAt   sim.Time                    // of the latest evRedial

	clientFaults clientFaults

	readTimeout bool // the trait PeerReadTimeout
	backoff     bool // the setting tcp-backoff
}

// send puts a packet on the network.
func (n *network) send(s *state, p journal.Packet) {
	if wake, waits := n.ports.Yields(s.now, s.cause, &p); waits {
		if wake > 0 {
			s.queue.Push(wake, event{kind: evYielded, packet: &p})
		}
		return
	}
	n.packets++
	p.ID, p.Sent, p.Record = n.packets, s.now, s.journal.Next()
	leaves := s.now
	if p.Database() == nil {
		leaves = max(n.lines[p.From].Transmit(s.now, p.Bytes()), n.ports.Answer(s.now, &p))
	}
	fate, due := n.route(s, leaves, &p)
	if p.Database() != nil {
		due += p.Copying()
	}
	cause := s.cause
	s.record(journal.Record{Kind: journal.Sent, Where: p.From, Packet: &p, Until: due})
	switch fate {
	case sim.Pass:
		s.queue.Push(due, event{kind: evDeliver, packet: &p})
	case sim.Drop:
		n.lose(s, &p)
	case sim.Hold:
		n.hold(s, &p)
	}
	s.cause = cause
}

// route is Route, with the faults of the controller that a packet is from or for.
func (n *network) route(s *state, at sim.Time, p *journal.Packet) (sim.Fate, sim.Time) {
	from, to := n.ends(s, p.From, p.To, p.Conn)
	fate, due := n.Route(at, from, to)
	if n.backsOff(p) {
		fate = sim.Drop
	}
	if fate == sim.Drop && s.isLocal(p) {
		fate = sim.Pass
	}
	if beside(p.From, p.To) {
		switch s.console.LinkOf(p.Conn, p.Payload) {
		case console.LinkCut:
			fate = sim.Drop
		case console.LinkSlow:
			due += 300 * sim.Millisecond
		}
	}
	return fate, due
}

// sendNowhere is what becomes of a message to an address at which no machine of the run listens: the sender cannot
// connect.
func (n *network) sendNowhere(s *state, p journal.Packet) {
	n.packets++
	p.To = sim.Member(p.Raft().To.Machine())
	p.ID, p.Sent, p.Record = n.packets, s.now, s.journal.Next()
	cause := s.cause
	s.record(journal.Record{Kind: journal.Lost, Where: p.From,
		Packet: &p}.Because(msg.New("nothing is listening at that address")))
	s.queue.Push(s.now, event{kind: evReport, host: p.From, packet: &p})
	s.cause = cause
}

// lose is what a cut does to a packet.
func (n *network) lose(s *state, p *journal.Packet) {
	r, _ := n.CutBy(n.ends(s, p.From, p.To, p.Conn))
	if n.backsOff(p) {
		r.Name = "tcp-backoff"
	}
	s.record(journal.Record{Kind: journal.Lost, Rule: p.CutRule(), Packet: p, Text: cmp.Or(r.Name, "controller cut")})
	if p.Raft() != nil {
		n.keepLost(s, p)
	}
	n.reportCut(s, p)
}

// report reports to a member what became of a message that it sent: of a snapshot in any case, of others if no process
// was there to take them. The report comes back over the connection.
func (n *network) report(s *state, p *journal.Packet, arrived bool) {
	if m := p.Peer(); m == nil || (m.Database == nil && arrived) {
		return
	}
	s.queue.Push(s.now+n.Latency(s.now, p.To, p.From), event{kind: evReport, host: p.From, packet: p, ok: arrived})
}

// reportCut does the same for what a cut swallows: a snapshot's connection breaks; what goes between clients and
// members is sent again, and so is what a member passes on, for longer than it waits for the answer; other messages
// vanish, and their sender does not notice.
func (n *network) reportCut(s *state, p *journal.Packet) {
	switch {
	case p.Database() != nil:
		n.report(s, p, false)
	case !p.From.IsMember():
		n.unacknowledged(s, p.From, p.Conn)
		n.resend(s, p)
	case !p.To.IsMember():
		n.resend(s, p)
	case p.BetweenMembers():
		n.resendForwarded(s, p)
	}
}

// hold keeps a packet until a command delivers or drops it.
func (n *network) hold(s *state, p *journal.Packet) {
	n.held = append(n.held[:len(n.held):len(n.held)], p)
	s.record(journal.Record{Kind: journal.Held, Rule: rule.MessageFault, Packet: p})
}

// Flight is a message on its way. Due is -1 if it is held.
type Flight struct {
	*journal.Packet
	Due sim.Time
}

// inFlight returns the messages on their way, ordered by id.
func (n *network) inFlight(s *state) []Flight {
	var all []Flight
	for _, p := range n.held {
		all = append(all, Flight{p, -1})
	}
	s.queue.Each(func(at sim.Time, e *event) bool {
		if e.kind == evDeliver {
			all = append(all, Flight{e.packet, at})
		}
		return true
	})
	sort.SliceStable(all, func(i, j int) bool { return all[i].ID < all[j].ID })
	return all
}

// find returns a message that has not arrived, and when it will; held messages have no such instant and give -1.
func (n *network) find(s *state, id uint64) (found *journal.Packet, due sim.Time) {
	for _, p := range n.held {
		if p.ID == id {
			return p, -1
		}
	}
	s.queue.Each(func(at sim.Time, e *event) bool {
		if e.kind == evDeliver && e.packet.ID == id {
			found, due = e.packet, at
		}
		return found == nil
	})
	return found, due
}

// takeOff takes the packets for which f is true off the network, wherever they are.
func (n *network) takeOff(s *state, f func(*journal.Packet) bool) {
	n.held = slices.DeleteFunc(slices.Clone(n.held), f)
	s.queue.Reschedule(func(_ sim.Time, e *event) (sim.Time, bool) { return -1, e.kind == evDeliver && f(e.packet) })
}

// silence takes the messages of the old cluster's members off the network: the new cluster has another ID and would
// refuse them (rafthttp/http.go).
func (n *network) silence(s *state) {
	n.takeOff(s, func(p *journal.Packet) bool { return p.Raft() != nil })
	s.queue.Reschedule(func(_ sim.Time, e *event) (sim.Time, bool) { return -1, e.kind == evReport })
}

// reaches reports whether a machine can ask a member.
func (n *network) reaches(s *state, from, to sim.Host) bool {
	return n.connects(s, from, to) && !n.separatedByTLS(s, from, to)
}

// connects reports whether a machine gets as far as a TLS handshake with a member: it answers, and neither way is cut.
func (n *network) connects(s *state, from, to sim.Host) bool {
	m := s.member(to)
	return from != to && m.Up() && !m.Paused() && !n.Cut(from, to) && !n.Cut(to, from)
}
