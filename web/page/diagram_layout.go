package page

import (
	"math"
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The measures of the diagram, px.
const (
	timesWide  = 54.0  // the times at the left
	textsWide  = 40.0  // what stands beside the last lane
	laneLeast  = 62.0  // from lane to lane; more lanes than fit are scrolled to
	laneRoomy  = 100.0 // with less, the names of messages need all the room that there is
	laneFolded = 24.0
	hopHigh    = 34.0 // what a message between members takes
	rowLeast   = 6.0  // from one thing that happened to the next, however soon
	rowMost    = 46.0 // and however late: what lasts longer is folded
	idleHops   = 50   // so many times as long as a message takes must nothing happen to be called idle
	namesHigh  = 26.0
	textHigh   = 12.0
	textWide   = 6.2 // of a letter, about
	boldWide   = 7.6
)

// diagramLayout is the diagram as it is laid out for a width. Time runs down; stretches in which nothing happens are
// folded.
type diagramLayout struct {
	*wire.Diagram
	look      wire.Look
	still     bool      // a picture: it has no moment that is now, and nothing in it can be pressed
	x         []float64 // of the lanes
	wide      float64
	at        []int64      // the instants at which something happens
	y         []float64    // where they are
	top, high float64      // of the whole
	texts     []scene.Rect // where some stand
	pieces    []piece
}

// piece is a part of the drawing between two heights. Its node is made when it is first needed.
type piece struct {
	top, bottom float64
	draw        func() Node
	node        Node
}

func (c *diagramLayout) add(top, bottom float64, draw func() Node) {
	c.pieces = append(c.pieces, piece{top: top, bottom: bottom, draw: draw})
}

// always adds what is there wherever the diagram is scrolled to.
func (c *diagramLayout) always(n Node) {
	c.pieces = append(c.pieces, piece{c.top, c.top + c.high, nil, n})
}

// within is the drawing between two distances from its top.
func (c *diagramLayout) within(top, bottom float64) []Node {
	if c.pieces == nil {
		c.body()
	}
	out := make([]Node, 0, len(c.pieces))
	for i := range c.pieces {
		if p := &c.pieces[i]; p.bottom >= c.top+top && p.top <= c.top+bottom {
			if p.node.Tag == "" {
				p.node = p.draw()
			}
			out = append(out, p.node)
		}
	}
	return out
}

func layDiagram(d *wire.Diagram, look wire.Look, still bool) *diagramLayout {
	c := &diagramLayout{Diagram: d, look: look, still: still, wide: timesWide}
	if c.look.Zoom == 0 {
		c.look.Zoom = 1
	}
	least, beside := laneLeast, textsWide
	if still { // all lanes are to be seen at once
		least, beside = laneFolded, 0
	} else if look.Room < timesWide+beside+float64(len(d.Lanes))*laneRoomy {
		beside = 0
	}
	open, room := 0, look.Room-timesWide-beside
	for i := range d.Lanes {
		if look.Folded[d.Lanes[i].Name] {
			room -= laneFolded
		} else {
			open++
		}
	}
	for i := range d.Lanes {
		wide := max(least, room/float64(max(open, 1)))
		if look.Folded[d.Lanes[i].Name] {
			wide = laneFolded
		}
		c.x = append(c.x, c.wide+wide/2)
		c.wide += wide
	}
	c.wide += beside
	c.rows()
	return c
}

// rows finds out where each instant is. One at which only a folded lane has something to show has no row.
func (c *diagramLayout) rows() {
	for i := range c.Arrows {
		if a := &c.Arrows[i]; c.seen(a) {
			c.at = append(c.at, a.Sent, a.Due)
		}
	}
	for i := range c.Signs {
		if s := &c.Signs[i]; !c.look.Folded[s.Where] {
			c.at = append(c.at, s.At, max(s.At, s.Until))
		}
	}
	slices.Sort(c.at)
	c.at, c.y, c.high = slices.Compact(c.at), nil, rowMost/2
	for i, at := range c.at {
		if i > 0 {
			row := min(max(c.natural(at-c.at[i-1]), rowLeast*min(c.look.Zoom, 1)), rowMost*max(c.look.Zoom, 1))
			c.high += math.Round(row)
		}
		c.y = append(c.y, c.high)
	}
	c.high += rowMost
}

// continues moves the drawing so that an instant is where it was in another: then what both have is not painted again.
// Far from 0 a browser's numbers are too coarse, and it begins anew.
func (c *diagramLayout) continues(was *diagramLayout, at int64) {
	const far = 1e5
	if by := math.Round(was.place(at) - c.place(at)); math.Abs(by) < far {
		c.top = by
		for i := range c.y {
			c.y[i] += by
		}
	}
}

// seen reports whether both ends of a message are open lanes.
func (c *diagramLayout) seen(a *wire.Arrow) bool {
	return !c.look.Folded[a.From] && !c.look.Folded[a.To]
}

// natural is how high a stretch of time is unless it is folded.
func (c *diagramLayout) natural(span int64) float64 {
	return float64(span) * hopHigh * c.look.Zoom / float64(c.Hop)
}

// lane is the place of a machine's lane among all.
func (c *diagramLayout) lane(name string) int {
	return slices.IndexFunc(c.Lanes, func(l wire.Lane) bool { return l.Name == name })
}

// place is where an instant is.
func (c *diagramLayout) place(at int64) float64 {
	i := sort.Search(len(c.at), func(i int) bool { return c.at[i] >= at })
	switch {
	case i < len(c.at) && c.at[i] == at:
		return c.y[i]
	case i == 0:
		return c.top
	case i == len(c.at):
		return c.y[i-1] + min(c.natural(at-c.at[i-1]), rowMost/2)
	}
	share := float64(at-c.at[i-1]) / float64(c.at[i]-c.at[i-1])
	return c.y[i-1] + share*(c.y[i]-c.y[i-1])
}

// instant is the first at which something happens at a distance from the top or below, or the last.
func (c *diagramLayout) instant(y float64) int64 {
	if len(c.at) == 0 {
		return c.Now
	}
	return c.at[sort.Search(len(c.y)-1, func(i int) bool { return c.y[i] >= c.top+y })]
}

// chosen is when the first message of what is selected leaves; -1: there is none.
func (c *diagramLayout) chosen() int64 {
	for i := range c.Arrows {
		if a := &c.Arrows[i]; a.Chosen {
			return a.Sent
		}
	}
	return -1
}

// free takes room for a text if none stands there.
func (c *diagramLayout) free(x, y, wide float64) bool {
	r := scene.Rect{X: x, Y: y - textHigh, W: wide, H: textHigh}
	if slices.ContainsFunc(c.texts, r.Overlaps) {
		return false
	}
	c.texts = append(c.texts, r)
	return true
}
