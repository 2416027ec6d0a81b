package scene

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Region is one side of a partition. It is shaded, and labeled with whether it has quorum.
type Region struct {
	Members []string // other names are ignored
	Label   string
	Quorum  bool
	Brief   string // replaces a Label that does not fit
}

// ArrangeIn lays out a frame at its natural size, in a box that starts at the left edge of a larger picture.
func ArrangeIn(f *wire.Frame, box Rect) *Layout {
	members, clients, servers := namesOf(f)
	l := &Layout{Scale: 1, Size: Size{box.W, box.Y + box.H}, top: box.Y, groups: f.Groups, projected: f.Story.Presenting}
	l.arrange(members, clients, servers)
	return l
}

// Suits reports whether ArrangeIn would return the same layout.
func (l *Layout) Suits(f *wire.Frame, box Rect) bool {
	return l.Size == Size{box.W, box.Y + box.H} && l.top == box.Y && l.projected == f.Story.Presenting &&
		len(l.Members) == len(f.Members) && len(l.Clients) == len(f.Clients) && len(l.Servers) == len(f.Servers)
}

// regionOf returns what the caller has said about a panel's side, or nil.
func (l *Layout) regionOf(p *panel) *Region {
	for i := range l.Regions {
		if slices.Contains(l.Regions[i].Members, p.members[0]) {
			return &l.Regions[i]
		}
	}
	return nil
}

func (r *Region) colors() (fill, ink string) {
	switch {
	case r == nil:
		return "var(--soft)", "var(--ink-2)"
	case r.Quorum:
		return "var(--ok-soft)", "var(--ok)"
	}
	return "var(--danger-soft)", "var(--danger-ink)"
}

// groundAt returns the color behind a point.
func (l *Layout) groundAt(at Point) string {
	for i := range l.panels {
		if p := &l.panels[i]; p.near(at, 1) {
			fill, _ := l.regionOf(p).colors()
			return fill
		}
	}
	return "var(--bg)"
}

// shades draws the panels of a partition's sides.
func (d *drawing) shades() {
	for i := range d.layout.panels {
		p := &d.layout.panels[i]
		fill, _ := d.layout.regionOf(p).colors()
		d.add(Shape{ID: "side " + p.members[0], Layer: LayerLinks, Class: "partition-side glide", At: Point{p.X, p.Y},
			Body: []El{el("rect", "width", num(p.W), "height", num(p.H), "rx", num(min(20, p.W/8)), "fill", fill)}})
	}
}

// regionLabels writes at the top of each panel whether its side has quorum.
func (d *drawing) regionLabels() {
	for i := range d.layout.panels {
		p := &d.layout.panels[i]
		region := d.layout.regionOf(p)
		fill, ink := region.colors()
		if sideOf(d.frame.Groups, p.members[0]) == len(d.frame.Groups) {
			region = &Region{Label: tr.T("reaches all sides")}
		}
		if region == nil {
			continue
		}
		text, size := region.Label, 15.0
		if textWidth(text, size, true) > p.W-20 {
			size = 12.5
		}
		if textWidth(text, size, true) > p.W-8 {
			text = fit(cmp.Or(region.Brief, text), size, true, p.W)
		}
		at, width := Point{p.X + p.W/2, p.Y + 23}, textWidth(text, size, true)
		d.taken = append(d.taken, Rect{at.X - width/2, at.Y - 14, width, 18})
		d.add(Shape{ID: "side label " + p.members[0], Layer: LayerCut, Class: "partition-side glide", At: at, Body: []El{
			el("rect", "x", num(-width/2), "y", "-15", "width", num(width), "height", "21", "fill", fill),
			middle(label(0, 0, text, "font-size", num(size), "font-weight", "600", "fill", ink))}})
	}
}

const cutID = "cut"

// cutLines returns the lines between the panels.
func (l *Layout) cutLines() (lines [][2]Point) {
	half := l.panelGap() / 2
	for i := 1; i < len(l.panels); i++ {
		switch p, before := l.panels[i], l.panels[i-1]; {
		case sideOf(l.groups, p.members[0]) == len(l.groups):
		case p.Y == before.Y:
			lines = append(lines, [2]Point{{p.X - half, p.Y}, {p.X - half, p.Y + p.H}})
		default:
			lines = append(lines, [2]Point{{p.X, p.Y - half}, {before.X + before.W, p.Y - half}})
		}
	}
	return lines
}

// cut draws the lines of a partition, with a button that heals it.
func (d *drawing) cut() {
	lines, way := d.layout.cutLines(), ""
	if len(lines) == 0 {
		return
	}
	for _, line := range lines {
		way += segment(line[0], line[1])
	}
	d.add(Shape{ID: cutID, Layer: LayerCut, Class: "cut", Title: tr.T("Heal the partition"), Body: append([]El{
		el("path", "d", way, "fill", "none", "stroke", "var(--danger)", "stroke-width", "2.6", "stroke-dasharray", "5 7",
			"stroke-linecap", "round")}, d.healPill(lines[0])...)})
}

// healPill puts the button as near the middle of a line as it can without covering anything.
func (d *drawing) healPill(line [2]Point) []El {
	text := tr.T("Heal")
	w, h := textWidth(text, 12.5, true)+22, 26.0
	for _, t := range [...]float64{0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.9, 0.1, 0.97} {
		at := between(line[0], line[1], t)
		if box := (Rect{at.X - w/2, at.Y - h/2, w, h}); d.layout.vacant(box) && !d.covers(box) {
			d.taken = append(d.taken, box)
			return []El{el("rect", "class", "heal", "x", num(box.X), "y", num(box.Y), "width", num(w), "height", num(h),
				"rx", "13", "fill", "var(--danger-ink)"), middle(label(at.X, at.Y+4.4, text, "class", "heal",
				"font-size", "12.5", "font-weight", "600", "fill", "var(--on-danger)"))}
		}
	}
	return nil
}

// vacant reports whether a box is clear of the members, their labels and the clients.
func (l *Layout) vacant(r Rect) bool {
	return !l.onClient(r) && !slices.ContainsFunc(l.Members, func(m Place) bool {
		return r.near(m.At, l.R+clear) || r.Overlaps(m.Label)
	})
}
