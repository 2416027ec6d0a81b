package page

import (
	"math"
	"strconv"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// diagramPanel is its ID.
const diagramPanel = "diagram"

// DiagramPanel is the messages as lines from lane to lane, with what happened at machines.
func DiagramPanel(d *wire.Diagram, f *wire.Frame) []Node {
	c := layDiagram(d, f.Look, false)
	return c.panel(0, c.high)
}

// panel is the panel with what stands between two distances from its top.
func (c *diagramLayout) panel(top, bottom float64) []Node {
	d := c.Diagram
	if len(d.Arrows)+len(d.Signs) == 0 {
		return empty(emptyDiagram)
	}
	head := h("div", key("lanes"), class("lanes"), button("scale 150", attr("aria-label", "Larger"), "+"),
		button("scale 67", attr("aria-label", "Smaller"), "−"), c.svg(namesHigh, c.names()))
	if d.Only != "" {
		head.with(h("p", "Only what led to: "+d.Only+" ", button("trace 0", class("link"), "Show all")))
	}
	body := c.svg(c.high, c.within(top, bottom))
	body.with(attr("viewBox", move("0 ", c.top, c.wide)+" "+px(c.high)))
	return []Node{head, h("div", key("diagram"), class("diagram"), when(d.Earlier, attr("data-earlier", "")),
		when(d.Later, attr("data-later", "")), body), diagramLegend()}
}

// diagramLegend says how a diagram is read.
func diagramLegend() Node {
	n := h("p", key("legend"), class("legend of-diagram"), h("span", "Time runs down."))
	for _, e := range [...][2]string{{"sent", "message"}, {"lost", "lost"}, {"sync", "writes to disk"},
		{"leads", "thick: leads"}, {"stands", "down"}} {
		n.add(h("span", h("i", class(e[0])), e[1]))
	}
	return n
}

func (c *diagramLayout) svg(high float64, parts []Node) Node {
	return h("svg", class("spacetime"), attr("width", px(c.wide)), attr("height", px(high)), attr("role", "group"),
		attr("aria-label", "Messages, the earliest first"), parts)
}

// names are those of the lanes; a press folds one, or unfolds it.
func (c *diagramLayout) names() (list []Node) {
	for i := range c.Lanes {
		name := c.Lanes[i].Name
		if c.still {
			list = append(list, textAt("middle strong", c.x[i], 17, name))
			continue
		}
		list = append(list, h("g", key(name), act("fold "+name), attr("role", "button"), attr("tabindex", "0"),
			attr("aria-label", "Lane of "+name), attr("aria-expanded", flag(!c.look.Folded[name])),
			boxAt("touch", c.x[i]-12, 0, 24, 24), textAt("middle strong", c.x[i], 17, name)))
	}
	return list
}

// body adds all below the names: lanes, messages, and upon them what happened at machines.
func (c *diagramLayout) body() {
	stop := -1 // the Tab key stops at one message: what is selected, or the newest
	for i := range c.Arrows {
		if a := &c.Arrows[i]; c.seen(a) && (stop < 0 || a.Chosen || !c.Arrows[stop].Chosen && a.Sent <= c.Now) {
			stop = i
		}
	}
	c.ground()
	for i := range c.Lanes {
		c.strip(i)
	}
	var signs []piece // they choose first where their texts stand
	for i := range c.Signs {
		if s := &c.Signs[i]; !c.look.Folded[s.Where] && s.Until > 0 {
			c.pieces = append(c.pieces, c.sign(s)) // an fsync would cover a glyph
		} else if !c.look.Folded[s.Where] {
			signs = append(signs, c.sign(s))
		}
	}
	for i := range c.Arrows {
		if a := &c.Arrows[i]; c.seen(a) {
			c.arrow(a, i == stop)
		}
	}
	if c.pieces = append(c.pieces, signs...); !c.still {
		y, clock := c.place(c.Now), text.Clock(c.Now)
		c.always(h("g", key("now"), class("now"), lineAt("", 0, y, c.wide, y),
			boxAt("", 0, y-10, float64(len(clock))*boldWide+16, 20), textAt("strong", 8, y+4, clock)))
	}
}

func boxAt(cls string, x, y, wide, high float64) Node {
	return h("rect", when(cls != "", class(cls)), attr("x", px(x)), attr("y", px(y)), attr("width", px(wide)),
		attr("height", px(high)))
}

func textAt(cls string, x, y float64, text string) Node {
	return h("text", class(cls), attr("x", px(x)), attr("y", px(y)), text)
}

func lineAt(cls string, x, y, toX, toY float64) Node {
	return h("path", when(cls != "", class(cls)), attr("d", move("M", x, y)+move("L", toX, toY)))
}

func move(how string, x, y float64) string { return how + px(x) + " " + px(y) }

// ground adds the times, what is folded, and a tint upon what lies ahead.
func (c *diagramLayout) ground() {
	if now := c.place(c.Now); !c.still {
		c.always(boxAt("ground", 0, now, c.wide, c.top+c.high-now))
	}
	last, said := c.top-rowMost, ""
	for i, at := range c.at {
		y := c.y[i]
		if i > 0 && at-c.at[i-1] > idleHops*c.Hop {
			last = (y + c.y[i-1]) / 2
			c.always(boxAt("ground", 0, last-11, c.wide, 22))
			c.always(textAt("", 8, last+4, "idle "+text.Span(at-c.at[i-1])))
		}
		if y-last > 1.8*textHigh && tick(at) != said {
			last, said = y, tick(at)
			c.add(y, y, func() Node {
				t := textAt("", 8, y+4, tick(at))
				t.Key = text.Decimal(at)
				return t
			})
		}
	}
}

// strip adds the line of a machine; of a member in the colour of its term, and thick while it leads. Colours
// repeat, so each term is named where it begins.
func (c *diagramLayout) strip(i int) {
	x, states := c.x[i], c.Lanes[i].States
	c.always(lineAt("", x, c.top, x, c.top+c.high))
	for k := range states {
		s, to := &states[k], c.top+c.high
		if k+1 < len(states) {
			to = c.place(states[k+1].From)
		}
		if from := c.place(s.From); to > from {
			c.always(lineAt("lane t"+strconv.Itoa(scene.TermSlot(s.Term))+" "+s.Role.String(), x, from, x, to))
		}
		if k > 0 && s.Term == states[k-1].Term || s.Term == 0 || c.look.Folded[c.Lanes[i].Name] {
			continue
		}
		name, y := "term "+strconv.FormatUint(s.Term, 10), c.place(s.From)+textHigh
		if wide := float64(len(name)) * textWide; x+9+wide < c.wide && c.free(x+9, y, wide) {
			c.always(textAt("", x+9, y, name))
		} else if c.free(x-9-wide, y, wide) {
			c.always(textAt("", x-9-wide, y, name))
		}
	}
}

// visited is a part of the diagram that leads to its moment and explains itself. Its title begins with the text that is
// seen, so that it can be asked for by voice.
func (c *diagramLayout) visited(id string, at int64, title, cls string, chosen, stop bool) Node {
	if c.still {
		return h("g", class(cls), h("title", title))
	}
	if chosen {
		cls += " on"
	}
	return h("g", key(id), class(cls), act("visit "+id+" "+text.Decimal(at)), attr("role", "button"),
		attr("aria-label", title), attr("tabindex", tabindex(stop)), h("title", title))
}

// sign is what happened at a machine: a box for as long as an fsync takes, else a glyph.
func (c *diagramLayout) sign(s *wire.Sign) piece {
	x, y := timesWide+13, c.place(s.At) // what the person did stands beside the times
	if i := c.lane(s.Where); i >= 0 {
		x = c.x[i]
	}
	end, wide := c.place(max(s.At, s.Until)), float64(len(s.Text))*boldWide
	textX, named := x+11, s.Until == 0
	if named && (textX+wide >= c.wide || !c.free(textX, y+4, wide)) {
		textX = x - 13 - wide
		named = c.free(textX, y+4, wide)
	}
	return piece{top: y, bottom: end, draw: func() Node {
		title := s.Title
		if s.Glyph != "" {
			title = s.Glyph + s.Text + ": " + title
		}
		g := c.visited(s.Select.String(), s.At, title, "sign "+s.Tone.String(), s.Chosen, false)
		if s.Until > 0 {
			g.add(boxAt("", x-5, y, 10, end-y))
		} else {
			g.with(boxAt("glyph", x-7, y-7, 14, 14), textAt("middle", x, y+4, s.Glyph),
				when(named, textAt("strong", textX, y+4, s.Text)))
		}
		return g
	}}
}

// arrow adds a message. Its name stands beside the lane of who receives it: those of messages that leave together are
// apart there.
func (c *diagramLayout) arrow(a *wire.Arrow, stop bool) {
	i, k, way := c.lane(a.From), c.lane(a.To), 1
	if k < i {
		way = -1
	}
	side := float64(way)
	gap := math.Abs(c.x[k] - c.x[k-way])
	x, y, toX, toY := c.x[i]+6*side, c.place(a.Sent), c.x[k]-6*side, c.place(a.Due)
	if a.Fate == wire.Lost {
		toX, toY = toX-side*gap/4, max(toY, y+rowLeast)
	}
	more, sentence := "", a.Text
	if n := strconv.Itoa(a.More); a.More > 0 {
		more = " +" + n
		sentence += " More like it go with it: " + n + "."
	}
	name := a.Label + more
	if float64(len(name))*textWide > gap-14 {
		name = a.Short + more
	}
	long := math.Hypot(toX-x, toY-y)
	dx, dy := (toX-x)/long, (toY-y)/long
	half := float64(len(name)) * textWide / 2
	midX := c.x[k] - side*gap/2
	midY := y + (midX-x)*dy/dx
	named := 2*half < gap-14 && c.free(midX-half, midY, 2*half)
	draw := func() Node {
		line := move("M", x, y) + move("L", toX, toY)
		head := move("M", toX-9*dx+4*dy, toY-9*dy-4*dx) + move("L", toX, toY) + move("L", toX-9*dx-4*dy, toY-9*dy+4*dx)
		g := c.visited(messageID(&a.Message), min((a.Sent+a.Due)/2, c.End), name+": "+sentence, "msg "+a.Fate.String(),
			a.Chosen, stop)
		if g.add(h("path", class("touch"), attr("d", line))); a.Fate == wire.Lost { // a cross stands for its head
			g.add(h("path", class("dashed"), attr("d", line)))
			line, head = "", move("M", toX-4, toY-4)+"l8 8m0-8l-8 8"
		}
		g.add(h("path", attr("d", line+head)))
		if named {
			t, turn := textAt("middle", 0, -4, name), "matrix(" // along the line, and never upside down
			for _, v := range [...]float64{side * dx, side * dy, -side * dy, side * dx, midX, midY} {
				turn += scene.Fixed(v, 3) + " "
			}
			t.with(attr("transform", turn+")"))
			g.add(t)
		}
		return g
	}
	if stop {
		c.always(draw())
	} else {
		c.add(y, toY, draw)
	}
}
