package kube

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Server is one API server.
type Server struct {
	// NoTurn is the feature gate ConsistentListFromCacheSkipTimeoutFallback: lists that the cache is too old for are
	// refused.
	NoTurn bool

	host    sim.Host
	seed    uint64
	chance  rng.Noise
	running bool

	storages    storages
	compactions compactions
	calls       calls
	streams     streams

	asks   uint64 // that were ever made
	wakeAt sim.Time
	counts Counts
}

// New returns an API server that does not run.
func New(host sim.Host, seed uint64) *Server {
	return &Server{host: host, seed: seed, chance: rng.NewNoise(seed, "apiserver").For(uint64(host), 0)}
}

// Running reports whether the process runs.
func (s *Server) Running() bool { return s.running }

// Start begins the process: its caches are filled.
func (s *Server) Start(now sim.Time, out *Output) {
	out.now = now
	s.running = true
	for _, r := range kubeapi.Resources() {
		t := newStorage(now, r, s.chance.For(uint64(r), 0), rng.Fold(s.seed, uint64(s.host), uint64(r), uint64(now)))
		s.storages[r] = t
		t.feed.start(now, t.cache, &s.asks, out)
	}
	s.compactions = compactions{at: now, look: now + lookEvery}
	s.due(now, out)
	s.plan(now, out)
}

// Stop ends the process, with all that was in its memory. The numbers of its asks go on, so that no answer to an old
// one is taken for another.
func (s *Server) Stop() {
	*s = Server{NoTurn: s.NoTurn, host: s.host, seed: s.seed, chance: s.chance, asks: s.asks}
}

// Clone returns an independent copy.
func (s *Server) Clone() *Server {
	c := *s
	for i, t := range s.storages {
		if t != nil {
			c.storages[i] = t.clone()
		}
	}
	c.calls, c.streams = s.calls.clone(), s.streams.clone()
	return &c
}

// requestMost is how large a body may be (--max-request-body-bytes).
const requestMost = 3 << 20

// Receive takes what has come for the server over the network.
func (s *Server) Receive(now sim.Time, p sim.Payload, out *Output) {
	out.now = now
	if !s.running {
		return
	}
	switch p := p.(type) {
	case *kubeapi.Request:
		s.serve(now, &call{req: p, began: now}, out)
		s.settle(now, p.Resource, out)
	case *kubeapi.Hangup:
		if i := slices.IndexFunc(s.calls, func(c *call) bool { return c.req.ID == p.ID }); i >= 0 {
			s.calls = slices.Delete(s.calls, i, i+1)
		}
		if t := s.streams.find(p.ID); t != nil {
			of := t.of
			s.forget(now, p.ID, out)
			s.settle(now, of, out)
		}
	}
	s.plan(now, out)
}

func (s *Server) serve(now sim.Time, c *call, out *Output) {
	s.calls = append(s.calls, c)
	if len(c.req.Body) > requestMost {
		s.refuse(c, &kubeapi.Status{Code: 413, Reason: kubeapi.RequestEntityTooLarge,
			Message: "Request entity too large: limit is " + text.Decimal(requestMost)}, out)
		return
	}
	if c.req.Resource == kubeapi.NoResource {
		s.about(c, out)
		return
	}
	if !hasSubresource(c.req.Resource, c.req.Sub) {
		s.refuse(c, &kubeapi.Status{Code: 404, Reason: kubeapi.NotFound,
			Message: "the server could not find the requested resource"}, out)
		return
	}
	if status := checkWriteOptions(c.req); status != nil {
		s.refuse(c, status, out)
		return
	}
	switch c.req.Verb {
	case kubeapi.Get:
		s.get(now, c, out)
	case kubeapi.List:
		s.list(now, c, out)
	case kubeapi.Watch:
		s.watch(now, c, out)
	case kubeapi.Create:
		s.create(now, c, out)
	case kubeapi.Update, kubeapi.Patch:
		s.modify(now, c, updating, out)
	case kubeapi.Delete:
		s.call(c, stepDoomed, c.object(), out)
	}
}

// resume does the next step of a call. There is an answer if it has asked etcd.
func (s *Server) resume(now sim.Time, c *call, a *Answer, out *Output) {
	switch c.step {
	case stepGot:
		s.got(c, a, out)
	case stepCached:
		s.show(c, s.storages[c.req.Resource].cache.Objects().Get(c.req.Namespace, c.req.Name), nil, out)
	case stepCurrent:
		s.current(now, c, a, out)
	case stepListed:
		s.listed(c, out)
	case stepPage:
		s.paged(c, a, out)
	case stepFuture:
		s.refuse(c, tooLarge(c.page.version, a.Reply.Header.Revision, 0), out)
	case stepWatched:
		s.watched(now, c, out)
	case stepNamespace:
		s.admit(now, c, a, out)
	case stepCreated:
		s.created(c, a, out)
	case stepDryCreate:
		s.dryCreated(c, a, out)
	case stepClash:
		s.clash(c, a, out)
	case stepDoomed:
		s.doomed(now, c, a, out)
	case stepFetched:
		s.fetched(now, c, a, out)
	case stepWritten:
		s.written(now, c, a, out)
	case stepHealthy:
		s.respond(c, s.health(c, a.Err), out)
	}
}

