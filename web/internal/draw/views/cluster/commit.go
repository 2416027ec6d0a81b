package cluster

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// drawCommit draws the commit line and what has been counted toward moving it. It returns where that ends. The
// line leaves out the rows that do not have the committed entries before it.
func (m *Model) drawCommit(c *picture.Canvas, g *grid, box scene.Rect, bottom float64) float64 {
	switch {
	case m.Commit == 0 || len(m.Rows[0].Cells) == 0:
	case m.column(g, m.Commit) < -1: // The line is out of sight.
		c.Begin("commit pointer")
		c.WriteIn(box.X, bottom+13, box.W, "← "+tr.T("committed through %d", m.Commit), picture.Strong.Sized(12.5))
	case c.Figure != nil && m.column(g, m.Commit) >= g.columns:
		c.Begin("commit pointer")
		c.Write(box.X+box.W, bottom+13, tr.T("committed through %d", m.Commit)+" →", picture.Strong.Sized(12.5).Right())
	default:
		x := g.cell(0, min(m.column(g, m.Commit)+1, g.columns)).X - cellGap/2
		m.begin(c, "commit line", x, g.top)
		from, ink := g.top-2, picture.Paint{Stroke: picture.Ink, Width: 2}
		if m.column(g, m.Commit)+1 >= g.columns { // At the edge, it can lead to its label without crossing a row.
			c.Line(x, from, x, bottom, picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true})
		}
		for _, row := range g.order {
			if gap := g.cell(row, 0); (m.Rows[row].Doomed > 0) != m.Unsafe || m.Rows[row].Last == 0 ||
				m.Rows[row].Last < m.First+uint64(g.skip) && !m.startup(g) {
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
			c.WriteFirst(x+8, bottom+13, box.X+box.W-x-8, style, "← "+label, "← "+tr.T("committed"))
		}
	}
	if m.Count.Counter == 0 || m.terse || c.Figure != nil && !c.Has("acks") {
		return bottom + 24
	}
	c.Begin("count")
	x := box.X + c.Count(box.X, bottom+38, m.Count.Have, m.Count.Needed(), m.Count.Voters) + 6
	return c.Paragraph(x, bottom+29, box.X+box.W-x, m.countText(c.Frame), picture.Note)
}

func (m *Model) countText(f *wire.Frame) string {
	return m.Count.Sentence(slices.Contains(m.Rejected, m.Count.Entry), inspect.Durable(f)).String()
}
