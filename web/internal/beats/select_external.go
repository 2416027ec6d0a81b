package beats

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// Real programs send requests that nobody has typed here. One that comes after a pause is probably somebody's doing, so
// it starts a chapter, as a command does. A steady stream of them is a load.
const (
	requestPause = sim.Second     // since any request; for a write, since the last write
	serverPause  = 5 * sim.Second // before a read of an API server, which goes on reading after each command
	faultLasts   = 5 * sim.Second // for which a command keeps its chapter, so that its effects can be read
)

// followsExternal reports whether a real program's request is to be told step by step.
func (s *Story) followsExternal(r *journal.Record) bool {
	k, op := &s.known, &r.Client.Operation
	if readings.IsUpkeep(op.Request.Call) {
		k.apiServers |= r.Where.Bit()
	}
	if k.isBackground(r) {
		return false
	}
	if put, isPut := firstOperation(op.Request.Call).(api.Put); isPut && put.Lease != 0 {
		k.leases = remember(k.leases, uint64(put.Lease))
	}

	writes, readPause := op.Request.Changes(), requestPause
	if k.apiServers&r.Where.Bit() != 0 {
		readPause = serverPause
	}
	afterPause := k.askedAt == 0 || r.At-k.askedAt >= readPause || writes && r.At-k.wroteAt >= requestPause
	k.askedAt = r.At
	if writes {
		k.wroteAt = r.At
	}

	c := k.chapter
	showsFault := c != nil && c.Command != nil && c.At > 0 && r.At-c.At < faultLasts
	switch {
	case afterPause && !showsFault:
		k.chapter = &Chapter{At: r.At, request: op}
		k.asked = 0
		k.commands = 1
		k.loadUntil = 0
		return true
	case k.asked < followedRequests && (afterPause || writes && c != nil && c.request != nil):
		return true
	case writes:
		k.loadUntil = r.At + loadPause
		if c != nil && c.request != nil {
			s.tell(r, topic{kind: moreWrites}, 0, 0)
		}
	}
	return false
}

// isUpkeep reports whether a real API server has sent a request without being asked. One without a key, such as a lease
// grant, counts if it comes from an API server's machine.
func (k *knowledge) isUpkeep(op *client.Operation) bool {
	call := op.Request.Call
	fromServer := k.apiServers&op.Request.Client.Bit() != 0
	return op.Purpose.External && (readings.IsUpkeep(call) || fromServer && readings.FirstKey(call) == "")
}

// confirmsOwnRead reports whether a read index may be for a request that is followed. Real programs read all the time.
func (k *knowledge) confirmsOwnRead() bool { return k.askedAt == 0 && k.apiServers == 0 || k.reading }

// requestTitle is the title of a chapter that a real program has started.
func requestTitle(op *client.Operation) string {
	key := readings.Key(readings.FirstKey(op.Request.Call))
	_, deletes := firstOperation(op.Request.Call).(api.DeleteRange)
	switch by := op.Request.Client; {
	case readings.FirstKey(op.Request.Call) == "":
		return tr.T("A program on %v sent a request", by)
	case deletes:
		return tr.T("A program on %v deletes %s", by, key)
	case op.Request.Changes():
		return tr.T("A program on %v writes %s", by, key)
	default:
		return tr.T("A program on %v reads %s", by, key)
	}
}

// firstOperation returns what a transaction does first if its comparisons hold, or any other call itself.
func firstOperation(call api.Call) api.Call {
	if txn, isTxn := call.(api.Txn); isTxn && len(txn.Success) > 0 {
		return txn.Success[0]
	}
	return call
}
