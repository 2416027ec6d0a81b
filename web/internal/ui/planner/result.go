package planner

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/remote"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// verdict says whether the machines in the form can carry the workload.
func verdict(p *wire.Planned) []h.Node {
	tight := slices.ContainsFunc(p.Rows, func(r wire.PlanRow) bool { return r.Tight })
	return h.List(h.El("div", h.If(tight || p.IsFragile, h.Class("tight")),
		h.El("small", tr.T("With the machines and maintenance in the form")), widget.Result(p.Verdict)))
}

// result returns the recommendation, the size over time and the details. Until the plan has been simulated, the details
// are those of the previous plan. After that, they show the previous values where these differ.
func result(p *wire.Planned, previous []wire.PlanRow) []h.Node {
	if len(p.Recommended.Choices) == 0 {
		return nil
	}
	nodes := h.List(recommendation(&p.Recommended), growth(&p.Growth))
	if len(p.Rows) > 0 {
		nodes = append(nodes, details(p, previous))
	}
	return nodes
}

func recommendation(r *wire.PlanRecommendation) h.Node {
	choices := h.El("dl", h.Class("choices"))
	for _, c := range r.Choices {
		choices.Add(h.El("div", h.El("dt", c.What), h.El("dd", h.El("b", c.Value), h.El("small", c.Why))))
	}
	// The button stays when it has been used, so that it keeps the keyboard's focus.
	use := remote.Button("plan "+r.Text, h.ID("plan-use"), h.Attr("aria-disabled", strconv.FormatBool(r.Text == "")),
		h.If(r.Text == "", tr.T("The form has these settings")), h.If(r.Text != "", tr.T("Use these settings")))
	section := h.El("section", h.Class("recommended"),
		h.El("div", h.Class("heading"), h.El("div", h.El("h3", tr.T("Recommendation")), widget.Note(r.For)), use), choices)
	for _, w := range r.Warnings {
		section.Add(h.El("p", h.Class("warning"), w))
	}
	for i, c := range r.Commands {
		id := "plan-command-" + strconv.Itoa(i) // a text area, so that long lines wrap
		section.Add(h.El("div", h.Class("command"), h.El("label", h.Attr("for", id), c.For),
			h.El("textarea", h.ID(id), h.Flag("readonly", true), h.Attr("rows", "1"), h.Attr("spellcheck", "false"), c.Text),
			h.Button(action.Copy{Field: id}, h.Label(tr.T("Copy: %s", c.For)), tr.T("Copy"))))
	}
	return section
}

func growth(c *wire.PlanChart) h.Node {
	axis := func(class string, at [3]string) h.Node {
		return h.El("small", h.Class(class), h.Decorative(), h.El("span", at[0]), h.El("span", at[1]), h.El("span", at[2]))
	}
	return h.El("section", h.El("h3", tr.T("Database size over time")), h.El("figure",
		h.El("figcaption", h.El("p", c.Summary), h.El("span", tr.T("File size")),
			h.El("span", h.Class("used-area"), tr.T("In use")),
			h.If(c.Quota != "", h.El("span", h.Class("limit"), tr.T("Quota")))),
		axis("sizes", c.Sizes),
		widget.Chart(widget.Line("used-area", c.InUse+" V100 H0 Z"), widget.Line("", c.File), widget.Line("limit", c.Quota)),
		axis("times", c.Times)))
}

func details(p *wire.Planned, previous []wire.PlanRow) h.Node {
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
			h.El("td", r.What, h.If(r.First && r.Tight, h.El("b", h.Class("pill"), tr.T("closest to its limit"))),
				h.El("small", r.Known)),
			value(r.Value, was.Value), value(r.Limit, was.Limit),
			h.El("td", h.If(r.Used >= 0, h.El("div", h.Class("used"), widget.Bar(r.What, int64(min(r.Used, 100)), 100),
				strconv.Itoa(r.Used)+"%"))), h.El("td", r.Beyond)))
	}
	for _, a := range p.Advice {
		advice = append(advice, h.El("li", a))
	}
	return h.El("section", h.Flag("inert", p.Percent < 100), h.El("h3", tr.T("Details")),
		widget.Table(tr.T("Results"), rows, widget.Col(tr.T("Resource")), widget.Num(tr.T("Your plan")),
			widget.Num(tr.T("Limit")), widget.Col(tr.T("Used")), widget.Col(tr.T("Beyond the limit"))), h.El("ul", advice))
}
