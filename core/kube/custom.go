package kube

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Custom resources. A request names its CustomResourceDefinition, and the server looks that up itself, because the
// client's copy may be out of date.

// storedDefinitions returns the CustomResourceDefinitions in the cache, which is empty if they are not in use.
func (s *Server) storedDefinitions() kubeapi.Store {
	return s.cached(kubeapi.CustomResourceDefinitions.Type())
}

// findDefinition looks for the definition of a call's custom resource in the cache, and then in etcd.
func (s *Server) findDefinition(now sim.Time, c *call, out *Output) {
	name := c.req.Custom.Name
	if crd := s.storedDefinitions().Get("", name); crd != nil {
		s.define(now, c, crd, out)
		return
	}
	s.call(c, stepDefinition, rangeOne(kubeapi.CustomResourceDefinitions.Key("", name)), out)
}

// definitionRead continues a call with the definition that etcd has.
func (s *Server) definitionRead(now sim.Time, c *call, a *Answer, out *Output) {
	switch crd, status := readOne(kubeapi.CustomResourceDefinitions.Type(), a, false); {
	case status != nil:
		s.refuse(c, status, out)
	case crd == nil:
		s.refuse(c, noSuchResource(), out)
	default:
		s.define(now, c, crd, out)
	}
}

// define continues a call with the server's definition in place of the client's.
func (s *Server) define(now sim.Time, c *call, crd *kubeapi.Object, out *Output) {
	r := *c.req
	t := s.storages.of((&kubeapi.Definition{UID: crd.UID}).Type())
	// The storage keeps the newest definition that any call has seen.
	if t != nil && t.of().Custom.Revision >= crd.Version {
		r.Custom = t.of().Custom
	} else {
		r.Custom = kubeapi.DefinitionOf(crd)
		if t != nil {
			t.feed.source.of = r.Type()
		}
	}
	c.req = &r
	if r.Custom.Version == "" {
		s.refuse(c, noSuchResource(), out)
		return
	}
	s.check(now, c, out)
}

// dropUndefined stops the storage of each custom resource whose definition has been deleted.
func (s *Server) dropUndefined(now sim.Time, definitions *storage, out *Output) {
	for _, t := range slices.Clone(s.storages[kubeapi.CustomResources:]) {
		// A cache that is older than the definition may lack it only because it has not caught up.
		if t == nil || definitions.cache.Version() < t.of().Custom.Revision {
			continue
		}
		if crd := definitions.cache.Objects().Get("", t.of().Custom.Name); crd != nil && crd.UID == t.of().Custom.UID {
			continue
		}
		for _, w := range slices.Clone(s.streams.list) {
			if t.holds(w.of) {
				s.close(now, w.id, nil, out)
			}
		}
		for _, c := range slices.Clone(s.calls) {
			if t.holds(c.req.Type()) {
				s.refuse(c, noSuchResource(), out)
			}
		}
		s.settle(now, t.of(), out)
		t.feed.source.stop(out)
		s.storages = slices.DeleteFunc(s.storages, func(other *storage) bool { return other == t })
	}
}

// contents returns the deletions that accompany the removal of an object: a CustomResourceDefinition takes its objects
// with it, and a namespace the objects of on-demand resources, which the controller manager does not watch.
func (s *Server) contents(o *kubeapi.Object) (list []api.Call) {
	remove := func(prefix string) { list = append(list, api.DeleteRange{Key: prefix, End: mvcc.PrefixEnd(prefix)}) }
	if o.Resource == kubeapi.CustomResourceDefinitions {
		remove(kubeapi.DefinitionOf(o).Type().Prefix())
	}
	if o.Resource != kubeapi.Namespaces {
		return list
	}
	for _, r := range [...]kubeapi.Resource{kubeapi.Events, kubeapi.Services} {
		if s.used.Has(r) {
			remove(r.Key(o.Name, ""))
		}
	}
	for crd := range s.storedDefinitions().All() {
		if d := kubeapi.DefinitionOf(crd); !d.Names.Cluster {
			remove(d.Type().Key(o.Name, ""))
		}
	}
	return list
}

// txnOpsMost is how many operations etcd allows in one transaction (--max-txn-ops).
const txnOpsMost = 128

// removal returns the transaction that removes an object and its contents, unless the object has changed.
func (s *Server) removal(key string, o *kubeapi.Object) api.Txn {
	txn, rest := compare(key, o.Version, api.DeleteRange{Key: key}), s.contents(o)
	txn.Success = append(txn.Success, rest[:min(len(rest), txnOpsMost-1)]...)
	return txn
}
