package cluster

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/inspect"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	leastRow  = 27.0
	leastCell = 92.0
	cellGap   = 6.0
)

// drawnLog is the log as it was last drawn. Most frames change only messages and timers.
type drawnLog struct {
	box    scene.Rect
	shapes []scene.Shape
	spots  []picture.Spot
	bottom float64
	shown  []uint64 // the entries that have a column
}

func (m *Model) drawLogOnce(c *picture.Canvas, box scene.Rect) {
	if m.drawn.box != box {
		part := &picture.Canvas{Frame: c.Frame}
		part.Size = c.Size
		bottom, shown := m.drawLog(part, box)
		m.drawn = drawnLog{box, part.Shapes, part.Spots, bottom, shown}
	}
	c.Shapes, c.Spots = append(c.Shapes, m.drawn.shapes...), append(c.Spots, m.drawn.spots...)
	c.Reach(m.drawn.bottom)
}

// grid is the layout of the log.
type grid struct {
	left, top     float64 // of the first cell
	width, height float64 // from one cell to the next
	skip, columns int     // how many of the model's cells are left out, and how many columns there is room for
	applied       float64 // the width of the column of applied values; 0: there is no room for it
}

func (g *grid) cell(row, column int) scene.Rect {
	gap := min(max(g.height/4-5, 3), 26)
	return scene.Rect{X: g.left + float64(column)*g.width, Y: g.top + float64(row)*g.height + gap/2,
		W: g.width - cellGap, H: g.height - gap}
}

// drawLog returns where it ends, and which entries it shows.
func (m *Model) drawLog(c *picture.Canvas, box scene.Rect) (float64, []uint64) {
	rows := float64(len(m.Rows))
	corner := tr.T("log")
	if box.H >= rows*leastRow+150 {
		corner = tr.T("entry")
		box = c.Heading(box, tr.T("Replicated log"), tr.T("The leader commits an entry once a majority confirms it."))
	}
	g := grid{left: box.X + 38, height: min(max((box.H-76)/rows, leastRow), 100)}
	g.top = box.Y + 22 + max(box.H-76-rows*g.height, 0)/2
	room := box.X + box.W - g.left + cellGap
	if room >= 420 && (c.Figure == nil || c.Has("applied")) {
		g.applied = min(room*0.24, 150)
		room -= g.applied + 14
	}
	g.columns = max(int(room/leastCell), 2)
	g.width = room / float64(g.columns)
	g.skip = max(len(m.Rows[0].Cells)-g.columns, 0)
	if at := int(m.Count.Entry) - int(m.First); m.Count.Entry > m.Commit && at >= 0 {
		g.skip = min(g.skip, max(at-1, 0)) // the entry that holds up all later ones stays in sight
	}
	bottom := g.top + rows*g.height

	m.drawColumns(c, &g, corner, bottom)
	if len(m.Rows[0].Cells) == 0 {
		left, right := g.cell(0, 1).X+8, g.cell(0, g.columns).X-8
		c.Begin("empty log")
		c.Paragraph((left+right)/2, (g.top+bottom)/2-20, min(right-left, 220),
			tr.T("Each write appears here, in every member's log."), picture.Note.Centered())
	}
	for i := range m.Rows {
		m.drawRow(c, &g, i, box)
	}
	return m.drawCommit(c, &g, box, bottom), m.shown(&g)
}

// startup reports whether the first column stands for the entries that the members wrote when the cluster began.
func (m *Model) startup(g *grid) bool { return m.First > 1 && len(m.Rows[0].Cells) < g.columns }

// column returns the column of an index. It may be outside the grid.
func (m *Model) column(g *grid, index uint64) int {
	if m.startup(g) {
		return int(index) - int(m.First) + 1
	}
	return int(index) - int(m.First) - g.skip
}

// id identifies an entry's shapes from one frame to the next.
func (m *Model) id(g *grid, index uint64) string {
	if m.Racing {
		return "slot " + text.Decimal(int64(m.column(g, index)))
	}
	return text.Decimal(int64(index))
}

// begin starts a shape that glides, unless entries race by. No transition would finish then, so the commit line and the
// colors would never match the entries.
func (m *Model) begin(c *picture.Canvas, id string, x, y float64) {
	if m.Racing {
		c.Begin("racing " + id)
	} else {
		c.BeginAt(id, x, y)
	}
}

// shown returns the indexes that have a column of their own.
func (m *Model) shown(g *grid) (indexes []uint64) {
	for i := g.skip; i < min(len(m.Rows[0].Cells), g.skip+g.columns); i++ {
		indexes = append(indexes, m.First+uint64(i))
	}
	return indexes
}

