package kube

import (
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
)

// stream is a watch that is being served, or as many as are alike: what goes over its connection.
type stream struct {
	id      uint64 // of the request
	to      sim.Host
	of      kubeapi.Type
	clients int
	window  int // bytes that may be under way
	sent    uint64
	unread  []int // bytes of the frames that the client has not read yet
	ends    sim.Time
	direct  *direct // nil: the cache serves it
}

// windowGo is how much Go's HTTP/2 client lets come of a stream that nobody reads.
const windowGo = 4 << 20

// Without a timeout of its own a watch ends after 30 to 60 minutes (--min-request-timeout).
const watchLeast = 30 * sim.Minute

// watch begins a watch (cacher/cacher.go Watch).
func (s *Server) watch(now sim.Time, c *call, out *Output) {
	o, status := listOptions(c.req)
	if status != nil {
		s.refuse(c, status, out)
		return
	}
	c.options = o
	store := s.storages.of(c.req.Type()).cache
	generation, ready := store.Ready()
	if !ready {
		s.refuse(c, store.Unready(now), out)
		return
	}
	c.generation = generation
	switch {
	case !o.given:
		s.call(c, stepCurrent, rangeRevision(c.req.Type()), out)
	case o.state:
		s.await(now, c, o.version, stepWatched, out)
	default:
		s.watched(now, c, out)
	}
}

// watched lets a watch begin: the cache is new enough.
func (s *Server) watched(now sim.Time, c *call, out *Output) {
	store := s.storages.of(c.req.Type()).cache
	if generation, ready := store.Ready(); !ready || generation != c.generation {
		s.begin(now, c, out)
		s.close(now, c.req.ID, nil, out)
		return
	}
	if c.req.Resource == kubeapi.Events && !c.state && c.version > 0 && c.version < store.Oldest() {
		s.watchDirectly(now, c, out)
		return
	}
	ends := s.begin(now, c, out)
	w := cache.Watch{ID: c.req.ID, Selector: c.Selector, Version: c.version, State: c.state, Bookmarks: c.req.Bookmarks,
		Deadline: ends, Clients: c.req.Clients}
	if c.state {
		w.Marked = c.version
	} else if c.req.ResourceVersion == "0" {
		w.Version = store.Version()
	}
	if status := store.Watch(now, w, &out.cache); status != nil {
		s.close(now, c.req.ID, status, out)
		return
	}
	s.pump(now, c.req.ID, out)
}

// reject ends a watch with an error in its stream: it was too late for a refusal.
func (s *Server) reject(c *call, status *kubeapi.Status, out *Output) {
	s.begin(c.began, c, out)
	s.close(c.began, c.req.ID, status, out)
}

// begin makes the stream of a watch.
func (s *Server) begin(now sim.Time, c *call, out *Output) (ends sim.Time) {
	s.calls.end(c)
	s.answered(c, 200, out)
	r := c.req
	t := stream{id: r.ID, to: r.From, of: r.Type(), clients: r.Clients, window: r.Window, ends: c.began + r.Timeout}
	if r.Timeout == 0 {
		t.ends += watchLeast + sim.Time(s.chance.For(r.ID, 0).At(int64(c.began),
			int(watchLeast/sim.Millisecond)))*sim.Millisecond
	}
	if t.window == 0 {
		t.window = windowGo
	}
	s.streams.add(t)
	return t.ends
}

// streams are those that are served, in the order of their requests.
type streams struct {
	list []stream
	next sim.Time // when the first of them ends; 0: there is none
}

func (l *streams) place(id uint64) int {
	return sort.Search(len(l.list), func(i int) bool { return l.list[i].id >= id })
}

// find returns a stream; nil: there is none.
func (l *streams) find(id uint64) *stream {
	if i := l.place(id); i < len(l.list) && l.list[i].id == id {
		return &l.list[i]
	}
	return nil
}

func (l *streams) add(t stream) {
	l.list = slices.Insert(l.list, l.place(t.id), t)
	if l.next == 0 || t.ends < l.next {
		l.next = t.ends
	}
}

func (l *streams) clone() streams {
	n := streams{slices.Clone(l.list), l.next}
	for i := range n.list {
		n.list[i].unread = slices.Clone(n.list[i].unread)
	}
	return n
}

// Watches reports whether a watch is being served.
func (s *Server) Watches(id uint64) bool { return s.streams.find(id) != nil }

// pump sends what a watch has for its client, as much as may be under way.
func (s *Server) pump(now sim.Time, id uint64, out *Output) {
	t := s.streams.find(id)
	if t == nil || t.direct != nil {
		return
	}
	store, room := s.storages.of(t.of).cache, t.window
	for _, n := range t.unread {
		room -= n
	}
	f := &kubeapi.Frame{ID: id, Clients: t.clients}
	for room > 0 {
		e, ok, over := store.Take(now, id, &out.cache)
		if over {
			f.End = true
		}
		if !ok {
			break
		}
		f.Events = append(f.Events, e)
		room -= e.Bytes()
	}
	if len(f.Events) == 0 && !f.End {
		return
	}
	t.transmit(f, out)
	if f.End {
		s.forget(now, id, out)
	}
}

func (t *stream) transmit(f *kubeapi.Frame, out *Output) {
	t.sent++
	f.Seq = t.sent
	size := 0
	for i := range f.Events {
		size += f.Events[i].Bytes()
	}
	t.unread = append(t.unread, size)
	out.Sends = append(out.Sends, sim.Send{To: t.to, Payload: f})
}

// close ends a stream, with an error if there is one.
func (s *Server) close(now sim.Time, id uint64, status *kubeapi.Status, out *Output) {
	t := s.streams.find(id)
	if t == nil {
		return
	}
	f := &kubeapi.Frame{ID: id, Clients: t.clients, End: true}
	if status != nil {
		f.Events = []kubeapi.Event{{Type: kubeapi.Error, Status: status}}
	}
	t.transmit(f, out)
	s.forget(now, id, out)
}

// forget drops a stream that has ended, and its watch.
func (s *Server) forget(now sim.Time, id uint64, out *Output) {
	if t := s.streams.find(id); t != nil {
		if s.storages.of(t.of).cache.Stop(now, id, &out.cache); t.direct != nil {
			from := t.direct.source
			from.stop(out)
		}
		i := s.streams.place(id)
		s.streams.list = slices.Delete(s.streams.list, i, i+1)
	}
}

// expire ends the streams whose time is up.
func (s *Server) expire(now sim.Time, out *Output) {
	l := &s.streams
	if l.next == 0 || now < l.next {
		return
	}
	l.next = 0
	for _, t := range slices.Clone(l.list) {
		if t.ends <= now {
			s.close(now, t.id, nil, out)
		} else if l.next == 0 || t.ends < l.next {
			l.next = t.ends
		}
	}
}

func (t *stream) fold(h uint64) uint64 {
	h = rng.Fold(h, t.id, uint64(t.to), uint64(t.of.Resource), uint64(t.clients), uint64(t.window), t.sent, uint64(t.ends))
	for _, n := range t.unread {
		h = rng.Fold(h, uint64(n))
	}
	return h
}
