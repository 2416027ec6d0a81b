package kube

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kube/strategy"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// storage is what the server has for a resource: its cache, and what fills it.
type storage struct {
	cache    *cache.Cache
	feed     feed
	progress sim.Time // when etcd may be asked again how far it is
	starting bool     // it has started on demand, and requests wait for it
	seeded   bool     // it has tried to create the objects that it begins with
}

// of returns the type whose objects the storage holds.
func (t *storage) of() kubeapi.Type { return t.feed.source.of }

// holds reports whether the storage is that of a type. A definition that was deleted and created again is a new type.
func (t *storage) holds(of kubeapi.Type) bool {
	own := t.of()
	return own.Resource == of.Resource && (of.Custom == nil || own.Custom.UID == of.Custom.UID)
}

// storages has the storage of each built-in resource at its number, or nil, and then those of custom resources. It is
// empty if the server does not run.
type storages []*storage

// of returns the storage of a type, or nil.
func (l storages) of(of kubeapi.Type) *storage {
	for _, t := range l[min(int(of.Resource), len(l)):] {
		if t != nil && t.holds(of) {
			return t
		}
	}
	return nil
}

// feeding returns the storage whose feed has asked for something; nil: none has.
func (l storages) feeding(ask uint64) *storage {
	for _, t := range l {
		if t != nil && t.feed.source.ask == ask && ask != 0 {
			return t
		}
	}
	return nil
}

// cacheReady reports whether reads of a type can be served from a cache.
func (s *Server) cacheReady(of kubeapi.Type) bool {
	if of.Resource == kubeapi.Events {
		return false
	}
	_, ready := s.storages.of(of).cache.Ready()
	return ready
}

// cached returns the cached objects of a type, which are none if it has no cache.
func (s *Server) cached(of kubeapi.Type) kubeapi.Store {
	if t := s.storages.of(of); t != nil && of.Resource != kubeapi.Events {
		return t.cache.Objects()
	}
	return kubeapi.Store{}
}

// progressPeriod is how often etcd is asked how far it is while somebody waits for the cache
// (cacher/progress/watch_progress.go).
const progressPeriod = 100 * sim.Millisecond

func newStorage(now sim.Time, of kubeapi.Type, chance rng.Noise, seed uint64) *storage {
	return &storage{cache: cache.New(now, of.Resource, chance), feed: newFeed(now, of, rng.New(seed, "reflector")),
		progress: now + progressPeriod}
}

func (t *storage) clone() *storage {
	c := *t
	c.cache, c.feed = t.cache.Clone(), t.feed.clone()
	return &c
}

// await lets a call go on as soon as its cache has reached a version, which it may have already.
func (s *Server) await(now sim.Time, c *call, version int64, next step, out *Output) {
	c.step = next
	t := s.storages.of(c.req.Type())
	if version <= t.cache.Version() {
		s.resume(now, c, nil, out)
		return
	}
	c.wants, c.until = version, now+blockTimeout
	out.event(Waits, c, version, "")
	s.askProgress(now, t, out)
}

// askProgress asks etcd how far it is: at once if that has not been done lately, else when it may be done again.
func (s *Server) askProgress(now sim.Time, t *storage, out *Output) {
	if now < t.progress || !s.calls.waiting(t) {
		return
	}
	t.progress = now + progressPeriod
	if src := &t.feed.source; src.stage == watching && src.ask != 0 {
		out.Asks = append(out.Asks, Ask{Resource: t.of().Resource, Progress: src.ask})
	}
}

// settle does what the last input has led to in a cache: watches have something to send, calls have waited for this.
func (s *Server) settle(now sim.Time, of kubeapi.Type, out *Output) {
	t := s.storages.of(of)
	if t == nil {
		return // it was about the server itself, or needed no cache
	}
	s.finishStart(now, t, out)
	for len(out.cache.Events)+len(out.cache.Ready) > 0 {
		for _, e := range out.cache.Events {
			out.Events = append(out.Events, Event{Kind: Cached, Resource: of.Resource, Request: e.Watch, Cache: e})
		}
		ready := slices.Clone(out.cache.Ready)
		out.cache.Reset()
		for _, id := range ready {
			s.pump(now, id, out)
		}
	}
	for _, c := range slices.Clone(s.calls) {
		if c.wants != 0 && t.holds(c.req.Type()) && c.wants <= t.cache.Version() {
			c.wants, c.until = 0, 0
			s.resume(now, c, nil, out)
		}
	}
	if of.Resource == kubeapi.CustomResourceDefinitions {
		s.dropUndefined(now, t, out)
	}
}

// late ends the wait of a call whose cache has not come so far. What was to be the newest is read from etcd then.
func (s *Server) late(c *call, out *Output) {
	version := c.wants
	c.wants, c.until = 0, 0
	out.event(Lags, c, version, "")
	status := tooLarge(version, s.storages.of(c.req.Type()).cache.Version(), 1)
	switch {
	case c.req.Verb == kubeapi.Watch:
		s.reject(c, status, out)
	case c.step == stepListed && !c.given && !c.exact && s.NoTurn:
		s.refuse(c, &kubeapi.Status{Code: 429, Reason: kubeapi.TooManyRequests, RetryAfter: 1, Message: status.Message}, out)
	case c.step == stepListed && !c.given && !c.exact:
		s.counts.Fallbacks++
		s.turn(c, directLags, out)
	default:
		s.refuse(c, status, out)
	}
}

// internal is an error that is sent in a watch's stream.
func internal(text string) *kubeapi.Status {
	status := strategy.Internal(text)
	status.Reason = kubeapi.InternalError
	return status
}
