package audit

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// watcherState is a watch or an informer, measured.
type watcherState struct {
	client sim.Host
	err    string
	values map[claim.WatcherQuantity]int64
	lacks  int64 // changes in the store, which an informer's cache may lack too
}

func feedStore(w *world.World, f claim.Feed) *mvcc.Store {
	if f.Member == 0 || !w.Members()[f.Member.Number()-1].Up() {
		return mvcc.New()
	}
	return w.Members()[f.Member.Number()-1].Store()
}

// changesAfter counts the changes to a range of keys.
func changesAfter(store *mvcc.Store, revision int64, key, end string) int64 {
	return eventsAfter(store, revision, &watch.Request{Key: key, End: end})
}

// eventsAfter counts the changes that a watch asks for.
func eventsAfter(store *mvcc.Store, revision int64, r *watch.Request) (n int64) {
	for change := range store.Changes(revision + 1) {
		k := change.KV.Key
		isInRange := k == r.Key || r.End != "" && k > r.Key && (r.End == mvcc.FromKey || k < r.End)
		isFiltered := r.NoPut && !change.Deleted || r.NoDelete && change.Deleted
		n += bit(isInRange && !isFiltered)
	}
	return n
}

// confirmedAt replays a watch's start, and returns the revision that its member had when it confirmed it.
func confirmedAt(m *moment, host sim.Host, x *client.Watch) int64 {
	w := m.auditor.endOf(x.Since).World
	for {
		for _, earlier := range w.Clients()[host.Number()-1].Watches() {
			if earlier.ID == x.ID && earlier.Next != 0 {
				return earlier.Next
			}
		}
		if w.Turn() >= m.Turn() || w.Broken() != nil {
			return 0
		}
		w.AdvanceTurns(w.Turn() + 1)
	}
}

func talks(w *world.World, a, b sim.Host) bool { return canSend(w, a, b) && canSend(w, b, a) }

func watchersOf(m *moment, f claim.Feed) (list []watcherState) {
	w := m.World
	for _, c := range w.Clients() {
		if f.Server == 0 {
			for _, x := range c.Watches() {
				if !x.Hidden() && (!x.Ended || x.Err != "") {
					list = append(list, directWatcher(m, feedStore(w, f), c.Host, &x))
				}
			}
			continue
		}
		for _, p := range w.Console().Programs(c.Host) {
			for _, followed := range p.Follows {
				if p.Server == f.Server && followed.Resource == f.Resource {
					list = append(list, informerWatcher(w, feedStore(w, f), c.Host, &p, followed))
				}
			}
		}
	}
	return list
}

func directWatcher(m *moment, store *mvcc.Store, host sim.Host, x *client.Watch) watcherState {
	w := m.World
	// A watch that has not been confirmed yet starts where it has asked to, or else at the present.
	position := cmp.Or(x.Next, x.Request.Start, store.Revision()+1) - 1
	missing := eventsAfter(store, position, &x.Request)
	if missing > 0 && x.Request.Start == 0 && x.Next != 0 { // It gets only what has changed since it was confirmed.
		missing = eventsAfter(store, max(position, confirmedAt(m, host, x)), &x.Request)
	}
	counted := missing
	if position+1 < store.CompactRevision() { // Some of its events may be gone, so no number is right.
		counted = -1
	}
	isLinked := false
	for i := range w.Members() {
		isLinked = isLinked || talks(w, host, sim.Member(i+1))
	}
	return watcherState{client: host, err: x.Err, lacks: missing * bit(!x.Ended), values: map[claim.WatcherQuantity]int64{
		claim.WatcherPosition: position,
		claim.WatcherNeeds:    position + 1,
		claim.WatcherMissing:  counted,
		claim.WatcherBehind:   bit(missing > 0),
		claim.WatcherTooOld:   bit(x.Err == api.ErrCompacted || position+1 < store.CompactRevision()),
		claim.WatcherCutOff:   bit(!isLinked),
		claim.WatcherPaused:   bit(w.Paused(host)),
		claim.WatcherServed:   bit(x.Created && !x.Ended),
	}}
}

func informerWatcher(w *world.World, store *mvcc.Store, host sim.Host, p *console.Program,
	f console.Followed) watcherState {
	prefix := f.Resource.Prefix()
	if f.Namespace != "" {
		prefix += f.Namespace + "/"
	}
	lacks := changesAfter(store, f.Version, prefix, mvcc.PrefixEnd(prefix))

	missing, isServed, isTooOld := lacks, false, false
	if server, _ := w.Console().Server(p.Server); server.Running() {
		cache := server.Cache(f.Resource)
		_, isReady := cache.Ready()
		isServed = isReady && f.Version != 0
		isTooOld = isServed && f.Version < cache.Oldest()
		if isServed && f.Namespace == "" {
			inCache, _ := cache.Behind(f.Version)
			missing = int64(inCache)
		}
	}
	isCut := w.Console().LinkOf(uint64(p.Number)<<32, nil) == console.LinkCut
	return watcherState{client: host, lacks: lacks, values: map[claim.WatcherQuantity]int64{
		claim.WatcherPosition: f.Version,
		claim.WatcherMissing:  missing,
		claim.WatcherBehind:   bit(missing > 0),
		claim.WatcherTooOld:   bit(isTooOld),
		claim.WatcherCutOff:   bit(isCut || !talks(w, host, p.Server)),
		claim.WatcherPaused:   bit(p.Paused || w.Paused(host)),
		claim.WatcherServed:   bit(isServed),
		claim.WatcherRelisted: bit(f.Before > 0 && f.Listed > f.Before),
		claim.WatcherCopies:   int64(p.Count),
	}}
}

