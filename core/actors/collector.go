package actors

import (
	"github.com/etcdscope/etcdscope/core/informer"
	"github.com/etcdscope/etcdscope/core/json"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
)

// collector deletes what has lost its owner (pkg/controller/garbagecollector). Its informers may be behind each other,
// so it asks the API server for the owner before it deletes anything. An owner that is to go last, or alone, waits for
// it with a finalizer.
type collector struct {
	owned index // by owner
}

func (c *collector) changed(v *view, r kubeapi.Resource, ch informer.Change, q *informer.Queue) {
	c.owned.move(ch, ownerOf)
	if ch.New != nil && ch.New.Deleting {
		q.Add(r.Names().Plural + "/" + nameOf(ch.New))
	}
	if ch.Old != nil && ch.Old.Owner.UID != "" { // the owner may have waited for this
		if owner := c.owner(v, ch.Old); owner != nil && owner.Deleting {
			q.Add(owner.Resource.Names().Plural + "/" + nameOf(owner))
		}
	}
	switch {
	case ch.New == nil:
		for o := range c.owned.at(ch.Old.UID) {
			q.Add(o.Resource.Names().Plural + "/" + o.Name)
		}
	case ch.Old == nil && ch.New.Owner.UID != "" && c.owner(v, ch.New) == nil:
		q.Add(r.Names().Plural + "/" + nameOf(ch.New))
	}
}

// owner returns an object's owner, as far as the informers know it.
func (c *collector) owner(v *view, o *kubeapi.Object) *kubeapi.Object {
	of, _ := kubeapi.ResourceOf(o.Owner.Kind)
	if owner := v.objects(of).Get(o.Namespace, o.Owner.Name); owner != nil && owner.UID == o.Owner.UID {
		return owner
	}
	return nil
}

func (c *collector) plan(v *view, key string) plan {
	plural, key := split(key)
	r, _ := kubeapi.ResourceOf(plural)
	o := v.objects(r).Get(split(key))
	if o != nil && o.Deleting {
		return c.finalize(o)
	}
	if o == nil || o.Owner.UID == "" || c.owner(v, o) != nil {
		return plan{}
	}
	of, known := kubeapi.ResourceOf(o.Owner.Kind)
	if !known || of.OnDemand() { // it watches only the others
		return plan{}
	}
	return plan{uid: o.Owner.UID,
		guard: &kubeapi.Request{Verb: kubeapi.Get, Resource: of, Namespace: o.Namespace, Name: o.Owner.Name},
		calls: []kubeapi.Request{{Verb: kubeapi.Delete, Resource: r, Namespace: o.Namespace, Name: o.Name,
			Deletion: kubeapi.Deletion{Preconditions: kubeapi.Preconditions{UID: o.UID}}}}}
}

// finalize does what the finalizers of an object wait for, and then takes them away.
func (c *collector) finalize(o *kubeapi.Object) plan {
	is := o.JSON()
	var p plan
	var others []json.Value
	waits := false
	for _, f := range is.Get("metadata", "finalizers").List {
		switch f.Text {
		case "orphan":
			for x := range c.owned.at(o.UID) {
				p.calls = append(p.calls, own(x, disowned(o.UID)))
			}
		case "foregroundDeletion":
			for x := range c.owned.at(o.UID) {
				if waits = true; !x.Deleting {
					namespace, name := split(x.Name)
					p.calls = append(p.calls, kubeapi.Request{Verb: kubeapi.Delete, Resource: x.Resource, Namespace: namespace,
						Name: name, Deletion: kubeapi.Deletion{Propagation: "Foreground"}})
				}
			}
		default:
			others = append(others, f)
		}
	}
	if len(p.calls) == 0 && !waits && len(others) < len(is.Get("metadata", "finalizers").List) {
		p.calls = []kubeapi.Request{update(o, is.With(json.Array(others...), "metadata", "finalizers"))}
	}
	return p
}

func (c *collector) failed(string, *kubeapi.Request) {}

func (c *collector) Clone() controller {
	n := *c
	return &n
}

func (c *collector) Fold(h uint64) uint64 { return rng.Mix(h, c.owned.Hash()) }
