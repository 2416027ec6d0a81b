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
}

// progressPeriod is how often etcd is asked how far it is while somebody waits for the cache
// (cacher/progress/watch_progress.go).
const progressPeriod = 100 * sim.Millisecond

func newStorage(now sim.Time, r kubeapi.Resource, chance rng.Noise, seed uint64) *storage {
	return &storage{cache: cache.New(now, r, chance), feed: newFeed(now, r, rng.New(seed, "reflector")),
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
	t := s.storages[c.req.Resource]
	if version <= t.cache.Version() {
		s.resume(now, c, nil, out)
		return
	}
	c.wants, c.until = version, now+blockTimeout
	out.event(Waits, c, version, "")
	s.askProgress(now, c.req.Resource, out)
}

// askProgress asks etcd how far it is: at once if that has not been done lately, else when it may be done again.
func (s *Server) askProgress(now sim.Time, r kubeapi.Resource, out *Output) {
	t := s.storages[r]
	if now < t.progress || !s.calls.waiting(r) {
		return
	}
	t.progress = now + progressPeriod
	if src := &t.feed.source; src.stage == watching && src.ask != 0 {
		out.Asks = append(out.Asks, Ask{Resource: r, Progress: src.ask})
	}
}

// settle does what the last input has led to in a cache: watches have something to send, calls have waited for this.
func (s *Server) settle(now sim.Time, r kubeapi.Resource, out *Output) {
	t := s.storages[r]
	if t == nil {
		return // it was about the server itself
	}
	for len(out.cache.Events)+len(out.cache.Ready) > 0 {
		for _, e := range out.cache.Events {
			out.Events = append(out.Events, Event{Kind: Cached, Resource: r, Request: e.Watch, Cache: e})
		}
		ready := slices.Clone(out.cache.Ready)
		out.cache.Reset()
		for _, id := range ready {
			s.pump(now, id, out)
		}
	}
	for _, c := range slices.Clone(s.calls) {
		if c.req.Resource == r && c.wants != 0 && c.wants <= t.cache.Version() {
			c.wants, c.until = 0, 0
			s.resume(now, c, nil, out)
		}
	}
}

// late ends the wait of a call whose cache has not come so far. What was to be the newest is read from etcd then.
func (s *Server) late(c *call, out *Output) {
	version := c.wants
	c.wants, c.until = 0, 0
	out.event(Lags, c, version, "")
	status := tooLarge(version, s.storages[c.req.Resource].cache.Version(), 1)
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
