package keys

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// drawWatchers draws each watcher as a cursor on the revision axis, with a dot for each event that it has received.
func (m *Model) drawWatchers(c *picture.Canvas, g *grid) {
	top := g.rowsBottom() + 6
	for i := range m.Watchers {
		if i == 0 {
			c.Begin("watchers")
			c.Line(g.box.X, top, g.box.X+g.box.W, top, picture.Paint{Stroke: picture.Rule, Width: 1})
		}
		m.drawWatcher(c, g, &m.Watchers[i], top+(float64(i)+0.5)*g.watchRow)
	}
}

func (m *Model) drawWatcher(c *picture.Canvas, g *grid, w *inspect.Watcher, y float64) {
	gutter, line := g.left-g.box.X-6, picture.Paint{Stroke: picture.Watch, Width: 2.5}
	cursor := g.middle(w.Seen)
	if g.before(w.Seen) && !g.earlier {
		cursor = g.left + 8
	}
	behind := g.earlier && g.before(w.Seen+1) && !w.Gone // It may not have seen the values of the first column.
	if behind {
		cursor = g.left + 16
	}
	c.BeginAt("watcher "+w.ID, g.box.X, y)
	if !c.WriteFirst(g.box.X, y-8, gutter, picture.Strong, w.Name) {
		c.WriteIn(g.box.X, y-8, gutter, w.Name, picture.Small.In(picture.Ink))
	}
	c.WriteIn(g.box.X, y+8, gutter, w.Subject, picture.Small)
	c.Line(min(g.middle(w.Since), cursor), y, cursor, y, line)
	if c.Figure != nil && !c.Fits() && !w.Gone && w.Since <= w.Seen && !g.before(w.Since-1) { // where it left off
		c.Line(g.middle(w.Since-1), y, g.middle(w.Since), y, line)
		c.Circle(g.middle(w.Since-1), y, 5, picture.Paint{Fill: picture.Ground, Stroke: picture.Watch})
	}
	for _, e := range w.Events {
		if !g.before(e.Revision) && e.Revision <= g.columns[len(g.columns)-1] {
			c.Circle(g.middle(e.Revision), y, 5, picture.Paint{Fill: picture.Watch})
		}
	}
	status, end := picture.Strong.Sized(12.5).In(picture.Watch).Haloed(), g.box.X+g.box.W
	wordings, x := []string{w.Status()}, cursor+16
	if behind {
		wordings = []string{tr.T("at revision %d", w.Seen) + ": " + w.Status(), w.Status()}
	}
	if w.Link == inspect.Canceled {
		status = status.In(picture.Bad)
	}
	if w.Gone {
		lost := max(g.middle(w.Seen+1), cursor+26)
		c.Line(cursor, y, lost, y, picture.Paint{Stroke: picture.Bad, Width: 2, Dashed: true})
		c.Cross(lost, y)
		status, x = status.In(picture.Bad), lost+16
		wordings = []string{tr.T("Needs revision %d, which is gone. It must list the keys again.", w.Seen+1),
			tr.T("can't resume from %d", w.Seen+1), w.Status()}
		if c.Fits() {
			wordings = append(wordings[:1], "← "+tr.T("%d is gone", w.Seen+1))
		}
		if past := g.edge(m.Compacted) + 12; past > x && past+status.Width(w.Status()) < end {
			x = past // clear of the compaction line
		}
	}
	if !c.WriteFirst(x, y, end-x, status, wordings...) {
		c.WriteIn(end, y+16, end-g.left, w.Status(), status.Right())
	}
	c.BeginAt("cursor "+w.ID, cursor, y)
	if behind {
		c.Write(cursor, y, "←", picture.Title.In(picture.Watch).Centered())
	} else {
		c.Circle(cursor, y, 8, picture.Paint{Fill: picture.Watch, Stroke: picture.Ground, Width: 2})
	}
	c.Clickable("watcher "+w.ID, scene.Rect{X: g.box.X - 4, Y: y - g.watchRow/2 + 2, W: g.box.W + 8, H: g.watchRow - 4},
		w.Name+": "+w.Status(), w.Actions())
}
