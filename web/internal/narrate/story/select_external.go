package story

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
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
	f, op := &s.focus, &r.Client.Operation
	if readings.IsUpkeep(op.Request.Call) {
		f.apiServers |= r.Where.Bit()
	}
	if f.isBackground(r) {
		return false
	}
	if put, isPut := firstOperation(op.Request.Call).(api.Put); isPut && put.Lease != 0 {
		f.leases = remember(f.leases, uint64(put.Lease))
	}

	writes, readPause := op.Request.Changes(), requestPause
	if f.apiServers&r.Where.Bit() != 0 {
		readPause = serverPause
	}
	afterPause := f.askedAt == 0 || r.At-f.askedAt >= readPause || writes && r.At-f.wroteAt >= requestPause
	f.askedAt = r.At
	if writes {
		f.wroteAt = r.At
	}

	c := f.chapter
	showsFault := c != nil && c.Command != nil && c.At > 0 && r.At-c.At < faultLasts
	switch {
	case afterPause && !showsFault:
		s.startChapter(&Chapter{At: r.At, request: op})
		return true
	case f.asked < followedRequests && (afterPause || writes && c != nil && c.request != nil):
		return true
	case writes:
		f.loaded = true
		if c != nil && c.request != nil {
			s.tell(r, topic{kind: moreWrites}, 0, 0)
		}
	}
	return false
}

// isUpkeep reports whether a real API server has sent a request without being asked. One without a key, such as a lease
// grant, counts if it comes from an API server's machine.
func (f *focus) isUpkeep(op *client.Operation) bool {
	call := op.Request.Call
	fromServer := f.apiServers&op.Request.Client.Bit() != 0
	return op.Purpose.External && (readings.IsUpkeep(call) || fromServer && readings.FirstKey(call) == "")
}

// firstOperation returns what a transaction does first if its comparisons hold, or any other call itself.
func firstOperation(call api.Call) api.Call {
	if txn, isTxn := call.(api.Txn); isTxn && len(txn.Success) > 0 {
		return txn.Success[0]
	}
	return call
}
