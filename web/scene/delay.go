package scene

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	maxDelayLabels = 6 // on the links between members
	delayHeight    = 16
)

// delays is what the picture says about the latencies that the user has set.
type delays struct {
	usual string     // what most links between members take, if it is said once for all of them
	ways  []wire.Way // that get a label of their own, the most important first
}

// chooseDelays says a delay only once if most links of a large cluster have it, and prefers the leader's links.
func (d *drawing) chooseDelays() (chosen delays) {
	var peers []wire.Way
	for _, w := range d.frame.Slow {
		if d.layout.arePeers(w) {
			peers = append(peers, w)
		}
	}
	if n := len(d.layout.Members); n > 3 && len(peers) == n*(n-1) {
		chosen.usual = majorityDelay(peers)
	}

	ways := slices.DeleteFunc(slices.Clone(d.frame.Slow), func(w wire.Way) bool {
		saidByItsTwin := w.From > w.To && d.isSymmetric(w)
		isUsual := w.Takes == chosen.usual && d.layout.arePeers(w)
		return saidByItsTwin || isUsual || d.cutBy(w.From, w.To) == wire.CutBySplit
	})
	rank := func(w wire.Way) int {
		if len(d.layout.Members) > 3 && (d.beats(w.From, w.To) || d.beats(w.To, w.From)) {
			return 0
		}
		return 1
	}
	order.Stable(ways, func(a, b wire.Way) int { return rank(a) - rank(b) })

	labeled := 0
	for _, w := range ways {
		if d.layout.arePeers(w) {
			labeled++
			if labeled > maxDelayLabels {
				continue
			}
		}
		chosen.ways = append(chosen.ways, w)
	}
	return chosen
}

// majorityDelay returns what more than half of some ways take, or "" if they vary more than that.
func majorityDelay(ways []wire.Way) string {
	counts := map[string]int{}
	for _, w := range ways {
		counts[w.Takes]++
		if 2*counts[w.Takes] > len(ways) {
			return w.Takes
		}
	}
	return ""
}

func (l *Layout) arePeers(w wire.Way) bool {
	_, from := l.Member(w.From)
	_, to := l.Member(w.To)
	return from && to
}

func (d *drawing) isSymmetric(w wire.Way) bool {
	return slices.Contains(d.frame.Slow, wire.Way{From: w.To, To: w.From, Takes: w.Takes})
}

// hasLabel reports whether either direction of a link has a label of its own.
func (s *delays) hasLabel(a, b string) bool {
	return slices.ContainsFunc(s.ways, func(w wire.Way) bool {
		return w.From == a && w.To == b || w.From == b && w.To == a
	})
}

// latencies writes the delays on their links: "200 ms", or "→ n2 80 ms" for one direction.
func (d *drawing) latencies() {
	if takes := d.delays.usual; takes != "" {
		text := tr.T("each link: %s", takes)
		if slices.ContainsFunc(d.frame.Slow, func(w wire.Way) bool { return w.Takes != takes && d.layout.arePeers(w) }) {
			text = tr.T("most links: %s", takes)
		}
		d.delayLabel("latency", text, d.layout.corners(Size{textWidth(text, 12, false), delayHeight}))
	}
	for _, w := range d.delays.ways {
		text := w.Takes
		if !d.isSymmetric(w) {
			text = "→ " + membernames.Names(d.frame.Names).In(w.To) + " " + w.Takes
		}
		d.delayLabel(LinkID(w.From, w.To)+"-latency", text, d.layout.placesAlong(w))
	}
}

func (d *drawing) delayLabel(id, text string, places []Point) {
	width := textWidth(text, 12, false)
	for _, at := range places {
		if d.claim(Rect{at.X - width/2, at.Y - delayHeight/2, width, delayHeight}, "") {
			d.add(Shape{ID: id, Layer: LayerCut, Class: "latency", Body: []El{
				middle(rimmed(label(at.X, at.Y+4, text, "font-size", "12", "fill", "var(--ink-2)"), d.layout.groundAt(at)))}})
			return
		}
	}
}

// corners returns the places for a text about the whole network: its vacant corners, and then its middle.
func (l *Layout) corners(text Size) (places []Point) {
	in := Rect{0, l.top, l.Size.W, l.Size.H - l.top}.grown(-margin)
	for _, y := range [...]float64{in.Y + in.H - text.H, in.Y} {
		for _, x := range [...]float64{in.X + in.W - text.W, in.X} {
			if l.vacant(Rect{x, y, text.W, text.H}) {
				places = append(places, Point{x + text.W/2, y + text.H/2})
			}
		}
	}
	return append(places, l.Centre)
}

// placesAlong returns the places for a text about a way, best first. Between members, it leaves out those that another
// link crosses, because the text could be about either.
func (l *Layout) placesAlong(w wire.Way) (places []Point) {
	const ambiguous = 6 // the distance within which another link is too near
	if !l.arePeers(w) {
		p := cmp.Or(l.clientPath(w.From, w.To), l.clientPath(w.To, w.From))
		if p == nil {
			return nil
		}
		mid := p.Along(0.5)
		const line = delayHeight + 1
		return []Point{mid, {mid.X, mid.Y + line}, {mid.X, mid.Y - line}, p.Along(0.3), p.Along(0.7)}
	}

	a, _ := l.Member(w.From)
	b, _ := l.Member(w.To)
	for _, t := range [...]float64{0.4, 0.5, 0.6, 0.3, 0.7} {
		at := between(a, b, t)
		if len(l.Members) > 5 || l.through(Rect{at.X, at.Y, 0, 0}.grown(ambiguous), false) <= 1 {
			places = append(places, at)
		}
	}
	return places
}
