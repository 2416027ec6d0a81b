package inspect

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Usage counts the bytes of a store's keys and values. The rest of the pages in use is overhead.
type Usage struct {
	Current, History int64 // bytes of the newest versions, and of all others
	Prefixes         []Prefix

	revision int64 // at the last scan
	rows     int
	changed  int64 // since then, at the last update
	steady   int   // updates for which that has been the same
}

// Prefix is the share of the keys in one Directory.
type Prefix struct {
	Name             string // "" for all keys that have no Directory
	Keys             int
	Current, History int64
}

const (
	prefixesMost  = 8
	steadyUpdates = 8
	cheapRows     = 5000 // a store with no more is scanned whenever it has changed
)

// Update reads a store. While the run is moving, a large one is scanned again only after about 5% of it has changed,
// or once it has stopped changing.
func (u *Usage) Update(s *mvcc.Store, moving bool) {
	distance := func(a, b int64) int64 { return max(a-b, b-a) }
	changed := distance(s.Revision(), u.revision) + distance(int64(s.Rows()), int64(u.rows))
	u.steady++
	if changed != u.changed {
		u.changed, u.steady = changed, 0
	}

	settled := !moving || u.steady > steadyUpdates
	muchChanged := changed*10 > int64(s.Rows()) // A write counts twice, as a revision and as a row.
	if changed > 0 && (settled || s.Rows() <= cheapRows || muchChanged) {
		all := scan(s)
		u.revision, u.rows, u.Current, u.History = s.Revision(), s.Rows(), 0, 0
		for _, p := range all {
			u.Current, u.History = u.Current+p.Current, u.History+p.History
		}
		u.Prefixes = all[:min(len(all), prefixesMost)]
	}
}

// scan returns the prefixes, the largest first.
func scan(s *mvcc.Store) []Prefix {
	var list []Prefix
	places, last := map[string]int{}, -1
	of := func(key string) *Prefix {
		if name := readings.Directory(key); last < 0 || list[last].Name != name {
			var known bool
			last, known = places[name]
			if !known {
				last, places[name], list = len(list), len(list), append(list, Prefix{Name: name})
			}
		}
		return &list[last]
	}
	for kv := range s.Versions(0) {
		of(kv.Key).History += int64(len(kv.Key) + len(kv.Value))
	}
	for kv := range s.All(mvcc.FromKey, mvcc.FromKey, 0) {
		p, size := of(kv.Key), int64(len(kv.Key)+len(kv.Value))
		p.Keys, p.Current, p.History = p.Keys+1, p.Current+size, p.History-size
	}
	order.Stable(list, func(a, b Prefix) int { return cmp.Compare(b.Current+b.History, a.Current+a.History) })
	return list
}