// Answered takes the outcome of a call to etcd.
func (s *Server) Answered(now sim.Time, ask uint64, a Answer, out *Output) {
	out.now = now
	if i := slices.IndexFunc(s.calls, func(c *call) bool { return c.ask == ask }); i >= 0 {
		c := s.calls[i]
		c.ask = 0
		s.counts.Etcd[c.operation()].add(now-c.asked, 1)
		if a.Err != "" {
			s.counts.Errors++
		}
		if a.Err == api.ErrDeadline && now >= c.ends() && c.step != stepHealthy {
			s.respond(c, c.overdue(), out)
		} else {
			s.resume(now, c, &a, out)
		}
		s.settle(now, c.req.Resource, out)
	} else if t := s.storages.feeding(ask); t != nil {
		t.feed.onFound(now, t.feed.source.answered(&a, &s.asks, out), t.cache, &s.asks, out)
		if t.feed.source.resource == kubeapi.Namespaces {
			s.found(now, out)
		}
		s.settle(now, t.feed.source.resource, out)
	} else if ask == s.compactions.ask && ask != 0 {
		s.asks++
		s.compactions.answered(now, &a, s.asks, out)
	}
	s.plan(now, out)
}

// storages has one for each resource; nil: the server does not run.
type storages [kubeapi.Namespaces + 1]*storage

// feeding returns the storage whose feed has asked for something; nil: none has.
func (l *storages) feeding(ask uint64) *storage {
	for _, t := range l {
		if t != nil && t.feed.source.ask == ask && ask != 0 {
			return t
		}
	}
	return nil
}

// Watched takes a message of an etcd watch.
func (s *Server) Watched(now sim.Time, ask uint64, m *watch.Message, out *Output) {
	out.now = now
	if t := s.storages.feeding(ask); t != nil {
		t.feed.onFound(now, t.feed.source.watched(m), t.cache, &s.asks, out)
		s.settle(now, t.feed.source.resource, out)
	} else if ask == s.compactions.ask && ask != 0 {
		s.compactions.watched(now, m)
	}
	s.plan(now, out)
}

// WatchEnded is when an etcd watch is over, because its stream was refused or closed.
func (s *Server) WatchEnded(now sim.Time, ask uint64, err string, out *Output) {
	s.Watched(now, ask, &watch.Message{Canceled: true, Reason: err}, out)
}

// Taken is when a client has read a frame of a watch.
func (s *Server) Taken(now sim.Time, id uint64, out *Output) {
	out.now = now
	if t := s.streams.find(id); t != nil && len(t.unread) > 0 {
		of := t.of
		t.unread = t.unread[1:]
		s.pump(now, id, out)
		s.settle(now, of, out)
	}
	s.plan(now, out)
}

// Wake does what is due.
func (s *Server) Wake(now sim.Time, out *Output) {
	out.now = now
	if !s.running {
		return
	}
	if now >= s.wakeAt {
		s.wakeAt = 0
	}
	s.due(now, out)
	s.plan(now, out)
}

func (s *Server) due(now sim.Time, out *Output) {
	for _, c := range slices.Clone(s.calls) {
		switch {
		case c.wants != 0 && c.until <= now:
			s.late(c, out)
		case c.ends() <= now && c.step == stepHealthy:
			s.respond(c, s.health(c, api.ErrDeadline), out)
		case c.ends() <= now:
			s.respond(c, c.overdue(), out)
		}
	}
	for _, r := range kubeapi.Resources() {
		t := s.storages[r]
		t.feed.due(now, t.cache, &s.asks, out)
		if at, ok := t.cache.Next(); ok && at <= now {
			t.cache.Wake(now, &out.cache)
		}
		s.askProgress(now, r, out)
		s.settle(now, r, out)
	}
	s.expire(now, out)
	k := &s.compactions
	if k.ask == 0 && k.at <= now {
		s.asks++
		k.begin(s.asks, out)
	}
	if k.version > k.notified && k.look <= now {
		k.notified = k.version
		for _, r := range kubeapi.Resources() {
			s.storages[r].cache.Compacted(k.version)
		}
	}
	if k.look <= now {
		k.look += ((now-k.look)/lookEvery + 1) * lookEvery
	}
}

// plan asks for a wake when something is due next.
func (s *Server) plan(now sim.Time, out *Output) {
	if !s.running {
		return
	}
	next := sim.Time(0)
	want := func(at sim.Time) {
		if at = max(at, now); next == 0 || at < next {
			next = at
		}
	}
	for _, c := range s.calls {
		if want(c.ends()); c.wants != 0 {
			want(min(c.until, max(s.storages[c.req.Resource].progress, now+1)))
		}
	}
	for _, t := range s.storages {
		if t == nil {
			continue
		}
		if at := t.feed.next(); at != 0 {
			want(at)
		}
		if at, ok := t.cache.Next(); ok {
			want(at)
		}
	}
	if s.streams.next != 0 {
		want(s.streams.next)
	}
	if k := &s.compactions; k.ask == 0 {
		want(k.at)
	} else if k.version > k.notified {
		want(k.look)
	}
	if next != 0 && (s.wakeAt == 0 || next < s.wakeAt) {
		s.wakeAt = next
		out.Wakes = append(out.Wakes, next)
	}
}

// Fold goes on with a digest of the server's state.
func (s *Server) Fold(h uint64) uint64 {
	state := rng.Fold(s.seed, uint64(s.host), rng.Bit(s.running), rng.Bit(s.NoTurn), s.asks, uint64(s.wakeAt),
		uint64(s.streams.next),
		s.compactions.ask, uint64(s.compactions.version), uint64(s.compactions.notified), uint64(s.compactions.look))
	for _, t := range s.storages {
		if t != nil {
			state = rng.Fold(t.feed.fold(state), t.cache.Hash(), uint64(t.progress))
		}
	}
	for _, c := range s.calls {
		state = c.fold(state)
	}
	for i := range s.streams.list {
		state = s.streams.list[i].fold(state)
	}
	return rng.Mix(h, state)
}
