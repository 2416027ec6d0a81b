package topic

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// Feed is where watchers get their events: etcd itself, or an API server's cache of one resource.
type Feed struct {
	Member   sim.Host // whose store is shown; 0 if none is running
	Server   sim.Host // 0 for etcd itself
	Resource kubeapi.Resource
}

// Watcher is a watch or an informer of a client.
type Watcher struct {
	Client sim.Host
	Feed   Feed
	Seen   int64 // it has every event up to this revision
}

func (w Watcher) has(traits ...claim.Trait) claim.SomeWatcher {
	return claim.SomeWatcher{Client: w.Client, Feed: claim.Feed(w.Feed), Traits: traits}
}

func is(what claim.WatcherQuantity) claim.Trait    { return claim.Trait{What: what, Value: 1} }
func isNot(what claim.WatcherQuantity) claim.Trait { return claim.Trait{What: what} }

func (w Watcher) position() claim.Trait {
	return claim.Trait{What: claim.WatcherPosition, Value: w.Seen}
}

// NoWatchers is for a run in which no client watches anything.
func NoWatchers() say.Line {
	return say.That(claim.Is(0, claim.OpenWatchers, 0), "No client is watching yet.").Plain()
}

// StaleCache is for an API server that has kept running while etcd went back to older data.
func StaleCache(server sim.Host) say.Line {
	stale := claim.CacheDiverged{Server: server}
	return say.That(stale, "API server %s still caches data that etcd no longer has.", server).Bad().
		With(say.That(stale, "Restart the API server, or restore with --bump-revision and --mark-compacted."))
}

// Lagging is for a cache that lacks a change which etcd has.
func (f Feed) Lagging() say.Line {
	return say.That(claim.CacheLags{Feed: claim.Feed(f)},
		"The latest changes have not reached the cache of %s, so its watchers lack them too.", f.Server).Plain()
}

// CaughtUp is for feeds whose watchers have every change.
func CaughtUp(feeds []Feed) say.Line {
	var all claim.All
	for _, f := range feeds {
		all = append(all, claim.AllCaughtUp{Feed: claim.Feed(f)})
	}
	return say.That(all, "Every watcher is up to date.").Plain()
}

// Ahead is for a watcher that has seen a later revision than the store has, after a restore.
func (w Watcher) Ahead(revision int64) say.Line {
	ahead := claim.All{w.has(w.position()), claim.Is(w.Feed.Member, claim.Revision, revision),
		claim.AtMost(w.Feed.Member, claim.Revision, w.Seen-1)}
	return say.That(ahead, "%s is at revision %d, but etcd is only at %d.", w.Client, w.Seen, revision).Bad().
		With(say.That(ahead, "It misses every change until etcd passes that revision."))
}

// Expired is for an informer whose position has dropped out of the cache.
func (w Watcher) Expired(oldest int64) say.Line {
	gone := claim.All{w.has(w.position(), is(claim.WatcherTooOld)),
		claim.Is(w.Feed.Server, claim.CacheOldest, oldest).For(int64(w.Feed.Resource))}
	return say.That(gone, "%s is at revision %d, but the cache only goes back to %d.", w.Client, w.Seen, oldest).Bad().
		With(say.That(gone, "Resuming at %d fails with 410 Gone, so it has to list every object again.", w.Seen))
}

// Compacted is for a watch that needs a revision which has been compacted. Err is what ended it, if etcd has.
func (w Watcher) Compacted(err string) say.Line {
	gone := w.has(claim.Trait{What: claim.WatcherNeeds, Value: w.Seen + 1}, is(claim.WatcherTooOld))
	line := say.That(gone, "%s missed history: it needs revision %d, which was compacted.", w.Client, w.Seen+1).Bad()
	if err == "" {
		return line.With(say.That(gone, "Reconnect it, and etcd will cancel the watch."))
	}
	gone.Err = err
	return line.With(say.That(gone, "etcd canceled the watch. The client has to read all keys again and start a new one."))
}

// Canceled is for a watch that has ended with any other error.
func (w Watcher) Canceled(err string) say.Line {
	ended := w.has()
	ended.Err = err
	line := say.That(ended, "etcd canceled the watch of %s, which has to start a new one.", w.Client).Bad()
	if strings.HasSuffix(err, api.ErrNoLeader) {
		return line.With(say.That(ended, "The member that served it was left without a leader (%s).", err)).
			With(NewWatchNeedsRevision(ended))
	}
	return line.With(say.That(ended, "The error was: %s", err))
}

// NewWatchNeedsRevision is the advice for a watch that has been canceled, as the claim says.
func NewWatchNeedsRevision(canceled claim.Claim) say.Sentence {
	return say.That(canceled, "A new watch needs --rev, or it misses the changes made in between.")
}

// Disconnected is for a watcher that is cut off. Missing is how many events it lacks, or 0 if that is not known.
func (w Watcher) Disconnected(missing int) say.Line {
	if missing == 0 {
		return say.That(w.has(is(claim.WatcherCutOff)), "%s is disconnected.", w.Client).Plain()
	}
	behind := w.has(is(claim.WatcherCutOff), claim.Trait{What: claim.WatcherMissing, Value: int64(missing)})
	return say.Plural(behind, missing, "%s is disconnected and %d event behind.",
		"%s is disconnected and %d events behind.", w.Client, missing).Plain()
}

// Resumable is for an informer whose missing events are still in a cache that is ready.
func (w Watcher) Resumable() say.Sentence {
	return say.That(w.has(is(claim.WatcherBehind), isNot(claim.WatcherTooOld)), "The cache still has them.")
}

// Paused is for a watcher whose process is paused.
func (w Watcher) Paused() say.Line {
	paused := w.has(is(claim.WatcherPaused))
	return say.That(paused, "%s is paused, so its events are waiting for it.", w.Client).Plain().With(inOrder(paused))
}

// Behind is for a watcher that lacks some events.
func (w Watcher) Behind() say.Line {
	behind := w.has(is(claim.WatcherBehind))
	return say.That(behind, "%s has not received the latest events yet.", w.Client).Plain().With(inOrder(behind))
}

func inOrder(c claim.Claim) say.Sentence {
	return say.That(c, "Unless the watch is canceled, they arrive in order and none is skipped.")
}

// Unserved is for a watcher that nothing is sending events to.
func (w Watcher) Unserved() say.Line {
	return say.That(w.has(isNot(claim.WatcherServed)), "%s is waiting to start or resume its watch.", w.Client).Plain()
}

// Relisted is for some identical informers that have caught up by listing.
func (w Watcher) Relisted(copies int) say.Line {
	relisted := w.has(is(claim.WatcherRelisted), isNot(claim.WatcherBehind),
		claim.Trait{What: claim.WatcherCopies, Value: int64(copies)})
	return say.That(relisted, "%s is up to date again, but only by relisting.", w.Client).Plain().
		With(say.Plural(relisted, copies, "That took %s list of every object.", "That took %s lists of every object.",
			say.Count(copies)))
}
