package lockservice

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Lock and Campaign both put a key under the name, and wait until every older key there is gone.

// Oldest returns the read of the key that holds a lock or has won an election.
func Oldest(name string) api.Range {
	prefix := name + "/"
	options := mvcc.RangeOptions{SortTarget: mvcc.SortByCreate, SortOrder: mvcc.SortAscend, Limit: 1}
	return api.Range{Key: prefix, End: mvcc.PrefixEnd(prefix), RangeOptions: options}
}

// Predecessor returns the read of the key that was queued just before the one created at a revision.
func Predecessor(name string, created int64) api.Range {
	r := Oldest(name)
	r.SortOrder, r.MaxCreateRevision = mvcc.SortDescend, created-1
	return r
}

// Entry returns the transaction that queues a key, unless it exists. For a lock, it also reads who is first.
func Entry(name string, put api.Put, isLock bool) api.Txn {
	txn := api.Txn{
		Compare: []api.Compare{{Target: api.CompareCreate, Key: put.Key}},
		Success: []api.Call{put},
		Failure: []api.Call{api.Range{Key: put.Key}},
	}
	if isLock {
		txn.Success = append(txn.Success, Oldest(name))
		txn.Failure = append(txn.Failure, Oldest(name))
	}
	return txn
}

// IfOwned returns a transaction that does something only if a key is still the one created at a revision.
func IfOwned(key string, created int64, then api.Call) api.Txn {
	return api.Txn{
		Compare: []api.Compare{{Target: api.CompareCreate, Key: key, Number: created}},
		Success: []api.Call{then},
	}
}

func (c *Call) oldest() api.Range              { return Oldest(c.Name) }
func (c *Call) put() api.Put                   { return api.Put{Key: c.Key, Value: c.Value, Lease: c.Lease} }
func (c *Call) ifOwned(then api.Call) api.Call { return IfOwned(c.Key, c.Rev, then) }

func (c *Call) isInLine() bool {
	return c.phase == lookingAhead || c.phase == waiting || c.phase == verifying
}

func (c *Call) withdrawal() api.Call {
	if c.Method == Campaign {
		return c.ifOwned(api.DeleteRange{Key: c.Key})
	}
	return api.DeleteRange{Key: c.Key}
}

func (c *Call) enter() Step {
	c.Key = c.Name + "/" + strconv.FormatInt(c.Lease, 16)
	return c.ask(entering, Entry(c.Name, c.put(), c.Method == Lock))
}

func (c *Call) lookAhead() Step { return c.ask(lookingAhead, Predecessor(c.Name, c.Rev)) }

func (c *Call) advance(r api.Reply) Step {
	txn, _ := r.Body.(api.TxnReply)
	found := keysOf(r)
	switch {
	case c.phase == entering:
		return c.onEntered(r.Header, txn)
	case c.phase == updating && !txn.Succeeded:
		return Step{Err: errNotLeader}
	case c.phase == updating:
		return c.lookAhead()
	case c.phase == verifying && len(found) == 0:
		return Step{Err: errSessionExpired}
	case c.phase == verifying:
		return c.won(r.Header)
	case len(found) > 0:
		return c.watch(waiting, watch.Request{Key: found[0].Key, Start: r.Header.Revision})
	case c.Method == Lock:
		return c.ask(verifying, api.Range{Key: c.Key})
	}
	return c.won(c.header) // Even if the candidate's lease has expired meanwhile: etcd does not check.
}

func (c *Call) onEntered(h api.Header, txn api.TxnReply) Step {
	c.header, c.Rev = h, h.Revision
	if !txn.Succeeded {
		own := keysOf(txn.Replies[0])[0]
		c.Rev = own.CreateRevision
		if c.Method == Campaign && own.Contents() != c.Value {
			return c.ask(updating, c.ifOwned(c.put()))
		}
	}
	if c.Method == Lock {
		if first := keysOf(txn.Replies[1]); len(first) == 0 || first[0].CreateRevision == c.Rev {
			return c.won(h)
		}
	}
	return c.lookAhead()
}

func (c *Call) onPredecessor(events []*mvcc.Change) Step {
	if slices.ContainsFunc(events, func(e *mvcc.Change) bool { return e.Deleted }) {
		return c.lookAhead()
	}
	return Step{Waits: true}
}

func (c *Call) won(h api.Header) Step {
	c.phase = finishing
	response := Response{Method: c.Method, Header: h, Name: c.Name, Key: c.Key, Lease: c.Lease, Rev: c.Rev}
	return Step{Responses: []Response{response}}
}

func keysOf(r api.Reply) []mvcc.KeyValue {
	found, _ := r.Body.(api.RangeReply)
	return found.KVs
}
