package etcd

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Proposals from other members have a queue of their own, which Raft reads only while it knows a leader
// (rafthttp/peer.go, startPeer). So a proposal that reaches a deposed leader is passed on to the next one, even if its
// client gave up long ago.

// maxForwarded is the length of that queue.
const maxForwarded = 4096

// stepForwarded hands Raft the queued proposals. The member must know a leader.
func (s *server) stepForwarded(t *turn) {
	for _, msg := range s.requests.forwarded {
		proposal := *msg
		proposal.From = t.self.id
		_ = t.loop.node.Step(proposal) // If Raft drops it, the sender gets no answer.
	}
	s.requests.forwarded = nil
}

// afterPause returns the inputs that arrived during a pause, in the order in which the process handles them. Forwarded
// proposals come last, because the other messages overtake their queue. They are lost if their stream has timed out.
func (c *Config) afterPause(now sim.Time, held []input) []input {
	isProposal := func(in input) bool { return in.kind == inMessage && in.msg.Type == raft.MsgProp }
	ordered := slices.DeleteFunc(slices.Clone(held), isProposal)
	if len(held) > 0 && c.traits().PeerReadTimeout && now-held[0].since >= PeerReadTimeout {
		return ordered
	}
	for _, in := range held {
		if isProposal(in) {
			ordered = append(ordered, in)
		}
	}
	return ordered
}

// PeerReadTimeout is how long a member waits for data on a connection with another one (--raft-read-timeout).
const PeerReadTimeout = 5 * sim.Second
