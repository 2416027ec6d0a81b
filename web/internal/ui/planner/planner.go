// Package planner is the capacity planner's dialog.
package planner

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Prefix starts the fragment of a link to a plan.
const Prefix = "#plan="

// Form returns the fields of a plan, without their values.
func Form(fields []wire.PlanField) []h.Node {
	size := func(name, label string) h.Node { return h.Button(action.Plan{Text: "size=" + name}, label) }
	nodes := h.List(widget.Note(tr.T("Start from a typical size, and change what differs.")),
		h.El("div", h.Class("row"), h.Role("group"), h.Label(tr.T("Typical sizes")), size("small", tr.T("Small")),
			size("medium", tr.T("Medium")), size("large", tr.T("Large")), size("etcd", tr.T("No Kubernetes"))))
	for _, f := range fields {
		if f.Heading != "" {
			nodes = append(nodes, h.El("fieldset", h.Class("settings"), h.El("legend", f.Heading)))
		}
		nodes[len(nodes)-1].Add(h.El("label", h.El("span", f.Label, h.If(f.Note != "", h.El("small", f.Note))),
			widget.Setting(f.Key, h.ID("plan-"+f.Key))))
	}
	return nodes
}

// Result returns what a plan comes to, and the previous plan's values where they differ.
func Result(p *wire.Planned, previous []wire.PlanRow, home string) []h.Node {
	if len(p.Rows) == 0 {
		return nil
	}
	value := func(is, was string) h.Node {
		return h.El("td", h.Class("n"), is, h.If(is != was, h.El("small", tr.T("was %s", was))))
	}
	var rows, advice []h.Node
	for _, r := range p.Rows {
		was := r
		if i := slices.IndexFunc(previous, func(old wire.PlanRow) bool { return old.What == r.What }); i >= 0 {
			was = previous[i]
		}
		rows = append(rows, h.El("tr", h.If(r.Tight, h.Class("tight")),
			h.El("td", r.What, h.If(r.First, h.El("b", h.Class("pill"), tr.T("closest to its limit"))), h.El("small", r.Known)),
			value(r.Value, was.Value), value(r.Limit, was.Limit),
			h.El("td", h.If(r.Used >= 0, h.El("div", h.Class("used"), widget.Bar(r.What, int64(min(r.Used, 100)), 100),
				strconv.Itoa(r.Used)+"%"))), h.El("td", r.Beyond)))
	}
	for _, a := range p.Advice {
		advice = append(advice, h.El("li", a))
	}
	return h.List(widget.Table(tr.T("Results"), rows, widget.Col(tr.T("Resource")), widget.Num(tr.T("Your plan")),
		widget.Num(tr.T("Limit")), widget.Col(tr.T("Used")), widget.Col(tr.T("Beyond the limit"))), growth(&p.Growth),
		h.El("h3", tr.T("Recommendations")), h.El("ul", advice),
		widget.Copyable("plan-link", tr.T("Link to this plan"), home+Prefix+p.Text))
}

func growth(c *wire.PlanChart) h.Node {
	axis := func(class string, at [3]string) h.Node {
		return h.El("small", h.Class(class), h.Decorative(), h.El("span", at[0]), h.El("span", at[1]), h.El("span", at[2]))
	}
	return h.El("figure", h.El("figcaption", h.El("b", tr.T("Database size over time")), h.El("span", tr.T("File size")),
		h.El("span", h.Class("others"), tr.T("In use")), h.If(c.Quota != "", h.El("span", h.Class("limit"), tr.T("Quota")))),
		axis("sizes", c.Sizes),
		widget.Chart(widget.Line("others", c.InUse), widget.Line("", c.File), widget.Line("limit", c.Quota)),
		axis("times", c.Times))
}
