package planner

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Dialog is the capacity planner.
type Dialog struct {
	env    *ui.Env
	plan   wire.Planned // as far as it is known
	narrow bool         // the form is above the results, so it starts folded
}

// New returns the closed planner of a page.
func New(env *ui.Env) *Dialog {
	d := &Dialog{env: env}
	env.On(env.El("plan-form"), "submit", func(e dom.Event) { e.PreventDefault() })
	env.On(env.El("plan-form"), "change", func(dom.Event) {
		env.Ask(wire.Action{Kind: wire.Plan, Text: "size=" + d.plan.Size + "&" +
			strings.Join(env.Settings("plan-form"), "&")})
	})
	env.OnWindow("hashchange", func(dom.Event) { d.OpenAddress() })
	return d
}

// OpenAddress opens the plan that the document's address names, if any.
func (d *Dialog) OpenAddress() {
	if plan, ok := strings.CutPrefix(dom.Location("hash"), Prefix); ok && d.env.Options.Address {
		d.Open(plan)
	}
}

// Open opens the planner with a plan, or else with the last one.
func (d *Dialog) Open(plan string) {
	d.env.Ask(wire.Action{Kind: wire.Plan, Text: cmp.Or(plan, d.plan.Text, typical("medium"))})
	d.env.El("dlg-plan").ShowModal()
	d.narrow = d.env.El("plan-result").Box().X <= d.env.El("plan-form").Box().X
}

// Show shows the engine's answer, and asks for more until the plan has been simulated.
func (d *Dialog) Show(p *wire.Planned) {
	env, done := d.env, p.Percent == 100
	if refused := p.Refused.Setting != ""; refused || len(p.Fields) > 0 {
		env.El("plan-result").Toggle("inert", refused) // It is that of the previous plan.
	}
	if p.Refused.Setting != "" {
		if d.plan.Text == "" { // The plan came from a link, so there is no form yet.
			env.Paint("plan-form", Form(p, d.narrow))
		}
		env.Reject("plan-form", p.Refused)
		env.Paint("plan-verdict", h.List(widget.Result(p.Verdict)))
		return
	}
	if len(p.Fields) > 0 {
		d.begin(p)
	}
	env.El("plan-save").Toggle("disabled", p.CSV == "")
	if !done {
		env.Paint("plan-verdict", widget.Simulating(p.Percent))
		if env.El("dlg-plan").IsOpen() {
			env.Ask(wire.Action{Kind: wire.Plan})
		}
		return
	}
	p.Text, p.Size = d.plan.Text, d.plan.Size
	env.Paint("plan-verdict", Verdict(p))
	env.Paint("plan-result", Result(p, d.plan.Rows, env.Options.Home))
	d.plan = *p
}

// begin shows the form of a new plan, and the results that need no simulation.
func (d *Dialog) begin(p *wire.Planned) {
	env := d.env
	d.plan.Text, d.plan.Size = p.Text, p.Size
	env.Paint("plan-form", Form(p, d.narrow))
	env.Reject("plan-form", wire.Refusal{})
	for _, f := range p.Fields {
		if f.Automatic {
			f.Value = ""
		}
		if field := env.Find("plan-" + f.Key); !field.Is(dom.Focused()) { // The user may have typed on.
			field.Field().SetValue(f.Value)
		}
	}
	p.Rows, p.Advice = d.plan.Rows, d.plan.Advice // They stay, dimmed, so that the page does not jump.
	env.Paint("plan-result", Result(p, d.plan.Rows, env.Options.Home))
}

// SaveCSV saves the results.
func (d *Dialog) SaveCSV() { d.env.Save(dom.Blob(d.plan.CSV, "text/csv"), ".csv") }
