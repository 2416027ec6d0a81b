package engine

import (
	"cmp"
	"errors"
	"strconv"
	"time"

	"github.com/etcdscope/etcdscope/core/plan"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/timeslice"
	"github.com/etcdscope/etcdscope/web/wire"
)

// planner simulates what somebody plans. It has nothing to do with the run.
type planner struct {
	simulation  *plan.Simulation // nil: nothing is planned
	recommended wire.PlanRecommendation
}

// planSlice is how long a tick simulates for a plan.
const planSlice = 200 * time.Millisecond

// begin begins with another plan.
func (p *planner) begin(from string) *wire.Planned {
	r := &wire.Planned{}
	in, err := plan.ParseInput(from)
	if err == nil {
		p.simulation, err = plan.New(in.Plan)
	}
	if err != nil {
		var wrong *plan.Error
		if errors.As(err, &wrong) {
			r.Refused = wire.Refusal{Setting: wrong.Key, Want: tr.Of(wrong.Wanted())}
		}
		r.Verdict = tr.Error(err)
		return r
	}
	r.Text, r.Size, r.Recommended, r.Growth = in.String(), in.Size, recommended(in), growth(p.simulation)
	p.recommended = r.Recommended
	for i := range plan.Fields {
		f := &plan.Fields[i]
		r.Fields = append(r.Fields,
			wire.PlanField{Heading: tr.Lookup(f.Heading), Key: f.Key, Label: tr.Lookup(f.Label), Note: tr.Lookup(f.Note),
				Value: f.Text(in.Plan), Automatic: in.Automatic(f)})
	}
	return r
}

// recommended translates the recommendation for a plan.
func recommended(in plan.Input) wire.PlanRecommendation {
	r := plan.Recommend(in.Plan)
	out := wire.PlanRecommendation{For: tr.Of(in.Plan.Workload())}
	for _, c := range r.Choices {
		out.Choices = append(out.Choices, wire.PlanChoice{What: tr.Lookup(c.What), Value: tr.Of(c.Value), Why: tr.Of(c.Why)})
	}
	if in.Plan.Quota != r.Plan.Quota {
		out.Warnings = append(out.Warnings,
			tr.T("The chart and the details use the quota in the form, not the recommended one."))
	}
	for _, c := range r.Commands {
		out.Commands = append(out.Commands, wire.PlanCommand{For: tr.Lookup(c.For), Text: c.Text})
	}
	for _, w := range r.Warnings {
		out.Warnings = append(out.Warnings, tr.Of(w))
	}
	if in.Plan != r.Plan {
		in.Plan = r.Plan
		out.Text = in.String()
	}
	return out
}

// goOn simulates for a while.
func (p *planner) goOn() *wire.Planned {
	r := &wire.Planned{}
	now := timeslice.NewClock()
	for from := now(); p.simulation != nil && r.Percent < 100; {
		var err error
		if r.Percent, err = p.simulation.Step(); err != nil {
			r.Percent, r.Verdict, p.simulation = 100, tr.Error(err), nil
			return r
		}
		if now().Sub(from) >= planSlice {
			break
		}
	}
	if r.Percent == 100 {
		p.tell(r)
	}
	return r
}

// tell adds the results.
func (p *planner) tell(r *wire.Planned) {
	s := p.simulation
	rows := s.Rows()
	first := plan.First(rows)
	r.Verdict, r.Growth, r.CSV = tr.Of(s.VerdictText()), growth(s), s.CSV()
	r.IsFragile = !s.Plan.SurvivesAFailure()
	r.Recommended = p.recommended
	for _, advice := range s.AdviceTexts() {
		r.Advice = append(r.Advice, tr.Of(advice))
	}
	for i := range rows {
		x := &rows[i]
		row := wire.PlanRow{What: tr.Lookup(x.What), Value: tr.Number(x.Unit.Text(x.Value)), Used: x.Used(),
			Beyond: tr.Lookup(x.Beyond), Known: tr.Of(x.Method()), First: x == first, Tight: x.Used() >= plan.Tight}
		if x.Limit > 0 {
			row.Limit = tr.Number(x.Unit.Text(x.Limit))
		}
		r.Rows = append(r.Rows, row)
	}
}

// growth draws the sizes of the database. The quota is in the picture unless it would make them too flat to read.
func growth(s *plan.Simulation) (c wire.PlanChart) {
	const flattest = 4
	top, end := s.Most.File, int64(s.Most.At)
	near := s.Plan.Quota <= flattest*top
	if near {
		top = max(top, s.Plan.Quota)
	}
	top = roundSize(top + top/20)
	point := func(at, size int64) string {
		y := 100 - 100*float64(size)/float64(top)
		return " " + strconv.Itoa(int(1000*at/end)) + " " + strconv.FormatFloat(y, 'f', 1, 64)
	}
	if c.File, c.InUse = "M", "M"; near {
		c.Quota = "M" + point(0, s.Plan.Quota) + point(end, s.Plan.Quota)
	}
	for _, x := range s.Samples {
		c.File += point(int64(x.At), x.File)
		c.InUse += point(int64(x.At), x.InUse)
	}
	c.Summary = tr.Of(s.GrowthText())
	c.Sizes = [...]string{tr.Number(plan.Bytes.Text(top)), tr.Number(plan.Bytes.Text(top / 2)), "0"}
	c.Times = [...]string{"0", tr.Number(plan.Micros.Text(end / 2)), tr.Number(plan.Micros.Text(end))}
	return c
}

// roundSize rounds up to a size whose half is also a round number.
func roundSize(n int64) int64 {
	unit := int64(1)
	for n > 10*unit {
		unit *= 10
	}
	if n > 4*unit {
		unit *= 2
	}
	return (n + unit - 1) / unit * unit
}

// planned answers the plans among some actions. A tick has one answer: that to the newest plan, which goes before the
// wish to go on with an older one.
func (p *planner) planned(actions []wire.Action) *wire.Planned {
	newest, asked := "", false
	for _, a := range actions {
		if a.Kind == wire.Plan {
			newest, asked = cmp.Or(a.Text, newest), true
		}
	}
	switch {
	case newest != "":
		return p.begin(newest)
	case asked:
		return p.goOn()
	}
	return nil
}
