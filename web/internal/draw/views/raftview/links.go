package raftview

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// lane is the straight way from one member's outline to another's.
type lane struct {
	start, unit scene.Point
	length      float64
}

func laneOf(l *scene.Layout, from, to string) (way lane, ok bool) {
	a, hasFrom := l.Member(from)
	b, hasTo := l.Member(to)
	if !hasFrom || !hasTo || from == to {
		return lane{}, false
	}
	apart := math.Hypot(b.X-a.X, b.Y-a.Y)
	way = lane{start: a, unit: scene.Point{X: (b.X - a.X) / apart, Y: (b.Y - a.Y) / apart}, length: apart - 2*l.R}
	way.start = way.at(l.R, 0)
	return way, true
}

// at returns the point that is some way along the lane, and some way to its right.
func (l lane) at(along, right float64) scene.Point {
	return scene.Point{X: l.start.X + l.unit.X*along - l.unit.Y*right, Y: l.start.Y + l.unit.Y*along + l.unit.X*right}
}

func (l lane) line() []scene.Point { return []scene.Point{l.start, l.at(l.length, 0)} }

// arrowhead returns a triangle whose tip is some way along the lane.
func (l lane) arrowhead(tip, size float64) []scene.Point {
	return []scene.Point{l.at(tip, 0), l.at(tip-size, 0.55*size), l.at(tip-size, -0.55*size)}
}

// drawLink draws the links of leaders and candidates, or all if there are none, and any link that is cut.
func drawLink(c *picture.Canvas, a, b *wire.Member) {
	cut := func(from, to *wire.Member) wire.Cut { return inspect.Cut(c.Frame, from.Name, to.Name) }
	if cut(b, a) != wire.NotCut {
		a, b = b, a
	}
	blocked := cut(a, b) != wire.NotCut
	parted := cut(a, b) == wire.CutBySplit || cut(b, a) == wire.CutBySplit // The partition's line stands for it.
	sends := func(m wire.Member) bool { return m.Role == wire.RoleLeader || m.Votes != "" }
	used := sends(*a) || sends(*b) || !slices.ContainsFunc(c.Frame.Members, sends)
	if !used && !blocked || parted || a.Standing.Outside() || b.Standing.Outside() {
		return
	}

	way, _ := laneOf(c.Network, a.Name, b.Name)
	begin(c, scene.Shape{ID: a.Name + "-" + b.Name, Layer: scene.LayerLinks, Class: "link arrow",
		From: a.Name, To: b.Name})
	if !blocked {
		paint := picture.Paint{Stroke: picture.Rule, Width: 2}
		if !a.Up || !b.Up { // Dashes would blame the network.
			paint.Width = 1
		}
		c.Lines(paint, way.line())
		return
	}
	c.Tooltip(tr.T("Messages from %s to %s are blocked.", a.Name, b.Name))
	c.Lines(picture.Paint{Stroke: picture.Bad, Dashed: true}, way.line())
	if cut(b, a) == wire.NotCut {
		c.Lines(picture.Paint{Fill: picture.Bad}, way.arrowhead(way.length/2-7, 9))
	}
	drawMark(c, way.at(way.length/2, 0), 6, Failed, picture.Bad)
}

// drawRoute highlights the way of the message that the cards show. An arrowhead stands for one that has arrived.
func (m *Model) drawRoute(c *picture.Canvas) {
	if m.Message == nil {
		return
	}
	way, ok := laneOf(c.Network, m.Message.From, m.Message.To)
	if !ok {
		return
	}
	const head = 14
	begin(c, scene.Shape{ID: "route", Layer: scene.LayerLinks})
	if m.Message.Stage == Delivered {
		c.Lines(picture.Paint{Fill: picture.Data}, way.arrowhead(way.length-1, head))
		way.length -= head
	}
	c.Lines(picture.Paint{Stroke: picture.Data, Width: 2.5, Dashed: m.Message.Stage == Lost}, way.line())
}
