package scene

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Dial is where an API server stands: the ring of its watch cache, with the lines that say what is in it.
type Dial struct {
	Name string
	At   Point
	Note Rect // the room for what it keeps
}

// lines is what of that room is taken most of the time. Lines that stand below are in its middle.
func (p *Dial) lines() Rect {
	r, w := p.Note, min(p.Note.W, 150)
	if r.X < p.At.X {
		r.X += (r.W - w) / 2
	}
	r.W = w
	return r
}

// Where on a ring is what, in degrees clockwise from its top: there is a gap, then what has been dropped, then the
// changes that are kept, up to the newest.
const (
	ringFrom   = 14.0
	ringFull   = 44.0 // where the oldest change is if the ring is full
	ringNewest = 318.0
	ringTo     = 346.0
	ringLeast  = 12.0 // of a ring with one change
)

// lowest is how much height an API server needs to have its lines below it.
const lowest = 96.0

// smallest is the radius of an API server where there is no room at all.
const smallest = 8.0

// placeServers gives the API servers their column between the clients and the members, or their row, and returns what
// they leave free.
func (l *Layout) placeServers(names []string, free Rect) Rect {
	n := float64(len(names))
	if n == 0 {
		return free
	}
	if l.Narrow {
		l.beside = true
		l.Dial = max(min(24, free.H*0.09), smallest)
		w, h := free.W/n, 2*l.Dial+28 // so that there is a link to see
		for i, name := range names {
			lines := min(w-2*l.Dial-28, 150)
			at := Point{free.X + w*(float64(i)+0.5) - lines/2, free.Y + l.Dial + 8}
			l.Servers = append(l.Servers, Dial{name, at, Rect{at.X + l.Dial + 10, at.Y - 15, lines, 30}})
		}
		return Rect{free.X, free.Y + h, free.W, free.H - h}
	}
	const note = 22.0
	cell := free.H / n
	if cell < lowest {
		l.Dial, l.beside = max(cell/2-8, smallest), true
		const lines = 120
		for i, name := range names {
			at := Point{free.X + l.Dial, free.Y + cell*(float64(i)+0.5)}
			l.Servers = append(l.Servers, Dial{name, at, Rect{at.X + l.Dial + 10, at.Y - 15, lines, 30}})
		}
		used := 2*l.Dial + lines + 40
		return Rect{free.X + used, free.Y, free.W - used, free.H}
	}
	l.Dial = max(min(56, free.W*0.12, (cell-note-40)/2), 18)
	side := 30.0 // for who is where on the ring
	for i, name := range names {
		at := Point{free.X + side + l.Dial, free.Y + cell*(float64(i)+0.5) - note/2}
		w := 2 * (l.Dial + side + 20)
		l.Servers = append(l.Servers, Dial{name, at, Rect{at.X - w/2, at.Y + l.Dial + 18, w, note}})
	}
	used := 2*(l.Dial+side) + min(90, free.W*0.16)
	return Rect{free.X + used, free.Y, free.W - used, free.H}
}

// Server is where an API server stands.
func (l *Layout) Server(name string) (Point, bool) {
	for i := range l.Servers {
		if l.Servers[i].Name == name {
			return l.Servers[i].At, true
		}
	}
	return Point{}, false
}

// servers draws the API servers.
func (d *drawing) servers() {
	for i := range d.frame.Servers {
		v := &d.frame.Servers[i]
		k := slices.IndexFunc(d.layout.Servers, func(p Dial) bool { return p.Name == v.Name })
		if k < 0 {
			continue
		}
		p, r := &d.layout.Servers[k], d.layout.Dial
		s := Shape{ID: v.Name, Layer: LayerMembers, Class: "server", At: p.At}
		s.Body = append(s.Body, d.halo(v.Name, r+10))
		s.Body = append(s.Body, d.dial(v, p.At)...)
		s.Body = append(s.Body, d.serverLines(v, p)...)
		d.add(s)
	}
}

// dial is the ring of a cache, and who is where on it.
func (d *drawing) dial(v *wire.Server, at Point) []El {
	r := d.layout.Dial
	width := num(max(6, r*0.17))
	if !v.Up {
		x := num(r * 0.3)
		return []El{el("circle", "r", num(r), "fill", "var(--soft)", "stroke", "var(--ink-3)", "stroke-width", "1.6",
			"stroke-dasharray", "2 4"), el("path", "d", "M-"+x+" -"+x+"L"+x+" "+x+"M"+x+" -"+x+"L-"+x+" "+x, "stroke",
			"var(--danger-ink)", "stroke-width", "4", "stroke-linecap", "round", "fill", "none")}
	}
	out := []El{el("circle", "r", num(r), "fill", "var(--panel)"),
		el("path", "d", arc(r, ringFrom, ringTo), "fill", "none", "stroke", "var(--line)", "stroke-width", width)}
	if !v.Ready || v.Paused {
		return out
	}
	from := ringNewest - max(ringLeast, v.Ring.Fill*(ringNewest-ringFull))
	out = append(out, el("path", "d", arc(r, from, ringNewest), "fill", "none", "stroke", "var(--watch)", "stroke-width",
		width))
	end := onRing(r, ringNewest)
	out = append(out, el("circle", "cx", num(end.X), "cy", num(end.Y), "r", num(max(4, r*0.12)), "fill", "var(--panel)",
		"stroke", "var(--watch)", "stroke-width", "2.6"))
	if r < 34 {
		return out
	}
	for _, p := range places(&v.Ring, from) {
		a, b := onRing(r-4, p.turn), onRing(r+13, p.turn)
		ink, fill, text, who := "var(--ink)", "var(--ink)", "var(--ink)", strings.Join(p.who, ", ")
		if p.gone {
			who = tr.T("%s: too old", who)
			ink, fill, text = "var(--danger)", "var(--panel)", "var(--danger-ink)"
		}
		name, w, anchor := onRing(r+26, p.turn), textWidth(who, 12, true), "start"
		box := Rect{at.X + name.X, at.Y + name.Y - 8, w, 16}
		if p.turn > 180 {
			anchor, box.X = "end", box.X-w
		}
		if name.Y > r+8 { // it would run into the note below the ring
			name.Y, box.Y = r+6, at.Y+r-2
			side := math.Copysign(r*0.75+8, 180-p.turn)
			name.X, box.X = side, box.X-name.X+side
		}
		out = append(out, el("path", "d", "M"+num(a.X)+" "+num(a.Y)+"L"+num(b.X)+" "+num(b.Y), "stroke", ink,
			"stroke-width", "2"), el("circle", "cx", num(b.X), "cy", num(b.Y), "r", "4.5", "fill", fill, "stroke", ink,
			"stroke-width", "2"))
		if d.claim(box, v.Name) {
			out = append(out, rim(label(name.X, name.Y+4, who, "font-size", "12", "font-weight", "700", "fill", text,
				"text-anchor", anchor)))
		}
	}
	return out
}

