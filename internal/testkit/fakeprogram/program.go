// Package fakeprogram stands in for the real programs of `etcdscope cluster`. It gives a world the commands that their
// requests would have become, on the world's own clock, so a test of what they have done is fast and repeatable.
package fakeprogram

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/evidence"
	"github.com/etcdscope/etcdscope/internal/lockservice"
)

// Run is three members, of which n1 leads, with a program on each of two machines.
type Run struct {
	World     *world.World
	Collector *evidence.Collector
	C1, C2    Program

	t        testing.TB
	ids      uint64
	renewals map[int64]Program // the leases that are being kept alive
}

// Program sends requests from a client machine to a member.
type Program struct {
	run            *Run
	client, member script.Name
	requiresLeader bool
	isLocal        bool
}

// Start returns a run whose cluster is ready.
func Start(t testing.TB) *Run {
	cfg := config.Default()
	w, err := world.New(cfg, nil)
	if err != nil {
		t.Fatal(err)
	}
	r := &Run{World: w, t: t, renewals: map[int64]Program{}}
	r.C1, r.C2 = Program{run: r, client: "c1", member: "n1"}, Program{run: r, client: "c2", member: "n1"}
	r.Do("timeout n1")
	r.Wait(sim.Second)
	r.Collector = evidence.Collect(w)
	return r
}

// Do gives some commands, each of which has to apply.
func (r *Run) Do(lines ...string) {
	r.t.Helper()
	for _, line := range lines {
		c, err := script.Parse(line)
		if err == nil {
			err = r.World.Do(c)
		}
		if err != nil {
			r.t.Fatalf("%s: %v", line, err)
		}
	}
}

// answerTime is plenty for a request to a healthy cluster.
const answerTime = 20 * sim.Millisecond

// Wait lets time pass, and renews leases once a second.
func (r *Run) Wait(span sim.Time) {
	for end := r.World.Now() + span; r.World.Now() < end; {
		if end-r.World.Now() > answerTime {
			for _, id := range slices.Sorted(maps.Keys(r.renewals)) {
				r.renewals[id].renew(id)
			}
		}
		r.World.Advance(min(r.World.Now()+sim.Second, end), math.MaxInt32)
		if broken := r.World.Broken(); broken != nil {
			r.t.Fatal(broken)
		}
	}
}

// Revision returns the latest that any member has.
func (r *Run) Revision() (latest int64) {
	for _, m := range r.World.Members() {
		if m.Up() {
			latest = max(latest, m.Store().Revision())
		}
	}
	return latest
}

// Via returns the program as it is when it talks to another member.
func (p Program) Via(member script.Name) Program {
	p.member = member
	return p
}

// RequiringLeader returns the program as it is when it sets require-leader.
func (p Program) RequiringLeader() Program {
	p.requiresLeader = true
	return p
}

// ThroughService returns the program as it is when the member's Lock service makes the calls for it.
func (p Program) ThroughService() Program {
	p.isLocal = true
	return p
}

// send returns the number of a new call or stream.
func (p Program) send(method string, message []byte) uint64 {
	p.run.ids++
	p.tell(p.run.ids, method, message)
	return p.run.ids
}

func (p Program) tell(id uint64, method string, message []byte) {
	rpc := script.RPC{Client: p.client, Member: p.member, ID: id, Method: method, Message: string(message)}
	rpc.RequireLeader, rpc.Local = p.requiresLeader, p.isLocal

	// As on a real socket, nothing gets as far as the world while the way to the member is cut.
	from, _ := sim.ParseHost(string(p.client))
	to, _ := sim.ParseHost(string(p.member))
	if p.run.World.Network().Cut(from, to) && !p.isLocal {
		rpc = script.RPC{Client: p.client, Member: p.member, ID: id, Method: script.RPCHeld}
	}
	_ = p.run.World.Do(rpc) // A stream may have ended.
}

// Call makes a call on keys or grants a lease, and gives the cluster the time to answer.
func (p Program) Call(call api.Call) uint64 {
	id := p.send(api.EncodeRequest(call))
	p.run.Wait(answerTime)
	return id
}

// Cancel gives up a call or a stream.
func (p Program) Cancel(id uint64) { p.tell(id, script.RPCCancel, nil) }

// Put writes a key without a condition.
func (p Program) Put(key, value string) { p.Call(api.Put{Key: key, Value: value}) }

// Get reads a key, or all those under it if it ends with a slash.
func (p Program) Get(key string) { p.Call(api.Range{Key: key, End: endOf(key)}) }

func endOf(key string) string {
	if strings.HasSuffix(key, "/") {
		return mvcc.PrefixEnd(key)
	}
	return ""
}

// Watch opens a stream with one watch on what Get would read, from a revision or, with 0, from now.
func (p Program) Watch(key string, from int64) (stream uint64) {
	const keyField, endField, startField, createField = 1, 2, 3, 1
	create := pb.AppendBytes(pb.AppendBytes(nil, keyField, key), endField, endOf(key))
	create = pb.AppendNumber(create, startField, uint64(from))

	stream = p.send("Watch", nil)
	p.tell(stream, script.RPCSend, pb.AppendBytes(nil, createField, string(create)))
	p.run.Wait(answerTime)
	return stream
}

// TTL is that of every lease, in seconds.
const TTL = 3

// KeepLease grants a lease, and keeps it alive until DropLease.
func (p Program) KeepLease(id int64) {
	p.Call(api.LeaseGrant{ID: id, TTL: TTL})
	p.send(script.RPCRenew, nil)
	p.renew(id)
	p.run.renewals[id] = p
}

// DropLease stops renewing a lease.
func (p Program) DropLease(id int64) { delete(p.run.renewals, id) }

func (p Program) renew(id int64) { p.send("LeaseKeepAlive", pb.AppendNumber(nil, 1, uint64(id))) }

// Register writes a key with a new lease that it keeps alive.
func (p Program) Register(key string, lease int64) {
	p.KeepLease(lease)
	p.Call(api.Put{Key: key, Value: "10.0.0.7", Lease: lease})
}

// Queue asks for a lock as the Go client does, and returns its key.
func (p Program) Queue(name string, lease int64) (key string) {
	p.KeepLease(lease)
	key = fmt.Sprintf("%s/%x", name, lease)
	p.Call(lockservice.Entry(name, api.Put{Key: key, Lease: lease}, true))
	return key
}

// Campaign joins an election as the Go client does.
func (p Program) Campaign(name string, lease int64) {
	p.KeepLease(lease)
	key := fmt.Sprintf("%s/%x", name, lease)
	p.Call(lockservice.Entry(name, api.Put{Key: key, Value: string(p.client), Lease: lease}, false))
}
