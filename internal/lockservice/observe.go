package lockservice

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Observe reads the leader's key, watches it until it is deleted, and reads again.

func (c *Call) onLeader(r api.Reply) Step {
	if found := keysOf(r); len(found) > 0 {
		return c.follow(r.Header, found[0])
	}
	all := c.oldest()
	return c.watch(awaitingFirst, watch.Request{Key: all.Key, End: all.End, Start: r.Header.Revision})
}

func (c *Call) follow(h api.Header, leader mvcc.KeyValue) Step {
	step := c.watch(following, watch.Request{Key: leader.Key, Start: h.Revision + 1})
	step.Responses = []Response{{Method: Observe, Header: h, KV: leader}}
	return step
}

func (c *Call) onChanges(h api.Header, events []*mvcc.Change) Step {
	var responses []Response
	for _, e := range events {
		switch {
		case c.phase == awaitingFirst && !e.Deleted:
			h.Revision = e.KV.ModRevision
			return c.follow(h, e.KV)
		case c.phase == following && e.Deleted:
			step := c.ask(lookingUp, c.oldest())
			step.Responses = responses
			return step
		case c.phase == following:
			responses = append(responses, Response{Method: Observe, Header: h, KV: e.KV})
		}
	}
	return Step{Responses: responses, Waits: true}
}
