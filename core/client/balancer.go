package client

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A channel is what the Go client calls a connection to the cluster (grpc.ClientConn): one real connection to each of
// its endpoints. All are dialled at once; calls and streams go to those that are ready, in turn, and wait while none
// is (gRPC's round_robin; the etcd client sets WaitForReady).

// Endpoint is one of the places that a client is to talk to.
type Endpoint struct {
	Host sim.Host // 0: nobody listens there
	Name string   // as it was given, and as etcdctl prints it; empty: http://nX:2379
}

// String returns the endpoint as etcdctl prints it.
func (e Endpoint) String() string {
	if e.Name == "" {
		return address(e.Host)
	}
	return e.Name
}

// address is where a member listens to clients.
func address(h sim.Host) string { return "http://" + h.String() + ":2379" }

// Program is what kind of process makes calls.
type Program uint8

// The programs.
const (
	Etcdctl   Program = iota // a command of etcdctl, or a load that calls as etcdctl check perf does
	APIServer                // of Kubernetes
)

// State is how a connection is (grpc connectivity.State). An idle one is connected at once.
type State uint8

// The states.
const (
	Connecting State = iota
	Ready
	TransientFailure
)

// String returns the state as gRPC calls it.
func (s State) String() string { return [...]string{"CONNECTING", "READY", "TRANSIENT_FAILURE"}[s] }

// conn is the connection to one endpoint.
type conn struct {
	to          Endpoint
	id          uint64 // of this attempt; the next has another, so that late news of this one is known as such
	incarnation uint32 // of the process at the other end; 0: none has answered yet
	state       State
	failures    int      // attempts that failed since it was last ready
	wait        sim.Time // after this attempt, if it fails
	until       sim.Time // while Connecting: when the attempt is given up; in TransientFailure: when the next begins
	lost        bool     // it could not be made, or it broke, since it was last ready
	leaving     bool     // its endpoint is not on the list any more
	draining    bool     // its member is shutting down
	commonName  string   // of the client's certificate, if the member takes that for a user name

	read    sim.Time // when something last came over it
	seen    sim.Time // read, when the keepalive last looked
	looks   sim.Time // when it looks again; 0: it sleeps until the next stream
	left    sim.Time // of the time in which the answer to a ping has to come
	pinging bool
}

// channel is all connections of one process to one list of endpoints.
type channel struct {
	id      uint64
	task    uint64 // the command that the process is; 0: a program that goes on, as a load
	program Program
	options Options
	group   uint8      // of several that a program has
	own     bool       // the process was given no endpoints but the client's
	given   []Endpoint // that it was given, or the client's; replaced, never written in place
	conns   []conn
	turn    int      // which of the ready ones is next
	every   sim.Time // how often it asks for the list of members; 0: never
	syncs   sim.Time // when it asks next; 0: never, or it waits for the answer
	over    bool     // its program has ended: nothing begins on it any more
	logins  logins

	rejection *rejection
}

// balancer is a client's endpoints and its connections to them.
type balancer struct {
	Host      sim.Host   // the client
	endpoints []Endpoint // replaced, never written in place
	last      sim.Host   // the member that was last asked
	preferred sim.Host   // the member that is nearby, if it is not that of the client's number
	channels  []channel
	dialled   uint64   // counts them
	attempts  uint64   // counts attempts to connect
	connWake  sim.Time // when a wake for the connections comes; 0: none is under way
	chance    rng.Stream

	Sites *etcd.Sites // the members' own URLs, by which etcdctl prints endpoints that it was not given
}

func newBalancer(host sim.Host, members int, seed uint64) balancer {
	b := balancer{Host: host, chance: rng.New(seed, "balancer/"+host.String())}
	b.last = sim.Member(min(host.Number(), members))
	for n := 1; n <= members; n++ {
		b.endpoints = append(b.endpoints, Endpoint{Host: sim.Member(n)})
	}
	return b
}

func (b *balancer) clone() balancer {
	d := *b
	d.channels = slices.Clone(b.channels)
	for i := range d.channels {
		d.channels[i].conns = slices.Clone(d.channels[i].conns)
	}
	return d
}

