package evidence

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// leases finds registrations that have expired and were never made again.
//
// A registration is a key that a program has meant to keep: it has renewed the key's lease, or written the key again.
// A key that was simply given a time to live is none, and neither is a lock. A program may also let a registration
// go on purpose, so only those count whose renewals have stopped during a fault.
type leases struct {
	byID    map[int64]*lease
	keys    map[string]registration
	expired map[string]expiry
	streams map[uint64]script.RPC // the keep-alive streams that are open

	// created has the leased key that each client has last created in each directory. Many programs put the lease's ID
	// into the key, so they register again under another one.
	created map[directory]registration
}

type lease struct {
	id        int64
	owner     sim.Host
	ttl       sim.Time
	renewedAt sim.Time
	isRenewed bool
	isForLock bool
}

type registration struct {
	lease       *lease
	isRewritten bool
	writtenAt   sim.Time
}

type expiry struct {
	registration
	deletion Change
}

type directory struct {
	client sim.Host
	path   string
}

// parent returns a key up to and including its last slash.
func parent(key string) string { return key[:strings.LastIndexByte(key, '/')+1] }

func newLeases() leases {
	return leases{
		byID:    map[int64]*lease{},
		keys:    map[string]registration{},
		expired: map[string]expiry{},
		streams: map[uint64]script.RPC{},
		created: map[directory]registration{},
	}
}

func (l *leases) onRPC(rpc script.RPC) {
	switch rpc.Method {
	case script.RPCRenew:
		l.streams[rpc.ID] = rpc
	case script.RPCCancel:
		delete(l.streams, rpc.ID)
	}
}

// onDisconnected takes the end of the connections between a client and a member. An empty name stands for all.
func (c *Collector) onDisconnected(now sim.Time, client, member script.Name) {
	for id, stream := range c.leases.streams {
		if stream.Client != cmp.Or(client, stream.Client) || stream.Member != cmp.Or(member, stream.Member) {
			continue
		}
		delete(c.leases.streams, id)
		from, _ := sim.ParseHost(string(stream.Client))
		if effects := c.faults.effectsSince(now, from); effects != nil {
			effects.Renewal = max(effects.Renewal, id)
		}
	}
}

func (l *leases) onReply(now sim.Time, to sim.Host, call api.Call, reply api.Body) {
	if revoke, is := call.(api.LeaseRevoke); is {
		delete(l.byID, revoke.ID)
	}
	switch reply := reply.(type) {
	case api.LeaseGrantReply:
		if len(l.byID) < maxEntries {
			l.byID[reply.ID] = &lease{id: reply.ID, owner: to, ttl: sim.Time(reply.TTL) * sim.Second, renewedAt: now}
		}
	case api.LeaseKeepAliveReply:
		if known := l.byID[reply.ID]; known != nil && reply.TTL > 0 {
			known.renewedAt, known.isRenewed = now, true
		}
	}
}

func (c *Collector) onLeaseExpired(id int64) {
	known := c.leases.byID[id]
	delete(c.leases.byID, id)
	if known == nil || !known.isRenewed && !known.isForLock {
		return
	}
	if effects := c.faults.effectsSince(known.renewedAt, known.owner); effects != nil {
		effects.Expired = append(effects.Expired, id)
	}
}

// onChange takes any change. IsLoss says that it is the expiry of a key that is no lock.
func (l *leases) onChange(c Change, stored mvcc.Change, isLoss bool) {
	previous, wasLeased := l.keys[c.Key]
	delete(l.keys, c.Key)
	delete(l.expired, c.Key)

	known := l.byID[stored.KV.Lease]
	switch {
	case isLoss && wasLeased && previous.isKept() && len(l.expired) < maxEntries:
		l.expired[c.Key] = expiry{previous, c}
	case known != nil && len(l.keys) < maxEntries:
		l.keys[c.Key] = registration{lease: known, isRewritten: wasLeased, writtenAt: c.At}
		if stored.Created() {
			l.noteCreation(directory{known.owner, parent(c.Key)}, l.keys[c.Key])
		}
	}
}

func (l *leases) noteCreation(in directory, r registration) {
	if _, has := l.created[in]; has || len(l.created) < maxEntries {
		l.created[in] = r
	}
}

func (r registration) isKept() bool { return r.lease.isRenewed || r.isRewritten }

func (l *leases) losses(faults *faults) (list []loss) {
	for key, e := range l.expired {
		lastSign := max(e.lease.renewedAt, e.writtenAt)
		sibling := l.created[directory{e.lease.owner, parent(key)}]
		isReplaced := sibling.lease != e.lease && sibling.writtenAt > lastSign
		if isReplaced || !faults.overlaps(lastSign, e.deletion.At) {
			continue
		}
		s := Suspicion{Kind: LostRegistration, Client: e.lease.owner, At: e.deletion.At, Key: key, Loss: e.deletion}
		s.Lease = e.lease.id
		// A program may check on its registration only once in each time to live.
		list = append(list, loss{s, max(Recovery, e.lease.ttl)})
	}
	slices.SortFunc(list, byLoss)
	return list
}
