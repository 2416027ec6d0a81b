package keys

import (
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// drawFoot draws what is below the grid: the rest of the keys and of the history, and the database file. It returns
// where that ends.
func (m *Model) drawFoot(c *picture.Canvas, g *grid, y float64) float64 {
	line := func(name string) scene.Rect {
		c.BeginAt("foot "+name, g.box.X, y)
		c.WriteIn(g.box.X, y+footRoom/2, g.left-g.box.X-6, name, picture.Note)
		y += footRoom
		return scene.Rect{X: g.left, Y: y - footRoom + 6, W: g.box.X + g.box.W - g.left, H: footRoom - 12}
	}
	if c.Figure != nil {
		if c.Has("file") {
			m.drawFile(c, line(tr.T("database")))
		}
		return y - 8
	}
	if len(m.Leases) > 0 {
		var leases []action.Control
		for i := range m.Leases {
			l := &m.Leases[i]
			leases = append(leases, action.Control{Label: l.text(), Action: l.explain()})
		}
		y = c.Choices("lease", line(tr.T("unattached")), -1, leases) + 6
	}
	if m.Keys > len(g.rows) || m.Prefix != "" {
		m.drawPrefixes(c, line(tr.N(m.Keys, "%s key", "%s keys", tr.Grouped(int64(m.Keys)))))
	}
	if g.earlier && len(g.columns) > 0 {
		m.drawOverview(c, g, line(tr.T("scroll")))
	}
	if !c.Tight {
		m.drawFile(c, line(tr.T("database")))
	}
	return y
}

// drawPrefixes offers the largest groups of keys to zoom in on, as many as fit.
func (m *Model) drawPrefixes(c *picture.Canvas, box scene.Rect) {
	const choiceGap = 8 // as in Canvas.Choices
	choices, chosen := []action.Control{{Label: tr.T("latest"), Action: action.Adjust{Setting: setPrefix}}}, 0
	used := picture.PillWidth(choices[0].Label)
	for _, p := range m.Usage.Prefixes {
		label := picture.Strong.FitEnd(readings.Key(p.Name)+" · "+tr.Grouped(int64(p.Keys)), box.W-100)
		otherChosen := m.Prefix != "" && m.Prefix != p.Name
		if p.Name == "" || otherChosen || used+choiceGap+picture.PillWidth(label) > box.W {
			continue
		}
		used += choiceGap + picture.PillWidth(label)
		if p.Name == m.Prefix {
			chosen = len(choices)
		}
		choices = append(choices, action.Control{Label: label, Action: action.Adjust{Setting: setPrefix, Text: p.Name}})
	}
	c.Choices("prefix", box, chosen, choices)
}

// drawOverview draws the whole history as a bar with the window marked on it, between buttons that move the window.
func (m *Model) drawOverview(c *picture.Canvas, g *grid, box scene.Rect) {
	const button, jumps = 34.0, 6
	first, last := g.columns[0], g.columns[len(g.columns)-1]
	axis := picture.Axis{Low: 1, High: m.Revision, Start: box.X + button + 6, End: box.X + box.W - button - 6}
	moveTo := func(end int64) action.Action {
		if end >= m.Revision {
			return action.Adjust{Setting: setEnd}
		}
		return action.Adjust{Setting: setEnd, Number: max(end, int64(len(g.columns))+1)}
	}
	y := box.Y + box.H/2
	c.Line(axis.Start, y, axis.End, y, picture.Paint{Stroke: picture.Rule, Width: 8})
	c.Line(axis.At(m.Compacted), y, axis.End, y, picture.Paint{Stroke: picture.History, Width: 8})
	width := max(axis.At(last)-axis.At(first), 6)
	c.Box(scene.Rect{X: axis.At(last) - width, Y: y - 8, W: width, H: 16}, 4, picture.Paint{Stroke: picture.Ink, Width: 2})
	for i, step := range []struct {
		sign, label string
		end         int64
	}{{"‹", tr.T("Older revisions"), first}, {"›", tr.T("Newer revisions"), 2*last - first}} {
		at := scene.Rect{X: box.X + float64(i)*(box.W-button), Y: box.Y, W: button, H: box.H}
		c.Box(at, 7, picture.Paint{Fill: picture.Panel, Stroke: picture.Edge, Width: 1})
		c.Write(at.X+button/2, y-1, step.sign, picture.Title.Centered())
		c.Clickable("page "+step.sign, at, step.label, moveTo(step.end))
	}
	for i := range int64(jumps) {
		end, wide := m.Revision*(i+1)/jumps, (axis.End-axis.Start)/jumps
		c.Clickable("jump "+text.Decimal(i), scene.Rect{X: axis.Start + float64(i)*wide, Y: box.Y, W: wide, H: box.H},
			tr.T("Show the revisions up to %d", end), moveTo(end))
	}
}

// drawFile gives the sizes in words. A bar would be read against the revision axis.
func (m *Model) drawFile(c *picture.Canvas, box scene.Rect) {
	current, history, file := tr.Size(m.Usage.Current), tr.Size(m.Usage.History), tr.Size(m.FileSize)
	brief := tr.T("%s current, %s history, %s file", current, history, file)
	c.WriteFirst(box.X, box.Y+box.H/2, box.W, picture.Body.Sized(13),
		m.Member.String()+": "+tr.T("%s of current keys and values and %s of history, in a file of %s",
			current, history, file),
		m.Member.String()+": "+brief,
		tr.T("%s current, %s history", current, history), file)
	c.Clickable("file", box, tr.T("Show the Disk view"), action.Show{ID: "disk"})
}
