package journal

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Packet is something on its way over the network. It is immutable.
type Packet struct {
	ID          uint64 // as in "drop m17"
	From, To    sim.Host
	Sent        sim.Time
	Record      uint64   // of its being sent
	Incarnation uint32   // with a snapshot: of the sender; from a client: of the process that Conn leads to
	Conn        uint64   // from a client: the connection
	Resent      sim.Time // how long TCP waited before it sent this again; 0: it is the first time
	Payload     sim.Payload
}

// Peer returns a message from member to member; nil if the packet carries something else. The methods below do the same
// for other payloads.
func (p *Packet) Peer() *etcd.PeerMessage {
	m, _ := p.Payload.(*etcd.PeerMessage)
	return m
}

// Raft returns the message of Raft.
func (p *Packet) Raft() *raft.Message {
	if m := p.Peer(); m != nil {
		return &m.Message
	}
	return nil
}

// Request returns the request, or the one that was refused.
func (p *Packet) Request() *etcd.Request {
	switch x := p.Payload.(type) {
	case *etcd.Request:
		return x
	case *etcd.Refusal:
		return x.Request
	}
	return nil
}

// Response returns the answer to a request.
func (p *Packet) Response() *etcd.Response {
	r, _ := p.Payload.(*etcd.Response)
	return r
}

// ClientMessage returns a client's message on a watch stream.
func (p *Packet) ClientMessage() *etcd.ClientMessage {
	m, _ := p.Payload.(*etcd.ClientMessage)
	return m
}

// ServerMessage returns a member's message on a watch stream.
func (p *Packet) ServerMessage() *etcd.ServerMessage {
	m, _ := p.Payload.(*etcd.ServerMessage)
	return m
}

// Refused reports whether the connection over which a member passed a request on was refused; To is that member.
func (p *Packet) Refused() bool {
	_, is := p.Payload.(*etcd.Refusal)
	return is
}

// Database returns what goes with a snapshot.
func (p *Packet) Database() *etcd.Database {
	if m := p.Peer(); m != nil {
		return m.Database
	}
	return nil
}

// BetweenMembers reports whether a packet is a request that one member passes on to another, or its answer.
func (p *Packet) BetweenMembers() bool {
	return p.From.IsMember() && p.To.IsMember() && (p.Request() != nil || p.Response() != nil)
}

// SameWay reports whether another packet has the same sender and receiver.
func (p *Packet) SameWay(q *Packet) bool { return p.From == q.From && p.To == q.To }

// fold mixes in the packet's payload, number, sender and receiver.
func (p *Packet) fold(h uint64) uint64 {
	return p.Payload.Fold(rng.Mix(h, p.ID<<16|uint64(p.From)<<8|uint64(p.To)))
}

// Hash is a digest of the packet with all that decides how it is delivered.
func (p *Packet) Hash() uint64 {
	var cluster, history uint64
	if m := p.Peer(); m != nil {
		cluster, history = m.Cluster, uint64(m.History)
	}
	return p.fold(rng.Fold(uint64(p.Sent), p.Record, uint64(p.Incarnation), p.Conn, uint64(p.Resent),
		rng.Bit(p.Refused()), cluster, history))
}

// Bytes returns about how many bytes a packet takes on the network: entries, keys, values, and the rest of a message as
// one figure.
func (p *Packet) Bytes() int { return sim.Frame + p.Payload.Bytes() }

// Once reports whether a packet must not be delivered twice. Raft tolerates duplicates of its messages, but a request
// or a proposal that came twice would be carried out twice, and a client that was refused twice would retry twice:
// clients and etcd rely on TCP here. Messages of a member on a watch stream are numbered, so that a duplicate is
// noticed.
func (p *Packet) Once() bool {
	return p.ServerMessage() == nil && (p.Raft() == nil || p.Raft().Type == raft.MsgProp)
}

// A snapshot shares a machine's network with the rest, at the 100 MB/s at which it is read from disk (hardware.md).
const (
	snapshotRate  = 100
	snapshotStart = 20 * sim.Millisecond
)

// Copying is how long a snapshot takes beside its way: the database file is opened, and read from disk.
func (p *Packet) Copying() sim.Time { return snapshotStart + sim.Time(p.Bytes()/snapshotRate) }

// CutRule is the rule that a packet which a cut swallows is sent again by.
func (p *Packet) CutRule() rule.ID {
	if p.ClientMessage() != nil || p.ServerMessage() != nil {
		return rule.WatchReliable
	}
	return rule.LinkCut
}

var raftKinds = map[raft.MessageType]string{
	raft.MsgApp: "append", raft.MsgAppResp: "append-answer", raft.MsgHeartbeat: "heartbeat",
	raft.MsgHeartbeatResp: "heartbeat-answer", raft.MsgPreVote: "pre-vote", raft.MsgPreVoteResp: "pre-vote-answer",
	raft.MsgVote: "vote", raft.MsgVoteResp: "vote-answer", raft.MsgSnap: "snapshot", raft.MsgProp: "proposal",
}

// Kind returns the one of script.MessageKinds that the packet is of.
func (p *Packet) Kind() string {
	switch m := p.Raft(); {
	case m != nil && raftKinds[m.Type] != "":
		return raftKinds[m.Type]
	case p.Request() != nil:
		return "request"
	case p.Response() != nil:
		return "answer"
	}
	return "other"
}
