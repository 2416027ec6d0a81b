package etcd

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
)

// Queues reports whether a request is waiting at the member to be handed to Raft or sent on: because there is no
// leader, the process is paused or not ready to serve, or its disk is busy.
func (m *Member) Queues(request uint64) bool {
	if m.process == nil {
		return false
	}
	is := func(r *Request) bool { return r != nil && r.ID == request }
	carries := func(message *raft.Message) bool { return Carries(message, request) }

	s := &m.process.server
	inputs := slices.Concat(m.process.inbox, s.publish.backlog, s.early, m.process.applier.defrag.waiting)
	unsent := m.process.loop.node.Unsent()
	if m.process.loop.busy() {
		unsent = slices.Concat(unsent, m.process.loop.ready.Messages)
	}
	return slices.ContainsFunc(s.requests.pending, is) ||
		slices.ContainsFunc(unsent, func(message raft.Message) bool { return carries(&message) }) ||
		slices.ContainsFunc(s.requests.forwarded, carries) ||
		slices.ContainsFunc(inputs, func(in input) bool { return is(in.req) || carries(in.msg) })
}

// Carries reports whether one of a message's entries proposes a request. The message may be nil.
func Carries(message *raft.Message, request uint64) bool {
	return message != nil && slices.ContainsFunc(message.Entries, func(e raft.Entry) bool {
		return e.Type == raft.EntryNormal && api.RequestOf(e.Data) == request
	})
}
