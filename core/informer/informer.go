package informer

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/reflector"
	"github.com/etcdscope/etcdscope/core/rest"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Of is what an informer is about, and what it is set to.
type Of struct {
	Resource       kubeapi.Resource
	Namespace      string // "": all
	Labels, Fields string // selectors
	Clients        int    // so many are alike; 0: one
	Window         int    // of its watches: kubeapi.Request
	reflector.Config
}

// Informer keeps a copy of the objects of a resource.
type Informer struct {
	of        Of
	reflector reflector.Reflector
	asked     reflector.Ask // the reflector's newest request, and the call that it is
	call      uint64
	objects   kubeapi.Store
	synced    bool
	counts    Counts
	err       string // of the last round that ended with one

	// For display only, so Fold leaves them out.
	seen, before, listed int64
}

// Counts is what an informer has counted.
type Counts struct {
	Requests int64
	States   int64 // how often it got all objects anew
	Events   int64 // of its watches, bookmarks included
}

// Change is what has become of an object. Without Old it is new, without New it is gone; if both are the same, the
// informer only asks to look at it again.
type Change struct{ Old, New *kubeapi.Object }

// New returns an informer that has not started.
func New(now sim.Time, of Of, chance rng.Stream) *Informer {
	return &Informer{of: of, reflector: reflector.New(now, of.Config, chance)}
}

// Of returns what the informer is about.
func (i *Informer) Of() Of { return i.of }

// Objects returns what the informer holds.
func (i *Informer) Objects() kubeapi.Store { return i.objects }

// Synced reports whether it has had all objects at least once.
func (i *Informer) Synced() bool { return i.synced }

// Version returns the last resourceVersion that it received; 0: none.
func (i *Informer) Version() int64 { return i.reflector.Version() }

// Listed returns the version at which it last got all objects, and the one that it had reached before, or 0. It has
// not received the events between the two.
func (i *Informer) Listed() (before, at int64) { return i.before, i.listed }

// Phase returns what it is about.
func (i *Informer) Phase() reflector.Phase { return i.reflector.Phase() }

// Counts returns what it has counted.
func (i *Informer) Counts() Counts { return i.counts }

// Err returns why it last had to begin anew with an error; "": it never had to.
func (i *Informer) Err() string { return i.err }

// Asked returns its newest request, and why it was made.
func (i *Informer) Asked() reflector.Ask { return i.asked }

// Next returns when it wants to be woken; 0: that does not hang on time.
func (i *Informer) Next() sim.Time { return i.reflector.Next() }

// Start lets the informer begin.
func (i *Informer) Start(now sim.Time, c *rest.Client, out *rest.Output) {
	var r reflector.Output
	i.reflector.Start(now, &r)
	i.take(now, &r, c, out)
}

// Wake carries on with what was due.
func (i *Informer) Wake(now sim.Time, c *rest.Client, out *rest.Output) []Change {
	var r reflector.Output
	i.reflector.Wake(now, &r)
	return i.take(now, &r, c, out)
}

// Take takes the outcome of a call. Mine reports whether it was the informer's.
func (i *Informer) Take(now sim.Time, o *rest.Outcome, c *rest.Client, out *rest.Output) (list []Change, mine bool) {
	if o.Call != i.call {
		return nil, false
	}
	id := i.asked.ID
	step := func(input func(*reflector.Output)) {
		var r reflector.Output
		input(&r)
		list = append(list, i.take(now, &r, c, out)...)
	}
	switch {
	case o.Failure != nil:
		step(func(r *reflector.Output) { i.reflector.Failed(now, id, o.Failure, r) })
	case o.Response != nil:
		step(func(r *reflector.Output) { i.reflector.Listed(now, id, o.Response.List, r) })
	default:
		i.counts.Events += int64(len(o.Events))
		step(func(r *reflector.Output) { i.reflector.Received(now, id, o.Events, r) })
	}
	if o.Ended {
		step(func(r *reflector.Output) { i.reflector.Closed(now, id, r) })
	}
	return list, true
}

// take carries out what the reflector wants, and returns what has changed.
func (i *Informer) take(now sim.Time, r *reflector.Output, c *rest.Client, out *rest.Output) (list []Change) {
	if r.Stop != 0 {
		c.Hangup(i.call, out)
	}
	if r.Replace != nil {
		list = changes(i.objects, r.Replace.Objects)
		i.objects, i.synced = r.Replace.Objects, true
		i.counts.States++
		i.before, i.listed = i.seen, r.Replace.Version
	}
	i.seen = cmp.Or(i.Version(), i.seen)
	for j := range r.Events {
		e := &r.Events[j]
		if e.Object == nil {
			continue
		}
		ch := Change{Old: i.objects.Get(e.Object.Namespace, e.Object.Name), New: e.Object}
		if e.Type == kubeapi.Deleted {
			ch = Change{Old: e.Object}
		}
		i.objects = i.objects.After(e)
		list = append(list, ch)
	}
	if r.Resync {
		for o := range i.objects.All() {
			list = append(list, Change{o, o})
		}
	}
	if r.Err != nil {
		i.err = r.Err.Error()
	}
	if a := &r.Ask; a.ID != 0 {
		i.counts.Requests++
		i.asked = *a
		request := kubeapi.Request{Verb: a.Verb, Resource: i.of.Resource, Namespace: i.of.Namespace, Options: a.Options,
			Clients: i.of.Clients, Window: i.of.Window}
		request.Labels, request.Fields = i.of.Labels, i.of.Fields
		i.call = c.Do(now, request, out)
	}
	return list
}

// changes returns the differences between two states.
func changes(was, is kubeapi.Store) (list []Change) {
	for o := range is.All() {
		if old := was.Get(o.Namespace, o.Name); old == nil || old.Version != o.Version {
			list = append(list, Change{old, o})
		}
	}
	for o := range was.All() {
		if is.Get(o.Namespace, o.Name) == nil {
			list = append(list, Change{Old: o})
		}
	}
	return list
}

// Clone returns an independent copy.
func (i *Informer) Clone() *Informer {
	c := *i
	return &c
}

// Fold mixes the state into a digest.
func (i *Informer) Fold(h uint64) uint64 {
	return i.reflector.Fold(rng.Fold(h, i.asked.ID, i.call, i.objects.Hash(), rng.Bit(i.synced), uint64(i.counts.Requests),
		uint64(i.counts.States), uint64(i.counts.Events)))
}
