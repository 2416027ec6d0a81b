package kube

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A real API server starts a watch cache for each built-in resource when it boots. Here the on-demand resources get
// theirs with the first request, so that they cost nothing in runs that do not use them. That request waits for the
// cache, and its client sees only a few more milliseconds of latency.
//
// Events have no watch cache on a real API server, so their reads and writes always go to etcd. Here they get one only
// to serve watches.

// InUse returns the on-demand resources that have been requested, at this server or at one that it was told about.
func (s *Server) InUse() kubeapi.ResourceSet { return s.used }

// Use tells the server which on-demand resources are in use at other servers.
func (s *Server) Use(set kubeapi.ResourceSet) { s.used |= set }

// Cached returns the built-in resources that have a watch cache now.
func (s *Server) Cached() []kubeapi.Resource {
	uncached := func(r kubeapi.Resource) bool { return s.storages.of(r.Type()) == nil }
	return slices.DeleteFunc(kubeapi.AllResources(), uncached)
}

// startUsed starts the caches of the on-demand resources that are in use.
func (s *Server) startUsed(now sim.Time, out *Output) {
	for _, r := range [...]kubeapi.Resource{kubeapi.Nodes, kubeapi.Services, kubeapi.CustomResourceDefinitions} {
		if s.used.Has(r) {
			s.startStorage(now, r.Type(), out)
		}
	}
}

// startStorage starts the cache of an on-demand type, unless it has one.
func (s *Server) startStorage(now sim.Time, of kubeapi.Type, out *Output) {
	if s.storages.of(of) != nil {
		return
	}
	id := rng.Name(of.String())
	t := newStorage(now, of, s.chance.For(id, 0), rng.Fold(s.seed, uint64(s.host), id, uint64(now)))
	t.starting = true
	if of.Custom != nil {
		s.storages = append(s.storages, t)
	} else {
		s.storages[of.Resource] = t
	}
	t.feed.start(now, t.cache, &s.asks, out)
}

// whenStarted serves a call as soon as the storage that it needs has started.
func (s *Server) whenStarted(now sim.Time, c *call, out *Output) {
	of := c.req.Type()
	if !of.Resource.OnDemand() || of.Resource == kubeapi.Events && c.req.Verb != kubeapi.Watch {
		s.dispatch(now, c, out)
		return
	}
	s.startStorage(now, of, out)
	// The server's own calls cannot wait, because the start ends only when they have finished.
	if s.storages.of(of).starting && !c.own() {
		c.step, c.until = stepStarting, now+blockTimeout
		return
	}
	s.dispatch(now, c, out)
}

// kubernetesService is the Service through which pods reach the API server, which creates it itself.
const kubernetesService = `{"metadata":{"name":"kubernetes","labels":{"component":"apiserver",` +
	`"provider":"kubernetes"}},"spec":{"clusterIP":"10.96.0.1","ports":[{"name":"https","port":443,"targetPort":6443}]}}`

// finishStart serves the calls that have waited for a new storage, once its cache is ready.
func (s *Server) finishStart(now sim.Time, t *storage, out *Output) {
	if _, ready := t.cache.Ready(); !t.starting || !ready {
		return
	}
	if t.of().Resource == kubeapi.Services && !t.seeded && t.cache.Objects().Get("default", "kubernetes") == nil {
		t.seeded = true
		s.serve(now, &call{began: now, req: &kubeapi.Request{ID: ^uint64(kubeapi.Services), Verb: kubeapi.Create,
			Resource: kubeapi.Services, Namespace: "default", Body: kubernetesService}}, out)
	}
	if slices.ContainsFunc(s.calls, func(c *call) bool { return c.own() && t.holds(c.req.Type()) }) {
		return
	}
	t.starting = false
	for _, c := range slices.Clone(s.calls) {
		if c.step == stepStarting && t.holds(c.req.Type()) {
			s.dispatch(now, c, out)
		}
	}
}
