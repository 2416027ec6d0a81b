package thumbnail

import (
	"fmt"
	"path"
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/world"
)

// newest returns the member with the most recent data.
func newest(w *world.World) *etcd.Member { return w.Observer().Newest(w.Members()) }

// history draws the last changes from left to right, with a row for each key and a line where compaction ended.
func history(c *canvas, w *world.World) {
	const shown = 5
	store := newest(w).Store()
	first := max(2, store.Revision()-shown+1) // An empty store is at revision 1.
	revisions := max(1, int(store.Revision()-first+1))
	changes := slices.Collect(store.Changes(first))
	var keys []string
	for _, change := range changes {
		if !slices.Contains(keys, change.KV.Key) {
			keys = append(keys, change.KV.Key)
		}
	}

	pitchX := min(84, 240/revisions)
	pitchY := min(48, 120/max(1, len(keys)))
	left := func(revision int64) int { return spread(centerX, pitchX, int(revision-first), revisions) - pitchX/2 }
	for i, key := range keys {
		y := spread(centerY, pitchY, i, len(keys))
		c.line(point{14, y}, point{width - 14, y}, stroke{color: "line"})
		for _, change := range changes {
			if change.KV.Key == key {
				c.change(point{left(change.KV.ModRevision) + 4, y}, pitchX-8, pitchY*3/4, change, store)
			}
		}
	}
	if compacted := store.CompactRevision(); compacted >= first {
		for revision := first; len(changes) > 0 && revision < changes[0].KV.ModRevision; revision++ {
			c.box(point{left(revision) + 4, centerY}, pitchX-8, pitchY*3/4, "line")
		}
		c.line(point{left(compacted), 14}, point{left(compacted), height - 14}, stroke{color: "ink", dashed: true})
	}
}

func (c *canvas) change(left point, w, h int, change mvcc.Change, store *mvcc.Store) {
	const longestValue = 8
	text := change.KV.Value
	if len(text) > longestValue {
		text = path.Base(change.KV.Key)
	}
	current, _, _ := store.Get(change.KV.Key, store.Revision()) // The current revision can always be read.
	switch {
	case change.Deleted:
		c.chip(left, w, h, "line", "ink", "×")
	case current.ModRevision == change.KV.ModRevision:
		c.chip(left, w, h, "accent", "on-accent", text)
	default:
		c.chip(left, w, h, "history", "ink", text)
	}
}

// pages draws the database file as a grid, divided among history, current values and free space.
func pages(c *canvas, w *world.World) {
	const columns, rows, pitch = 10, 4, 24
	store := newest(w).Store()
	used := int((columns*rows*store.SizeInUse() + store.Size()/2) / store.Size())
	current := max(1, used*store.Len()/max(1, store.Rows()))
	for i := range columns * rows {
		color := "line"
		if i < used-current {
			color = "history"
		} else if i < used {
			color = "accent"
		}
		left := point{spread(centerX, pitch, i%columns, columns) - 10, spread(centerY, pitch, i/columns, rows)}
		c.box(left, 20, 20, color)
	}
}

// leases draws each lease with its TTL and its keys.
func leases(c *canvas, w *world.World) {
	const longestKey = 11
	lessor := newest(w).Lessor()
	all := lessor.Leases()
	for i, lease := range all {
		at := point{62, spread(centerY, 62, i, len(all))}
		keys := lessor.Keys(lease.ID)
		for j, key := range keys {
			if len(key) > longestKey {
				key = path.Dir(key) + "/…"
			}
			left := point{150, spread(at.y, 44, j, len(keys))}
			c.curve(at, left, stroke{color: "edge"})
			c.chip(left, 96, 30, "accent", "on-accent", key)
		}
		c.circle(at, 26, "ok-soft", stroke{color: "ok"})
		c.label(at, 14, "ok", fmt.Sprintf("%d s", lease.TTL))
	}
}
