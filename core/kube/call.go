package kube

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// call is a request that is being served. It goes from step to step; between two of them it waits for an answer of etcd
// or for its cache to be new enough.
type call struct {
	req   *kubeapi.Request
	began sim.Time
	step  step
	ask   uint64 // of etcd, whose answer it waits for; 0: none
	asked sim.Time

	wants int64    // the version that its cache has to reach; 0: it does not wait for that
	until sim.Time // and no longer than this

	options
	generation int      // of the cache, when a watch began
	warnings   []string // for whoever has asked
	page       page     // of a list that comes from etcd
	write      write

	leased     *api.Txn // the transaction that waits for a lease
	afterLease step

	counts  []objectCount // of a request for /metrics
	counted int
}

// own reports whether the server has made the call itself.
func (c *call) own() bool { return c.req.From == sim.Host(0) }

// step is what a call does next.
type step uint8

const (
	stepGot        step = iota // get: etcd has answered
	stepCached                 // get: the cache is new enough
	stepCurrent                // list, watch: etcd has answered with its revision
	stepListed                 // list: the cache is new enough
	stepPage                   // list: etcd has sent a page
	stepFuture                 // list: etcd has answered with its revision, which is not the wanted one yet
	stepWatched                // watch: the cache is new enough
	stepNamespace              // create: whether there is the namespace
	stepCreated                // create
	stepClash                  // create: what is there already
	stepDoomed                 // delete: what is to be deleted
	stepFetched                // update, delete: the object as it is
	stepWritten                // update, delete: the transaction
	stepHealthy                // whether etcd answers
	stepDryCreate              // create, as a dry run: whether the object exists
	stepStarting               // the storage of an on-demand resource is starting
	stepDefinition             // the definition of a custom resource
	stepLease                  // create, update: the lease for an Event
	stepMeasured               // metrics: what etcd holds
)

// Answer is the outcome of a call to etcd: a Reply, or an error in etcd's words.
type Answer struct {
	Reply api.Reply
	Err   string
}

// requestTimeout ends requests that are no watches (--request-timeout), writeTimeout those that write
// (endpoints/handlers, requestTimeoutUpperBound), blockTimeout the wait for a cache.
const (
	requestTimeout = sim.Minute
	writeTimeout   = 34 * sim.Second
	blockTimeout   = 3 * sim.Second
)

// ends returns when nobody waits for the call any more.
func (c *call) ends() sim.Time {
	if c.req.Resource == kubeapi.NoResource {
		return c.began + healthTimeout
	}
	if c.req.Verb >= kubeapi.Create {
		return c.began + writeTimeout
	}
	return c.began + requestTimeout
}

// call sends etcd a call; next is what is done with the answer.
func (s *Server) call(c *call, next step, what api.Call, out *Output) {
	what, status := c.sized(what)
	if status != nil {
		s.refuse(c, status, out)
		return
	}
	s.asks++
	c.ask, c.step, c.asked = s.asks, next, out.now
	out.Asks = append(out.Asks, Ask{ID: c.ask, Resource: c.req.Resource, Call: what,
		Deadline: c.ends(), Agent: c.req.Agent})
}

// sendMost is how much an etcd client sends at once (clientv3, options.go).
const sendMost = 2 << 20

// sized says in a call that stores the object how many bytes Kubernetes stores for it, and refuses what is too long
// to be sent.
func (c *call) sized(what api.Call) (api.Call, *kubeapi.Status) {
	txn, _ := what.(api.Txn)
	if len(txn.Success) == 0 {
		return what, nil
	}
	put, _ := txn.Success[0].(api.Put)
	if put.Key == "" {
		return what, nil // a deletion, or counts
	}
	put.Extra = strategy.Stored(c.write.next) - len(put.Value)
	txn.Success = []api.Call{put}
	if put.Size() < sendMost/2 {
		return txn, nil
	}
	message, _, _ := pb.Next(api.Encode(0, txn))
	if size := len(message.Bytes) + put.Extra; size > sendMost {
		return nil, strategy.Internal("rpc error: code = ResourceExhausted desc = trying to send message larger than max (" +
			strconv.Itoa(size) + " vs. " + strconv.Itoa(sendMost) + ")")
	}
	return txn, nil
}

// calls are those under way, in the order in which they came.
type calls []*call

// end takes a call off the list. A watch that begins goes on as a stream.
func (l *calls) end(c *call) {
	if i := slices.Index(*l, c); i >= 0 {
		*l = slices.Delete(*l, i, i+1)
	}
}

// waiting reports whether anybody waits for a cache.
func (l calls) waiting(t *storage) bool {
	return slices.ContainsFunc(l, func(c *call) bool { return c.wants != 0 && t.holds(c.req.Type()) })
}

func (l calls) clone() calls {
	n := make(calls, len(l))
	for i, c := range l {
		copied := *c
		copied.page.items = c.page.items[:len(c.page.items):len(c.page.items)]
		n[i] = &copied
	}
	return n
}

func (s *Server) respond(c *call, r kubeapi.Response, out *Output) {
	s.calls.end(c)
	s.answered(c, r.Code, out)
	if c.own() {
		return
	}
	r.ID, r.Clients, r.Warnings = c.req.ID, c.req.Clients, c.warnings
	out.Sends = append(out.Sends, sim.Send{To: c.req.From, Payload: &r})
}

func (s *Server) refuse(c *call, status *kubeapi.Status, out *Output) {
	s.respond(c, kubeapi.Response{Code: status.Code, Status: status}, out)
}

// overdue is the answer to a request that has taken too long. Of a read the stream just breaks.
func (c *call) overdue() kubeapi.Response {
	if c.req.Verb == kubeapi.Get || c.req.Verb == kubeapi.List {
		return kubeapi.Response{Status: &kubeapi.Status{Message: "INTERNAL_ERROR"}}
	}
	return kubeapi.Response{Code: 504, Status: &kubeapi.Status{Code: 504, Reason: kubeapi.Timeout,
		Message: "Timeout: request did not complete within requested timeout - context deadline exceeded"}}
}

// object is what reads the call's object from etcd.
func (c *call) object() api.Range {
	return rangeOne(c.req.Type().Key(c.req.Namespace, c.req.Name))
}

// target is what the call is about, for the rules of objects. The same call has the same chance each time it is tried.
func (c *call) target(now sim.Time, seed uint64, host sim.Host) strategy.Target {
	return strategy.Target{Resource: c.req.Resource, Namespace: c.req.Namespace, Name: c.req.Name, Sub: c.req.Sub,
		Custom: c.req.Custom, Now: now, Chance: rng.New(rng.Fold(seed, uint64(host), c.req.ID, uint64(c.began)), "object")}
}

func (c *call) fold(h uint64) uint64 {
	h = rng.Fold(h, c.req.ID, uint64(c.began), uint64(c.step), c.ask, uint64(c.wants), uint64(c.until),
		uint64(c.generation), uint64(len(c.page.items)), uint64(c.page.version))
	return c.write.fold(h)
}
