package kube

import (
	"github.com/etcdscope/etcdscope/core/internal/logline"
	"github.com/etcdscope/etcdscope/core/kube/cache"
)

// Sentence returns what has happened, as the server would write it to its log; "" if that is routine.
func (e *Event) Sentence() string { return e.logLine().Text }

// Code stands in for Sentence in the hash of a run. It stays the same when the sentence is reworded.
func (e *Event) Code() uint64 { return e.logLine().Code }

func (e *Event) logLine() logline.Line {
	of := e.Resource.Names().Plural
	switch e.Kind {
	case Cached:
		if line := cached(&e.Cache); line.Text != "" {
			return logline.New(11, "%s cache: %s", of, line)
		}
	case Waits:
		return logline.New(53, "a read of %s is waiting for the cache to reach resourceVersion %d", of, e.Version)
	case Lags:
		return logline.New(49, "the %s cache did not reach resourceVersion %d within 3 s", of, e.Version)
	case Direct:
		return logline.New(25, "a read of %s is served from etcd: %s", of,
			logline.Line{Text: e.Text, Code: directCode(e.Text)})
	case Repeated:
		return logline.New(68, "retrying a write of %s: the object was changed at resourceVersion %d", of, e.Version)
	}
	return logline.Line{}
}

// Why a read goes to etcd.
const (
	directSingle   = "it asks for one object at a resourceVersion"
	directTooOld   = "the resourceVersion is older than the cache's history"
	directLags     = "the cache is lagging"
	directNotReady = "the cache is not ready"
	directUncached = "they have no watch cache"
)

// directCode numbers these reasons. Existing digests contain the numbers.
func directCode(why string) uint64 {
	switch why {
	case directSingle:
		return 23
	case directTooOld:
		return 50
	case directLags:
		return 14
	case directNotReady:
		return 22
	case directUncached:
		return 71
	}
	return 0
}

func cached(e *cache.Event) logline.Line {
	switch e.Kind {
	case cache.Filled:
		return logline.New(33, "initialized at resourceVersion %d with %d objects", e.Version, e.Count)
	case cache.Emptied:
		if e.Text == "" {
			return logline.New(24, "reinitializing")
		}
		return logline.New(21, "failed to initialize: %s", e.Text)
	case cache.Resized:
		return logline.New(25, "resized to %d events", e.Count)
	case cache.Blocked:
		return logline.New(66, "a watcher's buffer is full, which blocks the others until %v at the latest", e.Until)
	case cache.Forced:
		return logline.New(45, "forcing watcher close due to unresponsiveness")
	case cache.Outrun:
		return logline.New(59, "closing a watcher: its next event is no longer cached")
	case cache.Finished:
		if e.Count > 0 {
			return logline.New(26, "terminating all watchers: %d", e.Count)
		}
	}
	return logline.Line{}
}
