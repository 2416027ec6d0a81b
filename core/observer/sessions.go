package observer

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// etcd does not know whose a lease is, and forgets it once it has expired. So the observer keeps what each client has
// been told about its leases. It reads only requests and responses, which makes it work for real programs too. Like
// the ledger, this is not part of a run's hash.

// A real program can have thousands of leases, of which a picture has room for a few.
const (
	maxSessions    = 8 // of one client
	maxSessionKeys = 4
)

// Session is a lease that a client has been granted, has renewed or has written with.
type Session struct {
	Lease lease.ID
	TTL   int64    // seconds; 0 if no response has said
	Keys  []string // that the client has written with it, and has neither deleted nor moved to another lease
	Place string   // the key with which it has queued for a lock or an election, if any

	command uint64 // that has last asked to renew it

	// Applied is an index by which a member has everything that the client has been told. One that is not there yet
	// may lack the lease or its keys without their having ended.
	Applied raft.Index

	Confirmed  sim.Time // when the grant or the latest renewal was answered
	Written    sim.Time // when the latest write with it was
	Asked      sim.Time // when the latest renewal was sent; 0 if none was
	FirstAsked sim.Time // when the first was

	IsReal     bool // a real program uses it
	IsElection bool // the Place has a value, which a lock's does not
	IsKept     bool // a simulated command has been keeping it alive, rather than renewing it once
	IsGivenUp  bool // that command has concluded that it is lost
	IsTold     bool // etcd has answered that the lease no longer exists
	HasExpired bool // a leader has found it expired since it was last renewed; the client does not know this
}

// sessions are those of one client, oldest first. The slice is replaced, never written in place.
type sessions []Session

// Sessions returns a client's latest leases, including those that have ended without the client revoking them.
func (o *Observer) Sessions(h sim.Host) []Session { return o.sessions[h.Number()-1] }

// called takes a request. A contender's key counts from now on, because it may be stored without a response.
func (list sessions) called(now sim.Time, op *client.Operation) sessions {
	switch call := op.Request.Call.(type) {
	case api.LeaseKeepAlive:
		return list.with(call.ID, op, func(s *Session) {
			s.Asked, s.FirstAsked = now, cmp.Or(s.FirstAsked, now)
			s.IsKept = op.Purpose.Routine() && !s.IsReal
			s.command, s.IsGivenUp = op.Purpose.Task, false
		})
	case api.Txn:
		if put, isPlace := placeIn(call); isPlace {
			return list.with(put.Lease, op, func(s *Session) { s.Place, s.IsElection = put.Key, put.Value != "" })
		}
	}
	return list
}

// placeIn recognizes the transaction with which the Go client's locks and elections queue: it creates a key that is
// named after its lease, if that key does not exist.
func placeIn(txn api.Txn) (put api.Put, isPlace bool) {
	if len(txn.Compare) != 1 || len(txn.Success) == 0 || txn.Compare[0].Target != api.CompareCreate {
		return put, false
	}
	put, _ = txn.Success[0].(api.Put)
	isNamedAfterLease := put.Lease != 0 && strings.HasSuffix(put.Key, "/"+strconv.FormatInt(put.Lease, 16))
	return put, isNamedAfterLease && txn.Compare[0].Key == put.Key
}

// returned takes the outcome of a request.
func (list sessions) returned(at *Moment, op *client.Operation) sessions {
	if id := leaseOf(op.Request.Call); id != 0 && op.Err == api.ErrLeaseNotFound {
		return list.told(id)
	}
	if op.Outcome != client.Acknowledged {
		return list
	}

	switch reply := op.Response.Body.(type) {
	case api.LeaseGrantReply:
		return list.with(reply.ID, op, func(s *Session) {
			*s = Session{Lease: s.Lease, IsReal: s.IsReal, TTL: reply.TTL, Confirmed: at.Now, Applied: at.applied()}
		})
	case api.LeaseKeepAliveReply:
		id := leaseOf(op.Request.Call)
		if reply.TTL <= 0 {
			return list.told(id)
		}
		return list.with(id, op, func(s *Session) {
			s.TTL, s.Confirmed, s.Applied = reply.TTL, at.Now, at.applied()
			s.HasExpired = s.HasExpired && !at.hasLease(s.Lease) // The answer may have been on its way for long.
		})
	}
	for call := range api.Taken(op.Request.Call, op.Response.Body) {
		list = list.changed(at, op, call)
	}
	return list
}

