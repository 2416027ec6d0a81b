package page

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/wire"
)

// whyCard explains what is selected; m is the member if it is one that has a second page of its menu.
func whyCard(w *wire.Why, m *wire.Member) []Node {
	if w == nil {
		return []Node{h("p", key("empty"), emptyWhy)}
	}
	out := []Node{button("select ", key("close"), class("quiet square close"), attr("aria-label", "Close the card"),
		icon("close")), h("h4", key("title"), when(w.Subject.Of == wire.SelectKey, attr("translate", "no")), w.Title)}
	for i, t := range w.Text {
		out = append(out, h("p", key("p"+strconv.Itoa(i)), explained(t)))
	}
	if len(w.Stages) > 0 {
		out = append(out, stageBar(w.Stages))
	}
	var rules []Node
	for _, r := range w.Rules {
		rules = append(rules, h("p", key("r"+r.Name), class("rule"), h("b", r.Name), " "+r.Sentence+" ", h("code", r.Ref)))
	}
	if len(rules) > 0 { // the first is the reason
		out, rules = append(out, rules[0]), rules[1:]
	}
	var figures []Node
	if len(w.Facts) > 0 {
		figures = []Node{factList(w.Facts)}
	}
	out = append(out, h("div", key("folded"), folded("rules", "Other rules", rules),
		folded("because", "Cause by cause", causes(w)), folded("figures", "Figures", figures)))
	acts := h("div", key("acts"), class("acts"))
	if w.At >= 0 {
		acts.add(button("seek "+strconv.FormatInt(w.At, 10), icon("time"), "Go to "+text.Clock(w.At)))
	}
	for _, b := range w.Actions {
		acts.add(button("do "+b.Command, attr("title", b.Command), b.Label))
	}
	if m != nil {
		acts.add(button("menu "+m.Name+" more", attr("aria-haspopup", "menu"), labelMore))
	}
	if len(acts.Kids) > 0 {
		out = append(out, acts)
	}
	return out
}

// folded is a part of the card that opens when it is asked for. What was opened stays open on the next card.
func folded(name, label string, parts []Node) Node {
	if len(parts) == 0 {
		return Node{}
	}
	return h("details", key(name), h("summary", label), parts)
}

func factList(list []wire.Fact) Node {
	facts := h("dl", key("facts"))
	for _, f := range list {
		facts.add(h("div", h("dt", f.Label), h("dd", when(f.Label == "value", attr("translate", "no")), f.Value)))
	}
	return facts
}

// causes is the chain from what is explained back to its beginning; each link of it can be asked for its own.
func causes(w *wire.Why) []Node {
	if len(w.Causes) == 0 {
		return nil
	}
	list := h("ol", key("causes"), class("causes"))
	for i := range w.Causes {
		c := &w.Causes[i]
		list.add(h("li", key("e"+strconv.FormatUint(c.Seq, 10)),
			button("select "+c.Select.String(), when(c.Tone != wire.Plain, class(c.Tone.String())),
				attr("title", "Why?"), eventParts(c))))
	}
	return []Node{h("p", class("quiet-text"), "because, from the nearest cause back: ", when(w.Record > 0,
		button("trace "+strconv.FormatUint(w.Record, 10), class("link"), "draw it"))), list}
}

func eventParts(e *wire.Event) []Node {
	parts := []Node{h("span", text.Clock(e.At)), h("span", e.Where)}
	if e.Verb == "" {
		return append(parts, h("span", e.Text))
	}
	return append(parts, h("span", h("b", e.Verb), " "+e.Text))
}
