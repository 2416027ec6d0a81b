package page

import (
	"math"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Units of time, µs.
const (
	second = int64(1_000_000)
	minute = 60 * second
)

// The rows of the timeline, in pixels from its top: marks with their names, the band, and times.
const (
	namesAt    = 11.0
	bandTop    = 17.0
	bandHeight = 23.0
	writesAt   = 36.0
	ticksAt    = 53.0
	branchesAt = 60.0
	branchStep = 18.0
)

// timelineSpans are the stretches under one leader, in the colour of their term; over them those in which nothing
// happened, folded, and behind them what has not been computed yet.
func timelineSpans(t *wire.Timeline, s *scale, playing bool) []Node {
	out := []Node{
		rect(0, s.width, "fill", "var(--soft)")}
	for i := range t.Spans {
		p := &t.Spans[i]
		x, end := max(0, s.x(p.From)), min(s.width, s.x(p.To))
		if end <= 0 || x >= s.width {
			continue
		}
		out = append(out, rect(x, max(1, end-x-1), "fill", spanFill(p), "fill-opacity", "0.6"))
		if from, to := s.widest(p.From, p.To); to > from {
			out = append(out, bandText(fitSpan(p, to-from-8), from+8))
		}
	}
	for i := range s.stretches {
		if p := &s.stretches[i]; p.idle {
			out = append(out, fold(p, s)...)
		}
	}
	if x := max(0, s.x(s.end)); x < s.width {
		text := "not simulated yet: press Play"
		if playing || s.width-x < 230 {
			text = "not simulated yet"
		}
		out = append(out, rect(x, s.width-x, "fill", "var(--panel)"),
			rect(x, s.width-x, "fill", "url(#i-hatch)", "stroke", "var(--line)"))
		if room := s.width - x; room > 150 {
			n := bandText(text, x+room/2)
			n.with(attr("text-anchor", "middle"))
			out = append(out, n)
		}
	}
	return out
}

func spanFill(p *wire.Span) string {
	if p.Leader == "" {
		return "var(--line)"
	}
	return scene.TermFill(p.Term)
}

// timelineGrowth is by how much the newest stretch has grown since the run was laid out: while it plays, that is some
// time ago, and the hand does not run ahead.
func timelineGrowth(t *wire.Timeline, s *scale) []Node {
	x, end := max(0, s.x(s.end)), min(s.width, s.x(t.End))
	if end-x < 0.1 || len(t.Spans) == 0 {
		return nil
	}
	const seam = 3 // the stretch ends with a gap, and its corners are round
	x = max(0, x-seam)
	return []Node{rect(x, end-x, "fill", "var(--soft)"),
		rect(x, end-x, "fill", spanFill(&t.Spans[len(t.Spans)-1]), "fill-opacity", "0.6")}
}

// fold is a stretch in which nothing happened: torn at both ends, with how long it lasted.
func fold(p *stretch, s *scale) []Node {
	x, end := s.x(p.from)+3, s.x(p.to)-3
	if end <= 0 || x >= s.width || end-x < 8 {
		return nil
	}
	tear := func(x float64) Node {
		return h("path", attr("d", "M"+px(x)+" "+px(bandTop-1)+"l4 5-4 5 4 5-4 5 4 5"), attr("fill", "none"),
			attr("stroke", "var(--edge)"), attr("stroke-width", "1.4"))
	}
	out := []Node{h("rect", attr("x", px(x)), attr("y", px(bandTop-1)), attr("width", px(end-x)),
		attr("height", px(bandHeight-2)), attr("fill", "var(--soft)")), tear(x - 2), tear(end - 2)}
	text := text.Span(p.to - p.from)
	if end-x > 84 {
		text = "idle " + text
	}
	if end-x > 42 {
		n := bandText(text, (x+end)/2)
		n.with(attr("text-anchor", "middle"), attr("font-weight", "400"))
		out = append(out, n)
	}
	return out
}

func bandText(text string, x float64) Node {
	return h("text", attr("x", px(x)), attr("y", px(bandTop+15.5)), attr("class", "band"), text)
}

// widest is the longest part of a stretch of time that is in sight and not folded, px.
func (s *scale) widest(from, to int64) (x, end float64) {
	begin := s.x(from)
	take := func(until float64) {
		if a, b := max(0, begin), min(s.width, until); b-a > end-x {
			x, end = a, b
		}
	}
	for i := range s.stretches {
		if p := &s.stretches[i]; p.idle && p.from >= from && p.to <= to {
			take(s.x(p.from))
			begin = s.x(p.to)
		}
	}
	take(s.x(to))
	return x, end
}

// fitSpan is the longest name of a span that fits.
func fitSpan(p *wire.Span, w float64) string {
	names := []string{"no leader", ""}
	if p.Leader != "" {
		term := "term " + strconv.FormatUint(p.Term, 10)
		names = []string{term + " · " + p.Leader + " leads", term + " · " + p.Leader, p.Leader, ""}
	}
	for _, text := range names {
		if float64(len(text))*7 <= w {
			return text
		}
	}
	return ""
}

func rect(x, w float64, pairs ...string) Node {
	n := h("rect", attr("x", px(x)), attr("y", px(bandTop)), attr("width", px(w)), attr("height", px(bandHeight)),
		attr("rx", "3"))
	for i := 0; i+1 < len(pairs); i += 2 {
		n.with(attr(pairs[i], pairs[i+1]))
	}
	return n
}

func px(v float64) string { return scene.Fixed(v, 1) }

// glyphs are how marks look: a path around (0, 7), and whether it is filled.
var glyphs = [...]struct {
	path   string
	filled bool
}{
	mark.Election: {"M0 1.500l1.8 3.7 4.1.5-3 2.800.8 4L0 10.500l-3.700 2 .8-4-3-2.800 4.100-.5z", true},
	mark.Crash:    {"M-4 3l8 8m0-8l-8 8", false},
	mark.Restart:  {"M4 7a4 4 0 1 1-8 0a4 4 0 1 1 8 0", false},
	mark.Pause:    {"M-2.500 3v8M2.500 3v8", false}, mark.Resume: {"M-3 3v8l6-4z", true},
	mark.Split: {"M0 2l5 9h-10z", false}, mark.Heal: {"M-4 7l3 3 5-6", false},
	mark.Violation: {"M0 1l7 11h-14z", true}, mark.Fault: {"M0 3l4 4-4 4-4-4z", false},
	mark.Command: {"M-4 3h8v8h-8z", true},
}

// timelineMarks are the instants worth jumping to, with their names. Of marks that would touch the first is drawn, and
// it says how many there are.
func timelineMarks(t *wire.Timeline, s *scale) []Node {
	var out []Node
	for i := 0; i < len(t.Marks); {
		m := &t.Marks[i]
		x := s.x(m.At)
		n := 1
		for i+n < len(t.Marks) && s.x(t.Marks[i+n].At)-x < markApart {
			n++
		}
		next := s.width
		if i+n < len(t.Marks) {
			next = s.x(t.Marks[i+n].At)
		}
		if i += n; x < 0 || x > s.width {
			continue
		}
		name := markName(m)
		if n > 1 {
			name = strconv.Itoa(n) + " marks"
		}
		out = append(out, drawMark(m, x, fitName(name, next-x-18)))
	}
	return append(out, writeDots(t.Writes, s))
}

// markApart is how near marks may stand until they are drawn as one, px.
const markApart = 9

// markName names a mark in a few words.
func markName(m *wire.Mark) string {
	if m.Yours {
		return "you: " + m.Text
	}
	return m.Text
}

// fitName shortens a name to a width; of what would be too short to be read nothing is left.
func fitName(name string, w float64) string {
	most := int(w / 6.6)
	if r := []rune(name); len(r) > most {
		if most < 6 {
			return ""
		}
		return string(r[:most-1]) + "…"
	}
	return name
}

func drawMark(m *wire.Mark, x float64, name string) Node {
	g := glyphs[m.Kind]
	colour := "var(--ink-2)"
	switch m.Kind {
	case mark.Command:
		colour = "var(--accent-ink)"
	case mark.Crash, mark.Split, mark.Violation, mark.Fault:
		colour = "var(--danger-ink)"
	}
	fill := "none"
	if g.filled {
		fill = colour
	}
	return h("g", attr("transform", "translate("+px(x)+" 0)"), attr("fill", colour),
		h("path", attr("d", "M0 13V"+px(bandTop+7)), attr("stroke", colour), attr("stroke-width", "2")),
		h("path", attr("d", g.path), attr("fill", fill), attr("stroke", colour), attr("stroke-width", "1.8"),
			attr("stroke-linejoin", "round")),
		h("text", attr("x", "9"), attr("y", px(namesAt)), attr("class", "mark"), name))
}

// writeDots are the writes as one path of dots, at most one for each three pixels.
func writeDots(writes []int64, s *scale) Node {
	var b strings.Builder
	last := -9.0
	for _, w := range writes {
		if x := s.x(w); x-last >= 3 {
			b.WriteString("M" + px(x) + " " + px(writesAt) + "h0")
			last = x
		}
	}
	return h("path", attr("d", b.String()), attr("stroke", "var(--ink-2)"), attr("stroke-width", "4.5"),
		attr("stroke-linecap", "round"), attr("fill", "none"))
}

// timelineTicks are the times under the timeline: at the ends of what is folded, and between them where there is room.
func timelineTicks(s *scale, now int64) []Node {
	var out []Node
	last := -tickApart
	hand := s.x(now)
	from, to := hand-tickApart/2, hand+9+nowWidth+tickApart/2 // what the time of the hand takes
	if timeLeft(hand, s) {
		from, to = 2*hand-to, 2*hand-from
	}
	add := func(at int64) {
		x := s.x(at)
		if x < last+tickApart || x > s.width-30 || x < -1 || (x > from && x < to) {
			return
		}
		last = x
		anchor := "middle"
		if x < 20 {
			anchor = "start"
		}
		out = append(out, h("text", attr("x", px(max(0, x))), attr("y", px(ticksAt)), attr("class", "tick"),
			attr("text-anchor", anchor), tick(at)))
	}
	add(s.at(0))
	for i := range s.stretches {
		if p := &s.stretches[i]; p.idle || s.x(p.to)-s.x(p.from) > 2*tickApart || p.to == s.end || i == 0 {
			add(p.from)
			add(p.to)
		} else {
			add(p.from)
		}
	}
	return out
}

// tickApart is how far times stand from each other, px, and nowWidth how long the time of the hand may be.
const (
	tickApart = 62.0
	nowWidth  = 66.0
)

// timeLeft reports whether the time of the hand stands left of it, because there is no room at its right.
func timeLeft(hand float64, s *scale) bool { return hand > s.width-90 }

// tick writes an instant as short as it can be read: "0 s", "0.180 s", "3:05", "2:10:00".
func tick(t int64) string {
	switch {
	case t >= minute:
		return text.Whole(t)
	case t%second == 0:
		return text.Decimal(t/second) + " s"
	}
	return text.Clock(t)
}

// timelineHead is where we are, and what has been simulated up to there.
func timelineHead(t *wire.Timeline, now int64, s *scale) []Node {
	x := s.x(now)
	if x < -1 || x > s.width+1 {
		return nil
	}
	anchor, beside := "start", x+9
	if timeLeft(x, s) {
		anchor, beside = "end", x-9
	}
	return append(timelineGrowth(t, s), h("path", attr("d", "M"+px(x)+" "+px(bandTop-4)+"V"+px(bandTop+bandHeight+4)),
		attr("stroke", "var(--accent)"), attr("stroke-width", "3")),
		h("circle", attr("cx", px(x)), attr("cy", px(bandTop+bandHeight+5)), attr("r", "5.5"), attr("fill", "var(--accent)")),
		h("text", attr("x", px(beside)), attr("y", px(ticksAt)), attr("class", "tick now"), attr("text-anchor", anchor),
			text.Clock(now)))
}

// timelineBranches are the other lines of history, from where each left this one. A click shows one.
func timelineBranches(f *wire.Frame, s *scale) []Node {
	var out []Node
	for i := range f.Branches {
		b := &f.Branches[i]
		if i == f.Branch || len(out) == branchesShown {
			continue
		}
		y := branchesAt + branchStep*float64(len(out))
		left := s.x(parted(f.Branches, i, f.Branch))
		x, end := max(0, left), min(s.width, max(s.x(b.End), left+60))
		name := "branch " + strconv.Itoa(i+1)
		if b.Text != "" {
			name += ": " + b.Text
		}
		label := fitName(name, s.width-x-20)
		long := max(end-x-6, 12+6.6*float64(len([]rune(label)))) // the name lies within
		out = append(out, h("g", key("b"+strconv.Itoa(i)), class("branch-line"), act("goto "+strconv.Itoa(i)),
			h("path", attr("d", "M"+px(x)+" "+px(bandTop+bandHeight)+"V"+px(y+7)+"h6"), attr("fill", "none"),
				attr("stroke", "var(--edge)"), attr("stroke-width", "1.4")),
			h("rect", attr("x", px(x+6)), attr("y", px(y)), attr("width", px(long)), attr("height", "15"),
				attr("rx", "3"), attr("fill", "var(--soft)"), attr("stroke", "var(--line)")),
			h("text", attr("x", px(x+12)), attr("y", px(y+11.5)), attr("class", "tick"), label),
			h("title", "Show "+name)))
	}
	return out
}

// parted is the instant up to which two branches are the same.
func parted(list []wire.Branch, a, b int) int64 {
	at := int64(math.MaxInt64)
	for a != b { // a branch stands behind its parent
		younger := &a
		if b > a {
			younger = &b
		}
		at = min(at, list[*younger].Forked)
		*younger = list[*younger].Parent
	}
	return at
}

// branchesShown is how many other branches are drawn; all of them are in the list beside the buttons.
const branchesShown = 2

// nearestMark is the mark within reach of an instant, if there is one.
func nearestMark(t *wire.Timeline, at, reach int64) *wire.Mark {
	var best *wire.Mark
	for i := range t.Marks {
		m := &t.Marks[i]
		far := max(m.At-at, at-m.At)
		if far <= reach {
			best, reach = m, far
		}
	}
	return best
}

// lastElection is from when nobody led until the newest leader was elected; false if none was.
func lastElection(t *wire.Timeline) (from, to int64, ok bool) {
	for i := len(t.Spans) - 1; i >= 0; i-- {
		if p := &t.Spans[i]; p.Leader != "" {
			from, to = p.From, p.From
			if i > 0 && t.Spans[i-1].Leader == "" {
				from = t.Spans[i-1].From
			}
			return from, to, true
		}
	}
	return 0, 0, false
}

// seekText describes a moment of the run, for the slider and its tooltip.
func seekText(t *wire.Timeline, at, reach int64) string {
	text := text.Clock(at)
	for i := range t.Spans {
		s := &t.Spans[i]
		if s.From <= at && at < s.To && s.Leader != "" {
			text += ", term " + strconv.FormatUint(s.Term, 10) + ", " + s.Leader + " leads"
		}
	}
	if m := nearestMark(t, at, reach); m != nil {
		text += ": " + m.Text
	}
	return text
}