// hash is a digest of the endpoints and the connections.
func (b *balancer) hash() uint64 {
	chance := b.chance
	h := rng.Mix(b.dialled<<32^b.attempts, chance.Uint64()^uint64(b.connWake))
	h = rng.Optional(h, rng.Name("preferred"), uint64(b.preferred))
	for _, e := range b.endpoints {
		h = rng.Mix(h, uint64(e.Host))
	}
	for i := range b.channels {
		x := &b.channels[i]
		h = rng.Mix(h, x.id<<32^x.task<<8^uint64(x.program)<<4^uint64(x.turn))
		h = x.options.fold(h)
		if x.logins != (logins{}) {
			h = rng.Fold(h, rng.Name(x.logins.token), uint64(x.logins.done), rng.Bit(x.logins.pending))
		}
		if x.every != 0 {
			h = rng.Mix(h, uint64(x.every)^uint64(x.syncs)<<16)
		}
		if x.group != 0 {
			h = rng.Mix(h, uint64(x.group))
		}
		for k := range x.conns {
			n := &x.conns[k]
			h = rng.Mix(h, uint64(n.to.Host)<<56^uint64(n.state)<<48^uint64(n.failures)<<32^n.id)
			h = rng.Mix(h, uint64(n.incarnation)<<32^uint64(n.until)^uint64(n.wait)<<16)
			h = rng.Mix(h, uint64(n.read)^uint64(n.looks)<<8^uint64(n.left)<<16^rng.Name(n.to.Name))
			h = rng.Optional(h, 0, rng.Bit(n.draining))
		}
	}
	return h
}

// Endpoint returns the member that the client last asked; before it has asked any, one of those that it may.
func (b *balancer) Endpoint() sim.Host { return b.last }

// Endpoints returns the places that the client talks to if a command names no others. They are not to be changed.
func (b *balancer) Endpoints() []Endpoint { return b.endpoints }

// Nearby returns the one of them that stands beside the client: that of its number, wherever a list of members has it.
func (c *Client) Nearby() Endpoint {
	for _, e := range c.endpoints {
		if e.Host == cmp.Or(c.preferred, sim.Member(c.Host.Number())) {
			return e
		}
	}
	return c.endpoints[(c.Host.Number()-1)%len(c.endpoints)]
}

// Prefer makes a member the one that is nearby.
func (b *balancer) Prefer(member sim.Host) {
	if b.preferred != member {
		b.preferred, b.last = member, member
	}
}

// Use replaces the endpoints of the programs that are given none.
func (b *balancer) Use(endpoints []Endpoint) { b.endpoints = endpoints }

// byID returns a channel; nil: its process has ended.
func (b *balancer) byID(id uint64) *channel {
	for i := range b.channels {
		if b.channels[i].id == id {
			return &b.channels[i]
		}
	}
	return nil
}

// conn returns a connection by the number of its attempt; nil: there is no such attempt any more.
func (b *balancer) conn(id uint64) (*channel, *conn) {
	for i := range b.channels {
		h := &b.channels[i]
		for k := range h.conns {
			if h.conns[k].id == id {
				return h, &h.conns[k]
			}
		}
	}
	return nil, nil
}

// pick returns the next ready connection; nil: there is none.
func (h *channel) pick() *conn {
	ready := h.ready()
	if ready == 0 {
		return nil
	}
	h.turn = (h.turn + 1) % ready
	n := h.turn
	for i := range h.conns {
		if h.conns[i].takes() {
			if n == 0 {
				return &h.conns[i]
			}
			n--
		}
	}
	return nil
}

func (h *channel) ready() (n int) {
	for i := range h.conns {
		if h.conns[i].takes() {
			n++
		}
	}
	return n
}

// takes reports whether calls and streams may begin on a connection.
func (k *conn) takes() bool { return k.state == Ready && !k.leaving && !k.draining }

// size returns how many endpoints the channel has.
func (h *channel) size() (n int) {
	for i := range h.conns {
		if !h.conns[i].leaving {
			n++
		}
	}
	return n
}

// reshuffle lets the turns begin anywhere, as gRPC does whenever one of the connections has another state
// (endpointsharding.go, updateState).
func (b *balancer) reshuffle(h *channel) {
	if n := h.ready(); n > 1 {
		h.turn = b.chance.Intn(n)
	}
}

// abandon ends a connection for good: what still comes on it finds nobody.
func (b *balancer) abandon(k *conn) {
	b.attempts++
	k.id, k.incarnation, k.state, k.until = b.attempts, 0, TransientFailure, 0
}

// onMemberList takes the list of members that a command has printed: the person goes on with those that listen to
// clients and vote. One that has not published its name yet stays, if it was an endpoint.
func (b *balancer) onMemberList(op *Operation) {
	if op.Outcome != Acknowledged {
		return
	}
	reply, ok := op.Response.Body.(api.MembersReply)
	if !ok {
		return
	}
	var list []Endpoint
	for _, m := range reply.Members {
		e := Endpoint{Host: sim.Member(m.Member.Machine())}
		if slices.Contains(b.endpoints, e) || (m.Name != "" && !m.Learner) {
			list = append(list, e)
		}
	}
	if len(list) > 0 {
		b.endpoints = list
	}
}
