package keys

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	handleRoom = 30.0 // above the revision numbers
	headRoom   = 32.0 // of the revision numbers
	footRoom   = 38.0 // of each line below the grid
	leastRow   = 32.0
	titleRoom  = 32.0 // in a lesson

	maxColumnWidth         = 170
	maxFigureColumnWidth   = 130
	maxRowHeight           = 112
	maxRoomyRows           = 3 // A figure with no more rows makes them taller.
	maxKeysWithoutPrefixes = 6 // With more keys, room is kept for the line of prefixes below the grid.
)

// grid is the part of the window that fits the picture, and where it is.
type grid struct {
	box       scene.Rect
	columns   []int64
	earlier   bool // the first cell holds values that were written before the first column
	rows      []*Row
	left      float64 // of the first cell
	width     float64 // of a column
	top       float64 // of the first row
	rowHeight float64
	cell      float64 // the greatest height of a value
	watchRow  float64 // the height of a watcher's row
}

func (m *Model) layOut(c *picture.Canvas, box scene.Rect) *grid {
	g := &grid{box: box}
	gutter := 66.0
	if len(m.Watchers)+len(m.Leases) > 0 || !c.IsNarrow() {
		gutter = 92
	}
	for i := 0; i < len(m.Watchers) && !c.IsNarrow(); i++ {
		gutter = max(gutter, picture.Small.Width(m.Watchers[i].Subject)+12)
	}
	for i := range m.Rows {
		gutter = max(gutter, picture.Code.Width(m.Rows[i].Key)+16)
		if l := m.Rows[i].Lease; l != nil {
			gutter = max(gutter, picture.Small.Width(tr.T("lease: %d s", l.TTL))+20)
		}
	}

	after := 120.0 // for the write buttons and the watchers' states
	least := max(76, picture.Tick.Width(text.Decimal(m.Revision))+16)
	if c.IsNarrow() {
		after, least = 0, least-22
	}
	if c.Figure != nil {
		after, least = after*float64(min(len(m.Watchers), 1)), least-10
	}
	share := 0.27
	if c.Fits() {
		after, share = after/2, 0.38
	}
	g.left = box.X + min(gutter, share*box.W)
	room := box.X + box.W - after - g.left
	fit := max(int(room/least), 2)

	g.columns = m.Columns
	g.earlier = len(g.columns) > fit || len(g.columns) == 0 || g.columns[0] > firstWrite
	if g.earlier {
		first := max(len(g.columns)-fit+1, 0)
		if i := slices.Index(g.columns, m.Last.Result.Revision); m.follows() && i >= 0 && (i < first || !c.Fits()) {
			first = min(first, max(i+2-fit, 0)) // what the request was about stays in sight
		}
		g.columns = g.columns[first:min(first+fit-1, len(g.columns))]
	}

	feet := 1.0 + float64(min(len(m.Leases), 1))
	if g.earlier {
		feet++
	}
	if m.Keys > maxKeysWithoutPrefixes || m.Prefix != "" {
		feet++
	}
	if c.Tight { // It has no line for the database file.
		feet--
	}
	g.watchRow = 46
	around := handleRoom + headRoom + feet*footRoom + float64(len(m.Watchers))*g.watchRow + 12
	height := box.H - around
	if c.Figure != nil {
		height = figureRows * leastRow
	}
	leastRows := 3
	if c.Tight {
		leastRows = 2
	}
	for i := range min(len(m.Rows), max(int(height/leastRow), leastRows)) {
		if len(m.Rows[i].Versions) > 0 {
			g.rows = append(g.rows, &m.Rows[i])
		}
	}
	g.dropEmptyColumns(m)

	g.width = min(room/float64(g.cells()), maxColumnWidth)
	order.Stable(g.rows, func(a, b *Row) int { return strings.Compare(a.Key, b.Key) })
	g.rowHeight = min(max(height/float64(max(len(g.rows), 1)), leastRow), maxRowHeight, 1.1*g.width)
	g.top = box.Y + handleRoom + headRoom
	g.cell = 46
	if c.Fits() {
		g.rowHeight = c.Stretch(figureRowHeight, max(1.2*g.width, 90), len(g.rows), around-feet*footRoom+titleRoom)
		g.cell = max(0.72*g.rowHeight, g.cell)
	} else if c.Figure != nil {
		g.width, g.rowHeight = min(g.width, maxFigureColumnWidth), figureRowHeight
		if len(g.rows) <= maxRoomyRows { // There is room to say what has become of each value.
			g.rowHeight, g.cell = 62, 52
		}
	}
	if !m.marksCompaction(c) {
		g.top -= handleRoom + 6
	}
	return g
}

// follows reports whether the window should show the revision of the user's last request.
func (m *Model) follows() bool {
	return !m.Scrolled && m.Preview == 0 && (m.Last.Kind == Compaction || m.Last.Kind == OldRead)
}

// dropEmptyColumns starts the columns after the last change to a key that there is no row for.
func (g *grid) dropEmptyColumns(m *Model) {
	for i := range m.Rows {
		row := &m.Rows[i]
		if n := len(row.Versions); n > 0 && !slices.Contains(g.rows, row) {
			if k := slices.Index(g.columns, row.Versions[n-1].Revision); k >= 0 && k+1 < len(g.columns) {
				g.columns, g.earlier = g.columns[k+1:], true
			}
		}
	}
}

func (g *grid) cells() int {
	if g.earlier {
		return len(g.columns) + 1
	}
	return len(g.columns)
}

// edge returns where the column of a revision begins, or that of the next one that is shown.
func (g *grid) edge(revision int64) float64 {
	i, _ := slices.BinarySearch(g.columns, revision)
	return g.left + float64(i+g.cells()-len(g.columns))*g.width
}

// before reports whether a revision is older than all columns.
func (g *grid) before(revision int64) bool { return len(g.columns) == 0 || revision < g.columns[0] }

// middle returns the middle of the column that holds a revision.
func (g *grid) middle(revision int64) float64 {
	if g.before(revision) {
		return g.left + g.width/2
	}
	return g.edge(revision+1) - g.width/2
}

func (g *grid) right() float64      { return g.left + float64(g.cells())*g.width }
func (g *grid) rowsBottom() float64 { return g.top + float64(len(g.rows))*g.rowHeight }

// visible returns the versions of a row that have a cell.
func (g *grid) visible(row *Row) []Version {
	versions := row.Versions
	for len(versions) > 1 && g.before(versions[1].Revision) {
		versions = versions[1:]
	}
	for len(versions) > 0 && len(g.columns) > 0 && versions[len(versions)-1].Revision > g.columns[len(g.columns)-1] {
		versions = versions[:len(versions)-1]
	}
	if len(versions) == 0 {
		return nil
	}
	if v := versions[0]; g.before(v.Revision) && (v.Deleted || v.Gone) {
		versions = versions[1:]
	}
	return versions
}