func (m *Model) drawColumns(c *picture.Canvas, g *grid, corner string, bottom float64) {
	if k := m.column(g, m.Count.Entry); m.Count.Entry > m.Commit && k >= 0 && k < g.columns {
		first := g.cell(0, k)
		m.begin(c, "pending", first.X, g.top)
		c.Box(scene.Rect{X: first.X - 3, Y: g.top - 22, W: first.W + 6, H: bottom - g.top + 24}, 8,
			picture.Paint{Fill: picture.DataSoft})
	}
	c.Begin("log head")
	c.WriteIn(g.left-38, g.top-10, 38, corner, picture.Small)
	if m.startup(g) {
		first := g.cell(0, 0)
		c.Write(first.X+first.W/2, g.top-10, "1–"+text.Decimal(int64(m.First-1)), picture.Tick.Centered())
	}
	if g.applied > 0 {
		c.WriteIn(g.cell(0, g.columns).X+18, g.top-10, g.applied, tr.T("last applied"), picture.Small)
	}
	for _, index := range m.shown(g) {
		cell, number := g.cell(0, m.column(g, index)), text.Decimal(int64(index))
		m.begin(c, "index "+m.id(g, index), cell.X, g.top)
		c.Write(cell.X+cell.W/2, g.top-10, number, picture.Tick.Centered())
	}
}

func (m *Model) drawRow(c *picture.Canvas, g *grid, i int, box scene.Rect) {
	row, first := &m.Rows[i], g.cell(i, 0)
	middle := first.Y + first.H/2
	c.Begin("row " + row.Name)
	if c.Frame.Lesson.Point == "row "+row.Name { // so that the highlight goes around the entries too
		c.Box(scene.Rect{X: box.X, Y: first.Y + 3, W: box.W, H: first.H - 6}, 0, picture.Paint{})
	}
	fill, ink := picture.Term(row.Term)
	badge := picture.Paint{Fill: picture.Panel, Stroke: fill, Width: 2.5}
	switch row.Role {
	case wire.RoleLeader:
		badge = picture.Paint{Fill: fill, Stroke: picture.Ink, Width: 1.2}
	case wire.RoleDown:
		badge, ink = picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Dashed: true}, picture.Muted
	default:
		ink = picture.Ink
	}
	c.Circle(box.X+15, middle, min(15, g.height/2-1.5), badge)
	c.Write(box.X+15, middle, row.Name, picture.Strong.Sized(12).In(ink).Centered())
	if m.startup(g) {
		c.Box(first, 7, picture.Paint{Fill: picture.Soft, Stroke: picture.Rule, Width: 1})
		c.WriteIn(first.X+first.W/2, middle, first.W-6, tr.T("startup"), picture.Small.Centered())
	}
	if g.applied > 0 {
		card := g.cell(i, g.columns)
		card.X, card.W = card.X+14-cellGap, g.applied
		row.drawApplied(c, card)
	}
	for _, index := range m.shown(g) {
		if cell := row.Cells[index-m.First]; cell.State != Absent {
			m.drawCell(c, g, i, index)
		}
	}
}

func (r *Row) drawApplied(c *picture.Canvas, card scene.Rect) {
	c.Box(card, 7, picture.Paint{Fill: picture.Panel, Stroke: picture.Rule})
	x, middle, width := card.X+10, card.Y+card.H/2, card.W-16
	switch {
	case r.Revision == 0:
		c.WriteIn(x, middle, width, tr.T("down"), picture.Small.In(picture.Bad))
	case r.Applied.Head == "":
		c.WriteIn(x, middle, width, tr.T("no keys yet"), picture.Small)
	case card.H < 40:
		c.WriteIn(x, middle, width, r.Applied.Head+r.Applied.Tail, picture.Code.Sized(12))
	default:
		c.WriteIn(x, middle-9, width, r.Applied.Head+r.Applied.Tail, picture.Code)
		c.WriteIn(x, middle+10, width, tr.T("revision %d", r.Revision), picture.Small)
	}
}

func (m *Model) drawCell(c *picture.Canvas, g *grid, row int, index uint64) {
	box := g.cell(row, m.column(g, index))
	name, cell := m.Rows[row].Name, m.Rows[row].Cells[index-m.First]
	fill, ink := picture.Term(cell.Term)
	var label readings.Label
	if cell.Term > 0 {
		label = m.Labels[cell.Label]
	}
	paint, state := picture.Paint{Fill: picture.Panel, Stroke: fill, Width: 2.5}, ""
	switch cell.State {
	case Committed:
		paint = picture.Paint{Fill: fill}
	case OnDisk:
		ink, state = picture.Ink, tr.T("on disk")
	case Writing:
		paint.Width, paint.Dashed, ink, state = 1.5, true, picture.Ink, tr.T("writing")
	case InFlight:
		paint, ink, state = picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true}, picture.Muted, tr.T("in flight")
	case InSnapshot:
		paint, ink, state = picture.Paint{Fill: picture.Soft, Stroke: picture.Edge, Width: 1}, picture.Muted,
			tr.T("in snapshot")
	}
	id := name + " entry " + m.id(g, index)
	m.begin(c, id, box.X, box.Y)
	c.Box(box, 7, paint)
	code, whole := picture.Code.Sized(12).In(ink).Centered(), label.Head+label.Tail
	x, middle, width := box.X+box.W/2, box.Y+box.H/2, box.W-6
	switch {
	case whole == "":
		c.WriteIn(x, middle, width, state, picture.Small.Centered())
	case state != "" && box.H >= 38:
		c.WriteIn(x, middle-8, width, whole, code)
		c.WriteIn(x, middle+9, width, state, picture.Small.Centered())
	case code.Width(whole) > width && label.Tail != "" && box.H >= 38:
		c.WriteIn(x, middle-8, width, strings.TrimSpace(label.Head), code)
		c.WriteIn(x, middle+8, width, label.Tail, code)
	default:
		c.WriteIn(x, middle, width, whole, code)
	}
	if cell.Term > 0 && !m.Racing {
		if state == "" {
			state = tr.T("committed")
		}
		c.Clickable(id, box, tr.T("%s, entry %d, term %d: %s, %s", name, index, cell.Term, whole, state),
			action.Explain{Selection: wire.Selection{Of: wire.SelectEntry, Host: sim.Member(row + 1), Number: int64(index)}})
	}
}

