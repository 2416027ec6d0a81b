// Package evidence follows what real programs send to a cluster, and finds what each fault did to them and what they
// seem to have got wrong.
//
//	world ──each turn──▶ Collector ──▶ Findings ──▶ web/internal/narrate/report ──▶ Report
//	                         └───────▶ Usage ─────▶ internal/live/chaos
//
// It cannot see inside a program, and takes all programs on one client machine for one. So it raises a suspicion only
// if it can point to harm, and only after the program has had a quiet spell in which to recover. When in doubt, it
// says nothing: a report that cries wolf is not read twice.
//
// It looks only at the run, so a replay gives the same findings.
//
// Reading order: findings.go, evidence.go, faults.go, history.go, leases.go, watches.go, locks.go, retries.go,
// usage.go, report.go.
package evidence

import (
	"cmp"
	"maps"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Recovery is the quiet spell that a program gets to register or watch again. It allows for an election, and for gRPC's
// wait before it reconnects after an outage of a similar length.
const Recovery = 10 * sim.Second

// maxEntries limits each of the tables that grow with a program's keys or requests.
const maxEntries = 100_000

// Collector gathers the evidence of one run. Only the goroutine that owns the world may use it.
type Collector struct {
	faults  faults
	history history
	leases  leases
	watches watches
	locks   locks
	retries retries

	usage    [sim.MaxClients]Usage
	requests int
	writes   map[uint64]*write // by request; those that a member may still apply
	raised   []Suspicion
	reviewAt sim.Time
}

// write is a real program's request that may change keys.
type write struct {
	client   sim.Host
	call     api.Call
	calledAt sim.Time
	digest   uint64   // of its client and its call
	original *write   // the failed write that it repeats, if any
	changes  []Change // nil until it has been applied, and if it has changed nothing

	failedAt sim.Time // 0 unless the program has got an error
	failure  uint64   // the record of that
	effects  *Effects // in which that is counted, if anywhere
}

// Collect returns a collector that follows a world from now on.
func Collect(w *world.World) *Collector {
	c := &Collector{
		history: newHistory(w),
		leases:  newLeases(),
		watches: newWatches(),
		locks:   newLocks(),
		retries: newRetries(),
		writes:  map[uint64]*write{},
	}
	w.ShowTo(c.witness)
	return c
}

func (c *Collector) witness(w *world.World, given script.Command, records []journal.Record) {
	if rpc, is := given.(script.RPC); is {
		c.onRPC(w.Now(), rpc)
	}
	for i := range records {
		switch r := &records[i]; {
		case r.Kind == journal.Commanded:
			c.faults.onCommand(r.At, c.history.revision, r.Command)
			if reset, is := r.Command.(script.Reset); is {
				c.onDisconnected(r.At, reset.Client, reset.Member)
			}
		case r.Kind == journal.AtMember:
			c.onMember(w, r)
		case r.Kind == journal.AtClient && r.Client.Operation.Purpose.External:
			c.onOperation(r)
		case r.Kind == journal.AtClient && r.Client.Watch.Purpose.External:
			c.onWatch(r)
		}
	}
	c.onDropped(w, records)
	c.faults.update(w, records)

	const reviewInterval = 250 * sim.Millisecond
	if w.Now() >= c.reviewAt {
		c.reviewAt = w.Now() + reviewInterval
		c.review(w)
	}
}

// onDropped notices a drop-next-answer that has hit the Lock or Election service. The service's own call succeeds.
func (c *Collector) onDropped(w *world.World, records []journal.Record) {
	f := c.faults.latest()
	if f == nil || !f.awaits || w.AwaitsAnswer() {
		return
	}
	for i := range records {
		r := &records[i]
		if r.Kind == journal.AtClient && r.Client.Kind == client.Returned && r.Client.Operation.Purpose.Local {
			f.effectsOn(r.Where).Dropped = r.Seq
		}
	}
}

func (c *Collector) onRPC(now sim.Time, rpc script.RPC) {
	from, _ := sim.ParseHost(string(rpc.Client))
	to, _ := sim.ParseHost(string(rpc.Member))
	use := &c.usage[from.Number()-1]
	use.HasToken = use.HasToken || rpc.Token != ""
	c.watches.onRPC(rpc)
	c.leases.onRPC(rpc)

	if rpc.Method != script.RPCHeld {
		return
	}
	if effects := c.faults.effectsSince(now, from); effects != nil {
		effects.Held |= to.Bit()
	}
}

func (c *Collector) onOperation(r *journal.Record) {
	op := &r.Client.Operation
	switch r.Client.Kind {
	case client.Called:
		c.requests++
		c.usage[r.Where.Number()-1].Requests++
		if changesKeys(op.Request.Call) {
			c.usage[r.Where.Number()-1].Writes++
			w := &write{client: r.Where, call: op.Request.Call, calledAt: r.At}
			c.writes[op.Request.ID] = w
			c.retries.onCalled(w)
		}
	case client.Returned:
		c.onReturned(r, op)
	}
}

func changesKeys(call api.Call) bool {
	switch call := call.(type) {
	case api.Put, api.DeleteRange:
		return true
	case api.Txn:
		return !call.ReadOnly()
	}
	return false
}

func (c *Collector) onReturned(r *journal.Record, op *client.Operation) {
	effects := c.faults.onReturned(r, op)
	w := c.writes[op.Request.ID]
	if op.Outcome == client.Indeterminate && w != nil {
		w.failedAt, w.failure, w.effects = r.At, r.Seq, effects
		w.countIfApplied()
		c.retries.onFailed(w)
		return
	}

	delete(c.writes, op.Request.ID)
	if op.Outcome != client.Acknowledged {
		return
	}
	c.leases.onReply(r.At, r.Where, op.Request.Call, op.Response.Body)
	for call := range api.Taken(op.Request.Call, op.Response.Body) {
		if read, is := call.(api.Range); is {
			c.history.onRead(r.Where, read, cmp.Or(read.Revision, op.Response.Header.Revision))
			c.locks.onRead(r.Where, read)
		}
	}
	c.locks.onReply(op.Request.Call, op.Response.Body)
	if w != nil {
		c.retries.onAnswered(r.At, w, op.Response.Body)
	}
}

// countIfApplied is called when a write fails and when it is applied, which can happen in either order.
func (w *write) countIfApplied() {
	if w.effects != nil && w.changes != nil {
		w.effects.Applied = append(w.effects.Applied, w.failure)
	}
}

func (c *Collector) onMember(w *world.World, r *journal.Record) {
	e := &r.Member
	switch {
	case e.Kind == etcd.Crashed:
		c.onDisconnected(r.At, "", script.Name(r.Where.String()))
	case e.Kind == etcd.LeaseExpired:
		c.onLeaseExpired(int64(e.Request))
	case e.Kind == etcd.Applied && e.Revision > c.history.revision:
		c.onApplied(r, w.Members()[r.Where.Number()-1].Store())
	}
}

// onApplied takes an entry when the first member applies it. Store is nil if that member has ended in the same turn,
// and then the next one will do.
func (c *Collector) onApplied(r *journal.Record, store *mvcc.Store) {
	if store == nil {
		return
	}
	e := &r.Member
	by := c.writes[e.Request]
	for stored := range store.Changes(e.Revision) {
		if stored.Revision.Main > e.Revision {
			break
		}
		change := Change{Key: stored.KV.Key, Revision: e.Revision, At: r.At, IsDeleted: stored.Deleted}
		if by != nil {
			change.By = by.client
			by.changes = append(by.changes, change)
			c.raise(c.retries.onUpdate(change, by)...)
		}
		isExpiry := stored.Deleted && etcd.OwnID(e.Request)

		c.history.add(change)
		c.leases.onChange(change, stored, isExpiry && !c.locks.isLock(change.Key))
		c.locks.onChange(change, stored, by, isExpiry)
		if known := c.leases.byID[stored.KV.Lease]; known != nil && c.locks.of(change.Key) != nil {
			known.isForLock = true
		}
		c.raise(c.retries.onChange(change, stored, by)...)
	}

	c.history.revision = e.Revision
	if by != nil {
		by.countIfApplied()
	}
}

// review does what depends on the passing of time.
func (c *Collector) review(w *world.World) {
	now := w.Now()
	c.reviewWatches(w)
	c.raise(c.retries.review(now, &c.faults, &c.history)...)
	maps.DeleteFunc(c.writes, func(_ uint64, w *write) bool { return w.failedAt != 0 && now > w.failedAt+retryWindow })
}

// raise keeps suspicions for good.
func (c *Collector) raise(list ...Suspicion) { c.raised = merged(c.raised, list) }

// merged returns suspicions with some more. Only the first of each kind and client is kept, and the others are counted,
// because one bug usually shows many times.
func merged(kept, more []Suspicion) []Suspicion {
	for _, s := range more {
		i := slices.IndexFunc(kept, func(k Suspicion) bool { return k.Kind == s.Kind && k.Client == s.Client })
		if i < 0 {
			kept = append(kept, s)
		} else {
			kept[i].Others += 1 + s.Others
		}
	}
	return kept
}

// Findings returns what has been found so far. The collector can go on afterward.
func (c *Collector) Findings(w *world.World) Findings {
	now := w.Now()
	c.review(w)
	f := Findings{At: now, Requests: c.requests, Faults: c.faults.list(now)}
	f.Suspicions = merged(slices.Clone(c.raised), slices.Concat(c.watches.stale(), c.locks.suspicions()))

	for _, loss := range slices.Concat(c.leases.losses(&c.faults), c.watches.losses(now, &c.history)) {
		if c.faults.quietSince(loss.At, now) >= loss.needs {
			f.Suspicions = merged(f.Suspicions, []Suspicion{loss.Suspicion})
		} else {
			f.Undecided = merged(f.Undecided, []Suspicion{loss.Suspicion})
		}
	}

	if len(f.Faults) > 0 {
		f.Idle = c.watches.idle(f.Faults[0].Begin, &c.history)
	}

	for _, list := range [][]Suspicion{f.Suspicions, f.Undecided} {
		slices.SortStableFunc(list, byBeginning)
		for i := range list {
			list[i].Fault = c.faults.latestBy(list[i].At)
		}
	}
	return f
}

// byBeginning also orders suspicions of the same instant, which come out of maps.
func byBeginning(a, b Suspicion) int {
	return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Client, b.Client), cmp.Compare(a.Key, b.Key))
}

// loss is a suspicion that stands only if it has lasted through a quiet spell.
type loss struct {
	Suspicion
	needs sim.Time
}

func byLoss(a, b loss) int { return byBeginning(a.Suspicion, b.Suspicion) }
