package raftview

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	timerGap   = 6.0 // between a member's outline and its timer
	tagHeight  = 17.0
	mostRadius = 50.0
)

// ring is the ellipse on which the members are placed, clockwise from the top.
type ring struct {
	center        scene.Point
	width, height float64 // half of each
	radius        float64 // of a member
	seats         int
}

// newRing returns the ring with the largest members that leave room for a message between neighbors.
func newRing(box scene.Rect, seats int) ring {
	const leastRadius, widest = 19, 2.6
	r := ring{seats: seats}
	depth := 1.0 // of the lowest seat below the center
	if seats%2 == 1 && seats > 1 {
		depth = math.Cos(math.Pi / float64(seats))
	}
	reach := 1.0 // of the outermost seat beside the center
	if seats == 3 {
		reach = math.Sin(math.Pi / 3)
	}
	for r.radius = min(mostRadius, math.Floor(max(box.H/6.4, min(box.H/5.8, roomyRadius)))); ; r.radius-- {
		rim := r.radius + tagHeight - 4
		r.height = min((box.H-2*rim)/(1+depth), box.W/2-r.radius)
		r.width = min((box.W/2-rim)/reach, widest*r.height)
		r.center = scene.Point{X: box.X + box.W/2, Y: box.Y + box.H/2 + r.height*(1-depth)/2}
		if r.radius <= leastRadius || r.isAiry() {
			return r
		}
	}
}

// isAiry reports whether neighbors are far enough apart. Members give up room sooner while they can spare it.
func (r ring) isAiry() bool {
	gap := 26 + 4*max(r.radius-roomyRadius-2, 0)
	for seat := range r.seats - 1 {
		a, b := r.at(float64(seat), 0), r.at(float64(seat+1), 0)
		if math.Hypot(a.X-b.X, a.Y-b.Y) < 2*r.radius+min(gap, 70) {
			return false
		}
	}
	return true
}

// at returns a point some way outside the ring, at a seat or between two.
func (r ring) at(seat, outside float64) scene.Point {
	angle := 2 * math.Pi * seat / float64(r.seats)
	switch r.seats {
	case 1:
		return r.center
	case 2:
		angle -= math.Pi / 2
	}
	sin, cos := math.Sincos(angle)
	return scene.Point{X: r.center.X + sin*(r.width+outside), Y: r.center.Y - cos*(r.height+outside)}
}

func sideOf(f *wire.Frame, name string) int {
	return slices.IndexFunc(f.Groups, func(side []string) bool { return slices.Contains(side, name) })
}

// seating returns the members in clockwise order. They change seats only if a partition's sides would be interleaved.
func seating(f *wire.Frame) (names []string) {
	sides := map[int]bool{}
	for i := range f.Members {
		names = append(names, f.Members[i].Name)
		sides[sideOf(f, names[i])] = true
	}
	if len(borders(f, names)) > len(sides) {
		order.Stable(names, func(a, b string) int { return sideOf(f, a) - sideOf(f, b) })
	}
	return names
}

// borders returns the seats after which another side of the partition begins.
func borders(f *wire.Frame, names []string) (seats []int) {
	for i, name := range names {
		if sideOf(f, name) != sideOf(f, names[(i+1)%len(names)]) {
			seats = append(seats, i)
		}
	}
	return seats
}

func (m *Model) drawRing(c *picture.Canvas, box scene.Rect) {
	names := seating(c.Frame)
	r := newRing(box, len(names))
	c.Network = &scene.Layout{Size: scene.Size{W: box.X + box.W, H: box.Y + box.H}, Scale: 1, R: r.radius,
		Centre: r.center}
	for seat, name := range names {
		c.Network.Members = append(c.Network.Members, scene.Place{Name: name, At: r.at(float64(seat), 0)})
	}

	for i := range c.Frame.Members {
		for k := range i {
			drawLink(c, &c.Frame.Members[k], &c.Frame.Members[i])
		}
	}
	drawPartition(c, r, borders(c.Frame, names))
	m.drawRoute(c)
	for i := range min(len(m.Rows), len(c.Frame.Members)) {
		m.drawMember(c, &c.Frame.Members[i], &m.Rows[i])
	}
}

var partitionPaint = picture.Paint{Stroke: picture.Bad, Width: 3, Dashed: true}

// drawPartition draws one curve between two sides, and otherwise a line from the center to each border.
func drawPartition(c *picture.Canvas, r ring, seats []int) {
	var lines [][]scene.Point
	for _, seat := range seats {
		end := r.at(float64(seat)+0.5, r.radius)
		end.X, end.Y = min(max(end.X, 0), c.Network.Size.W), min(end.Y, c.Network.Size.H)
		lines = append(lines, []scene.Point{end, r.center})
	}
	if len(lines) == 2 {
		const segments = 16
		curve := scene.Path{A: lines[0][0], C: r.center, B: lines[1][0]}
		lines = make([][]scene.Point, 1)
		for i := range segments + 1 {
			lines[0] = append(lines[0], curve.Along(float64(i)/segments))
		}
	}
	begin(c, scene.Shape{ID: "partition", Layer: scene.LayerLinks, Title: tr.T("Partition")})
	c.Lines(partitionPaint, lines...)
}

func begin(c *picture.Canvas, s scene.Shape) { c.Shapes = append(c.Shapes, s) }
