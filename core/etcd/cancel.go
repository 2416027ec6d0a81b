package etcd

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/rule"
)

// A request's context ends when its client cancels it, closes the connection or reaches its deadline. The member then
// stops working on it, and sends no response. A write that is still waiting for a leader is never proposed, but nothing
// takes back one that Raft already has (etcdserver/v3_server.go, processInternalRaftRequestOnce).

// cancel stops the work on a request, if there is any left.
func (s *server) cancel(t *turn, id uint64) {
	s.cancelWrite(t, id)
	s.cancelEarly(t, id)
	s.cancelRead(t, &s.reads.asked, id)
	s.cancelRead(t, &s.reads.waiting, id)
	for _, h := range s.handlers.take(func(h *handler) bool { return h.req != nil && h.req.ID == id }) {
		s.requests.countCanceled(t, h.req)
	}
}

func (s *server) cancelWrite(t *turn, id uint64) {
	w := s.requests.waiter(id)
	if w.req == nil {
		return
	}
	kind := Abandoned
	if !w.proposed {
		kind = Withdrawn
		s.requests.forget(w.req)
	}
	t.out.event(Event{Kind: kind, Rule: rule.ClientCancels, Request: id})

	s.requests.calls.failProposal(w.req.Call)
	s.requests.calls.timeProposal(t, api.MethodOf(w.req.Call), w.proposed, w.deadline)
	t.logWrite(w, s.requests.countCanceled(t, w.req))
}

// cancelRead takes a read out of its round of ReadIndex, which goes on without it.
func (s *server) cancelRead(t *turn, readers *[]reader, id uint64) {
	i := slices.IndexFunc(*readers, func(a reader) bool { return a.req.ID == id })
	if i < 0 {
		return
	}
	a := (*readers)[i]
	*readers = slices.Delete(*readers, i, i+1)
	s.measureRead(t, a, s.requests.countCanceled(t, a.req))
}

// countCanceled counts a canceled request as handled, and returns the response that the log shows for it.
func (r *requests) countCanceled(t *turn, req *Request) *Response {
	err := api.ErrCanceled
	if req.overdue(t.now) {
		err = api.ErrDeadline
	}
	r.calls.countEnd(rpcOf(req.Call), err)
	return &Response{ID: req.ID, Err: err}
}
