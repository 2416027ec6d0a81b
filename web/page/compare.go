package page

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/wire"
)

// changeOptions are what can be changed about a run without typing.
func changeOptions(c *wire.Catalog, r *wire.Run, omissions []wire.Choice) []Node {
	var members, presets, rules []wire.Choice
	for n := 1; n <= maxMembers; n++ {
		if change := "members=" + strconv.Itoa(n); n != r.Members {
			members = append(members, wire.Choice{Value: change, Text: change})
		}
	}
	for _, p := range c.Presets {
		if p.Name != r.Preset {
			presets = append(presets, wire.Choice{Value: "preset=" + p.Name, Text: presetName(p.Name)})
		}
	}
	for _, s := range c.Switches {
		off, word := slices.DeleteFunc(slices.Clone(r.Modified), func(name string) bool { return name == s.Name }), "with "
		if len(off) == len(r.Modified) {
			off, word = append(off, s.Name), "without "
		}
		rules = append(rules, wire.Choice{Value: "off=" + strings.Join(off, ","), Text: word + s.Name})
	}
	group := func(label string, list []wire.Choice) any {
		return when(list != nil, h("optgroup", attr("label", label), optionsOf(list, "")))
	}
	return h("select", option("", "Choose …", ""), group("Leave out a command", omissions), group("Members", members),
		group("Network, disks and timeouts", presets), group("A rule", rules)).Kids
}

func optionsOf(list []wire.Choice, chosen string) (options []Node) {
	for _, c := range list {
		options = append(options, option(c.Value, c.Text, chosen))
	}
	return options
}

// comparison is two diagrams with the figures between them, or how far that is. room is the width of a diagram, px.
func comparison(c *wire.Compared, room float64) []Node {
	switch {
	case c == nil:
		return empty("Your run is replayed twice, with the same seed and one change. You see where the two " +
			"first differ, and what each comes to. Your run stays as it is.")
	case c.Refused != "":
		return []Node{h("p", class("warn"), attr("role", "alert"), "That cannot be compared: "+c.Refused+".")}
	case c.Percent < 100:
		return simulating(c.Percent)
	}
	verdict := "The two runs do not differ."
	if c.Parts >= 0 {
		verdict = "The runs differ from " + text.Clock(c.Parts) + " on."
	}
	at, moments := text.Decimal(c.At), c.Moments
	if !slices.ContainsFunc(moments, func(m wire.Choice) bool { return m.Value == at }) {
		moments = append(moments, wire.Choice{Value: at, Text: text.Clock(c.At)})
	}
	middle := h("div", class("between"), announced(verdict),
		when(len(c.Sides) == 2, h("p", h("span", "A: "+c.Sides[0].Name), " · ", h("span", "B: "+c.Sides[1].Name))),
		figuresTable(c),
		h("p", class("note"), c.Note),
		h("label", class("field"), "The diagrams begin at", h("select", attr("id", "compare-at"), optionsOf(moments, at))),
		when(c.Next > 0, button("align "+text.Decimal(c.Next), "What comes next")), diagramLegend())
	a, b := alignedDiagrams(c, room)
	return []Node{h("div", key("sides"), class("three"), middle,
		comparedSide(c, 0, a), comparedSide(c, len(c.Sides)-1, b))}
}

// alignedDiagrams lays out both diagrams so that an instant is at the same height in them.
func alignedDiagrams(c *wire.Compared, room float64) (a, b *diagramLayout) {
	hop := min(c.Diagrams[0].Hop, c.Diagrams[1].Hop)
	for i := range c.Diagrams {
		c.Diagrams[i].Hop, c.Diagrams[i].Now = hop, c.At
	}
	look := wire.Look{Room: room}
	a, b = layDiagram(&c.Diagrams[0], look, true), layDiagram(&c.Diagrams[1], look, true)
	a.at = append(append(a.at, b.at...), c.At)
	a.rows()
	b.at, b.y, b.high = a.at, a.y, a.high
	return a, b
}

func sideLetter(i int) string { return string(rune('A' + i)) }

func comparedSide(c *wire.Compared, i int, d *diagramLayout) Node {
	s, parts := &c.Sides[i], d.within(0, d.high)
	if c.Parts >= c.At && (c.Next == 0 || c.Parts < c.Next) {
		y := d.place(c.Parts)
		parts = append([]Node{h("g", class("parts"), lineAt("", 0, y, d.wide, y),
			textAt("strong", 8, y-11, "first difference"))}, parts...)
	}
	head := h("div", class("row"), when(len(c.Sides) == 2, h("b", class("pill"), sideLetter(i))),
		h("b", class("grow"), s.Name),
		when(s.Link != "", button("compared "+s.Link, attr("aria-label", "Open: "+s.Name), "Open")))
	return h("section", class("side"), head, h("p", class("note"), when(s.First != "", "Only here: "+s.First)),
		h("div", attr("role", "img"), attr("tabindex", "0"), attr("aria-label", "Diagram: "+s.Name),
			d.svg(namesHigh, d.names()), d.svg(d.high, parts)))
}

func figuresTable(c *wire.Compared) Node {
	heads := []string{""}
	for i := range c.Sides {
		if heads = append(heads, "#"+sideLetter(i)); len(c.Sides) > 2 { // not all have a diagram that names them
			heads[0], heads[i+1] = "Members", "#"+strings.TrimPrefix(c.Sides[i].Name, "members=")
		}
	}
	var rows []Node
	for _, f := range c.Figures {
		row := h("tr", h("td", f.Name))
		for _, v := range f.Values {
			word := map[wire.Tone]string{wire.Good: "better", wire.Bad: "worse"}[v.Tone]
			row.add(h("td", class("n "+v.Tone.String()), v.Value, when(word != "", h("small", " "+word))))
		}
		rows = append(rows, row)
	}
	return table("What each run comes to", heads, rows)
}
