// Package watches is the Watches view: etcd's history, each API server's watch cache and each client's position, on
// one revision axis.
//
//	etcd           [ compacted ][ history kept                ]
//	└ API server                        [ recent events      ]
//	  ├ scheduler  ----------------------------o- - - - - - -   3 events behind
//	  └ informer   ------------o- - - - x                       410 Gone
package watches

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/kube/cache"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// View is the Watches view.
var View = viewdef.View{ID: "watches", Title: tr.Mark("Watches"), Tables: []string{"watches"}, Pace: 4 * viewdef.Brisk,
	Concerns: concerns, New: func() viewdef.Model { return &Model{} }}

func concerns(c script.Command) bool {
	switch c.(type) {
	case script.Watch, script.Unwatch, script.InformerAdd:
		return true
	}
	return false
}

// Model is who has seen what.
type Model struct {
	Revision, Compacted int64
	Furthest            int64             // the highest revision anywhere, which a restore leaves above etcd's
	Stopped             bool              // no member is running
	Store               topic.Store       // that is shown; its own revision may be behind Revision
	Direct              []inspect.Watcher // that watch etcd itself
	Caches              []Cache
	Events              []inspect.Event // the newest that anybody watches, oldest first
	Recipient           string          // of Events, unless it is an API server
	Backlog             topic.Backlog   // explains gaps in the values of a load
	Whole               bool            // the axis starts at revision 1

	axis int64 // the last revision on a figure's axis
}

// Cache is an API server's watch cache for one resource.
type Cache struct {
	Server, Resource string
	Kind             kubeapi.Resource
	State            CacheState
	Lags             bool  // etcd has changes that it lacks
	Stale            bool  // etcd no longer has the history that it comes from
	Blocked          bool  // the network blocks its watch on etcd
	Oldest, Newest   int64 // a watch can resume after any version between them
	Watchers         []inspect.Watcher
}

// CacheState says whether a cache can serve watches.
type CacheState uint8

// The states of a cache.
const (
	Ready CacheState = iota
	Filling
	Paused
	Down
)

// Adjust implements viewdef.Adjustable. The only setting is whether to show the whole history.
func (m *Model) Adjust(a action.Adjust) { m.Whole = a.Number != 0 }

const (
	watchersMost = 8 // of one kind
	eventsMost   = 8
)

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w, store := r.World(), mvcc.New()
	var shown sim.Host
	if member := readings.Foremost(w); member != nil {
		store, shown = member.Store(), inspect.Host(w, member)
	}
	*m = Model{Whole: m.Whole, axis: m.axis, Revision: store.Revision(), Compacted: max(store.CompactRevision(), 0),
		Direct: merged(inspect.Watchers(w, store)), Backlog: topic.BacklogOf(w)}
	m.Stopped = shown == 0
	m.Store = topic.Store{Member: shown, Keys: store.Len(), Revision: store.Revision()}
	m.Furthest = m.Revision
	for _, server := range inspect.Servers(w) {
		for _, resource := range resourcesToShow(w, server) {
			c := cacheOf(w, server, resource, store)
			if len(m.Caches) == 0 {
				m.Events = kubeEvents(store, resource)
			}
			m.Caches = append(m.Caches, c)
			m.include(w, c.Newest)
		}
	}
	for i := range m.Direct {
		v := &m.Direct[i]
		if n := len(v.Events); n > 0 && (len(m.Events) == 0 || v.Events[n-1].Revision > m.Events[len(m.Events)-1].Revision) {
			m.Events, m.Recipient = v.Events[max(n-eventsMost, 0):], v.Client
		}
		m.include(w, v.Seen)
	}
	m.each(func(v *inspect.Watcher, _ *Cache) { m.Furthest = max(m.Furthest, v.Seen) })
}

// include makes room for a revision that someone has seen. It may come from a member that is ahead of the one shown.
func (m *Model) include(w *world.World, revision int64) {
	m.Furthest = max(m.Furthest, revision)
	if !readings.AheadOfEtcd(w, revision) {
		m.Revision = max(m.Revision, revision)
	}
}

// merged makes one row of a client's watchers that are in the same state, if there are too many for a row each.
func merged(all []inspect.Watcher) (list []inspect.Watcher) {
	if len(all) <= watchersMost {
		return all
	}
	for _, v := range all {
		i := slices.IndexFunc(list, func(o inspect.Watcher) bool {
			sameLink := o.Link == v.Link && o.Blocked == v.Blocked
			return o.Client == v.Client && sameLink && o.Gone == v.Gone && (o.Missing > 0) == (v.Missing > 0)
		})
		if i < 0 {
			list = append(list, v)
			continue
		}
		o := &list[i]
		o.Count, o.Seen, o.Missing = o.Count+v.Count, min(o.Seen, v.Seen), max(o.Missing, v.Missing)
		o.Name = tr.T("%s watchers on %s", tr.Grouped(int64(o.Count)), o.Client)
		if o.Subject != v.Subject {
			o.Subject = tr.T("various keys")
		}
	}
	return list
}