// changed takes a successful call, or one that is part of a transaction.
func (list sessions) changed(at *Moment, op *client.Operation, call api.Call) sessions {
	switch call := call.(type) {
	case api.LeaseRevoke:
		return slices.DeleteFunc(slices.Clone(list), func(s Session) bool { return int64(s.Lease) == call.ID })
	case api.DeleteRange:
		return list.without(call.Key, call.End)
	case api.Put:
		return list.written(at, op, call)
	}
	return list
}

func (list sessions) written(at *Moment, op *client.Operation, put api.Put) sessions {
	if put.IgnoreLease {
		return list
	}
	list = list.without(put.Key, "")
	if put.Lease == 0 {
		return list
	}
	return list.with(put.Lease, op, func(s *Session) {
		s.Written, s.Applied = at.Now, at.applied()
		if len(s.Keys) < maxSessionKeys {
			s.Keys = append(slices.Clip(s.Keys), put.Key)
		}
	})
}

// with changes a lease's session, which it adds if necessary.
func (list sessions) with(id int64, op *client.Operation, change func(*Session)) sessions {
	list = slices.Clone(list)
	i := list.index(id)
	if i < 0 {
		if len(list) == maxSessions {
			least := list.leastInteresting()
			list = slices.Delete(list, least, least+1)
		}
		i = len(list)
		list = append(list, Session{Lease: lease.ID(id), IsReal: op.Purpose.External})
	}
	change(&list[i])
	return list
}

func (list sessions) index(id int64) int {
	return slices.IndexFunc(list, func(s Session) bool { return int64(s.Lease) == id })
}

// leastInteresting returns the session to forget: one without keys before one with keys, and the longest unused first.
func (list sessions) leastInteresting() (least int) {
	for i, s := range list {
		hasKeys, leastHasKeys := len(s.Keys) > 0, len(list[least].Keys) > 0
		if hasKeys == leastHasKeys && s.Confirmed < list[least].Confirmed || !hasKeys && leastHasKeys {
			least = i
		}
	}
	return least
}

func (list sessions) told(id int64) sessions {
	return list.ifKnown(id, func(s *Session) { s.IsTold = true })
}

// givenUp takes the end of a command's keep-alive. A service has had other leases before, which it has given up too.
func (list sessions) givenUp(command uint64) sessions {
	list = slices.Clone(list)
	for i := range list {
		list[i].IsGivenUp = list[i].IsGivenUp || list[i].command == command
	}
	return list
}

// ifKnown changes a lease's session if there is one.
func (list sessions) ifKnown(id int64, change func(*Session)) sessions {
	i := list.index(id)
	if i < 0 {
		return list
	}
	list = slices.Clone(list)
	change(&list[i])
	return list
}

// noteExpiry is shown when a leader proposes to revoke a lease.
func (o *Observer) noteExpiry(id int64) {
	for i, list := range o.sessions {
		o.sessions[i] = list.ifKnown(id, func(s *Session) { s.HasExpired = true })
	}
}

// without returns the sessions without the keys in a range. It copies nothing for most writes, which concern none.
func (list sessions) without(key, end string) sessions {
	isAmong := func(own string) bool { return covers(key, end, own) }
	for i := range list {
		if slices.ContainsFunc(list[i].Keys, isAmong) {
			list = slices.Clone(list)
			list[i].Keys = slices.DeleteFunc(slices.Clone(list[i].Keys), isAmong)
		}
	}
	return list
}

// leaseOf returns the lease that a call needs, or 0.
func leaseOf(call api.Call) int64 {
	switch call := call.(type) {
	case api.LeaseKeepAlive:
		return call.ID
	case api.LeaseRevoke:
		return call.ID
	case api.Put:
		return call.Lease
	case api.Txn:
		if len(call.Success) > 0 {
			return leaseOf(call.Success[0])
		}
	}
	return 0
}

// applied returns the highest index that a running member has applied.
func (m *Moment) applied() (index raft.Index) {
	for _, member := range m.Members {
		if member.Up() {
			index = max(index, member.Applied())
		}
	}
	return index
}

// hasLease reports whether a leader has a lease.
func (m *Moment) hasLease(id lease.ID) bool {
	return slices.ContainsFunc(m.Members, func(member *etcd.Member) bool {
		if !member.Leads() {
			return false
		}
		_, found := member.Lessor().Lookup(id)
		return found
	})
}
