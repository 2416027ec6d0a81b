package world

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Raft messages travel over TCP streams, one for each direction between two members. A cut or a pause does not close a
// stream, but stalls it. The members count each other as connected until the stream times out, and if the stall ends
// sooner, TCP delivers what was sent meanwhile.
//
// Only forwarded proposals are kept for that. Raft repeats or ignores its other messages, so clients cannot tell
// whether they arrive late or never.

const (
	// Without a read timeout, TCP's keepalive closes the stream: after 30 s, and nine probes that are 15 s apart.
	tcpKeepalive = 165 * sim.Second

	// Linux doubles its wait after each retransmission.
	firstRetransmission = 210 * sim.Millisecond
	maxRetransmission   = 2 * sim.Minute

	maxBacklog = 4096 // rafthttp's streamBufSize
)

// stall is the state of a stream that delivers nothing.
type stall struct {
	from, to  sim.Host
	since     sim.Time
	firstLoss sim.Time // when the first message was lost, or 0
	healed    sim.Time // when the fault ended, or 0
	wake      sim.Time // of the evStream that is under way
	backlog   *backlog
}

// backlog is an immutable list of proposals, newest first.
type backlog struct {
	packet *journal.Packet
	older  *backlog
	length int
}

func (b *backlog) len() int {
	if b == nil {
		return 0
	}
	return b.length
}

func (x *stall) fold(h uint64) uint64 {
	return rng.Fold(h, uint64(x.from), uint64(x.to), uint64(x.since), uint64(x.firstLoss), uint64(x.healed),
		uint64(x.backlog.len()))
}

func (n *network) stallOf(from, to sim.Host) *stall {
	for i := range n.stalls {
		if x := &n.stalls[i]; x.from == from && x.to == to {
			return x
		}
	}
	return nil
}

func (n *network) endStall(from, to sim.Host) {
	n.stalls = slices.DeleteFunc(n.stalls, func(x stall) bool { return x.from == from && x.to == to })
}

// relink updates all streams after a change to the members or the network.
func (n *network) relink(s *state) {
	for i := range s.members {
		for k := range s.members {
			n.updateStream(s, sim.Member(i+1), sim.Member(k+1))
		}
	}
}

func (n *network) updateStream(s *state, from, to sim.Host) {
	sender, receiver := s.member(from), s.member(to)
	openSince := &s.machine(to).links[from.Number()]
	if !sender.Up() || !receiver.Up() || !sender.Finds(receiver, to) || !receiver.Finds(sender, from) {
		*openSince = -1
		n.idle[from.Number()] &^= to.Bit()
		n.endStall(from, to)
		n.dialStream(s, to, from)
		return
	}

	// A paused process's kernel still answers TCP's keepalive, so only a read timeout notices the pause.
	paused := from != to && (sender.Paused() || receiver.Paused())
	silent := n.Cut(from, to) || paused && n.readTimeout
	if silent && n.stallOf(from, to) == nil {
		n.stalls = append(n.stalls, stall{from: from, to: to, since: s.now})
	}
	if x := n.stallOf(from, to); x != nil {
		if n.stallContinues(s, x, silent) {
			return
		}
		proposals := x.backlog
		n.endStall(from, to)
		n.retransmit(s, proposals)
	}
	if *openSince >= 0 {
		return
	}
	accepted := n.dialStream(s, to, from)
	if accepted && !paused && !n.Cut(to, from) {
		*openSince = s.now
	}
}

// stallContinues closes a stream if it has timed out, and reports whether it is still stalled.
func (n *network) stallContinues(s *state, x *stall, silent bool) bool {
	openSince := &s.machine(x.to).links[x.from.Number()]
	timesOut := x.since + tcpKeepalive
	if n.readTimeout {
		timesOut = x.since + etcd.PeerReadTimeout
	}
	if s.now >= timesOut {
		*openSince = -1
		x.backlog = nil
	}

	next := timesOut
	if silent {
		x.healed = 0
	} else {
		x.healed = cmp.Or(x.healed, s.now)
		if !n.backoff || x.firstLoss == 0 {
			return false
		}
		next = min(x.nextRetransmission(), timesOut)
		if *openSince < 0 {
			next = x.nextDial()
		}
		if s.now >= next {
			return false
		}
	}
	if next > s.now && next != x.wake {
		x.wake = next
		s.queue.Push(next, event{kind: evStream})
	}
	return true
}

// nextRetransmission returns when TCP first sends the lost data again after the fault.
func (x *stall) nextRetransmission() sim.Time {
	at := x.firstLoss
	for wait := firstRetransmission; at < x.healed; wait = min(2*wait, maxRetransmission) {
		at += wait
	}
	return at
}

// nextDial returns when the receiver first tries to open a new stream after the fault. It sends a SYN every second.
func (x *stall) nextDial() sim.Time {
	return x.healed + synFirst - (x.healed-x.since)%synFirst
}

// backsOff reports whether a Raft message is stuck behind data that TCP has yet to send again.
func (n *network) backsOff(p *journal.Packet) bool {
	x := n.stallOf(p.From, p.To)
	return x != nil && x.healed != 0 && p.Raft() != nil
}

// AwaitsTCP reports whether one member's messages to another are still stuck after a fault has ended, and until when.
func (w *World) AwaitsTCP(from, to sim.Host) (until sim.Time, awaits bool) {
	x := w.net.stallOf(from, to)
	if x == nil || x.healed == 0 {
		return 0, false
	}
	return x.wake, true
}

// keepLost notes that a stalled stream has lost a Raft message.
func (n *network) keepLost(s *state, p *journal.Packet) {
	x := n.stallOf(p.From, p.To)
	if x == nil {
		return
	}
	x.firstLoss = cmp.Or(x.firstLoss, s.now)
	open := s.machine(p.To).links[p.From.Number()] >= 0
	if open && p.Raft().Type == raft.MsgProp && x.backlog.len() < maxBacklog {
		x.backlog = &backlog{packet: p, older: x.backlog, length: x.backlog.len() + 1}
	}
}

func (n *network) retransmit(s *state, proposals *backlog) {
	packets := make([]*journal.Packet, proposals.len())
	for b := proposals; b != nil; b = b.older {
		packets[b.length-1] = b.packet
	}
	for _, p := range packets {
		again := *p
		again.Resent = resendFirst
		s.queue.Push(s.now, event{kind: evResend, packet: &again})
	}
}
