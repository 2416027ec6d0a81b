// Package keys is the Keys view: the values of keys along the revision axis, with the compaction point and watchers.
//
//	revision    2      3      4   |   5       6
//	color     (red)         [blue]|========[green]==
//	size            [ S ]=========|=[ XL ]==========
//	watcher c2  o------o------o---|---o-------o  up to date
//	                       compacted at 5
//
// Here compaction removed red. It kept blue, which is the value of color at revision 5.
package keys

import (
	"cmp"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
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

// View is the Keys view.
var View = viewdef.View{ID: "keys", Title: tr.Mark("Keys"), Tables: []string{"keys", "leases"}, Pace: viewdef.Brisk,
	Concerns: concerns, New: func() viewdef.Model { return &Model{} }}

func concerns(c script.Command) bool {
	return inspect.Calls[api.Put](c) || inspect.Calls[api.DeleteRange](c) || inspect.Calls[api.Txn](c) ||
		inspect.Calls[api.Compaction](c) || inspect.Calls[api.LeaseGrant](c) || inspect.Calls[api.LeaseRevoke](c)
}

// Model is a window of the history, as the foremost member has it.
type Model struct {
	Revision, Compacted int64 // Revision 0: every member is down
	Keys                int
	Prefix              string  // only keys with it are shown
	Columns             []int64 // revisions, in order
	Rows                []Row   // the most recently changed first
	Watchers            []inspect.Watcher
	Leases              []Lease // that have no keys
	Usage               inspect.Usage
	FileSize            int64
	Member              sim.Host // whose store this is
	Preview             int64    // where the compaction handle is being held; 0: nowhere
	Last                Request
	Backlog             topic.Backlog // explains gaps in the values of a load
	Scrolled            bool          // the user has moved the window since that request

	end       int64 // the last revision of the window; 0: the newest
	held      int64 // the last revision of the window, as it was last projected
	previewed int   // how many commands the run had when the preview was last moved; -1: not counted yet
}

// Row is one key.
type Row struct {
	Key      string // as it is shown
	Exact    string // the key itself, or "" if it is too long to be sent
	Versions []Version
	Lease    *Lease
}

// Version is a value that a key has had, or a tombstone.
type Version struct {
	Revision int64
	Until    int64 // the revision that replaced it; 0: none has
	Value    string
	Deleted  bool
	Gone     bool // compaction has removed it
}

// Lease is a lease and the time that it has left.
type Lease struct {
	ID, TTL int64
	Left    int64 // µs; -1 without a leader, because only the leader counts down
}

// The settings.
const (
	setEnd int64 = iota
	setPrefix
	setPreview
)

// Adjust implements viewdef.Adjustable.
func (m *Model) Adjust(a action.Adjust) {
	switch a.Setting {
	case setEnd:
		m.end, m.Scrolled = a.Number, true
	case setPrefix:
		m.Prefix, m.end = a.Text, 0
	case setPreview:
		m.Preview, m.previewed = a.Number, -1
	}
}

const (
	columnsMost  = 20
	rowsMost     = 20
	changesMost  = 5000 // that are looked through for one window
	exactMost    = 1024 // bytes of a key
	watchersMost = 4
	maxLeases    = 2 // that have no keys
)

// firstWrite is the revision of the first write, because an empty store is at revision 1.
const firstWrite = 2

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, lens view.Lens) {
	w := r.World()
	member := readings.Foremost(w)
	m.Revision, m.Columns, m.Rows, m.Watchers, m.Leases = 0, nil, nil, nil, nil
	if member == nil {
		return
	}
	s := member.Store()
	m.Member = inspect.Host(w, member)
	m.Revision, m.Compacted, m.Keys, m.FileSize = s.Revision(), max(s.CompactRevision(), 0), s.Len(), s.Size()
	m.Backlog = topic.BacklogOf(w)
	m.Usage.Update(s, lens.Pace.Rate > 0)
	if last := lastRequest(w); last != m.Last {
		m.Last, m.Scrolled = last, false
	}
	m.Watchers = inspect.Watchers(w, s)
	m.Watchers = m.Watchers[:min(len(m.Watchers), watchersMost)]
	m.endPreview(w)

	last := m.Revision
	if m.end > 0 {
		last = min(m.end, last)
	}
	if m.Preview > 0 && m.held > 0 { // The columns stay under the pointer.
		last = min(m.held, last)
	}
	m.held = last
	changes := m.window(w, s, last)
	for _, key := range m.chooseKeys(s, changes) {
		m.Rows = append(m.Rows, m.row(w, member, key, changes))
	}

	looked := 0
	for l := range member.Lessor().All(math.MinInt64) {
		if len(member.Lessor().Keys(l.ID)) == 0 {
			m.Leases = append(m.Leases, leaseOf(w, l))
		}
		looked++
		if looked == rowsMost || len(m.Leases) == maxLeases {
			break
		}
	}
}

