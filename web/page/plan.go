package page

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/wire"
)

// planForm asks what somebody expects.
func planForm(fields []wire.PlanField) []Node {
	sizes := h("div", class("row"), attr("role", "group"), attr("aria-label", "Start from"))
	for _, s := range [...][2]string{{"small", "Small"}, {"medium", "Medium"}, {"large", "Large"},
		{"etcd", "No Kubernetes"}} {
		sizes.add(button("plan size="+s[0], s[1]))
	}
	out := []Node{h("p", class("note"), "Start from a size and change what differs."), sizes}
	for _, f := range fields {
		if f.Heading != "" {
			out = append(out, h("fieldset", class("settings"), h("legend", f.Heading)))
		}
		out[len(out)-1].add(h("label", h("span", f.Label, when(f.Note != "", h("small", f.Note))),
			h("input", attr("type", "text"), attr("id", "plan-"+f.Key), attr("name", "set "+f.Key),
				attr("autocomplete", "off")), objectionPlace()))
	}
	return out
}

// planVerdict is whether the plan fits, or how far its simulation is.
func planVerdict(r *wire.Planned) []Node {
	if r.Percent < 100 {
		return simulating(r.Percent)
	}
	return []Node{announced(r.Verdict)}
}

// planResult is what the plan comes to, and where that differs, what the plan before came to.
func planResult(r *wire.Planned, before []wire.PlanRow, address string) []Node {
	if len(r.Rows) == 0 {
		return nil
	}
	figure := func(is, was string) Node { return h("td", class("n"), is, when(is != was, h("small", "was "+was))) }
	var rows, advice []Node
	for _, x := range r.Rows {
		was, used := x, h("td")
		for _, b := range before {
			if b.What == x.What {
				was = b
			}
		}
		if x.Used >= 0 {
			used.add(h("div", class("used"), h("progress", attr("max", "100"), attr("value", strconv.Itoa(min(x.Used, 100))),
				attr("aria-label", x.What+", used")), strconv.Itoa(x.Used)+" %"))
		}
		rows = append(rows, h("tr", when(x.Tight, class("tight")),
			h("td", x.What, when(x.First, h("b", class("pill"), "first limit")), h("small", x.Known)),
			figure(x.Value, was.Value), figure(x.Limit, was.Limit), used, h("td", x.Beyond)))
	}
	for _, a := range r.Advice {
		advice = append(advice, h("li", a))
	}
	return []Node{
		table("What the plan comes to", []string{"What", "#at your plan", "#limit", "used", "If it is exceeded"}, rows),
		planChart(&r.Growth), h("h3", "What etcd advises"), h("ul", advice),
		copied("plan-link", "Link to this plan", address+"#"+planMark+r.Text)}
}

func planChart(c *wire.PlanChart) Node {
	axis := func(cls string, at [3]string) Node {
		return h("small", class(cls), attr("aria-hidden", "true"), h("span", at[0]), h("span", at[1]), h("span", at[2]))
	}
	return h("figure", h("figcaption", h("b", "The database over time"), h("span", "Database file"),
		h("span", class("others"), "in use"), when(c.Quota != "", h("span", class("limit"), "Quota"))),
		axis("sizes", c.Sizes), drawing(line("others", c.InUse), line("", c.File), line("limit", c.Quota)),
		axis("times", c.Times))
}

// announced is a heading that screen readers speak when it comes.
func announced(text string) Node { return h("div", attr("role", "status"), h("h3", text)) }

func simulating(percent int) []Node {
	return []Node{h("p", attr("role", "status"), "Simulating …"), h("progress", attr("max", "100"),
		attr("value", strconv.Itoa(percent)), attr("aria-label", "Simulated"))}
}

// planMark begins the fragment of a link to a plan.
const planMark = "plan="
