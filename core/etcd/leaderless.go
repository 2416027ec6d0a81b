package etcd

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
)

// A client can ask a member to fail its requests while it has no leader, rather than let them wait. etcd checks this
// when a call or a stream begins, and closes open streams after three election timeouts (api/v3rpc/interceptor.go).

// lacksLeaderFor reports whether a request that has just arrived must be rejected for that reason.
func (p *process) lacksLeaderFor(req *Request) bool {
	if !req.RequireLeader || p.loop.lead != raft.None {
		return false
	}
	return !req.OpenStream || p.streams.hub.Leaderless()
}

func (s *server) rejectLeaderless(t *turn, req *Request) {
	t.out.event(Event{Kind: Refused, Rule: rule.RequestRequiresLeader, Request: req.ID, Text: api.ErrNoLeader})
	s.requests.reject(t, req, api.ErrNoLeader)
}

// closeKeepAlives fails the waiting keep-alives whose streams require a leader.
func (s *server) closeKeepAlives(t *turn) {
	requiresLeader := func(h *handler) bool {
		return h.req != nil && h.req.RequireLeader && api.RowOf(h.req.Call).Stream == api.BidiStream
	}
	for _, h := range s.handlers.take(requiresLeader) {
		s.rejectLeaderless(t, h.req)
	}
}
