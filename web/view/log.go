package view

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// logColumns is how many entries are shown one by one, logFast how many while they fly past: as many as are in sight.
const (
	logColumns = 9
	logFast    = 5
)

// Log aligns the logs of all members by index. It ends with the newest entry, or shows the one that is selected. What
// lies before is one column, and so are the entries of the start as long as they are the same everywhere.
func Log(run *run.Run, lens Lens) *wire.Log {
	w, t := run.World(), &wire.Log{}
	newest := uint64(0)
	for _, m := range w.Members() {
		newest = max(newest, uint64(readings.LastIndex(m)))
	}
	begun, same := startUp(w)
	t.Last = newest
	chosen := uint64(lens.Select.Number)
	if lens.Select.Of != wire.SelectEntry {
		chosen = newest
	} else if chosen+logColumns/2 < newest {
		t.Last = min(max(chosen+logColumns/2, logColumns), newest)
	}
	columns := uint64(logColumns)
	if chosen == newest && lens.Pace.Rate >= Readable {
		columns = logFast
	}
	t.First = max(t.Last, columns) - columns + 1
	if same := min(begun, same); chosen > same || lens.Select.Of != wire.SelectEntry {
		t.First = max(t.First, same+1)
	}
	if t.First > 1 {
		t.Before = fold(1, t.First-1, begun, same)
		t.Before.Select = wire.Selection{Of: wire.SelectEntry, Host: sim.Member(1), Number: int64(t.First - 1)}
	}
	if t.Last < newest {
		t.After = fold(t.Last+1, newest, begun, same)
	}
	var words [logColumns]columnWords
	for i, m := range machines(w) {
		t.Rows = append(t.Rows, logRow(w, sim.Member(i+1), m, t, words[:]))
	}
	return t
}

func fold(from, to, begun, same uint64) wire.Fold {
	f := wire.Fold{From: from, To: to, Same: to <= same}
	if to <= begun {
		f.Text = tr.T("startup")
	}
	return f
}

// startUp returns up to where the log holds only what members wrote when the cluster began, and up to where all members
// know the same to be committed.
func startUp(w *world.World) (begun, same uint64) {
	first := true
	var longest *etcd.Member
	for _, m := range w.Members() {
		if !m.Up() && readings.LastIndex(m) == 0 {
			continue // a machine that stands by
		}
		agrees := uint64(readings.LastIndex(m))
		if m.Up() {
			agrees = uint64(m.Node().Commit())
		}
		if first || agrees < same {
			same, first = agrees, false
		}
		if longest == nil || readings.LastIndex(m) > readings.LastIndex(longest) {
			longest = m
		}
	}
	for longest != nil {
		e, ok := readings.EntryAt(longest, raft.Index(begun+1))
		if !ok || !ofStart(&e) {
			break
		}
		begun++
	}
	return begun, same
}

// ofStart reports whether an entry is none that anybody asked for.
func ofStart(e *raft.Entry) bool {
	if e.Type != raft.EntryNormal || len(e.Data) == 0 {
		return true
	}
	id, _, err := api.Decode(e.Data)
	return err == nil && etcd.OwnID(id)
}

func logRow(w *world.World, h sim.Host, m *etcd.Member, t *wire.Log, words []columnWords) wire.LogRow {
	row := wire.LogRow{Name: h.String(), Role: shownRole(m), Stale: believes(w, m)}
	if m.Up() {
		row.Commit = uint64(m.Node().Commit())
	}
	from, to := onItsWay(w, h)
	for i := t.First; i <= t.Last; i++ {
		c := cell(w, h, raft.Index(i), &words[i-t.First])
		if c.Kind == wire.NoEntry && m.Up() && from <= i && i <= to {
			c.Text = tr.T("in flight")
		}
		row.Cells = append(row.Cells, c)
	}
	return row
}

// onItsWay returns which entries messages carry to a member; 1, 0 if none does.
func onItsWay(w *world.World, h sim.Host) (from, to uint64) {
	from = 1
	for _, fl := range w.InFlight() {
		m := fl.Packet.Raft()
		if fl.Packet.To != h || m == nil || m.Type != raft.MsgApp || len(m.Entries) == 0 {
			continue
		}
		if first := uint64(m.Entries[0].Index); to == 0 || first < from {
			from = first
		}
		to = max(to, uint64(m.Entries[len(m.Entries)-1].Index))
	}
	return from, to
}

func cell(w *world.World, h sim.Host, i raft.Index, words *columnWords) wire.Cell {
	m := w.Members()[h.Number()-1]
	e, ok := readings.EntryAt(m, i)
	c := wire.Cell{Index: uint64(i)}
	if !ok {
		if i > 0 && i <= readings.LastIndex(m) {
			c.Kind, c.Text, c.State = wire.SnapshotEntry, tr.T("in a snapshot"), wire.Applied
			c.Title = tr.T("%v no longer has entry %d in its log. A snapshot covers it.", h, i)
		}
		return c
	}
	c.Term, c.Kind, c.State = uint64(e.Term), wire.NormalEntry, entryState(w, m, &e)
	words.describe(&e)
	c.Text = words.short
	switch {
	case e.Type != raft.EntryNormal:
		c.Kind = wire.ConfEntry
	case len(e.Data) == 0:
		c.Kind = wire.EmptyEntry
	}
	state := tr.Lookup(stateText[c.State])
	if !m.Up() && c.State == wire.Committed {
		state = tr.T("committed and on disk")
	}
	c.Title = tr.T("%v, entry %d, term %d: %s (%s)", h, i, e.Term, words.whole, state)
	return c
}

var stateText = [...]string{
	wire.Applied:   tr.Mark("committed and applied"),
	wire.Committed: tr.Mark("committed, not applied yet"),
	wire.Synced:    tr.Mark("on disk, not known to be committed"),
	wire.Written:   tr.Mark("not on disk yet"),
}

// entryState returns how far an entry has come at a member. One that is down has its disk, and what is committed stays
// so.
func entryState(w *world.World, m *etcd.Member, e *raft.Entry) wire.EntryState {
	synced, written := m.Directory().WAL().Synced()
	switch {
	case m.Up() && e.Index <= m.Applied():
		return wire.Applied
	case m.Up() && e.Index <= m.Node().Commit(), !m.Up() && readings.IsCommitted(w, m, e):
		return wire.Committed
	case e.Index <= synced && (written == 0 || e.Index < written):
		return wire.Synced
	}
	return wire.Written
}