func someWatcher(m *moment, c claim.SomeWatcher) error {
	all := watchersOf(m, c.Feed)
	fits := func(x watcherState) bool {
		differs := func(t claim.Trait) bool {
			value, applies := x.values[t.What]
			return !applies || value != t.Value
		}
		return x.client == c.Client && (c.Err == "" || c.Err == x.err) && !slices.ContainsFunc(c.Traits, differs)
	}
	return unless(slices.ContainsFunc(all, fits), "no watcher of %v has %v: %v", c.Client, c.Traits, all)
}

func watchLacks(m *moment, c claim.WatchLacks) error {
	store := feedStore(m.World, claim.Feed{Member: c.Store})
	for _, x := range m.Clients()[c.Client.Number()-1].Watches() {
		var server sim.Host
		if x.Stream != 0 {
			server = x.Endpoint
		}
		if x.Request.Key == c.Key && server == c.Server && directWatcher(m, store, c.Client, &x).lacks > 0 {
			return nil
		}
	}
	return errors.New("no such watch lacks a change")
}

func notified(m *moment, c claim.Notified) error {
	r := m.record(c.Seq)
	if r == nil || !isOfKind(r, client.WatchReceived) || r.Where != c.Client {
		return fmt.Errorf("record %d is no notification of %v", c.Seq, c.Client)
	}
	events, x := r.Client.Message.Events, &r.Client.Watch
	last := events[len(events)-1]
	predates := x.Request.Start == 0 && last.Revision.Main <= confirmedAt(m.auditor.after(r.Turn), r.Where, x)
	return unless(last.KV.Key == c.Key && last.Deleted == c.Deleted && predates == c.Predates,
		"the event is %+v, and predates the watch: %v", last, predates)
}

func allCaughtUp(m *moment, c claim.AllCaughtUp) error {
	for _, x := range watchersOf(m, c.Feed) {
		if x.lacks > 0 {
			return fmt.Errorf("%v lacks %d changes", x.client, x.lacks)
		}
	}
	return nil
}

func cacheLags(m *moment, c claim.CacheLags) error {
	server, _ := m.Console().Server(c.Feed.Server)
	prefix, version := c.Feed.Resource.Prefix(), server.Cache(c.Feed.Resource).Version()
	return unless(changesAfter(feedStore(m.World, c.Feed), version, prefix, mvcc.PrefixEnd(prefix)) > 0,
		"etcd has no change after %d", version)
}

// cacheDiverged compares the caches with the longest history that a member has, even if that member is down.
func cacheDiverged(m *moment, c claim.CacheDiverged) error {
	newest := mvcc.New()
	for _, member := range repairedMembers(m) {
		if member.Up() && member.Store().Revision() > newest.Revision() {
			newest = member.Store()
		}
	}
	server, _ := m.Console().Server(c.Server)
	for _, resource := range kubeapi.Resources() {
		cache := server.Cache(resource)
		if cache == nil {
			continue
		}
		if cache.Version() > newest.Revision() {
			return nil
		}
		var cached, stored []int64
		for object := range cache.Objects().All() {
			cached = append(cached, object.Version)
		}
		for kv := range newest.All(resource.Prefix(), mvcc.PrefixEnd(resource.Prefix()), cache.Version()) {
			stored = append(stored, kv.ModRevision)
		}
		slices.Sort(cached)
		slices.Sort(stored)
		if cache.Version() >= max(newest.CompactRevision(), 1) && !slices.Equal(cached, stored) {
			return nil
		}
	}
	return errors.New("every cache agrees with etcd")
}

// repairedMembers returns the members just after those that are down have been started, before any new write.
func repairedMembers(m *moment) []*etcd.Member {
	w := m.fork()
	for i := range w.Members() {
		_ = do(w, fmt.Sprint("restart n", i+1)) // Most are running.
	}
	return w.Members()
}

func init() {
	register(someWatcher)
	register(watchLacks)
	register(notified)
	register(allCaughtUp)
	register(cacheLags)
	register(cacheDiverged)
	ofRun[claim.CacheOldest] = func(s subject) int64 {
		server, _ := s.w.Console().Server(s.host)
		return server.Cache(kubeapi.Resource(s.at)).Oldest()
	}
	ofRun[claim.OpenWatchers] = func(s subject) (n int64) {
		for _, c := range s.w.Clients() {
			for _, x := range c.Watches() {
				n += bit(!x.Hidden() && !x.Ended)
			}
			for _, p := range s.w.Console().Programs(c.Host) {
				n += int64(len(p.Follows))
			}
		}
		return n
	}
}
