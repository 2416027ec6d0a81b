package page

import (
	"strings"
	"syscall/js"

	"github.com/etcdscope/etcdscope/web/wire"
)

// openPlan opens the planner. With a text it plans that; without, what was planned last.
func (p *dialogs) openPlan(text string) {
	if text == "" && p.plan.Text == "" {
		text = "size=medium"
	}
	if text != "" {
		p.ask(wire.Action{Kind: wire.Plan, Text: text})
	} else if p.plan.Percent < 100 {
		p.ask(wire.Action{Kind: wire.Plan})
	}
	if d := p.raw("dlg-plan"); !d.Get("open").Bool() {
		d.Call("showModal")
	}
}

// replan plans what the form says.
func (p *dialogs) replan() {
	var words []string
	for list, i := p.raw("plan-form").Call("querySelectorAll", "[name^='set ']"), 0; i < list.Length(); i++ {
		el := list.Index(i)
		words = append(words, strings.TrimPrefix(el.Get("name").String(), "set ")+"="+closeUp(el.Get("value").String()))
	}
	p.ask(wire.Action{Kind: wire.Plan, Text: strings.Join(words, "&")})
}

// planned shows what has been found out, and asks on.
func (p *dialogs) planned(r *wire.Planned) {
	if r.Refused.Setting != "" {
		if p.plan.Text == "" { // of a link: there is no form yet
			p.regions["plan-form"].paint(planForm(nil))
		}
		p.object("plan-form", r.Refused.Setting, "want "+r.Refused.Want)
		p.regions["plan-verdict"].paint([]Node{announced(r.Verdict)})
		p.raw("plan-result").Set("inert", true)
		return
	}
	if len(r.Fields) > 0 {
		p.plan.Text = r.Text
		p.regions["plan-form"].paint(planForm(r.Fields))
		p.object("plan-form", "", "")
		for _, f := range r.Fields {
			if el := p.find("plan-" + f.Key); !el.Call("matches", ":focus").Bool() { // who types on is not disturbed
				el.Set("value", f.Value)
			}
		}
	}
	p.plan.Percent = r.Percent
	p.regions["plan-verdict"].paint(planVerdict(r))
	p.raw("plan-result").Set("inert", r.Percent < 100) // it is of the plan before
	if r.Percent == 100 {
		r.Text = p.plan.Text
		p.regions["plan-result"].paint(planResult(r, p.plan.Rows, p.options.Home))
		p.plan = *r
	}
	p.raw("plan-save").Set("disabled", r.CSV == "")
	if r.Percent < 100 && p.raw("dlg-plan").Get("open").Bool() {
		p.ask(wire.Action{Kind: wire.Plan})
	}
}

// planInAddress opens the plan of a link.
func (p *Page) planInAddress() {
	hash := js.Global().Get("location").Get("hash").String()
	if text, ok := strings.CutPrefix(hash, "#"+planMark); ok && p.options.Address {
		p.dialogs.openPlan(text)
	}
}
