package tables

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Log shows every member's log, aligned by index. The entries before and after those that are shown are folded.
func Log(l *wire.Log, f *wire.Frame) []h.Node {
	if l.Last == 0 || len(l.Rows) == 0 {
		return widget.Empty(tr.T("The log is empty. The first leader appends an entry when its term starts."))
	}
	heads := h.El("tr", h.El("th", h.Attr("scope", "col"), h.El("span", h.Class("sr"), tr.T("Member"))),
		foldHead(&l.Before))
	for i := l.First; i <= l.Last; i++ {
		heads.Add(h.El("th", indexKey(i), h.Attr("scope", "col"), entries(i, i)))
	}
	heads.With(foldHead(&l.After))
	var rows []h.Node
	hasStop := false // The one tab stop is the newest entry of the first log that has any.
	for i := range l.Rows {
		r := &l.Rows[i]
		row := h.El("tr", h.Key(r.Name), h.If(r.Role == wire.RoleDown, h.Class("down")), memberHead(r, f),
			h.If(i == 0, foldCell(&l.Before, len(l.Rows))))
		stop := -1
		for k, c := range r.Cells {
			if !hasStop && c.Kind != wire.NoEntry && c.Kind != wire.SnapshotEntry {
				stop = k
			}
		}
		hasStop = hasStop || stop >= 0
		for k := range r.Cells {
			row.Add(td(indexKey(r.Cells[k].Index), logCell(f, r.Name, &r.Cells[k], k == stop)))
		}
		row.With(h.If(i == 0, foldCell(&l.After, len(l.Rows))))
		rows = append(rows, row)
	}
	item := func(class string, state wire.EntryState) h.Node {
		return h.El("span", h.El("i", h.Class(class)), tr.Lookup(entryStates[state]))
	}
	return h.List(newestRight(h.El("table", h.Class("log"), h.Label(tr.T("Each member's log")), h.El("thead", heads),
		h.El("tbody", rows))), h.El("div", h.Key("legend"), h.Class("legend"), item("", wire.Committed),
		item("synced", wire.Synced), item("written", wire.Written), h.El("span", "★ ", tr.T("leader"))))
}

// newestRight scrolls a wide table so that it starts at its right end.
func newestRight(table h.Node) h.Node {
	return h.El("div", h.Key("grid"), h.Class("newest-right"), h.El("div", table))
}

func indexKey(index uint64) any { return h.Key(strconv.FormatUint(index, 10)) }

func entries(from, to uint64) string {
	if from == to {
		return tr.T("entry %d", to)
	}
	return tr.T("entries %d–%d", from, to)
}

func foldHead(f *wire.Fold) any {
	return h.If(f.From != 0, h.El("th", h.Class("folded"), h.Attr("scope", "col"), entries(f.From, f.To)))
}

func foldCell(f *wire.Fold, rows int) any {
	return h.If(f.From != 0, td(h.Attr("rowspan", strconv.Itoa(rows)), h.Button(action.Explain{Selection: f.Select},
		h.Class("fold"), h.El("span", f.Text), h.If(f.Same && rows > 1, h.El("span", tr.T("identical on all members"))),
		h.El("span", h.Class("show"), tr.T("Show")), h.El("span", h.Class("sr"), entries(f.From, f.To)))))
}

func memberHead(r *wire.LogRow, f *wire.Frame) h.Node {
	var sign, meaning string
	switch {
	case r.Role == wire.RoleDown:
		sign, meaning = "×", readings.Absence(f, r.Name)
	case r.Role == wire.RolePaused:
		sign, meaning = "‖", tr.T("paused")
	case r.Stale:
		sign, meaning = "★?", tr.T("stale leader")
	case r.Role == wire.RoleLeader:
		sign, meaning = "★", tr.T("leader")
	}
	return h.El("th", h.Attr("scope", "row"), h.If(meaning != "", h.Title(meaning)), h.El("b", r.Name), " "+sign)
}

var entryStates = [...]string{wire.Written: tr.Mark("not yet on disk"), wire.Synced: tr.Mark("on disk"),
	wire.Committed: tr.Mark("committed"), wire.Applied: tr.Mark("applied")}

func logCell(f *wire.Frame, member string, c *wire.Cell, stop bool) any {
	switch c.Kind {
	case wire.NoEntry:
		return h.If(c.Text != "", h.El("span", h.Class("cell none"), c.Text))
	case wire.SnapshotEntry:
		return h.El("span", h.Class("cell snap"), h.Title(c.Title), c.Text)
	}
	host, _ := sim.ParseHost(member)
	entry := wire.Selection{Of: wire.SelectEntry, Host: host, Number: int64(c.Index)}
	class := "cell t" + strconv.Itoa(scene.TermSlot(c.Term)) + " " + c.State.String()
	if entry == selected(f) {
		class += " on"
	}
	if told := &f.Caption; told.From <= c.Index && c.Index <= told.To && slices.Contains(told.About, member) {
		class += " said"
	}
	return h.Button(action.Explain{Selection: entry}, h.Class(class), h.Title(c.Title), h.TabStop(stop),
		tr.T("term %d", c.Term)+" · "+tr.Lookup(entryStates[c.State]), h.El("small", c.Text))
}