// ringMark is a place on a ring, with all who are about there.
type ringMark struct {
	turn float64
	who  []string
	gone bool
}

// places puts the clients on a ring whose oldest change is at a turn.
func places(ring *wire.Ring, from float64) (list []ringMark) {
	const near = 16
	for _, p := range ring.Places {
		m := ringMark{turn: (ringFrom + from) / 2, who: []string{p.Label}, gone: p.Gone}
		if !p.Gone {
			m.turn = from + (ringNewest-from)*share(float64(min(p.Version, ring.Newest)), float64(ring.Oldest),
				float64(ring.Newest))
			if ring.Newest == ring.Oldest {
				m.turn = ringNewest
			}
		}
		k := slices.IndexFunc(list, func(o ringMark) bool { return o.gone == m.gone && math.Abs(o.turn-m.turn) < near })
		if k < 0 {
			list = append(list, m)
		} else if !slices.Contains(list[k].who, p.Label) {
			list[k].who = append(list[k].who, p.Label)
		}
	}
	return list
}

// onRing is a point of a circle, by its turn from the top.
func onRing(r, turn float64) Point {
	sin, cos := math.Sincos(turn * math.Pi / 180)
	return Point{r * sin, -r * cos}
}

func arc(r, from, to float64) string {
	a, b, large := onRing(r, from), onRing(r, to), "0"
	if to-from > 180 {
		large = "1"
	}
	return "M" + num(a.X) + " " + num(a.Y) + "A" + num(r) + " " + num(r) + " 0 " + large + " 1 " + num(b.X) + " " +
		num(b.Y)
}

// serverTitle is the line beside a small ring. If there is room, it says what the ring is.
func serverTitle(name, rv string, width float64) string {
	title := tr.T("API server %s", name)
	if rv != "" {
		title += ", " + rv
	}
	if textWidth(title, 13, true) <= width {
		return title
	}
	return fit(strings.TrimSpace(name+" "+rv), 13, true, width)
}

// serverLines are the name of an API server and what its cache has: within the ring if there is room.
func (d *drawing) serverLines(v *wire.Server, p *Dial) []El {
	r, ink := d.layout.Dial, "var(--ink-2)"
	if v.Note.Tone == wire.Bad {
		ink = "var(--danger-ink)"
	}
	rv := "rv " + strconv.FormatInt(v.Version, 10)
	if !v.Up {
		rv = ""
	}
	if d.layout.beside {
		x, y, w := p.Note.X-p.At.X, p.Note.Y-p.At.Y, p.Note.W
		d.taken = append(d.taken, p.Note)
		return []El{rim(label(x, y+12, serverTitle(v.Name, rv, w), "font-size", "13", "font-weight",
			"700", "fill", "var(--ink)")), rim(label(x, y+27, fit(v.Note.Brief, 12, false, w), "font-size", "12", "fill", ink))}
	}
	var out []El
	switch {
	case !v.Up:
		w := textWidth(v.Name, 15, true)
		d.taken = append(d.taken, Rect{p.At.X - w/2, p.At.Y - r - 24, w, 18})
		out = append(out, middle(rim(label(0, -r-10, v.Name, "font-size", "15", "font-weight", "700", "fill", "var(--ink)"))))
	case r >= 34:
		above, below := max(r*0.25, 11), max(r*0.42, 17) // In a small ring, the lines would touch.
		out = append(out, middle(label(0, -above, v.Name, "font-size", "15", "font-weight", "700", "fill", "var(--ink)")),
			middle(label(0, r*0.08, fit(v.Resource, 12, false, 1.6*r), "font-size", "12", "fill", "var(--ink-2)")),
			middle(label(0, below, rv, "font-size", "12.5", "font-weight", "700", "fill", "var(--ink)")))
	default:
		out = append(out, middle(label(0, 5, v.Name, "font-size", "13", "font-weight", "700", "fill", "var(--ink)")))
	}
	note := fit(v.Note.Brief, 12.5, false, p.Note.W) // what is longer would be crossed by the lines of clients
	w := textWidth(note, 12.5, false)
	d.taken = append(d.taken, Rect{p.At.X - w/2, p.Note.Y, w, p.Note.H})
	return append(out, middle(rim(label(0, p.Note.Y-p.At.Y+14, note, "font-size", "12.5", "fill", ink))))
}
