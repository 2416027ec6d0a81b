package view

import (
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	keysMost        = 20 // rows of the window
	revisionColumns = 12 // columns of the window
	pendingMost     = 32
)

// grid is the keys panel while it is made. What it costs depends on the window only, however many keys there are.
type grid struct {
	*wire.Keys
	store   *mvcc.Store
	asked   bool                          // a revision was asked for
	found   map[string]mvcc.KeyValue      // what a read of the window is answered
	changed map[string][]readings.Version // within the columns
	waiting []change
}

// Keys shows the store of the selected member, else of the leader, else of the one that is furthest.
func Keys(run *run.Run, lens Lens) *wire.Keys {
	w := run.World()
	m, h := storeOf(w, lens.Select)
	k := &wire.Keys{From: lens.From}
	for i, x := range w.Members() {
		head := wire.Head{Name: sim.Member(i + 1).String()}
		if x.Up() {
			head.Revision = x.Store().Revision()
		}
		k.Heads = append(k.Heads, head)
	}
	if m == nil {
		return k
	}
	k.Member = h.String()
	show(k, m.Store(), lens.Revision, pending(m))
	return k
}

// show fills the panel from a store.
func show(k *wire.Keys, s *mvcc.Store, rev int64, waiting []change) {
	k.Revision, k.Count = s.Revision(), s.Len()
	k.Compacted, k.Compaction = max(s.CompactRevision(), 0), compaction(s)
	g := &grid{Keys: k, store: s, waiting: waiting}
	g.read(rev)
	g.fill()
}

// compaction says how far the compaction under way is.
func compaction(s *mvcc.Store) string {
	c, any := s.Compaction()
	if !any {
		return ""
	}
	if c.Total == 0 {
		return tr.T("compaction to revision %d is pending", c.Revision)
	}
	return tr.T("compacting to revision %d: %d of %d rows scanned", c.Revision, c.Examined, c.Total)
}

// read settles the revision that is shown, and the columns with it.
func (g *grid) read(rev int64) {
	g.Read = g.Revision
	if g.asked = rev > 0 && rev < g.Revision; g.asked {
		g.Read = rev
	}
	g.Last = min(g.Revision, max(g.Read+revisionColumns/2, revisionColumns))
	g.First = max(g.Last-revisionColumns+1, 1)
	if _, _, err := g.store.Get(g.From, g.Read); err != nil {
		g.Error = err.Error()
	}
}

// fill makes the rows: the keys that exist at the revision, those that changed within the columns, and those about to
// be written. Of more keys than fit, and if nobody asked for a place among them, only what changes.
func (g *grid) fill() {
	g.found, g.changed = map[string]mvcc.KeyValue{}, map[string][]readings.Version{}
	var names []string
	for kv := range g.store.All(g.From, mvcc.FromKey, g.Read) {
		g.found[kv.Key] = kv
		if names = append(names, kv.Key); len(names) > keysMost {
			g.Recent = g.From == ""
			break
		}
	}
	if g.Recent {
		g.Next, names = names[0], nil
		clear(g.found)
	}
	note := func(key string) bool {
		if _, known := g.found[key]; known || key < g.From || g.changed[key] != nil {
			return false
		}
		names = append(names, key)
		return true
	}
	for _, c := range readings.Versions(g.store, "", g.First, g.Last) {
		note(c.KV.Key)
		g.changed[c.KV.Key] = append(g.changed[c.KV.Key], c)
	}
	for _, p := range g.waiting {
		if p.puts && note(p.key) {
			g.changed[p.key] = []readings.Version{}
		}
	}
	sort.Strings(names)
	if g.Recent {
		names = names[max(len(names)-keysMost, 0):]
	} else if len(names) > keysMost {
		g.Next, names = names[keysMost], names[:keysMost]
	}
	for _, name := range names {
		g.Rows = append(g.Rows, g.row(name))
	}
}

