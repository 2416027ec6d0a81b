package kube

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// A real API server serves each watch of Events with a watch of etcd, so it can start from any revision that has not
// been compacted. Here that is done only for a watch that starts before what the cache holds.

// direct is what such a stream has in place of a watcher of the cache.
type direct struct {
	source    source
	selector  cache.Selector
	bookmarks bool
}

// watchDirectly begins such a watch.
func (s *Server) watchDirectly(now sim.Time, c *call, out *Output) {
	s.begin(now, c, out)
	d := direct{source: source{of: c.req.Type(), id: c.req.ID, watches: true, version: c.version}, selector: c.Selector,
		bookmarks: c.req.Bookmarks}
	d.source.watch(&s.asks, out)
	s.streams.find(c.req.ID).direct = &d
}

// relay passes a message of etcd's watch on to the stream that has asked for it, if there is one.
func (s *Server) relay(now sim.Time, ask uint64, m *watch.Message, out *Output) {
	i := slices.IndexFunc(s.streams.list, func(t stream) bool { return t.direct != nil && t.direct.source.ask == ask })
	if i < 0 {
		return
	}
	t := &s.streams.list[i]
	from := t.direct.source // a copy, because clones of the server share the original
	got := from.watched(m)
	if got.events == nil {
		return
	}
	f := &kubeapi.Frame{ID: t.id, Clients: t.clients}
	for _, e := range got.events.list {
		if e.Type == kubeapi.Error || e.Type == kubeapi.Bookmark && t.direct.bookmarks ||
			e.Object != nil && t.direct.selector.Matches(e.Object) {
			f.Events, f.End = append(f.Events, e), e.Type == kubeapi.Error
		}
	}
	if len(f.Events) > 0 {
		t.transmit(f, out)
	}
	if f.End {
		s.forget(now, t.id, out)
	}
}
