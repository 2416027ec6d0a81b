package evidence

import (
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/core/world"
)

// history is the latest changes, whether or not they have been compacted, and what each client has read of them.
type history struct {
	revision    int64
	changes     []Change
	isTruncated bool
	reads       [sim.MaxClients]reads
}

// reads has the latest revision at which a client has read each key or range.
type reads struct {
	keys   map[string]int64
	ranges map[keyRange]int64

	forgotten int64 // the latest revision of a read for which there was no room, and which may have covered anything
}

// maxRanges is lower than maxEntries, because ranges have to be searched.
const maxRanges = 1000

// keyRange is a range as etcd's API gives it.
type keyRange struct{ key, end string }

func (r keyRange) has(key string) bool {
	if r.end == "" {
		return key == r.key
	}
	return key >= r.key && (r.end == mvcc.FromKey || key < r.end)
}

func (r keyRange) contains(other keyRange) bool {
	switch {
	case !r.has(other.key):
		return false
	case other.end == "", r.end == mvcc.FromKey:
		return true
	}
	return other.end != mvcc.FromKey && other.end <= r.end
}

func newHistory(w *world.World) (h history) {
	for _, m := range w.Members() {
		if m.Up() {
			h.revision = max(h.revision, m.Store().Revision())
		}
	}
	for i := range h.reads {
		h.reads[i] = reads{keys: map[string]int64{}, ranges: map[keyRange]int64{}}
	}
	return h
}

func (h *history) add(c Change) {
	if len(h.changes) == 2*maxEntries {
		h.changes = slices.Delete(h.changes, 0, maxEntries)
		h.isTruncated = true
	}
	h.changes = append(h.changes, c)
}

// onRead takes a read with a limit or a filter as if it had returned the whole range. A count shows no key.
func (h *history) onRead(by sim.Host, read api.Range, revision int64) {
	r := &h.reads[by.Number()-1]
	whole := keyRange{read.Key, read.End}
	switch {
	case read.CountOnly && read.End != "":
	case read.End == "" && (len(r.keys) < maxEntries || r.keys[read.Key] != 0):
		r.keys[read.Key] = max(r.keys[read.Key], revision)
	case read.End != "" && (len(r.ranges) < maxRanges || r.ranges[whole] != 0):
		r.ranges[whole] = max(r.ranges[whole], revision)
	default:
		r.forgotten = max(r.forgotten, revision)
	}
}

// hasRead reports whether a client has read a key as a change left it, or later.
func (h *history) hasRead(by sim.Host, c Change) bool {
	r := &h.reads[by.Number()-1]
	if max(r.keys[c.Key], r.forgotten) >= c.Revision {
		return true
	}
	for read, revision := range r.ranges {
		if revision >= c.Revision && read.has(c.Key) {
			return true
		}
	}
	return false
}

// maxMissed is as many changes as are counted against one watch.
const maxMissed = 1000

// unread returns the changes that a watch asks for from one revision up to but not including another, and that its
// client has not read either.
func (h *history) unread(by sim.Host, r *watch.Request, from, to int64) (list []Change) {
	first := sort.Search(len(h.changes), func(i int) bool { return h.changes[i].Revision >= from })
	for _, c := range h.changes[first:] {
		if c.Revision >= to || len(list) == maxMissed {
			break
		}
		isFiltered := c.IsDeleted && r.NoDelete || !c.IsDeleted && r.NoPut
		if (keyRange{r.Key, r.End}).has(c.Key) && !isFiltered && !h.hasRead(by, c) {
			list = append(list, c)
		}
	}
	return list
}
