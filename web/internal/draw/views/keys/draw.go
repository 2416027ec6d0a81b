package keys

import (
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	m.offer(c)
	if m.Revision <= 1 && len(m.Leases) == 0 {
		m.invite(c)
		return
	}
	box := c.Introduce(c.Area, tr.T("Key history"),
		tr.T("Every change creates a revision. Filled values are current; older ones stay until you compact."))
	g := m.layOut(c, box)
	bottom := g.rowsBottom() + 6 + float64(len(m.Watchers))*g.watchRow
	m.drawColumns(c, g, bottom)
	if m.marksCompaction(c) {
		m.drawCompaction(c, g, bottom)
	}
	for i, row := range g.rows {
		m.drawRow(c, g, row, g.top+(float64(i)+0.5)*g.rowHeight)
	}
	m.drawWatchers(c, g)
	c.Reach(m.drawFoot(c, g, bottom+10))
	m.describe(c, g)
}

func (m *Model) invite(c *picture.Canvas) {
	if m.Revision == 0 {
		c.Invitation(c.Area, tr.T("Every member is down"), tr.T("The keys are still on disk. Restart a member to see them."),
			action.Control{Label: tr.T("Restart %s", "n1"), Action: inspect.Play("restart n1")})
		return
	}
	var lines []string
	for _, write := range []string{"put release v1", "put size S", "put release v2", "put owner web", "del owner",
		"put release v3", "put size XL"} {
		lines = append(lines, write, "run until done")
	}
	c.Invitation(c.Area, tr.T("etcd remembers every value"),
		tr.T("A write doesn't overwrite a key. It adds a revision, and old values stay readable until you compact."),
		action.Control{Label: tr.T("Write some example keys"), Action: inspect.Elected(c.Frame, lines...)})
	c.Say(m.store().NoKeys())
	c.Hint(tr.T("Try the example, or write your own key."))
}

func (m *Model) readAt() int64 {
	if m.Last.Kind == OldRead && m.Last.Result.Err == "" {
		return m.Last.Result.Revision
	}
	return 0
}

func (m *Model) drawColumns(c *picture.Canvas, g *grid, bottom float64) {
	head := g.top - headRoom
	if m.Compacted > 0 && !g.before(m.Compacted) {
		c.BeginAt("compacted", g.left, head)
		c.Box(scene.Rect{X: g.left, Y: head, W: g.edge(m.Compacted) - g.left, H: bottom - head}, 8,
			picture.Paint{Fill: picture.Soft})
	}
	if read := m.readAt(); !g.before(read) {
		x := g.middle(read) - g.width/2
		c.BeginAt("read", x, head)
		c.Box(scene.Rect{X: x, Y: head, W: g.width, H: g.rowsBottom() - head}, 8, picture.Paint{Fill: picture.GoodSoft})
	}
	c.Begin("head")
	c.WriteIn(g.box.X, head+headRoom/2, g.left-g.box.X-4, tr.T("revision"), picture.Note)
	if g.earlier {
		c.WriteIn(g.left+g.width/2, head+headRoom/2, g.width-4, tr.T("earlier"), picture.Small.Centered())
	}
	for _, revision := range g.columns {
		x, number, style := g.middle(revision), text.Decimal(revision), picture.Tick.Centered()
		if revision == m.Revision {
			style = style.In(picture.Ink).Heavy()
		}
		c.BeginAt("revision "+number, x, head)
		c.Write(x, head+headRoom/2, number, style)
		c.Clickable("revision "+number, scene.Rect{X: x - g.width/2 + 4, Y: head + 3, W: g.width - 8, H: headRoom - 6},
			tr.T("Read the keys at revision %d", revision), inspect.Play(`get "" --prefix --limit 20 --rev `+number))
	}
}

