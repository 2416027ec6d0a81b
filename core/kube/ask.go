package kube

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Ask is something that the server wants of etcd. One of its fields behind Resource is set.
type Ask struct {
	ID       uint64
	Resource kubeapi.Resource // whose etcd client it goes over: each has its own; 0: the one that looks for compactions
	Call     api.Call         // Answered brings the outcome
	Deadline sim.Time         // nobody waits for that any longer; 0: there is no such time
	Watch    *watch.Request   // on a stream that requires a leader; Watched and WatchEnded bring what comes of it
	Cancel   uint64           // the ask whose watch or call ends
	Progress uint64           // the ask whose watch is to say how far it is

	Agent string // of the request that the call is made for
}

// Output is what an input led to. It is reused from one input to the next.
type Output struct {
	Asks   []Ask
	Sends  []sim.Send
	Wakes  []sim.Time // it wants to be woken then
	Events []Event

	cache cache.Output
	now   sim.Time // of the input
}

// Reset empties the output for the next input.
func (o *Output) Reset() {
	clear(o.Asks)
	clear(o.Sends)
	o.Asks, o.Sends, o.Wakes, o.Events = o.Asks[:0], o.Sends[:0], o.Wakes[:0], o.Events[:0]
}

// EventKind is what happened in a server.
type EventKind uint8

// The kinds, with the fields of Event that they use beside Resource and Request.
const (
	Cached   EventKind = iota // Cache: something happened in the cache of a resource
	Waits                     // Version: a read waits until the cache has reached it
	Lags                      // Version: the cache has not reached it within three seconds
	Direct                    // Text: why a read goes to etcd, past the cache
	Repeated                  // Version: somebody else was faster: a write begins anew, with this state of the object
)

// Event is something that happened in a server.
type Event struct {
	Kind     EventKind
	Resource kubeapi.Resource
	Request  uint64
	Version  int64
	Text     string
	Cache    cache.Event
}

func (o *Output) event(k EventKind, c *call, version int64, text string) {
	o.Events = append(o.Events, Event{Kind: k, Resource: c.req.Resource, Request: c.req.ID, Version: version, Text: text})
}