func (g *grid) row(key string) wire.KeyRow {
	kv, found := g.found[key]
	if g.Recent {
		kv, found, _ = g.store.Get(key, g.Read) // the panel says already if a revision cannot be read
	}
	r := wire.KeyRow{Key: key, Value: readings.Excerpt(kv.Value), Found: found}
	for _, p := range g.waiting {
		if p.key == key {
			r.Pending = p.text
		}
	}
	list := g.changed[key]
	r.Since = g.since(key, list)
	if len(list) > 0 && list[0].KV.Version > 1 && list[0].KV.CreateRevision >= g.First {
		r.Versions = append(r.Versions, wire.KeyVersion{Revision: list[0].KV.CreateRevision, Number: 1,
			Fate: wire.VersionGone,
			Title: tr.T("revision %d: %s was created; versions before %d have been compacted",
				list[0].KV.CreateRevision, key, list[0].KV.Version)})
	}
	for i := range list {
		r.Versions = append(r.Versions, g.version(&list[i]))
	}
	return r
}

// since returns from where on a key existed before the first of its changes in the window.
func (g *grid) since(key string, list []readings.Version) int64 {
	at := g.Last
	switch {
	case len(list) == 0:
	case !list[0].Deleted:
		if list[0].KV.Version == 1 {
			return 0
		}
		return max(list[0].KV.CreateRevision, g.First)
	default:
		at = list[0].Revision.Main - 1
	}
	if kv, found, err := g.store.Get(key, at); err == nil && found && at > 0 {
		return max(kv.CreateRevision, g.First)
	}
	return 0
}

// fateText says what a compaction to a revision does to a version.
func fateText(fate wire.VersionFate, revision int64) string {
	switch fate {
	case wire.VersionKept:
		return tr.T("kept because a read at revision %d needs it", revision)
	case wire.VersionGoing:
		return tr.T("about to be removed by the compaction to revision %d", revision)
	}
	return tr.T("compacting to revision %d would remove it", revision)
}

func (g *grid) version(c *readings.Version) wire.KeyVersion {
	v := wire.KeyVersion{Revision: c.Revision.Main, Number: c.KV.Version, Fate: c.Fate}
	if c.Deleted {
		v.Title = tr.T("revision %d: %s deleted", v.Revision, readings.Legible(c.KV.Key))
	} else {
		v.Title = tr.T("revision %d: %s = %s, version %d", v.Revision, readings.Legible(c.KV.Key),
			readings.Excerpt(c.KV.Value), v.Number)
	}
	at := g.Compacted
	if v.Revision > at && g.asked && v.Revision <= g.Read && !g.store.Stays(&c.Change, g.Read) {
		v.Fate, at = wire.VersionWould, g.Read
	}
	if v.Fate != wire.VersionStays {
		v.Title += "; " + fateText(v.Fate, at)
	}
	return v
}

func storeOf(w *world.World, selected wire.Selection) (*etcd.Member, sim.Host) {
	if h := selected.Host; selected.Of == wire.SelectHost && h.IsMember() && h.Number() <= len(w.Members()) {
		if m := w.Members()[h.Number()-1]; m.Up() {
			return m, h
		}
	}
	if m := readings.Foremost(w); m != nil {
		return m, sim.Member(slices.Index(w.Members(), m) + 1)
	}
	return nil, 0
}

// change is what an entry that is not yet applied will do to a key.
type change struct {
	key, text string
	puts      bool
}

// pending lists the changes in a member's log that its store does not have yet.
func pending(m *etcd.Member) []change {
	var list []change
	for i := m.Applied() + 1; i <= m.Node().LastIndex() && len(list) < pendingMost; i++ {
		e, ok := m.Node().EntryAt(i)
		if !ok || e.Type != raft.EntryNormal || len(e.Data) == 0 {
			continue
		}
		if _, call, err := readings.DecodeEntry(&e); err == nil {
			list = append(list, changes(call)...)
		}
	}
	return list
}

// changes lists what a call does to single keys, in whichever branch of a transaction.
func changes(c api.Call) (list []change) {
	switch c := c.(type) {
	case api.Put:
		return []change{{c.Key, tr.T("put %s, not applied yet", readings.Excerpt(c.Value)), true}}
	case api.DeleteRange:
		return []change{{c.Key, tr.T("del, not applied yet"), false}}
	case api.Txn:
		for _, op := range append(append([]api.Call(nil), c.Success...), c.Failure...) {
			list = append(list, changes(op)...)
		}
	}
	return list
}
