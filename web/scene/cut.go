package scene

import (
	"math"

	"github.com/etcdscope/etcdscope/web/internal/tr"
)

const cutID = "cut"

// cut draws the line of a split between its sides, with a pill that heals it.
func (d *drawing) cut() {
	lines := d.cuts
	if len(lines) == 0 {
		return
	}
	way := ""
	for i := range lines {
		way += curve(&lines[i])
	}
	s := Shape{ID: cutID, Layer: LayerCut, Class: "cut", Title: tr.T("Heal the partition")}
	s.Body = append(s.Body, el("path", "d", way, "fill", "none", "stroke", "var(--danger)", "stroke-width", "2.6",
		"stroke-linecap", "round"))
	s.Body = append(s.Body, d.healPill(lines)...)
	d.add(s)
}

// cutLines are the lines between the sides of a split. Where two neighbours are on different sides there is a gap. With
// two gaps a line goes from one to the other, with more one from each to the middle of all: so they cross only links
// between the sides. It is no use when the members of a side do not stand together: their links are dotted.
func (l *Layout) cutLines(groups [][]string) []Path {
	if len(groups) < 2 || len(l.Members) < 2 {
		return nil
	}
	side := map[string]int{}
	for i, g := range groups {
		for _, name := range g {
			side[name] = i + 1
		}
	}
	var gaps []Point
	mid, n := Point{}, len(l.Members)
	for i := range l.Members {
		a, b := l.Members[i], l.Members[(i+1)%n]
		if side[a.Name] != side[b.Name] {
			g := between(a.At, b.At, 0.5)
			gaps = append(gaps, g)
			mid.X, mid.Y = mid.X+g.X, mid.Y+g.Y
		}
	}
	mid = Point{mid.X / float64(len(gaps)), mid.Y / float64(len(gaps))}
	if len(gaps) == 2 {
		a, b := gaps[0], gaps[1]
		if n == 2 { // the gaps are one
			a, b = shifted(mid, l.Members[0].At, l.Members[1].At, 40), shifted(mid, l.Members[0].At, l.Members[1].At, -40)
		}
		return []Path{l.straight(towards(a, b, -cutBeyond), towards(b, a, -cutBeyond))}
	}
	if len(gaps) > len(groups) {
		return []Path{{mid, mid, mid}}
	}
	var lines []Path
	for _, g := range gaps {
		lines = append(lines, l.straight(mid, towards(g, mid, -cutBeyond)))
	}
	return lines
}

// crossesCut reports whether the line of a split passes through a box.
func (d *drawing) crossesCut(box Rect) bool {
	const samples = 60
	for i := range d.cuts {
		for k := range samples + 1 {
			if p := d.cuts[i].Along(float64(k) / samples); box.Overlaps(Rect{p.X - 2, p.Y - 2, 4, 4}) {
				return true
			}
		}
	}
	return false
}

// cutBeyond is how far the line of a split goes on beyond the links that it cuts.
const cutBeyond = 30

// straight is a straight way within the picture.
func (l *Layout) straight(a, b Point) Path {
	a, b = l.keep(a, 0, 0), l.keep(b, 0, 0)
	return Path{a, between(a, b, 0.5), b}
}

// healPill puts the pill on the line where it covers nothing, ends first, or else in the nearest place that is free.
func (d *drawing) healPill(lines []Path) []El {
	healText := tr.T("Heal")
	w, h := textWidth(healText, 12.5, true)+26, 27.0
	at := d.layout.pillAt(&lines[0], w, h)
	d.taken = append(d.taken, Rect{at.X - w/2, at.Y - h/2, w, h})
	return []El{
		el("rect", "class", "heal", "x", num(at.X-w/2), "y", num(at.Y-h/2), "width", num(w), "height", num(h), "rx", "13.5",
			"fill", "var(--danger-ink)"),
		middle(label(at.X, at.Y+4.4, healText, "class", "heal", "font-size", "12.5", "font-weight", "600", "fill",
			"var(--on-danger)")),
	}
}

func (l *Layout) pillAt(line *Path, w, h float64) Point {
	out := -edgeOf(w, h, angle(line.A, line.B))
	for _, p := range []Point{towards(line.A, line.B, out), towards(line.B, line.A, out)} { // behind its ends
		if l.keep(p, w, h) == p && l.vacant(Rect{p.X - w/2, p.Y - h/2, w, h}) {
			return p
		}
	}
	for _, t := range []float64{1, 0, 0.9, 0.1, 0.8, 0.2, 0.65, 0.35, 0.5} {
		p := l.keep(line.Along(t), w, h)
		if l.vacant(Rect{p.X - w/2, p.Y - h/2, w, h}) {
			return p
		}
	}
	best := l.keep(line.B, w, h)
	near := math.Inf(1)
	for x := w / 2; x < l.Size.W; x += 16 {
		for y := h / 2; y < l.Size.H; y += 16 {
			p := l.keep(Point{x, y}, w, h)
			far := math.Min(distance(p, line.A), distance(p, line.B))
			if far < near && l.vacant(Rect{p.X - w/2, p.Y - h/2, w, h}) {
				best, near = p, far
			}
		}
	}
	return best
}

// keep moves the centre of a box of w × h so that the box lies within the picture.
func (l *Layout) keep(p Point, w, h float64) Point {
	return Point{
		math.Min(math.Max(p.X, w/2+6), l.Size.W-w/2-6),
		math.Min(math.Max(p.Y, l.top+h/2+6), l.Size.H-h/2-6),
	}
}

// vacant reports whether a box lies on no member, no lines and no client.
func (l *Layout) vacant(r Rect) bool {
	for i := range l.Members {
		if r.near(l.Members[i].At, l.R+clear) || r.Overlaps(l.Members[i].Label) {
			return false
		}
	}
	return !l.onClient(r)
}
