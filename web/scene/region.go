package scene

import (
	"cmp"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/web/wire"
)

// Region is one side of a partition. It is shaded, and labeled with whether it has quorum.
type Region struct {
	Members []string // other names are ignored
	Label   string
	Quorum  bool
}

// ArrangeIn lays out a frame at its natural size, in a box that starts at the left edge of a larger picture.
func ArrangeIn(f *wire.Frame, box Rect) *Layout {
	members, clients, servers := namesOf(f)
	l := &Layout{Scale: 1, Size: Size{box.W, box.Y + box.H}, top: box.Y}
	l.arrange(members, clients, servers)
	return l
}

// Suits reports whether ArrangeIn would return the same layout.
func (l *Layout) Suits(f *wire.Frame, box Rect) bool {
	return l.Size == Size{box.W, box.Y + box.H} && l.top == box.Y &&
		len(l.Members) == len(f.Members) && len(l.Clients) == len(f.Clients) && len(l.Servers) == len(f.Servers)
}

// shades draws the areas of the regions: a thick outline around the members, if they are neighbors on the ring.
// Otherwise that would cover members of another side, so each member gets a disc of its own.
func (d *drawing) shades() {
	for _, region := range d.layout.Regions {
		places, together := d.layout.placesOf(region.Members)
		if len(places) == 0 {
			continue
		}
		fill, r := "var(--danger-soft)", d.layout.R+min(16, d.layout.R/3)
		if region.Quorum {
			fill = "var(--ok-soft)"
		}
		s := Shape{ID: "side " + places[0].Name, Layer: LayerLinks, Class: "partition-side"}
		outline := ""
		for _, p := range places {
			outline += "L" + num(p.At.X) + " " + num(p.At.Y)
			s.Body = append(s.Body, el("circle", "cx", num(p.At.X), "cy", num(p.At.Y), "r", num(r), "fill", fill))
		}
		if together && len(places) > 1 {
			s.Body = append(s.Body, el("path", "d", "M"+outline[1:]+"z", "fill", fill, "stroke", fill,
				"stroke-width", num(2*r), "stroke-linejoin", "round"))
		}
		d.add(s)
	}
}

// placesOf returns the places of some members, and whether they form one stretch of the ring.
func (l *Layout) placesOf(names []string) (places []Place, together bool) {
	stretches := 0
	for i, p := range l.Members {
		if slices.Contains(names, p.Name) {
			places = append(places, p)
			if !slices.Contains(names, l.Members[(i+1)%len(l.Members)].Name) {
				stretches++
			}
		}
	}
	return places, stretches <= 1
}

// regionLabels puts each region's label in the free place that is nearest to its members. A label with no room on
// its own side is left out, because anywhere else it would describe the wrong members.
func (d *drawing) regionLabels() {
	const size, height, step = 12.5, 24.0, 10.0
	l := d.layout
	for _, region := range l.Regions {
		places, _ := l.placesOf(region.Members)
		if len(places) == 0 {
			continue
		}
		width, center := textWidth(region.Label, size, true)+16, Point{}
		for _, p := range places {
			center = Point{center.X + p.At.X/float64(len(places)), center.Y + p.At.Y/float64(len(places))}
		}
		best, least := Rect{}, math.Inf(1)
		for x := 4.0; x+width < l.Size.W; x += step {
			for y := l.top + 4; y+height < l.Size.H; y += step {
				box, at := Rect{x, y, width, height}, Point{x + width/2, y + height/2}
				cost := distance(at, center)
				if cost >= least {
					continue
				}
				if d.covers(box) || l.onClient(box) || !d.within(region, at) {
					continue
				}
				if !l.vacant(box) { // A member's note may appear there and displace it.
					cost += 150
				}
				if cost < least && d.crossesCut(box) {
					cost += 300
				}
				if cost < least {
					best, least = box, cost
				}
			}
		}
		if math.IsInf(least, 1) {
			continue
		}
		ink := "var(--danger-ink)"
		if region.Quorum {
			ink = "var(--ok)"
		}
		d.taken = append(d.taken, best)
		d.add(Shape{ID: "side label " + places[0].Name, Layer: LayerCut, Class: "partition-side",
			At: Point{best.X, best.Y}, Body: []El{
				el("rect", "width", num(width), "height", num(height), "rx", "6", "fill", "var(--panel)", "stroke", ink),
				middle(label(width/2, 16.5, region.Label, "font-size", num(size), "font-weight", "600", "fill", ink))}})
	}
}

// within reports whether a point belongs to a region: the nearest member does, and no line of the split is in between.
func (d *drawing) within(region Region, p Point) bool {
	nearest := slices.MinFunc(d.layout.Members, func(a, b Place) int {
		return cmp.Compare(distance(p, a.At), distance(p, b.At))
	})
	left := func(a, b, c Point) bool { return (b.X-a.X)*(c.Y-a.Y) < (b.Y-a.Y)*(c.X-a.X) }
	return slices.Contains(region.Members, nearest.Name) && !slices.ContainsFunc(d.cuts, func(c Path) bool {
		endless := len(d.cuts) == 1 // One line divides the whole picture, however short it is drawn.
		return left(c.A, c.B, p) != left(c.A, c.B, nearest.At) &&
			(endless || left(p, nearest.At, c.A) != left(p, nearest.At, c.B))
	})
}