// drawCompaction draws the compaction point, and makes it a handle that can be moved to any later column.
func (m *Model) drawCompaction(c *picture.Canvas, g *grid, bottom float64) {
	at, label := m.Compacted, tr.T("compacted at %d", m.Compacted)
	switch {
	case m.Preview > 0:
		at, label = m.Preview, tr.T("compact at %d", m.Preview)
	case m.Compacted == 0:
		label = tr.T("drag to compact")
	}
	place := func(revision int64) float64 {
		if g.before(revision) {
			return g.left
		}
		return g.edge(revision)
	}
	x, y, cancel := place(at), g.top-headRoom-picture.PillHeight/2, action.Adjust{Setting: setPreview}
	if c.Figure == nil || c.Figure.Draggable {
		label += " ›"
	}
	width := picture.PillWidth(label)
	if c.IsNarrow() && len(m.Watchers) > 0 { // Their labels have no room to avoid the line.
		bottom = g.rowsBottom() + 6
	}
	c.BeginAt("compaction point", x, y)
	c.Line(x, y, x, bottom, picture.Paint{Stroke: picture.Muted, Width: 2.5, Dashed: at == 0 || m.Preview > 0})
	pill := c.Pill(min(max(x-width/2, 4), c.Size.W-width-4), y, label, picture.Paint{Fill: picture.Muted}, picture.Panel)

	c.Handle = &picture.Handle{Box: pill, Label: tr.T("Compaction point"), Cancel: cancel,
		Stops: []picture.Stop{{X: place(m.Compacted), Label: tr.T("Don't compact"), Preview: cancel}}}
	for _, revision := range g.columns {
		if revision <= max(m.Compacted, 2) {
			continue
		}
		if revision == m.Preview {
			c.Handle.Current = len(c.Handle.Stops)
		}
		c.Handle.Stops = append(c.Handle.Stops, picture.Stop{X: g.edge(revision) + g.width/4, // so that its number counts
			Label:   tr.T("Compact at revision %d", revision),
			Preview: action.Adjust{Setting: setPreview, Number: revision}, Release: inspect.Compact(revision)})
	}
}

// removedAt reports whether a compaction at a revision removes a version: a read there no longer needs it.
func (v *Version) removedAt(revision int64) bool {
	return v.Gone || v.Until != 0 && v.Until <= revision || v.Deleted && v.Revision < revision
}

func (m *Model) drawRow(c *picture.Canvas, g *grid, row *Row, y float64) {
	id, gutter, height := "key "+row.Key, g.left-g.box.X-10, min(g.rowHeight-6, g.cell)
	c.BeginAt(id, g.box.X, y)
	if row.Lease == nil {
		c.Write(g.box.X, y, picture.Code.FitEnd(row.Key, gutter), picture.Code)
	} else {
		c.Write(g.box.X, y-8, picture.Code.FitEnd(row.Key, gutter), picture.Code)
		c.WriteIn(g.box.X, y+8, gutter, row.Lease.text(), picture.Small)
	}
	versions := g.visible(row)
	if last := row.Versions[len(row.Versions)-1]; len(versions) == 0 && last.Deleted && g.before(last.Revision) {
		c.WriteIn(g.left+8, y, g.width-10, tr.T("deleted"), picture.Small)
	}
	for _, v := range versions {
		if v.Deleted || v.removedAt(m.Preview) {
			continue
		}
		end := g.right() - 4
		if v.Until != 0 {
			end = min(g.edge(v.Until)+g.width/2, end)
		}
		c.Line(g.middle(v.Revision), y, end, y, picture.Paint{Stroke: picture.History, Width: 6})
	}
	if row.Exact != "" {
		c.Clickable(id, scene.Rect{X: g.box.X - 4, Y: y - height/2, W: gutter + 8, H: height}, row.Key, row.menu())
		if !c.IsNarrow() && c.Figure == nil {
			plus := scene.Rect{X: g.right() + 12, Y: y - height/2, W: 52, H: height}
			c.BeginAt("write "+row.Key, plus.X, y)
			c.Box(plus, 7, picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true})
			c.Write(plus.X+plus.W/2, y, "+", picture.Note.Sized(17).Centered())
			c.Clickable("write "+row.Key, plus, tr.T("Write a new value to %s", row.Key),
				action.Open{Form: action.Put, Key: row.Exact})
		}
	}
	for i := range versions {
		m.drawVersion(c, g, row, &versions[i], scene.Rect{X: g.middle(versions[i].Revision) - g.width/2 + g.width/14,
			Y: y - height/2, W: g.width * 6 / 7, H: height})
	}
}