// endPreview keeps the handle where it was released until the compaction has happened or failed.
func (m *Model) endPreview(w *world.World) {
	commands := len(w.Commanded())
	if m.previewed < 0 {
		m.previewed = commands
	}
	if m.Preview <= m.Compacted || commands != m.previewed && len(w.Clients()[0].Open()) == 0 {
		m.Preview = 0
	}
}

// window sets the columns, which end at a revision, and returns the changes in them, oldest first.
func (m *Model) window(w *world.World, s *mvcc.Store, last int64) (changes []change) {
	first := max(last-columnsMost+1, firstWrite)
	if m.Prefix != "" {
		first = max(last-changesMost+1, firstWrite)
	}
	for _, c := range readings.Versions(s, m.Prefix, first, last) {
		changes = append(changes, change{c.KV.Key, Version{Revision: c.Revision.Main, Value: c.KV.Value,
			Deleted: c.Deleted, Gone: c.Fate == wire.VersionGoing}})
	}
	if first < m.Compacted {
		changes = withRemoved(w, changes, m.Prefix, first, min(last, m.Compacted-1))
	}
	if m.Prefix == "" {
		for revision := first; revision <= last; revision++ {
			m.Columns = append(m.Columns, revision)
		}
		return changes
	}
	for _, c := range changes {
		m.Columns = append(m.Columns, c.Revision)
	}
	m.Columns = slices.Compact(m.Columns)
	m.Columns = m.Columns[max(len(m.Columns)-columnsMost, 0):]
	return slices.DeleteFunc(changes, func(c change) bool { return c.Revision < m.Columns[0] })
}

// chooseKeys returns the keys that changed in the window, the latest first, and then others as long as there is room.
func (m *Model) chooseKeys(s *mvcc.Store, changes []change) (keys []string) {
	add := func(key string) bool {
		if !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
		return len(keys) < rowsMost
	}
	for _, c := range slices.Backward(changes) {
		if !add(c.key) {
			return keys
		}
	}
	for kv := range s.All(cmp.Or(m.Prefix, mvcc.FromKey), mvcc.PrefixEnd(m.Prefix), 0) {
		if !add(kv.Key) {
			break
		}
	}
	return keys
}

func (m *Model) row(w *world.World, member *etcd.Member, key string, changes []change) Row {
	s, row := member.Store(), Row{Key: readings.Key(key)}
	if len(key) <= exactMost {
		row.Exact = key
	}
	first, last := m.Revision+1, m.Revision
	if len(m.Columns) > 0 {
		first, last = m.Columns[0], m.Columns[len(m.Columns)-1]
	}
	if kv, found, _ := s.Get(key, max(first-1, m.Compacted)); found && kv.ModRevision < first {
		row.Versions = append(row.Versions, Version{Revision: kv.ModRevision, Value: readings.Value(kv.Value)})
	}
	for _, c := range changes {
		if c.key != key {
			continue
		}
		if n := len(row.Versions); n > 0 {
			row.Versions[n-1].Until = c.Revision
		}
		c.Value = readings.Value(c.Value)
		row.Versions = append(row.Versions, c.Version)
	}
	current, exists, _ := s.Get(key, 0) // the newest revision is always readable
	if n := len(row.Versions); n > 0 && !row.Versions[n-1].Deleted && current.ModRevision != row.Versions[n-1].Revision {
		row.Versions[n-1].Until = last + 1 // some time after the window
	}
	if l, has := member.Lessor().Lookup(lease.ID(current.Lease)); exists && has {
		attached := leaseOf(w, l)
		row.Lease = &attached
	}
	return row
}

func leaseOf(w *world.World, l lease.Lease) Lease {
	v := Lease{ID: int64(l.ID), TTL: l.TTL, Left: -1}
	if !l.Forever {
		v.Left = int64(max(l.Expiry-w.Now(), 0))
	}
	return v
}