// resourcesToShow returns the resource that most clients of an API server watch, and any other that an informer does.
func resourcesToShow(w *world.World, server sim.Host) []kubeapi.Resource {
	var list []kubeapi.Resource
	for _, c := range w.Clients() {
		for _, p := range w.Console().Programs(c.Host) {
			if p.Server == server && len(p.Follows) == 1 && !slices.Contains(list, p.Follows[0].Resource) {
				list = append(list, p.Follows[0].Resource)
			}
		}
	}
	if len(list) == 0 {
		return []kubeapi.Resource{kubeapi.Pods}
	}
	return list
}

func cacheOf(w *world.World, server sim.Host, resource kubeapi.Resource, store *mvcc.Store) Cache {
	v := Cache{Server: server.String(), Resource: resource.Names().Plural, Kind: resource, State: Down}
	v.Blocked = inspect.IsCacheCutOff(w, server, resource)
	var serving *cache.Cache
	if s, paused := w.Console().Server(server); s.Running() {
		c := s.Cache(resource)
		v.State, v.Oldest, v.Newest = Filling, c.Oldest(), c.Version()
		if _, ready := c.Ready(); ready {
			v.State, serving = Ready, c
		}
		pending := inspect.Watcher{Seen: v.Newest}
		pending.CountMissing(store, prefixed(resource))
		v.Lags = pending.Missing > 0
		v.Stale = readings.IsStale(w, c, resource)
		if paused {
			v.State = Paused
		}
	}
	for _, c := range w.Clients() {
		for _, p := range w.Console().Programs(c.Host) {
			for _, f := range p.Follows {
				if p.Server != server || f.Resource != resource {
					continue
				}
				x := inspect.Watcher{ID: c.Host.String() + " program " + text.Decimal(int64(p.Number)) + " " + v.Resource,
					Client: c.Host.String(), Name: tr.T("%s on %s", p.Name, c.Host), Subject: v.Resource, Count: p.Count,
					Seen: f.Version, Since: f.Listed, Before: f.Before, Select: wire.Selection{Of: wire.SelectHost, Host: c.Host}}
				if p.Count > 1 {
					x.Name = tr.T("%s informers on %s", tr.Grouped(int64(p.Count)), c.Host)
				} else if len(p.Nodes) > 0 {
					x.Name = readings.Kubelet(p.Nodes)
				}
				place(&x, w, c.Host, server, serving)
				x.Ahead = readings.AheadOfEtcd(w, x.Seen)
				x.Stale = v.Stale
				// The upper half of a request's ID is its program's number.
				if own := w.Console().LinkOf(uint64(p.Number)<<32, nil); own != console.LinkOK {
					x.Link, x.Menu.Reconnect = x.Link.With(own), "controller mend --client "+x.Client
					x.Blocked = x.Blocked || own == console.LinkCut
				}
				if p.Paused {
					x.Link = max(x.Link, inspect.Paused)
				}
				if f.Namespace != "" {
					x.Subject = tr.T("%s in %s", v.Resource, f.Namespace)
					x.CountMissing(store, func(key string) bool { return strings.HasPrefix(key, resource.Prefix()+f.Namespace+"/") })
				} else if serving == nil {
					x.CountMissing(store, prefixed(resource))
				}
				v.Watchers = append(v.Watchers, x)
			}
		}
	}
	v.Watchers = merged(v.Watchers)
	return v
}

// place judges a client's position by the cache that serves it, which is nil if it cannot.
func place(x *inspect.Watcher, w *world.World, client, server sim.Host, c *cache.Cache) {
	x.Link, x.Menu = inspect.Connection(w, client, server, []sim.Host{server})
	x.Blocked = inspect.IsBlocked(w, client, server, nil)
	if x.Link <= inspect.Slow && (c == nil || x.Seen == 0) {
		x.Link = inspect.Reconnecting
	}
	if c == nil || x.Seen == 0 {
		return
	}
	var known bool
	x.Missing, known = c.Behind(x.Seen)
	x.Gone = !known
	if known && x.Missing == 0 && x.Link <= inspect.Slow {
		x.Seen = max(x.Seen, c.Version())
	}
}

func prefixed(r kubeapi.Resource) func(key string) bool {
	return func(key string) bool { return strings.HasPrefix(key, r.Prefix()) }
}

// kubeEvents returns the latest changes to a resource, under the names that the API server gives them.
func kubeEvents(store *mvcc.Store, r kubeapi.Resource) (events []inspect.Event) {
	const maxSearched = 100 // revisions
	matches := prefixed(r)
	for c := range store.Changes(max(store.Revision()-maxSearched, store.CompactRevision(), 1)) {
		if !matches(c.KV.Key) {
			continue
		}
		kind := kubeapi.Modified
		if c.Deleted {
			kind = kubeapi.Deleted
		} else if c.Created() {
			kind = kubeapi.Added
		}
		events = append(events,
			inspect.Event{Revision: c.Revision.Main, Type: kind.String(), Key: readings.LastSegment(c.KV.Key)})
	}
	return events[max(len(events)-eventsMost, 0):]
}

// Configure implements viewdef.Configurable. A figure can list the latest events, and a number fixes its axis.
func (m *Model) Configure(option string) bool {
	if n, err := strconv.ParseUint(option, 10, 31); err == nil && n > 1 {
		m.axis = int64(n)
		return true
	}
	return option == "events"
}
