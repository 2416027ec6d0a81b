package kube

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// DefaultEventTTL is the default of --event-ttl.
const DefaultEventTTL = sim.Hour

// Events expire because their keys are attached to etcd leases. A lease for each would be too expensive, so the server
// grants a slightly longer one and reuses it for a while. With the default TTL it grants 3,660 s, and attaches every
// Event of the next 60 s. Reference: k8s.io/apiserver, pkg/storage/etcd3/lease_manager.go.
const (
	reuseMost        = 60 // seconds (--lease-reuse-duration-seconds)
	reusePercent     = 5  // of the TTL, if that is less
	leaseObjectsMost = 1000
)

// eventLease is the lease to which the server attaches Events.
type eventLease struct {
	id      int64
	until   sim.Time // when it is too old to be reused
	objects int
	ask     uint64 // the grant in progress; 0: none
}

// transact sends the transaction of a write. One that stores an Event needs a lease first.
func (s *Server) transact(now sim.Time, c *call, next step, txn api.Txn, out *Output) {
	if _, puts := txn.Success[0].(api.Put); !puts || c.req.Resource != kubeapi.Events {
		s.call(c, next, txn, out)
		return
	}
	l := &s.eventLease
	if l.ask == 0 && now < l.until && l.objects < leaseObjectsMost {
		s.attach(c, next, txn, out)
		return
	}
	c.step, c.leased, c.afterLease = stepLease, &txn, next
	if l.ask != 0 { // The call waits for the grant that is already in progress.
		return
	}
	ttl := int64(cmp.Or(s.EventTTL, DefaultEventTTL) / sim.Second)
	reuse := min(reuseMost, ttl*reusePercent/100)
	s.asks++
	*l = eventLease{ask: s.asks, until: now + sim.Time(reuse)*sim.Second}
	out.Asks = append(out.Asks, Ask{ID: l.ask, Resource: kubeapi.Events, Call: api.LeaseGrant{TTL: ttl + reuse},
		Deadline: c.ends()})
}

// attach sends a transaction whose put uses the current lease.
func (s *Server) attach(c *call, next step, txn api.Txn, out *Output) {
	put, _ := txn.Success[0].(api.Put)
	put.Lease = s.eventLease.id
	txn.Success = []api.Call{put}
	s.eventLease.objects++
	s.call(c, next, txn, out)
}

// granted continues the writes that have waited for a lease. The grant belongs to the first of them, which uses the
// lease or gets the error. The others reuse the lease if they can, and otherwise request another.
func (s *Server) granted(now sim.Time, a *Answer, out *Output) {
	reply, _ := a.Reply.Body.(api.LeaseGrantReply)
	s.eventLease.ask, s.eventLease.id = 0, reply.ID
	if a.Err != "" {
		s.eventLease = eventLease{}
	}
	for i, c := range slices.DeleteFunc(slices.Clone(s.calls), func(c *call) bool { return c.step != stepLease }) {
		switch {
		case i > 0:
			s.transact(now, c, c.afterLease, *c.leased, out)
		case a.Err != "":
			s.refuse(c, strategy.Internal(a.Err), out)
		default:
			s.attach(c, c.afterLease, *c.leased, out)
		}
	}
}

func (l *eventLease) fold(h uint64) uint64 {
	if *l == (eventLease{}) {
		return h
	}
	return rng.Fold(h, uint64(l.id), uint64(l.until), uint64(l.objects), l.ask)
}
