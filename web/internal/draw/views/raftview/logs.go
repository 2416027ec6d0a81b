package raftview

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/raftcard"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	logHeader   = 22.0
	leastColumn = 21.0
	cellGap     = 4.0
)

// grid places the cells of the logs. Below each row is a strip for the leader's markers.
type grid struct {
	box            scene.Rect
	first, columns uint64
	left           float64 // of the first column
	column, row    float64 // the distances between cells
	height         float64 // of a cell
	commitX, voteX float64 // the centers of the columns on the right; 0 if one is left out
	label          picture.Style
}

func (m *Model) newGrid(box scene.Rect, nameRoom float64, showsTerms bool) grid {
	const leastColumns, columnStep, leastWithState, roomy = 9, 4, 440, 560
	rows := float64(len(m.Rows))
	g := grid{box: box, left: box.X + 44 + nameRoom, row: min((box.H-logHeader)/rows, mostRow),
		label: picture.Small.Centered()}
	g.height = g.row - min(max(0.3*g.row, 8), 22)
	g.box.Y += (box.H - logHeader - rows*g.row) / 2
	if box.W >= roomy {
		g.label = g.label.Sized(14)
	}

	right := box.X + box.W
	if box.W >= leastWithState && showsTerms { // Without its term, a vote would seem to be for the coming election.
		vote := g.label.Width(tr.T("vote")) + 8
		g.voteX = right - vote/2
		right -= vote
	}
	if box.W >= leastWithState {
		commit := max(g.label.Width("commit"), g.label.Width(decimal(m.End))) + 8
		g.commitX = right - commit/2
		right -= commit
	}

	// Columns are added several at a time, so that the cells rarely change their size. Outside the Raft preset, logs
	// are long and only their ends matter.
	g.columns = leastColumns
	for m.Textbook && g.columns < min(m.End, mostColumns) {
		g.columns = min(g.columns+columnStep, mostColumns)
	}
	widest := m.End + columnStep
	for i := range m.Rows {
		widest = max(widest, m.Rows[i].Term)
	}
	least := max(leastColumn, g.label.Heavy().Width(strings.Repeat("0", len(decimal(widest))))+6)
	g.columns = max(min(g.columns, uint64((right-g.left+1)/least)), 2)
	g.column = (right - g.left) / float64(g.columns)
	g.height = min(g.height, 1.15*g.column)
	g.first = m.window(g.columns)
	return g
}

func (g *grid) last() uint64 { return g.first + g.columns - 1 }

func (g *grid) shows(index uint64) bool { return g.first <= index && index <= g.last() }

func (g *grid) cell(row int, index uint64) scene.Rect {
	return scene.Rect{X: g.left + (float64(index)-float64(g.first))*g.column + cellGap/2,
		Y: g.box.Y + logHeader + float64(row)*g.row + 1, W: g.column - cellGap, H: g.height}
}

func middle(r scene.Rect) scene.Point { return scene.Point{X: r.X + r.W/2, Y: r.Y + r.H/2} }

// CellAt returns an entry of a row. Its term is 0 if it is missing, compacted or outside the projected window.
func (m *Model) CellAt(row int, index uint64) Cell {
	r := &m.Rows[row]
	if index < m.First || index <= r.Snapshot || index-m.First >= uint64(len(r.Cells)) {
		return Cell{}
	}
	return r.Cells[index-m.First]
}

// drawnLogs caches the cells, which are most of the picture and change far less often than the messages do.
type drawnLogs struct {
	box    scene.Rect
	grid   grid
	shapes []scene.Shape
	kinds  [Configuration + 1]uint64 // the newest term of each kind in sight, or 0

	committed, uncommitted uint64 // the newest term of such a cell in sight, or 0
}

// note remembers a cell for the legend, whose samples have the colors of cells that are in sight.
func (d *drawnLogs) note(cell Cell, committed bool) {
	d.kinds[cell.Kind] = max(d.kinds[cell.Kind], cell.Term)
	if committed {
		d.committed = max(d.committed, cell.Term)
	} else {
		d.uncommitted = max(d.uncommitted, cell.Term)
	}
}

