package scene

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// bundle is equal messages that leave or reach the same member.
type bundle struct {
	name string // "append 9"
	at   string // the member that they share
	out  bool   // it sends them
	of   []*wire.Message
}

// bundles is what is shown in bundles, and which messages are.
type bundles struct {
	pills []bundle
	has   map[uint64]bool
}

// fewPills is how many bundles get a name at most: more names than that nobody reads.
const fewPills = 6

// bundles finds equal messages. With few members each has a pill of its own.
func (d *drawing) bundles() bundles {
	b := bundles{has: map[uint64]bool{}}
	if d.layout.few() {
		return b
	}
	var all []bundle
	for i := range d.frame.Messages {
		m := &d.frame.Messages[i]
		if m.Part == wire.TooBrief || m.Part == wire.Unrelated || m.Fate != wire.Underway {
			continue
		}
		for _, out := range []bool{true, false} {
			at, other := m.From, m.To
			if !out {
				at, other = other, at
			}
			if _, ok := d.layout.Member(at); !ok {
				continue
			}
			if _, ok := d.layout.Member(other); !ok {
				continue
			}
			k := slices.IndexFunc(all, func(g bundle) bool { return g.name == m.Short && g.at == at && g.out == out })
			if k < 0 {
				k, all = len(all), append(all, bundle{name: m.Short, at: at, out: out})
			}
			all[k].of = append(all[k].of, m)
		}
	}
	order.Stable(all, func(a, b bundle) int { return cmp.Compare(len(b.of), len(a.of)) })
	most := fewPills
	if len(d.frame.Loads) > 0 {
		most = 2
	}
	for _, g := range all {
		g.of = slices.DeleteFunc(g.of, func(m *wire.Message) bool { return b.has[m.ID] })
		if _, was := d.layout.pills[g.id()]; len(g.of) == 0 || len(g.of) == 1 && !was || len(b.pills) == most {
			continue
		}
		for _, m := range g.of {
			b.has[m.ID] = true
		}
		b.pills = append(b.pills, g)
	}
	return b
}

func (g *bundle) id() string {
	if g.out {
		return g.at + ">" + g.name
	}
	return g.name + ">" + g.at
}

// text says what the messages are, and how many members they go to or come from.
func (g *bundle) text(brief bool) string {
	others := map[string]bool{}
	for _, m := range g.of {
		if g.out {
			others[m.To] = true
		} else {
			others[m.From] = true
		}
	}
	n := len(others)
	if n == 1 {
		return g.name
	}
	if brief { // A small picture has no room for the words.
		return g.name + " ×" + strconv.Itoa(n)
	}
	if g.out {
		return tr.T("“%s” to %d members", g.name, n)
	}
	return tr.T("“%s” from %d members", g.name, n)
}

// bundle draws the pill of a bundle beside the member that its messages share, tied to it by dots. It stands still as
// long as there are any. Without a place there is none: the arrows say it.
func (d *drawing) bundle(g *bundle, kept map[string]Point) []Shape {
	if _, drawn := kept[g.id()]; drawn {
		return nil
	}
	text := g.text(d.layout.Small)
	w := pillWidth(text)
	c, _ := d.layout.Member(g.at)
	at, ok := d.beside(g.id(), c, w)
	if !ok {
		return nil
	}
	kept[g.id()] = at
	d.taken = append(d.taken, Rect{at.X - w/2, at.Y - pillHeight/2, w, pillHeight})
	k, _ := lookOf(g.of[0])
	end := towards(c, at, d.layout.R+2)
	tie := el("path", "d", "M0 0L"+num(end.X-at.X)+" "+num(end.Y-at.Y), "stroke", k.edge, "stroke-width", "1.6",
		"stroke-dasharray", "2 3", "fill", "none")
	s := Shape{ID: "b" + g.id(), Layer: LayerMessages, Class: "msg bundle " + g.of[0].Class.String(), At: at,
		Title: g.of[0].Text, Message: g.of[0].ID}
	s.Body = append([]El{tie}, pillBody(g.of[0], text, w, El{Tag: "path"}, false)...)
	return []Shape{s}
}

// beside finds a place near a member where a pill covers nothing and lies on few of the member's links.
func (d *drawing) beside(id string, c Point, w float64) (Point, bool) {
	box := func(p Point) Rect { return Rect{p.X - w/2, p.Y - pillHeight/2, w, pillHeight} }
	if was, ok := d.layout.pills[id]; ok && !d.covers(box(was)) {
		return was, true
	}
	const farthest = 200
	best, least := Point{}, math.Inf(1)
	for turn := 0.0; turn < 360; turn += 15 {
		sin, cos := math.Sincos(turn * math.Pi / 180)
		for far := d.layout.R + 24; far < farthest; far += 12 {
			p := Point{c.X + cos*(far+w/2*math.Abs(cos)), c.Y + sin*far}
			cost := far
			for i := range d.layout.Members {
				if m := &d.layout.Members[i]; m.At != c && box(p).cut(m.At, c) {
					cost += 80
				}
			}
			if cost < least && !d.covers(box(p)) && !d.obstructs(c, p) {
				best, least = p, cost
			}
		}
	}
	return best, !math.IsInf(least, 1)
}

// obstructs reports whether the dots from a member to its pill would run through another member or a client.
func (d *drawing) obstructs(member, pill Point) bool {
	l := d.layout
	return slices.ContainsFunc(l.Clients, func(c Box) bool { return c.cut(member, pill) }) ||
		slices.ContainsFunc(l.Members, func(m Place) bool {
			return m.At != member && toSegment(m.At, member, pill) < bodyRadius(l.R)
		})
}
