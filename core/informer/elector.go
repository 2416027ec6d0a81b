package informer

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// What Kubernetes' programs elect their leaders with (component-base config, LeaderElectionConfiguration).
const (
	leaseDuration = 15 * sim.Second // so long others wait after they have last seen a change
	renewDeadline = 10 * sim.Second // so long the leader tries to renew
	retryPeriod   = 2 * sim.Second
	electTimeout  = renewDeadline / 2 // of a request
)

// Elector lets one of several programs lead: the one that holds a Lease and renews it. Whether another's has expired it
// decides by its own clock, from when it saw the lease change. Copying it clones it.
//
// Reference: client-go tools/leaderelection/leaderelection.go.
type Elector struct {
	name, identity string
	namespace      string
	chance         rng.Stream

	leading  bool
	step     step
	call     uint64   // 0: none is under way
	at       sim.Time // of the next attempt; 0: one is under way
	began    sim.Time // the attempt
	deadline sim.Time // of the leader: it gives up then
	tick     sim.Time // of the leader: when it would try again

	lease    *kubeapi.Object // as it was last seen
	record   record
	observed sim.Time // when the record was seen to change
}

// step is what an attempt is at.
type step uint8

const (
	renewing step = iota // the holder updates what it knows
	reading
	creating
	taking // an update by what was read
)

// record is the content of a Lease.
type record struct {
	holder            string
	seconds, changes  int64
	acquired, renewed string // to the second
}

// NewElector returns one that has not started. The lease lies in the namespace default; no other program has the same
// identity.
func NewElector(lease, identity string, chance rng.Stream) Elector {
	return Elector{name: lease, namespace: "default", identity: identity, chance: chance}
}

// In returns the elector with its lease in another namespace.
func (e *Elector) In(namespace string) Elector {
	moved := *e
	moved.namespace = namespace
	return moved
}

// Leads reports whether the program may work.
func (e *Elector) Leads() bool { return e.leading }

// Holder returns who holds the lease, as far as is known.
func (e *Elector) Holder() string { return e.record.holder }

// Start makes the first attempt.
func (e *Elector) Start(now sim.Time, c *rest.Client, out *rest.Output) { e.attempt(now, c, out) }

// Next returns when it wants to be woken; 0: that does not hang on time.
func (e *Elector) Next() sim.Time {
	if e.at == 0 || e.leading && e.deadline < e.at {
		return e.deadline
	}
	return e.at
}

// Wake makes the next attempt, or gives the lead up.
func (e *Elector) Wake(now sim.Time, c *rest.Client, out *rest.Output) {
	switch {
	case e.leading && now >= e.deadline:
		e.lose(c, out)
	case e.at != 0 && now >= e.at:
		e.attempt(now, c, out)
	}
}

func (e *Elector) lose(c *rest.Client, out *rest.Output) {
	c.Hangup(e.call, out)
	e.leading, e.call, e.deadline, e.at = false, 0, 0, 0
}

func (e *Elector) valid(now sim.Time) bool {
	return e.observed+sim.Time(e.record.seconds)*sim.Second > now
}

func (e *Elector) attempt(now sim.Time, c *rest.Client, out *rest.Output) {
	e.began, e.at = now, 0
	if e.leading { // its clock ticks from the first attempt on, however long each takes
		first := e.deadline - renewDeadline
		e.tick = first + ((now-first)/retryPeriod+1)*retryPeriod
	}
	if e.record.holder == e.identity && e.valid(now) {
		e.write(now, renewing, c, out)
		return
	}
	e.read(now, c, out)
}

func (e *Elector) read(now sim.Time, c *rest.Client, out *rest.Output) {
	e.step = reading
	e.do(now, kubeapi.Request{Verb: kubeapi.Get}, c, out)
}

func (e *Elector) do(now sim.Time, r kubeapi.Request, c *rest.Client, out *rest.Output) {
	r.Resource, r.Namespace, r.Timeout = kubeapi.Leases, e.namespace, electTimeout
	if r.Verb != kubeapi.Create {
		r.Name = e.name
	}
	e.call = c.Do(now, r, out)
}

