package scene

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// clients draws the clients: a name, the members that it uses, what it does and the answer.
func (d *drawing) clients() {
	for i := range d.frame.Clients {
		c := &d.frame.Clients[i]
		box, ok := d.layout.Client(c.Name)
		if !ok {
			continue
		}
		s := Shape{ID: c.Name, Layer: LayerMembers, Class: "client glide", At: Point{box.X, box.Y},
			Title: c.Activity + " " + c.Note}
		edge, ink := d.clientColors(c)
		width := "1.5"
		if d.selected == c.Name {
			edge, width = "var(--accent)", "2.6"
		}
		if c.Many {
			for _, by := range []float64{8, 4} {
				s.Body = append(s.Body, el("rect", "x", num(by), "y", num(by), "width", num(box.W), "height", num(box.H), "rx",
					"9", "fill", "var(--panel)", "stroke", "var(--edge)", "stroke-width", "1.2"))
			}
		}
		s.Body = append(s.Body, el("rect", "width", num(box.W), "height", num(box.H), "rx", "9", "fill", "var(--panel)",
			"stroke", edge, "stroke-width", width))
		s.Body = append(s.Body, clientLines(c, box, ink)...)
		d.taken = append(d.taken, box)
		d.add(s)
	}
}

// readStale reports whether a client's last answer is the stale value that its member holds.
func (d *drawing) readStale(c *wire.Client) bool {
	held := d.layout.Holdings[c.Endpoint]
	return held.Stale && (strings.HasPrefix(c.Note, held.Value+",") || c.Note == "→ "+held.Value)
}

func (d *drawing) clientColors(c *wire.Client) (edge, ink string) {
	switch {
	case c.Tone == wire.Bad:
		return "var(--danger)", "var(--danger-ink)"
	case c.Tone == wire.Warn || d.readStale(c):
		return "var(--warn)", "var(--warn)"
	case c.Watches:
		return "var(--watch)", "var(--watch)"
	case c.Since >= 0:
		return "var(--accent)", "var(--accent-ink)"
	case c.Tone == wire.Good:
		return "var(--line)", "var(--ok)"
	}
	return "var(--line)", "var(--ink-2)"
}

func clientLines(c *wire.Client, box Rect, ink string) []El {
	const side = 10
	w := box.W - 2*side
	name, uses := tr.T("client %s", c.Name), "→ "+c.Endpoint
	if c.Rotates && !c.Watches {
		uses = "→ " + tr.T("any member")
	} else if c.Others > 0 {
		uses = "→ " + tr.N(c.Others+1, "%d member", "%d members", c.Others+1)
	} else if c.Served != "" {
		uses += ", " + c.Served
	}
	if textWidth(name, 13.5, true)+textWidth(uses, 12.5, false)+6 > w {
		name = c.Name
	}
	out := []El{label(side, 19, name, "font-size", "13.5", "font-weight", "700", "fill", "var(--ink)")}
	if textWidth(name, 13.5, true)+textWidth(uses, 12.5, false)+2 <= w {
		out = append(out, label(box.W-side, 19, uses, "font-size", "12.5", "fill", "var(--ink-2)", "text-anchor", "end"))
	}
	if box.H < 40 {
		return out
	}
	if box.H < 60 {
		if name = tr.T("client %s", c.Name) + ":"; textWidth(name+c.Activity, 12, true) > w || box.W < 150 {
			name = c.Name + ":"
		}
		indent := 1.15*textWidth(name, 12, true) + 1 // An exported picture may get a wider font.
		return []El{label(7, 19, name, "font-size", "12", "font-weight", "700", "fill", "var(--ink)"),
			label(7+indent, 19, shortActivity(c.Activity, 12, box.W-10-indent), "font-size", "12", "fill", "var(--ink)"),
			label(7, 37, shortNote(c.Note, 12, box.W-10), "font-size", "12", "fill", ink)}
	}
	return append(out, label(side, 40, shortActivity(c.Activity, 12.5, w), "font-size", "12.5", "fill", "var(--ink)"),
		label(side, 59, shortNote(c.Note, 12.5, w), "font-size", "12.5", "fill", ink))
}
