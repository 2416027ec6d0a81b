package page

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/wire"
)

// planForm asks what somebody expects.
func planForm(fields []wire.PlanField) []Node {
	sizes := h("div", class("row"), attr("role", "group"), attr("aria-label", "Start from"))
	for _, s := range []string{"Small", "Medium", "Large"} {
		sizes.add(button("plan size="+lower(s), s))
	}
	list := h("div", class("settings"))
	for _, f := range fields {
		list.add(h("label", h("span", f.Label, when(f.Note != "", h("small", f.Note))), h("input", attr("type", "text"),
			attr("id", "plan-"+f.Key), attr("name", "set "+f.Key), attr("autocomplete", "off")), objectionPlace()))
	}
	return []Node{h("p", class("note"), "Start from a size and change what differs."), sizes, list}
}

// lower makes the first letter of a word small.
func lower(word string) string { return string(word[0]|0x20) + word[1:] }

// planResult is what the plan comes to, or how far its simulation is.
func planResult(r *wire.Planned, address string) []Node {
	if r.Percent < 100 {
		return simulating(r.Percent)
	}
	var rows, growth, advice []Node
	for _, x := range r.Rows {
		used := h("td")
		if x.Used >= 0 {
			used = h("td", class("n"), h("progress", attr("max", "100"), attr("value", strconv.Itoa(min(x.Used, 100))),
				attr("aria-label", x.What+", used")), " "+strconv.Itoa(x.Used)+" %")
		}
		rows = append(rows, h("tr", when(x.Used >= tight, class("tight")), h("td", x.What, h("small", x.Known)),
			h("td", class("n"), x.Value), h("td", class("n"), x.Limit), used, h("td", x.Beyond)))
	}
	for _, g := range r.Growth {
		growth = append(growth, h("tr", h("td", g[0]), h("td", class("n"), g[1]), h("td", class("n"), g[2])))
	}
	for _, a := range r.Advice {
		advice = append(advice, h("li", a))
	}
	return []Node{announced(r.Verdict),
		table("What the plan comes to", []string{"What", "#at your plan", "#limit", "used", "If it is exceeded"}, rows),
		h("h3", "What etcd advises"), h("ul", advice),
		h("details", h("summary", "The database over time"), table("The database over time",
			[]string{"after", "#file", "#in use"}, growth)),
		copied("plan-link", "Link to this plan", address+"#"+planMark+r.Text)}
}

// announced is a heading that screen readers speak when it comes.
func announced(text string) Node { return h("div", attr("role", "status"), h("h3", text)) }

func simulating(percent int) []Node {
	return []Node{h("p", attr("role", "status"), "Simulating …"), h("progress", attr("max", "100"),
		attr("value", strconv.Itoa(percent)), attr("aria-label", "Simulated"))}
}

// tight is from which percentage on a limit is near.
const tight = 70

// planMark begins the fragment of a link to a plan.
const planMark = "plan="
