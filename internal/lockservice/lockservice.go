// Package lockservice is etcd's Lock and Election services, for clients that have no recipes of their own.
//
// In etcd, these run the Go client's mutex and election inside the member, on top of its other services
// (etcdserver/api/v3lock and v3election). So a Call sends nothing itself. Each input returns a Step, which says what to
// ask of the member next. For a lock that somebody else holds:
//
//	Begin     ──▶ Txn     put NAME/LEASE, and read the oldest key under NAME/
//	Returned  ──▶ Range   the newest key that is older than ours
//	Returned  ──▶ Watch   that key
//	Received  ──▶ Range   it has been deleted, so look for another
//	Returned  ──▶ Range   there is none; is our own key still there?
//	Returned  ──▶ Done    it is, so the lock is ours
//
// The console's curl drives a Call from core/client, and `etcdscope cluster` from internal/live/endpoint.
package lockservice

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Method is one of the services' gRPC methods.
type Method uint8

// The methods. The zero Method is none.
const (
	Lock Method = iota + 1
	Unlock
	Campaign
	Proclaim
	Resign
	Leader
	Observe
)

// Request has the fields of all the methods' requests. Proclaim and Resign get theirs from a LeaderKey.
type Request struct {
	Method           Method
	Name, Key, Value string
	Lease, Rev       int64
	LacksLeaderKey   bool
}

// Response has the fields of all the methods' responses.
type Response struct {
	Method     Method
	Header     api.Header
	Name, Key  string
	Lease, Rev int64
	KV         mvcc.KeyValue // of Leader and Observe
}

// Step is what to do next. First send the Responses to the client. Then, unless the Step Waits for more of the current
// watch, end that watch, and make the Call or begin the Watch. With neither of them, the method has ended.
type Step struct {
	Responses []Response
	Waits     bool
	Call      api.Call
	Watch     *watch.Request
	Err       string // with which it has ended. gRPC's code is always Unknown, because the services return plain errors
}

// IsDone reports whether the method has ended.
func (s *Step) IsDone() bool { return !s.Waits && s.Call == nil && s.Watch == nil }

// The services' own errors.
const (
	errSessionExpired = "mutex: session is expired"
	errLostWatcher    = "lost watcher waiting for delete"
	errNotLeader      = "election: not leader"
	errNoLeader       = "election: no leader"
	errNoLeaderKey    = `"leader" field must be provided`
)

// sessionTTL is the time to live, in seconds, of the lease that a request without one is given.
const sessionTTL = 60

// phase is what a Call waits for.
type phase uint8

const (
	granting      phase = iota // a lease
	entering                   // the transaction that puts its key
	updating                   // the new value of a key that was there already
	lookingAhead               // the key just before its own
	waiting                    // the deletion of that key
	verifying                  // its own key
	withdrawing                // the deletion of its own key, after an error
	finishing                  // the only call of Unlock, Proclaim, Resign or Leader
	lookingUp                  // Observe: the leader's key
	awaitingFirst              // Observe: the first candidate
	following                  // Observe: changes to the leader's key
)

// Call is a method that is being served. It is a plain value, so a copy is independent.
type Call struct {
	Request
	phase  phase
	header api.Header // of the transaction that has put its key
	err    string     // to end with once the key has been withdrawn
}

// Phase returns a number that tells the states of a Call apart, for hashes.
func (c *Call) Phase() uint64 { return uint64(c.phase) }

// Begin returns the first step.
func (c *Call) Begin() Step {
	switch {
	case c.LacksLeaderKey:
		return Step{Err: errNoLeaderKey}
	case c.Method == Unlock:
		return c.ask(finishing, api.DeleteRange{Key: c.Key})
	case c.Method == Leader:
		return c.ask(finishing, c.oldest())
	case c.Method == Observe:
		return c.ask(lookingUp, c.oldest())
	case c.Lease == 0:
		return c.ask(granting, api.LeaseGrant{TTL: sessionTTL})
	case c.Method == Proclaim:
		return c.ask(finishing, c.ifOwned(c.put()))
	case c.Method == Resign:
		return c.ask(finishing, c.ifOwned(api.DeleteRange{Key: c.Key}))
	}
	return c.enter()
}

func (c *Call) ask(next phase, call api.Call) Step {
	c.phase = next
	return Step{Call: call}
}

func (c *Call) watch(next phase, r watch.Request) Step {
	c.phase = next
	return Step{Watch: &r}
}

// Returned takes the reply to the last Step's call.
func (c *Call) Returned(r api.Reply) Step {
	switch c.phase {
	case granting:
		c.Lease = r.Body.(api.LeaseGrantReply).ID
		return c.Begin()
	case withdrawing:
		return Step{Err: c.err}
	case finishing:
		return c.finish(r)
	case lookingUp:
		return c.onLeader(r)
	}
	return c.advance(r)
}

// Received takes a response of the last Step's watch.
func (c *Call) Received(h api.Header, m *watch.Message) Step {
	switch {
	case m.CompactRevision != 0:
		return c.Failed(api.ErrCompacted)
	case m.Canceled && m.Reason != "":
		return c.Failed(m.Reason)
	case m.Canceled:
		return c.Failed(errLostWatcher)
	case c.phase == waiting:
		return c.onPredecessor(m.Events)
	}
	return c.onChanges(h, m.Events)
}

// Failed takes the error that has ended the last Step's call or watch.
func (c *Call) Failed(err string) Step {
	switch {
	case c.Method == Observe: // The stream just ends.
		return Step{}
	case c.phase == withdrawing:
		return Step{Err: c.err}
	case c.phase == updating, c.Method == Lock && c.isInLine():
		c.err = err
		return c.ask(withdrawing, c.withdrawal())
	}
	return Step{Err: err} // A candidate's key stays until its lease ends.
}

// Abandoned returns the call to make when the client no longer waits, or nil. etcd makes it without the client's token.
// If the client goes away before its key is known to be stored, nothing removes that key.
func (c *Call) Abandoned() api.Call {
	if !c.isInLine() && c.phase != withdrawing {
		return nil
	}
	return c.withdrawal()
}

func (c *Call) finish(r api.Reply) Step {
	response := Response{Method: c.Method, Header: r.Header}
	switch body := r.Body.(type) {
	case api.TxnReply:
		if c.Method == Proclaim && !body.Succeeded {
			return Step{Err: errNotLeader}
		}
	case api.RangeReply:
		if len(body.KVs) == 0 {
			return Step{Err: errNoLeader}
		}
		response.KV = body.KVs[0]
	}
	return Step{Responses: []Response{response}}
}
