package actors

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// view is what a controller goes by: what the informers hold, which may be behind.
type view struct {
	now       sim.Time
	informers []*informer.Informer
	events    bool // the controller writes Events
}

func (v *view) objects(r kubeapi.Resource) kubeapi.Store {
	for i := range v.informers {
		if v.informers[i].Of().Resource == r {
			return v.informers[i].Objects()
		}
	}
	return kubeapi.Store{}
}

// controller is the part of a loop that knows what the work is.
type controller interface {
	sim.Machine[controller]
	// changed puts in the keys that a change concerns.
	changed(v *view, r kubeapi.Resource, ch informer.Change, q *informer.Queue)
	// plan returns what is to be done for a key.
	plan(v *view, key string) plan
	// failed receives each call of a plan that did nothing, or was not made.
	failed(key string, r *kubeapi.Request)
}

// plan is what is to be done for a key.
type plan struct {
	guard *kubeapi.Request  // nothing is done unless this object is not there, or has another UID than is expected
	uid   string            // the one that is expected
	calls []kubeapi.Request // all at once
	slow  bool              // in batches of 1, 2, 4 … instead, and none behind a batch in which one has failed
	last  *kubeapi.Request  // made whatever came of them
	again sim.Time          // when the key is due again even if nothing changes; 0: never

	events []kubeapi.Request // made if all calls have succeeded; nobody waits for them
}

// Queued is how the queue of a controller stands.
type Queued struct {
	Name  string // as in the metrics of client-go
	Depth int
	informer.QueueCounts
}

// queueNames are those of the controller manager's loops, in their order. Scheduler and kubelets have queues of another
// kind, without these metrics.
var queueNames = [...]string{"deployment", "replicaset", "garbage_collector_attempt_to_delete", "namespace"}

// Queues returns how the work queues stand.
func (a *Actor) Queues() (list []Queued) {
	if a.kind != Manager {
		return nil
	}
	for i, l := range a.loops {
		list = append(list, Queued{queueNames[i], l.queue.Len(), l.queue.Counts()})
	}
	return list
}

// loop is a queue with its workers.
type loop struct {
	controller
	queue   informer.Queue
	workers int
	jobs    []job // that are under way
	err     string
}

// job is what one worker is at.
type job struct {
	key    string
	plan   plan
	stage  stage
	next   int // of the calls
	batch  int
	open   []open
	failed bool
}

type stage uint8

const (
	guarding stage = iota
	calling
	closing
	over
)

// open is a call without an outcome.
type open struct {
	call    uint64
	request *kubeapi.Request
}

func newLoop(workers int, c controller) *loop {
	return &loop{controller: c, queue: informer.NewQueue(), workers: workers}
}

// work gives free workers something to do.
func (l *loop) work(v *view, c *rest.Client, out *rest.Output) {
	for len(l.jobs) < l.workers {
		key, ok := l.queue.Take()
		if !ok {
			return
		}
		p := l.plan(v, key)
		if p.again != 0 {
			l.queue.Later(key, p.again)
		}
		l.jobs = append(l.jobs, job{key: key, plan: p, batch: 1})
		l.advance(v, len(l.jobs)-1, c, out)
	}
}

// advance makes the calls that a job has to make next, or ends it.
func (l *loop) advance(v *view, i int, c *rest.Client, out *rest.Output) {
	j := &l.jobs[i]
	for len(j.open) == 0 && j.stage != over {
		switch stage := j.stage; {
		case stage == guarding && j.plan.guard != nil:
			j.do(v.now, j.plan.guard, c, out)
		case stage == guarding:
			j.stage = calling
		case stage == calling && j.next < len(j.plan.calls) && !j.failed:
			end := len(j.plan.calls)
			if j.plan.slow {
				end = min(j.next+j.batch, end)
			}
			for ; j.next < end; j.next++ {
				j.do(v.now, &j.plan.calls[j.next], c, out)
			}
			j.batch *= 2
		case stage == calling:
			for ; j.next < len(j.plan.calls); j.next++ {
				l.controller.failed(j.key, &j.plan.calls[j.next])
			}
			for k := 0; k < len(j.plan.events) && !j.failed; k++ {
				c.Do(v.now, j.plan.events[k], out)
			}
			if j.stage = closing; j.plan.last != nil {
				j.do(v.now, j.plan.last, c, out)
			}
		default:
			j.stage = over
		}
	}
	if j.stage == over {
		l.end(v.now, i)
	}
}

func (j *job) do(now sim.Time, r *kubeapi.Request, c *rest.Client, out *rest.Output) {
	j.open = append(j.open, open{c.Do(now, *r, out), r})
}

func (l *loop) end(now sim.Time, i int) {
	j := l.jobs[i]
	l.jobs = slices.Delete(l.jobs, i, i+1)
	if l.queue.Done(j.key); j.failed {
		l.queue.Retry(now, j.key)
	} else {
		l.queue.Forget(j.key)
	}
}

// take takes the outcome of a call, if it is one of the loop's.
func (l *loop) take(v *view, o *rest.Outcome, c *rest.Client, out *rest.Output) bool {
	for i := range l.jobs {
		j := &l.jobs[i]
		k := slices.IndexFunc(j.open, func(x open) bool { return x.call == o.Call })
		if k < 0 {
			continue
		}
		r := j.open[k].request
		j.open = slices.Delete(j.open, k, k+1)
		if j.stage == guarding {
			l.guarded(j, o)
		} else if f := o.Failure; f != nil {
			l.controller.failed(j.key, r)
			if r.Verb != kubeapi.Delete || f.Reason() != kubeapi.NotFound {
				j.failed, l.err = true, f.Error()
			}
		}
		l.advance(v, i, c, out)
		l.work(v, c, out)
		return true
	}
	return false
}

// guarded decides by the object that the plan hangs on.
func (l *loop) guarded(j *job, o *rest.Outcome) {
	switch f := o.Failure; {
	case f == nil && o.Response.Object.UID == j.plan.uid:
		j.stage = over
	case f != nil && f.Reason() != kubeapi.NotFound:
		j.stage, j.failed, l.err = over, true, f.Error()
	default:
		j.stage = calling
	}
}

// Clone returns an independent copy.
func (l *loop) Clone() *loop {
	c := *l
	c.controller, c.queue, c.jobs = l.controller.Clone(), l.queue.Clone(), slices.Clone(l.jobs)
	for i := range c.jobs {
		c.jobs[i].open = slices.Clone(c.jobs[i].open)
	}
	return &c
}

// Fold mixes the state into a digest.
func (l *loop) Fold(h uint64) uint64 {
	h = l.queue.Fold(l.controller.Fold(h))
	for i := range l.jobs {
		j := &l.jobs[i]
		h = rng.Fold(h, rng.Name(j.key), uint64(j.stage), uint64(j.next), uint64(j.batch), rng.Bit(j.failed))
		for _, x := range j.open {
			h = rng.Mix(h, x.call)
		}
	}
	return h
}