// write stores the lease with this program as its holder.
func (e *Elector) write(now sim.Time, s step, c *rest.Client, out *rest.Output) {
	e.step = s
	verb, lease := kubeapi.Update, json.Value{}
	acquired, changes := kubeapi.MicroTime(e.began), e.record.changes
	if s == creating {
		verb, changes = kubeapi.Create, 0
		lease = json.Filled(`{"apiVersion":$,"kind":"Lease","metadata":{"name":$,"namespace":$}}`,
			kubeapi.Leases.APIVersion(), e.name, e.namespace)
	} else {
		lease = e.lease.JSON()
		if e.record.holder == e.identity {
			acquired = lease.Get("spec", "acquireTime").Text
		} else {
			changes++
		}
	}
	lease = lease.With(json.Filled(`{"holderIdentity":$,"leaseDurationSeconds":#,"acquireTime":$,"renewTime":$,`+
		`"leaseTransitions":#}`, e.identity, strconv.Itoa(int(leaseDuration/sim.Second)), acquired,
		kubeapi.MicroTime(e.began), strconv.FormatInt(changes, 10)), "spec")
	e.do(now, kubeapi.Request{Verb: verb, Body: lease.Compact()}, c, out)
}

// Take takes the outcome of a call, and reports whether it was the elector's.
func (e *Elector) Take(now sim.Time, o *rest.Outcome, c *rest.Client, out *rest.Output) bool {
	if o.Call != e.call || e.call == 0 {
		return false
	}
	e.call = 0
	switch {
	case o.Failure != nil && e.leading && now >= e.deadline:
		e.lose(c, out)
	case o.Failure != nil && e.step == renewing:
		e.read(now, c, out)
	case o.Failure != nil && e.step == reading && o.Failure.Reason() == kubeapi.NotFound:
		e.write(now, creating, c, out)
	case o.Failure != nil:
		e.done(now, false, c, out)
	case e.step == reading:
		e.found(now, o.Response.Object, c, out)
	default:
		e.lease, e.record, e.observed = o.Response.Object, recordOf(o.Response.Object), now
		e.done(now, true, c, out)
	}
	return true
}

// found looks at the lease as it is.
func (e *Elector) found(now sim.Time, lease *kubeapi.Object, c *rest.Client, out *rest.Output) {
	e.lease = lease
	if r := recordOf(lease); r != e.record {
		e.record, e.observed = r, now
	}
	if e.record.holder != "" && e.record.holder != e.identity && e.valid(e.began) {
		e.done(now, false, c, out)
		return
	}
	e.write(now, taking, c, out)
}

func recordOf(lease *kubeapi.Object) record {
	spec := lease.JSON().Get("spec")
	seconds, _ := spec.Get("leaseDurationSeconds").Number()
	changes, _ := spec.Get("leaseTransitions").Number()
	return record{holder: spec.Get("holderIdentity").Text, seconds: seconds, changes: changes,
		acquired: toSecond(spec.Get("acquireTime").Text), renewed: toSecond(spec.Get("renewTime").Text)}
}

func toSecond(text string) string { return text[:min(len(text), len("2026-01-01T00:00:00"))] }

// done ends an attempt.
func (e *Elector) done(now sim.Time, ok bool, c *rest.Client, out *rest.Output) {
	switch {
	case ok && !e.leading: // its first renewal comes at once
		e.leading, e.deadline = true, now+renewDeadline
		e.attempt(now, c, out)
	case ok:
		e.at = now + retryPeriod
		e.deadline = e.at + renewDeadline
	case e.leading:
		e.at = max(now, e.tick)
	default: // up to 2.2 times the period, so that not all ask at once
		e.at = now + retryPeriod + sim.Time(e.chance.Intn(int(retryPeriod*12/10)))
	}
}

// Fold mixes the state into a digest.
func (e *Elector) Fold(h uint64) uint64 {
	chance := e.chance
	h = rng.Fold(h, chance.Uint64(), rng.Bit(e.leading), uint64(e.step), e.call, uint64(e.at), uint64(e.deadline),
		uint64(e.observed), rng.Name(e.record.holder+strconv.FormatInt(e.record.changes, 10)))
	if e.lease != nil {
		h = rng.Mix(h, uint64(e.lease.Version))
	}
	return h
}
