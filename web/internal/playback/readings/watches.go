package readings

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

var watchStates = [...]wire.WatchState{watch.Synced: wire.WatchSynced, watch.Unsynced: wire.WatchUnsynced,
	watch.Victim: wire.WatchVictim, watch.Compacted: wire.WatchCompacted}

// Watch returns the state of a client's watch, without its names.
func Watch(w *world.World, c *client.Client, x *client.Watch) wire.Watch {
	v := wire.Watch{Next: x.Next, Resumes: x.Resumes, Err: x.Err,
		Select: wire.Selection{Of: wire.SelectWatch, Host: c.Host, Number: x.ID}}
	switch info, found := watcherOf(w, x); {
	case x.Ended:
		v.State = wire.WatchEnded
	case found:
		v.State, v.Next, v.Behind = watchStates[info.Group], info.Next, info.Behind
	case x.Resumes > 0:
		v.State = wire.WatchResuming
	}
	return v
}

// watcherOf finds the watcher that serves a watch. For many that share a stream, it goes by the member's counts.
func watcherOf(w *world.World, x *client.Watch) (info watch.WatcherInfo, found bool) {
	if x.Stream == 0 {
		return info, false
	}
	m := w.Members()[x.Endpoint.Number()-1]
	if !m.Up() {
		return info, false
	}
	if x.Watchers > 1 {
		info.Next = x.Next
		switch n := m.Hub().Counts(); {
		case n.Victims > 0:
			info.Group = watch.Victim
		case n.Slow > 0:
			info.Group = watch.Unsynced
		}
		if info.Group != watch.Synced {
			info.Behind = max(m.Store().Revision()+1-x.Next, 0)
		}
		return info, x.Created
	}
	for _, i := range m.Hub().Watchers(x.Stream, m.Store()) {
		if !x.Purpose.External || x.Created && i.ID == x.WatcherID {
			info, found = i, true
		}
	}
	return info, found
}

// IsOwed reports whether etcd sends a change to a watch.
func IsOwed(x *client.Watch, c *mvcc.Change) bool {
	isFiltered := x.Request.NoPut
	if c.Deleted {
		isFiltered = x.Request.NoDelete
	}
	return !isFiltered && c.Revision.Main > x.Began && Covers(x.Request.Key, x.Request.End, c.KV.Key)
}

// Covers reports whether a key is in the range of a request.
func Covers(from, end, key string) bool {
	if end == "" {
		return key == from
	}
	return key >= from && (end == mvcc.FromKey || key < end)
}

// LacksChange reports whether a store has a change that a watch is owed and has not received. It looks at only so many
// changes, because a watch of a quiet key can be far behind the store.
func LacksChange(x *client.Watch, store *mvcc.Store) bool {
	const reach = 1000
	looked := 0
	for c := range store.Changes(x.Next) {
		if IsOwed(x, &c) {
			return true
		}
		looked++
		if looked == reach {
			break
		}
	}
	return false
}
