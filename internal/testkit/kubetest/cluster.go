// Package kubetest runs one API server over one store of etcd, for tests and judges: calls are carried out at once,
// watches deliver at once, and time moves only when somebody waits. op.go has the operations that are drawn, play.go
// carries them out, programs.go runs informers and controllers.
package kubetest

import (
	"maps"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kube"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Cluster is an API server with its store.
type Cluster struct {
	Server *kube.Server
	Store  *mvcc.Store
	Now    sim.Time
	Events []kube.Event // of the server, since they were last taken away
	Calls  []api.Call   // that it has made of etcd, likewise
	Err    string       // if it is set, calls fail with it and no watch can be opened

	// BeforeCall, if set, runs before each call reaches etcd, so that a test can race another write against it.
	BeforeCall func(api.Call)

	hub      *watch.Hub
	asks     []kube.Ask // to be carried out
	wakes    []sim.Time
	watches  map[uint64]kubeapi.Resource // of etcd, by ask
	answers  map[uint64]*kubeapi.Response
	streams  map[uint64]*Stream
	requests uint64
	programs func(request uint64, p sim.Payload) bool // takes what is for programs; nil: there are none
}

// Stream is a watch as its client sees it.
type Stream struct {
	Request *kubeapi.Request
	Refused *kubeapi.Response // nil: it was not
	Events  []kubeapi.Event   // that have come and have not been taken away
	Ended   bool

	unread int // frames: one with a window of its own reads them only with Read
}

// client is who asks.
var client = sim.Client(1)

// New returns a cluster whose API server has not begun.
func New(seed uint64) *Cluster {
	cfg := watch.Default()
	cfg.ProgressInterval = 1000 * sim.Hour // progress responses come only if somebody asks for them
	return &Cluster{Server: kube.New(sim.Client(2), seed), Store: mvcc.New(), hub: watch.New(cfg),
		watches: map[uint64]kubeapi.Resource{}, answers: map[uint64]*kubeapi.Response{}, streams: map[uint64]*Stream{}}
}

// Start lets the API server begin.
func (c *Cluster) Start() { c.input(func(out *kube.Output) { c.Server.Start(c.Now, out) }) }

// input gives the server an input and carries out what that leads to.
func (c *Cluster) input(f func(out *kube.Output)) {
	var out kube.Output
	f(&out)
	c.take(&out)
	for len(c.asks) > 0 {
		a := c.asks[0]
		c.asks = c.asks[1:]
		c.carryOut(&a)
	}
}

func (c *Cluster) take(out *kube.Output) {
	c.asks = append(c.asks, out.Asks...)
	c.wakes = append(c.wakes, out.Wakes...)
	c.Events = append(c.Events, out.Events...)
	for _, s := range out.Sends {
		switch p := s.Payload.(type) {
		case *kubeapi.Response:
			if c.programs == nil || !c.programs(p.ID, p) {
				c.answers[p.ID] = p
			}
		case *kubeapi.Frame:
			if c.programs != nil && c.programs(p.ID, p) {
				continue
			}
			t := c.streams[p.ID]
			t.Events, t.Ended = append(t.Events, p.Events...), t.Ended || p.End
			if t.unread++; t.Request.Window == 0 {
				c.read(t)
			}
		}
	}
}

// more is an input within another.
func (c *Cluster) more(f func(out *kube.Output)) {
	var out kube.Output
	f(&out)
	c.take(&out)
}

func (c *Cluster) carryOut(a *kube.Ask) {
	var out watch.Output
	switch {
	case a.Call != nil:
		if c.BeforeCall != nil {
			c.BeforeCall(a.Call)
		}
		c.Calls = append(c.Calls, a.Call)
		before := c.Store.Revision()
		answer := kube.Answer{Err: c.Err}
		if c.Err == "" {
			answer = c.call(a.Call)
		}
		c.more(func(out *kube.Output) { c.Server.Answered(c.Now, a.ID, answer, out) })
		c.notify(before)
	case a.Watch != nil && c.Err != "":
		c.more(func(out *kube.Output) { c.Server.WatchEnded(c.Now, a.ID, c.Err, out) })
	case a.Watch != nil:
		c.watches[a.ID] = a.Resource
		c.hub.Open(c.Now, watch.StreamID(a.ID), watch.StreamOptions{RequireLeader: true}, true, &out)
		c.hub.Handle(c.Now, c.Store, watch.StreamID(a.ID), *a.Watch, &out)
	case a.Progress != 0:
		c.hub.Handle(c.Now, c.Store, watch.StreamID(a.Progress), watch.Request{Kind: watch.Progress}, &out)
	default:
		c.hub.Close(watch.StreamID(a.Cancel), &out)
	}
	c.deliver(&out)
}

// notify sends the watches what has been written since a revision.
func (c *Cluster) notify(before int64) {
	var out watch.Output
	if now := c.Store.Revision(); now > before {
		c.hub.Notify(c.Now, c.Store, before+1, now, &out)
	}
	c.deliver(&out)
}

func (c *Cluster) deliver(out *watch.Output) {
	for _, id := range out.Ready {
		for {
			m, ok := c.hub.Take(c.Now, c.Store, id, out)
			if !ok {
				break
			}
			c.more(func(out *kube.Output) { c.Server.Watched(c.Now, uint64(id), &m, out) })
		}
	}
}

// call carries out what an API server asks: mostly ranges and transactions.
func (c *Cluster) call(call api.Call) kube.Answer {
	switch call := call.(type) {
	case api.Range:
		r, err := c.Store.Range(call.Key, call.End, call.RangeOptions)
		if err != nil {
			return kube.Answer{Err: err.Error()}
		}
		return c.answer(api.RangeReply{RangeResult: r})
	case api.Txn:
		holds := true
		for _, cmp := range call.Compare {
			kv, _, _ := c.Store.Get(cmp.Key, 0)
			if cmp.Target == api.CompareVersion {
				holds = holds && kv.Version == cmp.Number
			} else {
				holds = holds && kv.ModRevision == cmp.Number
			}
		}
		reply, ops := api.TxnReply{Succeeded: holds}, call.Failure
		if holds {
			ops = call.Success
		}
		for _, op := range ops {
			reply.Replies = append(reply.Replies, c.call(op).Reply)
		}
		return c.answer(reply)
	case api.Status:
		return c.answer(api.StatusReply{})
	case api.LeaseGrant: // the lease never expires
		return c.answer(api.LeaseGrantReply{ID: 1, TTL: call.TTL})
	case api.Put:
		tx := c.Store.Write()
		tx.Put(call.Key, call.Value, 0)
		tx.End()
		return c.answer(api.PutReply{})
	case api.DeleteRange:
		tx := c.Store.Write()
		n := tx.DeleteRange(call.Key, call.End)
		tx.End()
		return c.answer(api.DeleteReply{Deleted: n})
	}
	panic("kubetest: an API server does not ask this")
}

func (c *Cluster) answer(body api.Body) kube.Answer {
	return kube.Answer{Reply: api.Reply{Header: api.Header{Revision: c.Store.Revision()}, Body: body}}
}

// Put is a write of another client of etcd.
func (c *Cluster) Put(key, value string) { c.write(api.Put{Key: key, Value: value}) }

// Delete is a deletion by another client of etcd.
func (c *Cluster) Delete(key string) { c.write(api.DeleteRange{Key: key}) }

func (c *Cluster) write(call api.Call) {
	before := c.Store.Revision()
	c.call(call)
	c.notify(before)
	c.input(func(*kube.Output) {})
}

// Compact lets etcd forget its history before a revision.
func (c *Cluster) Compact(revision int64) error { return c.Store.Compact(revision) }

// Next returns when something is due; false: nothing is.
func (c *Cluster) Next() (at sim.Time, ok bool) {
	for _, w := range c.wakes {
		if !ok || w < at {
			at, ok = w, true
		}
	}
	if w, due := c.hub.Next(); due && (!ok || w < at) {
		at, ok = w, true
	}
	return at, ok
}

// Advance moves the time to an instant, and does what is due until then.
func (c *Cluster) Advance(to sim.Time) {
	for {
		at, ok := c.Next()
		if !ok || at > to {
			break
		}
		c.Now = max(c.Now, at)
		rest := c.wakes[:0]
		for _, w := range c.wakes {
			if w > c.Now {
				rest = append(rest, w)
			}
		}
		c.wakes = rest
		var out watch.Output
		c.hub.Wake(c.Now, c.Store, &out)
		c.deliver(&out)
		c.input(func(out *kube.Output) { c.Server.Wake(c.Now, out) })
	}
	c.Now = max(c.Now, to)
}

// Leap moves the time at once, and does then what has become due: so does a judge's clock.
func (c *Cluster) Leap(to sim.Time) {
	c.Now = to
	c.wakes = append(c.wakes, to)
	c.Advance(to)
}

// Do asks the API server for something and returns its answer, for which it moves the time if it has to.
func (c *Cluster) Do(r kubeapi.Request) *kubeapi.Response {
	id := c.send(&r)
	for {
		if a := c.answers[id]; a != nil {
			delete(c.answers, id)
			return a
		}
		at, ok := c.Next()
		if !ok {
			return nil
		}
		c.Advance(at)
	}
}

func (c *Cluster) send(r *kubeapi.Request) uint64 {
	c.requests++
	r.ID, r.From = c.requests, client
	if r.Verb == kubeapi.Watch {
		c.streams[r.ID] = &Stream{Request: r}
	}
	c.input(func(out *kube.Output) { c.Server.Receive(c.Now, r, out) })
	return r.ID
}

// Watch begins a watch, which may take some time.
func (c *Cluster) Watch(r kubeapi.Request) *Stream {
	r.Verb = kubeapi.Watch
	id := c.send(&r)
	s := c.streams[id]
	s.Refused = c.answers[id]
	delete(c.answers, id)
	return s
}

func (c *Cluster) read(s *Stream) {
	s.unread--
	c.more(func(out *kube.Output) { c.Server.Taken(c.Now, s.Request.ID, out) })
}

// Read lets a client read all that there is for it.
func (c *Cluster) Read(s *Stream) {
	for s.unread > 0 {
		c.read(s)
		c.input(func(*kube.Output) {})
	}
}

// Break ends the watch that fills a cache as etcd does when its history has been compacted.
func (c *Cluster) Break(r kubeapi.Resource) {
	for ask, of := range c.watches {
		if of == r {
			delete(c.watches, ask)
			c.input(func(out *kube.Output) {
				c.Server.Watched(c.Now, ask, &watch.Message{Canceled: true, CompactRevision: 1}, out)
			})
			return
		}
	}
}

// Fail lets etcd answer all calls with an error, and end all watches; an empty one ends that.
func (c *Cluster) Fail(text string) {
	c.Err = text
	for _, ask := range slices.Sorted(maps.Keys(c.watches)) {
		if delete(c.watches, ask); text != "" {
			c.input(func(out *kube.Output) { c.Server.WatchEnded(c.Now, ask, text, out) })
		}
	}
}

// Hangup ends a watch.
func (c *Cluster) Hangup(s *Stream) {
	s.Ended = true
	c.input(func(out *kube.Output) { c.Server.Receive(c.Now, &kubeapi.Hangup{ID: s.Request.ID}, out) })
}
