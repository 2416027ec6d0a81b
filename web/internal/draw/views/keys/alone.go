package keys

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
)

// DrawAlone draws some versions of one key without a run, as from a snapshot, and marks the revision that is being
// read. Each version gets a column, and a spot whose action explains it.
func DrawAlone(c *picture.Canvas, row Row, read int64) {
	const gutter, height, widest = 76, 66, 130
	m := Model{Last: Request{Kind: OldRead, Result: topic.Request{Revision: read}}}
	g := &grid{box: c.Area, rows: []*Row{&row}, left: c.Area.X + gutter, top: c.Area.Y + headRoom, rowHeight: height,
		cell: height - 12, width: min((c.Area.W-gutter)/float64(len(row.Versions)), widest)}
	for _, v := range row.Versions {
		g.columns = append(g.columns, v.Revision)
	}
	m.drawColumns(c, g, g.rowsBottom())
	m.drawRow(c, g, &row, g.top+height/2)
	c.Reach(g.rowsBottom() - 6)
}
