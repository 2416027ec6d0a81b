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
	// EventTTL is --event-ttl, how long Events are kept; 0: DefaultEventTTL.
	EventTTL sim.Time

	host    sim.Host
	seed    uint64
	chance  rng.Noise
	running bool

	storages    storages
	compactions compactions
	calls       calls
	streams     streams
	used        kubeapi.ResourceSet // the on-demand resources that the run uses; it outlasts the process
	eventLease  eventLease
	usage       usage

	asks     uint64 // that were ever made
	wakeAt   sim.Time
	counts   Counts
	counters counters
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
	s.running, s.storages = true, make(storages, kubeapi.CustomResources)
	for _, r := range kubeapi.Resources() {
		t := newStorage(now, r.Type(), s.chance.For(uint64(r), 0),
			rng.Fold(s.seed, uint64(s.host), uint64(r), uint64(now)))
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
	*s = Server{NoTurn: s.NoTurn, host: s.host, seed: s.seed, chance: s.chance, asks: s.asks,
		EventTTL: s.EventTTL, used: s.used}
}

// Clone returns an independent copy.
func (s *Server) Clone() *Server {
	c := *s
	c.storages = slices.Clone(s.storages)
	for i, t := range s.storages {
		if t != nil {
			c.storages[i] = t.clone()
		}
	}
	c.calls, c.streams, c.counters = s.calls.clone(), s.streams.clone(), slices.Clone(s.counters)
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
		c := &call{req: p, began: now}
		s.serve(now, c, out)
		s.settle(now, c.req.Type(), out)
	case *kubeapi.Hangup:
		if i := slices.IndexFunc(s.calls, func(c *call) bool { return c.req.ID == p.ID }); i >= 0 {
			if c := s.calls[i]; c.ask != 0 { // The call to etcd has the request's context.
				out.Asks = append(out.Asks, Ask{Resource: c.req.Resource, Cancel: c.ask})
			}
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
	if c.req.Resource.OnDemand() {
		s.used = s.used.With(min(c.req.Resource, kubeapi.CustomResourceDefinitions))
	}
	switch s.startUsed(now, out); {
	case c.req.Resource != kubeapi.CustomResources:
		s.check(now, c, out)
	case c.req.Custom == nil:
		s.refuse(c, noSuchResource(), out)
	default:
		s.findDefinition(now, c, out)
	}
}

// check validates the subresource and the options of a call whose type is known.
func (s *Server) check(now sim.Time, c *call, out *Output) {
	if !hasSubresource(c.req.Type(), c.req.Sub) {
		s.refuse(c, noSuchResource(), out)
		return
	}
	if c.req.Custom != nil && c.req.Verb == kubeapi.Patch && c.req.PatchType == kubeapi.StrategicPatch {
		s.refuse(c, &kubeapi.Status{Code: 415, Reason: kubeapi.UnsupportedMediaType, Message: "the body of the request " +
			"was in an unknown format - accepted media types include: application/json-patch+json, " +
			"application/merge-patch+json, application/apply-patch+yaml"}, out)
		return
	}
	if status := checkWriteOptions(c.req); status != nil {
		s.refuse(c, status, out)
		return
	}
	s.whenStarted(now, c, out)
}

// dispatch does the first step of a call.
func (s *Server) dispatch(now sim.Time, c *call, out *Output) {
	c.step, c.until = stepGot, 0 // it no longer waits for its storage to start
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
		s.show(c, s.storages.of(c.req.Type()).cache.Objects().Get(c.req.Namespace, c.req.Name), nil, out)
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
	case stepDefinition:
		s.definitionRead(now, c, a, out)
	case stepMeasured:
		s.measure(c, a, out)
	}
}

// Answered takes the outcome of a call to etcd.
func (s *Server) Answered(now sim.Time, ask uint64, a Answer, out *Output) {
	out.now = now
	if i := slices.IndexFunc(s.calls, func(c *call) bool { return c.ask == ask }); i >= 0 {
		c := s.calls[i]
		c.ask = 0
		s.counts.Etcd[c.operation()].add(now-c.asked, 1)
		if s.counters.askedEtcd(c, a.Err != ""); a.Err != "" {
			s.counts.Errors++
		}
		if a.Err == api.ErrDeadline && now >= c.ends() && c.req.Resource != kubeapi.NoResource {
			s.respond(c, c.overdue(), out)
		} else {
			s.resume(now, c, &a, out)
		}
		s.settle(now, c.req.Type(), out)
	} else if t := s.storages.feeding(ask); t != nil {
		t.feed.onFound(now, t.feed.source.answered(&a, &s.asks, out), t.cache, &s.asks, out)
		if t.of().Resource == kubeapi.Namespaces {
			s.found(now, out)
		}
		s.settle(now, t.of(), out)
	} else if ask == s.compactions.ask && ask != 0 {
		s.asks++
		s.compactions.answered(now, &a, s.asks, out)
	} else if ask == s.eventLease.ask && ask != 0 {
		s.granted(now, &a, out)
	}
	s.plan(now, out)
}

// Watched takes a message of an etcd watch.
func (s *Server) Watched(now sim.Time, ask uint64, m *watch.Message, out *Output) {
	out.now = now
	if t := s.storages.feeding(ask); t != nil {
		t.feed.onFound(now, t.feed.source.watched(m), t.cache, &s.asks, out)
		s.settle(now, t.of(), out)
	} else if ask == s.compactions.ask && ask != 0 {
		s.compactions.watched(now, m)
	} else {
		s.relay(now, ask, m, out)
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
		case c.step == stepStarting && c.until <= now:
			s.dispatch(now, c, out)
		case c.ends() <= now && c.req.Resource == kubeapi.NoResource:
			s.resume(now, c, &Answer{Err: api.ErrDeadline}, out)
		case c.ends() <= now:
			s.respond(c, c.overdue(), out)
		}
	}
	s.startUsed(now, out)
	for i := 0; i < len(s.storages); i++ { // settling the definitions can drop a later storage
		t := s.storages[i]
		if t == nil {
			continue
		}
		t.feed.due(now, t.cache, &s.asks, out)
		if at, ok := t.cache.Next(); ok && at <= now {
			t.cache.Wake(now, &out.cache)
		}
		s.askProgress(now, t, out)
		s.settle(now, t.of(), out)
	}
	s.expire(now, out)
	k := &s.compactions
	if k.ask == 0 && k.at <= now {
		s.asks++
		k.begin(s.asks, out)
	}
	if k.version > k.notified && k.look <= now {
		k.notified = k.version
		for _, t := range s.storages {
			if t != nil {
				t.cache.Compacted(k.version)
			}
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
			want(min(c.until, max(s.storages.of(c.req.Type()).progress, now+1)))
		} else if c.step == stepStarting {
			want(c.until)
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
	if s.used != 0 || s.EventTTL != 0 {
		state = rng.Fold(state, uint64(s.used), uint64(s.EventTTL))
	}
	return rng.Mix(h, s.usage.fold(s.eventLease.fold(state)))
}
