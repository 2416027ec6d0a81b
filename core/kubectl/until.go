package kubectl

import (
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
)

// follower watches one object until a condition holds. Like client-go's informers, it reopens a watch that ends or
// fails, so it outlasts an outage of the API server or etcd.
type follower struct {
	target
	deadline sim.Time
	timeout  error // the error at the deadline
	// check sees each state of the object. The object is nil if there was none when the watch began.
	check func(p *Process, o *kubeapi.Object, deleted bool) (done bool, err error)
	then  func(p *Process, o *kubeapi.Object, err error)
}

// watchByName returns the request that watches one object, starting with its current state.
func (t target) watchByName() kubeapi.Request {
	r := t.request(kubeapi.Watch)
	r.Name, r.Fields = "", "metadata.name="+t.name
	r.SendInitialEvents, r.Match, r.Bookmarks = "true", "NotOlderThan", true
	return r
}

func (f *follower) start(p *Process) {
	switch {
	case p.now >= f.deadline:
		f.then(p, nil, f.timeout)
	case p.isMirror(f.target): // it is not stored, so no watch would report it
		f.poll(p)
	default:
		r := f.watchByName()
		p.out.Request, p.out.Wake = &r, f.deadline
		p.next = func(p *Process, e event) { f.receive(p, e, false) }
	}
}

// retry starts again after a second.
func (f *follower) retry(p *Process) { p.sleepUntil(min(p.now+sim.Second, f.deadline), f.start) }

func (f *follower) poll(p *Process) {
	p.ask(f.request(kubeapi.Get), func(p *Process, a *kubeapi.Response, err error) {
		if err != nil || !f.finishes(p, a.Object, false) {
			f.retry(p)
		}
	})
}

// finishes checks a state of the object, and continues the command if that ends the wait.
func (f *follower) finishes(p *Process, o *kubeapi.Object, deleted bool) bool {
	done, err := f.check(p, o, deleted)
	if !done && err == nil {
		return false
	}
	p.out.Hangup = !p.isMirror(f.target)
	f.then(p, o, err)
	return true
}

// receive takes what arrives while the watch is open. seen is whether it has reported the object yet.
func (f *follower) receive(p *Process, e event, seen bool) {
	switch {
	case e.woken && p.now >= f.deadline:
		p.out.Hangup = true
		f.then(p, nil, f.timeout)
		return
	case e.woken:
		return
	case e.frame == nil:
		f.retry(p)
		return
	}
	for i := range e.frame.Events {
		x := &e.frame.Events[i]
		if (x.Object != nil || x.InitialEnd && !seen) && f.finishes(p, x.Object, x.Type == kubeapi.Deleted) {
			return
		}
		seen = seen || x.Object != nil
	}
	if e.frame.End {
		f.retry(p)
		return
	}
	p.next = func(p *Process, e event) { f.receive(p, e, seen) }
}
