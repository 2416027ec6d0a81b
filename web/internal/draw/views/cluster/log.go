package cluster

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	leastRow   = 27.0
	leastCell  = 92.0
	cellGap    = 6.0
	mostCells  = 5
	sideGap    = 12.0 // between the rows of a partition's sides
	logHead    = 42.0 // for the terms and the indexes
	logMargins = logHead + 50

	// A dense log is for a phone, where seeing every row matters more than room to breathe.
	denseRow     = 18.0
	denseHead    = 34.0
	denseSideGap = 6.0
	commitHeight = 22.0 // of the label below the rows

	logGutter       = 42 // the width of the members' circles, left of the cells
	appliedGap      = 14 // between the cells and the column of applied values
	maxLogRow       = 98
	maxAppliedWidth = 150

	minRoomForHeading = 180 // the height that the log needs, beyond its rows, to have a heading
	minRoomForApplied = 420 // the width that the log needs to have the column of applied values
	minTwoLineApplied = 40  // the height from which an applied value has its revision below it
)

// drawnLog is the log as it was last drawn. Most frames change only messages and timers.
type drawnLog struct {
	box    scene.Rect
	groups [][]string
	shapes []scene.Shape
	spots  []picture.Spot
	bottom float64
	shown  []uint64 // the entries that have a column
}

func (m *Model) drawLogOnce(c *picture.Canvas, box scene.Rect) {
	if m.drawn.box != box || !slices.EqualFunc(m.drawn.groups, c.Frame.Groups, slices.Equal) {
		part := &picture.Canvas{Frame: c.Frame}
		part.Size = c.Size
		bottom, shown := m.drawLog(part, box)
		m.drawn = drawnLog{box, c.Frame.Groups, part.Shapes, part.Spots, bottom, shown}
	}
	c.Shapes, c.Spots = append(c.Shapes, m.drawn.shapes...), append(c.Spots, m.drawn.spots...)
	c.Reach(m.drawn.bottom)
}

// grid is the layout of the log.
type grid struct {
	left, top     float64   // of the first cell
	width, height float64   // from one cell to the next
	head          float64   // the height above it, for the terms and the indexes
	skip, columns int       // how many of the model's cells are left out, and how many columns there is room for
	applied       float64   // the width of the column of applied values; 0: there is no room for it
	tops          []float64 // of each row
	order         []int     // the rows from top to bottom
}

// indexes returns the middle of the line of indexes.
func (g *grid) indexes() float64 { return g.top - 10 + (logHead-g.head)/4 }

func (g *grid) cell(row, column int) scene.Rect {
	gap := min(max(g.height/4-5, 3), 26)
	return scene.Rect{X: g.left + float64(column)*g.width, Y: g.tops[row] + gap/2,
		W: g.width - cellGap, H: g.height - gap}
}