func (m *Model) drawLogsOnce(c *picture.Canvas, l *layout) {
	box := l.log
	if m.drawn.box != box {
		m.drawn = drawnLogs{box: box, grid: m.newGrid(box, c.NameRoom(), l.ring.H > 0 || l.fields.H > 0)}
		var scratch picture.Canvas
		m.drawLogs(&scratch, &m.drawn.grid)
		m.drawn.shapes = scratch.Shapes
	}
	c.Shapes = append(c.Shapes, m.drawn.shapes...)

	g := &m.drawn.grid
	for i := range min(len(m.Rows), len(c.Frame.Members)) {
		member := &c.Frame.Members[i]
		at, radius := scene.Point{X: box.X + 18, Y: middle(g.cell(i, g.first)).Y}, min(g.row/2-1.5, 17)
		paint, ink := memberPaint(member)
		id := "row " + member.Name
		if c.Network == nil && !c.Has("log") { // It stands in for the member that a lesson points at.
			id = member.Name
		}
		c.Begin(id)
		c.Capsule(at.X, at.Y, radius, c.NameRoom(), paint)
		c.Write(at.X+c.NameRoom()/2, at.Y, member.Name,
			picture.Strong.Sized(min(max(radius-2, 12), 14)).In(ink).Centered())
		c.Spots = append(c.Spots, picture.Spot{ID: "row " + member.Name, Box: square(at, radius+1), Round: true,
			Label: tr.T("Show the Raft state of %s", member.Name), Action: ShowMember(member.Name), Machine: member.Name})
	}
}

func (m *Model) drawLogs(c *picture.Canvas, g *grid) {
	compared := m.compared()
	m.drawHeader(c, g, compared)
	m.drawSlots(c, g)
	for i := range m.Rows {
		m.drawRow(c, g, i)
		drawMarkers(c, g, i, &m.Rows[i])
	}
	if m.showsAnalysis() {
		m.drawSafeMarks(c, g)
	}
	for _, place := range compared {
		row := inspect.MemberNumber(place.Member) - 1
		if row < 0 || row >= len(m.Rows) || !g.shows(place.Index) || m.CellAt(row, place.Index).Term != place.Term {
			continue
		}
		box, color := g.cell(row, place.Index), markColors[place.Mark]
		if place.Mark == Open {
			color = picture.Data
		}
		c.Begin("compared " + place.Member)
		c.Box(scene.Rect{X: box.X - 2, Y: box.Y - 2, W: box.W + 4, H: box.H + 4}, 7,
			picture.Paint{Stroke: color, Width: 3.5, Dashed: place.Index > m.Rows[row].Commit}) // Solid means committed.
	}
}

// compared returns the cells to highlight: those that a broken guarantee or the message's checks are about.
func (m *Model) compared() (places []raftcard.Compared) {
	switch {
	case m.showsBroken():
		for i := range m.Rows {
			term := m.CellAt(i, m.Broken.Index).Term
			places = append(places, raftcard.Compared{Member: m.Rows[i].Name, Index: m.Broken.Index, Term: term, Mark: Failed})
		}
	case m.Message != nil && !m.showsAnalysis():
		places = m.Message.Compared
	}
	return places
}

func (m *Model) drawHeader(c *picture.Canvas, g *grid, compared []raftcard.Compared) {
	y := g.box.Y + 9
	c.Begin("log")
	c.Write(g.box.X+20, y, "index", g.label)
	if g.commitX > 0 {
		c.Write(g.commitX, y, "commit", g.label)
	}
	if g.voteX > 0 {
		c.Write(g.voteX, y, tr.T("vote"), g.label)
	}
	for index := g.first; index <= g.last(); index++ {
		style, x := g.label, middle(g.cell(0, index)).X
		if slices.ContainsFunc(compared, func(place raftcard.Compared) bool { return place.Index == index }) {
			style = style.In(picture.DataInk).Heavy()
		}
		c.BeginAt("index "+decimal(index), x, y)
		c.Write(x, y, decimal(index), style)
	}
}

// drawSlots draws the places after the end of each log, which lead the eye along its row.
func (m *Model) drawSlots(c *picture.Canvas, g *grid) {
	c.Begin("slots")
	for i := range m.Rows {
		for index := m.Rows[i].Last + 1; g.shows(index); index++ {
			c.Box(g.cell(i, index), 6, picture.Paint{Fill: picture.Soft})
		}
	}
}

