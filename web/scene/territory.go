package scene

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/order"
)

// In a steady layout, each point of the ground belongs to the nearest member. A side's territory is the cells of its
// members in that Voronoi diagram, and the cut runs along the borders between cells of different sides.

// cell is a convex polygon.
type cell []Point

const (
	groundMargin = 8 // how far the shading reaches beyond the room of the members
	groundRadius = 18
)

// shareGround gives each side a panel that is made of its members' cells.
func (l *Layout) shareGround(sides [][]string) {
	for _, side := range sides {
		p := panel{Rect: l.ground, members: side}
		for _, name := range side {
			at, _ := l.Member(name)
			c := rounded(l.ground, groundRadius)
			for _, other := range l.Members {
				if other.Name != name {
					c = c.nearer(at, other.At)
				}
			}
			p.cells = append(p.cells, c)
		}
		l.panels = append(l.panels, p)
	}
}

// rounded approximates a box with rounded corners.
func rounded(r Rect, radius float64) (c cell) {
	const stepsPerCorner = 5
	radius = max(min(radius, r.W/2, r.H/2), 0)
	in := r.grown(-radius)
	right, bottom := in.X+in.W, in.Y+in.H
	for corner, at := range [...]Point{{right, bottom}, {in.X, bottom}, {in.X, in.Y}, {right, in.Y}} {
		for step := range stepsPerCorner + 1 {
			sin, cos := math.Sincos((float64(corner) + float64(step)/stepsPerCorner) * math.Pi / 2)
			c = append(c, Point{at.X + radius*cos, at.Y + radius*sin})
		}
	}
	return c
}

// lead returns how far a point is from the border between two members. It is positive on the side of the first.
func lead(p, own, other Point) float64 {
	mid := between(own, other, 0.5)
	return ((p.X-mid.X)*(own.X-other.X) + (p.Y-mid.Y)*(own.Y-other.Y)) / max(distance(own, other), 1)
}

// nearer returns the part of a cell that is nearer to one member than to another.
func (c cell) nearer(own, other Point) (part cell) {
	for i, a := range c {
		b := c[(i+1)%len(c)]
		leadA, leadB := lead(a, own, other), lead(b, own, other)
		if leadA >= 0 {
			part = append(part, a)
		}
		if (leadA >= 0) != (leadB >= 0) {
			part = append(part, between(a, b, leadA/(leadA-leadB)))
		}
	}
	return part
}

// outline returns a territory as the data of one path, which leaves no seams between its cells.
func (p *panel) outline() string {
	var b strings.Builder
	for _, c := range p.cells {
		command := "M"
		for _, at := range c {
			b.WriteString(command + num(at.X) + " " + num(at.Y))
			command = "L"
		}
		if len(c) > 0 {
			b.WriteString("z")
		}
	}
	return b.String()
}

// borders returns the lines between the territories, longest first. Members that reach all sides have none.
func (l *Layout) borders() (lines [][2]Point) {
	for i, p := range l.panels {
		for _, later := range l.panels[i+1:] {
			if sideOf(l.groups, later.members[0]) == len(l.groups) {
				continue
			}
			for k, name := range p.members {
				lines = append(lines, l.bordersOf(name, p.cells[k], later.members)...)
			}
		}
	}
	order.Stable(lines, func(a, b [2]Point) int { return cmp.Compare(distance(b[0], b[1]), distance(a[0], a[1])) })
	return lines
}

// bordersOf returns the edges that a member's cell shares with the cells of some others.
func (l *Layout) bordersOf(member string, c cell, others []string) (lines [][2]Point) {
	const tolerance = 0.01
	own, _ := l.Member(member)
	for _, name := range others {
		other, _ := l.Member(name)
		for i, a := range c {
			b := c[(i+1)%len(c)]
			if lead(a, own, other) < tolerance && lead(b, own, other) < tolerance && distance(a, b) > 1 {
				lines = append(lines, [2]Point{a, b})
			}
		}
	}
	return lines
}

// holds reports whether a box lies in the territory of some members.
func (l *Layout) holds(members []string, r Rect) bool {
	for _, at := range [...]Point{{r.X, r.Y}, {r.X + r.W, r.Y}, {r.X, r.Y + r.H}, {r.X + r.W, r.Y + r.H}} {
		nearest := slices.MinFunc(l.Members, func(a, b Place) int {
			return cmp.Compare(distance(at, a.At), distance(at, b.At))
		})
		if !slices.Contains(members, nearest.Name) {
			return false
		}
	}
	return true
}

// titleSpot returns the place in a territory where a text of a size hides the least, and what it costs to put it
// there. The cost is +Inf if there is no such place. The usual place is kept, so that the title stays there unless a
// badge needs the room.
func (d *drawing) titleSpot(p *panel, size Size) spot {
	l := d.layout
	usual, ok := p.spots[size]
	if !ok {
		usual = l.bestSpot(p, size, nil)
		if p.spots == nil {
			p.spots = map[Size]spot{}
		}
		p.spots[size] = usual
	}
	if math.IsInf(usual.cost, 1) || !d.isTaken(usual.box) {
		return usual
	}
	return l.bestSpot(p, size, d.taken)
}

func (l *Layout) bestSpot(p *panel, size Size, taken []Rect) spot {
	const step, inset = 6, 5
	best, in := spot{cost: math.Inf(1)}, p.grown(-inset)
	for y := in.Y; y+size.H <= in.Y+in.H; y += step {
		for x := in.X; x+size.W <= in.X+in.W; x += step {
			box := Rect{x, y, size.W, size.H}
			cost := l.titleCost(p, box)
			if cost >= best.cost || !l.holds(p.members, Rect{x + size.W/4, y, size.W / 2, size.H}) {
				continue
			}
			if !l.holds(p.members, box.grown(inset)) { // Its ends lie on the cut.
				cost += 3 * hiding
			}
			if cost < best.cost && !l.onMachine(box, "") && !slices.ContainsFunc(taken, box.Overlaps) {
				best = spot{box, cost}
			}
		}
	}
	return best
}

// spot is a place for a side's title.
type spot struct {
	box  Rect
	cost float64
}

// hiding is what it costs a title to take the room of a label, or to lie on a link. All distances cost less.
const hiding = 10_000

// titleCost prefers a place that is near the side's members and high up, where a heading would be.
func (l *Layout) titleCost(p *panel, box Rect) (cost float64) {
	const heightWeight = 0.5
	for _, c := range l.Clients {
		if l.panelOf(c.Name) >= 0 && box.Overlaps(c.grown(badgeHeight)) { // It has a badge.
			return math.Inf(1)
		}
	}

	middle, nearest := Point{box.X + box.W/2, box.Y + box.H/2}, math.Inf(1)
	for i, m := range l.Members {
		if box.near(m.At, l.R+clear) {
			return math.Inf(1)
		}
		if box.Overlaps(m.Label) || box.Overlaps(l.badgeRoom(m.At)) {
			cost += 2 * hiding
		}
		if !slices.Contains(p.members, m.Name) {
			continue
		}
		nearest = min(nearest, distance(middle, m.At))
		for _, other := range l.Members[:i] {
			if box.cut(m.At, other.At) && slices.Contains(p.members, other.Name) {
				cost += hiding
			}
		}
	}
	return cost + nearest + heightWeight*box.Y
}