// drawLog returns where it ends, and which entries it shows.
func (m *Model) drawLog(c *picture.Canvas, box scene.Rect) (float64, []uint64) {
	rows := float64(len(m.Rows))
	corner := tr.T("log")
	if box.H >= rows*leastRow+minRoomForHeading {
		corner = tr.T("entry")
		about := tr.T("The leader commits an entry once a majority confirms it.")
		if long := about + " " + tr.T("Each new leader starts a new term."); picture.Note.Width(long) <= box.W {
			about = long
		} else if picture.Note.Width(about) > box.W && !c.IsNarrow() {
			about = ""
		}
		box = c.Heading(box, tr.T("Replicated log"), about)
	}

	var names []string
	for i := range m.Rows {
		names = append(names, m.Rows[i].Name)
	}
	sides := scene.Sides(names, c.Frame.Groups)
	matchesPanels := c.Figure != nil && (!c.Has("log") || c.Fits())
	if !matchesPanels && len(sides) == len(c.Frame.Groups) { // As few rows as possible change places.
		order.Sort(sides, slices.Compare)
	}

	g := grid{left: box.X + logGutter + c.NameRoom(), head: logHead, tops: make([]float64, len(m.Rows))}
	cuts, gap := float64(len(sides)-1), sideGap
	free := box.H - logMargins - cuts*gap
	g.height = min(max(free/rows, leastRow), maxLogRow)
	g.top = box.Y + logHead + max(free-rows*g.height, 0)/2
	if free < rows*leastRow && (c.Figure == nil || c.Tight) {
		g.head, gap = denseHead, denseSideGap
		g.height = min(max((box.H-denseHead-cuts*gap-commitHeight)/rows, denseRow), leastRow)
		g.top = box.Y + denseHead
	}
	bottom := g.top
	for i, side := range sides {
		if i > 0 && i < len(c.Frame.Groups) { // Members that joined later are on no side, so they get no cut.
			c.BeginAt("log cut "+side[0], box.X, bottom)
			c.Line(box.X, bottom+gap/2, box.X+box.W, bottom+gap/2, picture.Paint{Stroke: picture.Bad, Width: 2, Dashed: true})
			c.Shapes[len(c.Shapes)-1].Layer = scene.LayerCut // above the shaded column
			bottom += gap
		}
		for _, name := range side {
			row := slices.Index(names, name)
			g.tops[row], g.order = bottom, append(g.order, row)
			bottom += g.height
		}
	}

	room := box.X + box.W - g.left + cellGap
	if room >= minRoomForApplied && c.Has("applied") {
		g.applied = min(room*0.24, maxAppliedWidth)
		room -= g.applied + appliedGap
	}
	g.columns = max(int(room/leastCell), 2)
	if !c.Fits() { // The model has no more while the run plays fast.
		g.columns = min(g.columns, mostCells)
	}
	if c.Fits() { // A lesson has few entries, which should fill the picture.
		g.columns = min(g.columns, max(len(m.Rows[0].Cells)+2, 3))
	}
	g.width = room / float64(g.columns)
	g.skip = max(len(m.Rows[0].Cells)-g.columns, 0)
	if at := int(m.Count.Entry) - int(m.First); m.Count.Entry > m.Commit && at >= 0 {
		g.skip = min(g.skip, max(at-1, 0)) // the entry that holds up all later ones stays in sight
	}
	if c.Figure != nil && m.Count.Entry <= m.Commit {
		g.skip = min(g.skip, m.lastWrite())
	}

	m.drawColumns(c, &g, corner, bottom)
	m.drawTerms(c, &g)
	if len(m.Rows[0].Cells) == 0 {
		left, right := g.cell(0, 1).X+8, g.cell(0, g.columns).X-8
		c.Begin("empty log")
		c.Paragraph((left+right)/2, (g.top+bottom)/2-20, min(right-left, 220),
			tr.T("Each write appears here, in every member's log."), picture.Note.Centered())
	}
	for i := range m.Rows {
		m.drawRow(c, &g, i, box)
	}
	bottom = m.drawCommit(c, &g, box, bottom)
	if c.Has("log") && c.Has("majorities") {
		bottom = m.drawMajorities(c, &g, bottom)
	}
	return bottom, m.shown(&g)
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
func (m *Model) id(column int, index uint64) string {
	if m.Racing {
		return "slot " + text.Decimal(int64(column))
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
	if k := m.column(g, m.Count.Entry); m.Count.Entry > m.Commit && !m.Unsafe && k >= 0 && k < g.columns {
		first, top := g.cell(0, k), g.top-g.head/2+1
		m.begin(c, "pending", first.X, g.top)
		c.Box(scene.Rect{X: first.X - 3, Y: top, W: first.W + 6, H: bottom - top + 2}, 8,
			picture.Paint{Fill: picture.DataSoft})
	}
	c.Begin("log head")
	c.WriteIn(g.left-logGutter, g.indexes(), logGutter, corner, picture.Small)
	if m.startup(g) {
		first := g.cell(0, 0)
		c.Write(first.X+first.W/2, g.indexes(), "1–"+text.Decimal(int64(m.First-1)), picture.Tick.Centered())
	}
	if g.applied > 0 {
		c.WriteIn(g.cell(0, g.columns).X+18, g.indexes(), g.applied, tr.T("last applied"), picture.Small)
	}
	for _, index := range m.shown(g) {
		cell, number := g.cell(0, m.column(g, index)), text.Decimal(int64(index))
		m.begin(c, "index "+m.id(m.column(g, index), index), cell.X, g.top)
		c.Write(cell.X+cell.W/2, g.indexes(), number, picture.Tick.Centered())
	}
}

// termAt returns the term of the entry at an index that can still be committed, or 0 if there are several.
func (m *Model) termAt(index uint64) (term uint64) {
	for i := range m.Rows {
		own := m.Rows[i].Cells[index-m.First].Term
		if own == 0 || m.Rows[i].doomedAt(index) {
			continue
		}
		if term > 0 && own != term {
			return 0
		}
		term = own
	}
	return term
}

// termsAt returns the different terms that the members have at an index, in order.
func (m *Model) termsAt(index uint64) (terms []uint64) {
	for i := range m.Rows {
		if term := m.Rows[i].Cells[index-m.First].Term; term > 0 {
			terms = append(terms, term)
		}
	}
	order.Ascending(terms)
	return slices.Compact(terms)
}

func (r *Row) doomedAt(index uint64) bool { return index <= r.Last && index+uint64(r.Doomed) > r.Last }

// drawTerms draws a band over the columns of each term, and over those where the logs disagree.
func (m *Model) drawTerms(c *picture.Canvas, g *grid) {
	c.Begin("terms")
	for rest := m.shown(g); len(rest) > 0; {
		terms, n := m.termsAt(rest[0]), 1
		for n < len(rest) && slices.Equal(m.termsAt(rest[n]), terms) {
			n++
		}
		band := scene.Rect{X: g.cell(0, m.column(g, rest[0])).X, Y: g.top - g.head + 1, W: float64(n)*g.width - cellGap,
			H: g.head/2 - 2}
		rest = rest[n:]
		if terms == nil || m.Unsafe {
			continue
		}
		fill, names := picture.SlowSoft, []string{tr.T("terms differ"), "≠"}
		switch len(terms) {
		case 1:
			fill, names = picture.Term(terms[0]), termNames(c, terms[0])
		case 2:
			names = slices.Insert(names, 0, tr.T("term %d or %d", terms[0], terms[1]))
		}
		c.Box(band, 6, picture.Paint{Fill: fill})
		c.WriteFirst(band.X+band.W/2, band.Y+band.H/2, band.W-4, picture.Strong.Sized(12).Centered(), names...)
	}
}

func (m *Model) drawRow(c *picture.Canvas, g *grid, i int, box scene.Rect) {
	row, first := &m.Rows[i], g.cell(i, 0)
	middle := first.Y + first.H/2
	c.BeginAt("row "+row.Name, box.X, first.Y)
	radius := min(17, g.height/2-1.5)
	stretch := 3 * max(leastRow/2-1.5-radius, 0) // A circle of this size would be too narrow for the name.
	c.WideMember(box.X+17-stretch/2, middle, radius, c.NameRoom()+stretch, row.Name, row.Role)
	switch shown := m.shown(g); {
	case i < len(c.Frame.Members) && c.Frame.Members[i].Stranger:
		c.WriteIn(first.X, middle, box.X+box.W-first.X, tr.T("separate cluster"), picture.Small)
	case m.startup(g) && row.Last == 0:
		c.WriteIn(first.X+first.W/2, middle, first.W, tr.T("empty log"), picture.Small.Centered())
	case !m.startup(g) && len(shown) > 0 && row.Last > 0 && row.Cells[shown[0]-m.First].State == Absent:
		empty := slices.IndexFunc(shown, func(index uint64) bool { return row.Cells[index-m.First].State != Absent })
		if empty < 0 { // No later entry is in flight.
			empty = g.columns
		}
		row.DrawBehind(c, first.X, middle, g.width*float64(empty)-2*cellGap)
	case m.startup(g):
		c.Box(first, 7, picture.Paint{Fill: picture.Soft, Stroke: picture.Rule, Width: 1})
		c.WriteIn(first.X+first.W/2, middle, first.W-6, tr.T("startup"), picture.Small.Centered())
	}
	if g.applied > 0 {
		card := g.cell(i, g.columns)
		card.X, card.W = card.X+appliedGap-cellGap, g.applied
		row.drawApplied(c, card)
	}
	for _, index := range m.shown(g) {
		if cell := row.Cells[index-m.First]; cell.State != Absent {
			column := m.column(g, index)
			if spot := m.DrawCell(c, g.cell(i, column), i, index, column); spot.Action != nil {
				c.Spots = append(c.Spots, spot)
			}
		}
	}
}

// DrawBehind says where a log ends that has no entry in sight.
func (r *Row) DrawBehind(c *picture.Canvas, x, y, width float64) {
	ends, style := "← "+tr.T("Its log ends at entry %d.", r.Last), picture.Note.Haloed()
	if r.Doomed == 0 || r.doom.IsZero() {
		c.WriteFirst(x, y, width, style, ends, "← "+tr.T("ends at entry %d", r.Last),
			"← "+text.Decimal(int64(r.Last)))
		return
	}
	doomed := "← " + r.doom.String()
	c.WriteFirst(x, y, width, style.In(picture.Bad), doomed, style.Fit("← "+tr.T("%d unconfirmed", r.Doomed), width))
}

func (r *Row) drawApplied(c *picture.Canvas, card scene.Rect) {
	c.Box(card, 7, picture.Paint{Fill: picture.Panel, Stroke: picture.Rule})
	x, middle, width := card.X+10, card.Y+card.H/2, card.W-16
	switch {
	case r.Revision == 0:
		c.WriteIn(x, middle, width, readings.Absence(c.Frame, r.Name), picture.Small.In(picture.Bad))
	case r.Applied.Head == "":
		c.WriteIn(x, middle, width, tr.T("no keys yet"), picture.Small)
	case card.H < minTwoLineApplied:
		c.WriteIn(x, middle, width, r.Applied.Head+r.Applied.Tail, picture.Code.Sized(12))
	default:
		c.WriteIn(x, middle-9, width, r.Applied.Head+r.Applied.Tail, picture.Code)
		c.WriteIn(x, middle+10, width, tr.T("revision %d", r.Revision), picture.Small)
	}
}