func (m *Model) drawRow(c *picture.Canvas, g *grid, i int) {
	row, start := &m.Rows[i], g.cell(i, g.first)
	y := middle(start).Y
	if g.commitX > 0 {
		c.Begin("state " + row.Name)
		c.Write(g.commitX, y, decimal(row.Commit), g.label.In(picture.Ink).Heavy())
	}
	if g.voteX > 0 {
		c.Write(g.voteX, y, cmp.Or(row.Vote, "–"), g.label.In(picture.Ink))
	}

	switch {
	case row.Snapshot >= g.first:
		start.W += float64(min(row.Snapshot, g.last())-g.first) * g.column
		c.Begin("snapshot " + row.Name)
		c.Tooltip(tr.T("snapshot through %d", row.Snapshot))
		c.Box(start, 6, picture.Paint{Fill: picture.Disk})
		c.WriteFirst(middle(start).X, y, start.W-4, g.label.In(picture.Panel).Heavy(),
			tr.T("snapshot through %d", row.Snapshot), tr.T("snapshot"), "S")
	case row.Last+1 < g.first:
		c.Begin("end " + row.Name)
		c.Write(start.X+2*g.column+4, y, tr.T("log ends at %d", row.Last), picture.Note)
	}

	for index := g.first; index <= g.last(); index++ {
		cell, box := m.CellAt(i, index), g.cell(i, index)
		if cell.Term == 0 {
			continue
		}
		m.drawn.note(cell, index <= row.Commit)
		c.BeginAt("entry "+row.Name+" "+decimal(index), box.X, box.Y)
		drawCell(c, box, cell, index <= row.Commit)

		term := decimal(cell.Term)
		size := math.Floor(min(0.7*box.H, 0.85*box.W, 1.1*box.W/float64(len(term)), 22))
		c.Write(middle(box).X, y, term, picture.Strong.Sized(max(size, 12)).Centered())
	}
}

// termTint is stronger than the other views' tints and repeats later, because here whole logs are compared by term.
func termTint(term uint64) picture.Color {
	const tints = 8
	return picture.Color("var(--term" + decimal((term-1)%tints+1) + ")")
}

// drawCell draws the box of an entry. An empty entry is round, and a configuration has a folded corner.
func drawCell(c *picture.Canvas, box scene.Rect, cell Cell, committed bool) {
	paint := picture.Paint{Fill: termTint(cell.Term), Stroke: picture.Edge, Width: 1.2, Dashed: true}
	if committed {
		paint = picture.Paint{Fill: paint.Fill, Stroke: picture.Leader, Width: 1.7}
	}
	corner := min(box.H/5, 6)
	if cell.Kind == Empty {
		corner = box.H
	}
	c.Box(box, corner, paint)
	if cell.Kind == Configuration {
		x, y, fold := box.X+box.W-1, box.Y+1, max(min(box.W, box.H)/3, 7)
		c.Lines(picture.Paint{Fill: picture.Leader}, []scene.Point{{X: x - fold, Y: y}, {X: x, Y: y}, {X: x, Y: y + fold}})
	}
}

// drawMarkers puts matchIndex at the end of the last entry that matches, and nextIndex below the next one to send. A
// marker outside the window is left out, because at the edge it would point at the wrong entry.
func drawMarkers(c *picture.Canvas, g *grid, i int, row *Row) {
	if row.Next == 0 {
		return
	}
	size := min((g.row-g.height)/2-1, 6)
	y := g.cell(i, g.first).Y + g.height + size + 1.5
	if g.shows(row.Match) || g.shows(row.Match+1) {
		at := scene.Point{X: g.cell(i, row.Match+1).X - cellGap/2, Y: y}
		c.BeginAt("match "+row.Name, at.X, at.Y)
		c.Tooltip("matchIndex " + decimal(row.Match))
		drawMatch(c, at, size)
	}
	if g.shows(row.Next) {
		at := scene.Point{X: middle(g.cell(i, row.Next)).X, Y: y}
		c.BeginAt("next "+row.Name, at.X, at.Y)
		c.Tooltip("nextIndex " + decimal(row.Next))
		drawNext(c, at, size)
	}
}

func drawMatch(c *picture.Canvas, at scene.Point, size float64) {
	c.Circle(at.X, at.Y, min(size, 4.8), picture.Paint{Fill: picture.Ink})
}

func drawNext(c *picture.Canvas, at scene.Point, size float64) {
	c.Lines(picture.Paint{Fill: picture.Data},
		[]scene.Point{{X: at.X, Y: at.Y - size}, {X: at.X + size + 2, Y: at.Y + size}, {X: at.X - size - 2, Y: at.Y + size}})
}