// drawCommit draws the commit line and what has been counted toward moving it. It returns where that ends.
func (m *Model) drawCommit(c *picture.Canvas, g *grid, box scene.Rect, bottom float64) float64 {
	switch {
	case m.Commit == 0 || len(m.Rows[0].Cells) == 0:
	case m.column(g, m.Commit) < -1: // The line is out of sight.
		c.Begin("commit pointer")
		c.WriteIn(box.X, bottom+13, box.W, "← "+tr.T("committed through %d", m.Commit), picture.Strong.Sized(12.5))
	default:
		x := g.cell(0, min(m.column(g, m.Commit)+1, g.columns)).X - cellGap/2
		m.begin(c, "commit line", x, g.top)
		from, ink := g.top-2, picture.Paint{Stroke: picture.Ink, Width: 2}
		for row := range m.Rows {
			if gap := g.cell(row, 0); m.diverges(row) { // What this row has before the line is not what was committed.
				if gap.Y-from > gap.H { // There is a row above to draw it beside.
					c.Line(x, from, x, gap.Y-2, ink)
				}
				from = gap.Y + gap.H + 2
			}
		}
		c.Line(x, from, x, bottom+20, ink)
		label, style := tr.T("committed through %d", m.Commit), picture.Strong.Sized(12.5)
		if x-style.Width(label)-8 >= box.X {
			c.Write(x-8, bottom+13, label, style.Right())
		} else {
			c.WriteIn(x+8, bottom+13, box.X+box.W-x-8, label, style)
		}
	}
	if m.Count.Counter == "" || c.Figure != nil && !c.Has("acks") {
		return bottom + 24
	}
	c.Begin("count")
	x := box.X + c.Count(box.X, bottom+38, m.Count.Have, inspect.Quorum(m.Voters), m.Voters) + 6
	return c.Paragraph(x, bottom+29, box.X+box.W-x, m.countText(), picture.Note)
}

// diverges reports whether a row has an entry in a place where another entry has been committed.
func (m *Model) diverges(row int) bool {
	for i, own := range m.Rows[row].Cells {
		if (own.State == Writing || own.State == OnDisk) && slices.ContainsFunc(m.Rows, func(other Row) bool {
			return other.Cells[i].State == Committed && other.Cells[i].Term != own.Term
		}) {
			return true
		}
	}
	return false
}

func (m *Model) countText() string {
	t, need := &m.Count, inspect.Quorum(m.Voters)
	switch {
	case t.Counter == "":
		return ""
	case t.Votes:
		return tr.T("%s has %d of the %d votes it needs.", t.Counter, t.Have, need)
	case t.Entry > m.Commit && need == 1:
		return tr.T("Entry %d is not on disk yet.", t.Entry)
	case t.Entry > m.Commit && m.disksWith(t.Entry) >= need && t.Have < need:
		return tr.T("Entry %d is on %d disks, but %s knows of only %d.", t.Entry, m.disksWith(t.Entry), t.Counter,
			t.Have)
	case t.Entry > m.Commit:
		return tr.T("Entry %d must reach %d disks. So far, %d confirmed it.", t.Entry, need, t.Have)
	}
	return tr.T("Entry %d is safe on %d of %d disks.", t.Entry, t.Have, m.Voters)
}

// disksWith counts the running voters whose rows show the leader's entry at an index as on disk.
func (m *Model) disksWith(index uint64) (n int) {
	leader := slices.IndexFunc(m.Rows, func(r Row) bool { return r.Name == m.Count.Counter })
	at := int(index) - int(m.First)
	if leader < 0 || at < 0 || at >= len(m.Rows[leader].Cells) {
		return 0
	}
	for _, row := range m.Rows {
		cell := row.Cells[at]
		if cell.State == OnDisk && cell.Term == m.Rows[leader].Cells[at].Term && slices.Contains(m.Running, row.Name) {
			n++
		}
	}
	return n
}