func (m *Model) drawVersion(c *picture.Canvas, g *grid, row *Row, v *Version, box scene.Rect) {
	paint, style := picture.Paint{Fill: picture.Panel, Stroke: picture.Data}, picture.Code.Centered()
	if box.W < 70 {
		style = style.Sized(12)
	} else if box.W > 100 {
		style = style.Sized(15)
	}
	value, label := v.Value, tr.T("%s at revision %d: %s", row.Key, v.Revision, v.Value)
	if v.Deleted {
		value, label = tr.T("deleted"), tr.T("%s was deleted at revision %d", row.Key, v.Revision)
		paint.Stroke, style = picture.Edge, picture.Small.Centered()
		if style.Width(value) > box.W-4 {
			value = "del"
		}
	}
	removed, read := v.removedAt(m.Preview), m.readAt()
	switch {
	case removed:
		paint, style = picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true}, style.In(picture.Muted)
		if !v.Deleted { // a struck-out "deleted" would read as "restored"
			style = style.Struck()
		}
	case !v.Deleted && v.Revision <= read && (v.Until == 0 || read < v.Until) &&
		readings.Covers(m.Last.Key, m.Last.End, row.Exact):
		paint, style = picture.Paint{Fill: picture.Good}, style.In(picture.Panel)
	case !v.Deleted && v.Until == 0:
		paint, style = picture.Paint{Fill: picture.Data}, style.In(picture.OnData)
	}
	id := "version " + text.Decimal(v.Revision) + " " + row.Key
	c.BeginAt(id, box.X, box.Y)
	c.Box(box, 7, paint)
	y := box.Y + box.H/2
	if box.H > 50 {
		if large := style.Sized(min(box.H/3.4, 30)); !v.Deleted && large.Width(value) < box.W-10 {
			style = large
		}
		if c.WriteFirst(box.X+box.W/2, y+style.Size/2+5, box.W-8, picture.Small.In(style.Color).Centered(),
			v.states(removed, paint.Fill == picture.Good, max(m.Preview, m.Compacted))...) {
			y -= 8
		}
	}
	if style.Width(value) > box.W-4 {
		style.Mono, style.Size = false, 12 // It is narrower.
	}
	c.WriteIn(box.X+box.W/2, y, box.W-4, value, style)
	if point := max(m.Preview, m.Compacted); !removed && v.Revision < point && !g.before(point) {
		x := box.X + box.W + 6
		c.WriteFirst(x, box.Y+box.H/2-12, g.edge(point)-x-4, picture.Small,
			tr.T("kept: still the value at revision %d", point), tr.T("kept: needed at %d", point), tr.T("kept"))
	}
	if row.Exact != "" {
		c.Clickable(id, box, label,
			action.Explain{Selection: wire.Selection{Of: wire.SelectKeyVersion, Key: row.Exact, Number: v.Revision}})
	}
}

// states says what has become of a version, at several lengths.
func (v *Version) states(removed, read bool, compacted int64) []string {
	switch {
	case removed:
		return []string{tr.T("compacted"), tr.T("gone")}
	case v.Deleted:
		return []string{"(" + tr.T("tombstone") + ")"}
	case read:
		return []string{tr.T("returned"), tr.T("read")}
	case v.Until == 0:
		return []string{tr.T("current"), tr.T("now")}
	case v.Revision == compacted-1: // An older version has room for a note beside it.
		return []string{tr.T("needed at %d", compacted), tr.T("kept")}
	}
	return []string{tr.T("old, still stored"), tr.T("old")}
}

func (r *Row) menu() action.Menu {
	menu := action.Menu{Title: r.Key, Items: []action.Control{
		{Label: tr.T("Write…"), Action: action.Open{Form: action.Put, Key: r.Exact}},
		{Label: tr.T("Delete…"), Action: action.Open{Form: action.Delete, Key: r.Exact}},
		{Label: tr.T("Watch…"), Action: action.Open{Form: action.Watch, Key: r.Exact}},
		{Label: tr.T("Explain"), Action: action.Explain{Selection: wire.Selection{Of: wire.SelectKey, Key: r.Exact}}},
	}}
	if r.Lease != nil {
		menu.Items = append(menu.Items, action.Control{Label: tr.T("Explain its lease"), Action: r.Lease.explain()})
	}
	return menu
}

func (l *Lease) text() string {
	if l.Left < 0 {
		return tr.T("lease: %d s", l.TTL)
	}
	return tr.T("lease: %d s", (l.Left+999_999)/1_000_000)
}

func (l *Lease) explain() action.Action {
	return action.Explain{Selection: wire.Selection{Of: wire.SelectLease, Number: l.ID}}
}
