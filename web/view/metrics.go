package view

import (
	"fmt"
	"slices"
	"sort"
	"strings"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The box that lines are drawn in.
const (
	boxWidth  = 1000
	boxHeight = 100
)

// Metrics shows what a member has measured, which alerts hold, and what clients wait for; nil if the lens stands still.
func Metrics(run *run.Run, lens Lens) *wire.Metrics {
	if lens.Still {
		return nil
	}
	w := run.World()
	h := measured(w, lens.Select)
	v := &wire.Metrics{Member: h.String()}
	all := w.Observer().Monitor().Samples(h)
	if all == nil || all.Len() == 0 {
		return v
	}
	from := all.Ref(all.First()).At
	for _, c := range readings.Charts(w, readings.Members(w), h.Number()-1, nil) {
		v.Charts = append(v.Charts, chart(&c, h.Number()-1, from, w.Now()))
	}
	quiet := 0
	v.Alerts, quiet = alerts(w)
	v.Note = tr.T("%d alerts are inactive. The charts cover %s to %s. Thin lines are the other members.", quiet,
		tr.Clock(from), tr.Clock(w.Now()))
	for _, reads := range []bool{false, true} {
		if x := wait(w, reads); x != nil {
			v.Waits = append(v.Waits, *x)
		}
	}
	return v
}

// measured is the member that is shown: the selected one, else the leader.
func measured(w *world.World, selected wire.Selection) sim.Host {
	if h := selected.Host; selected.Of == wire.SelectHost && h.IsMember() && h.Number() <= len(w.Members()) {
		return h
	}
	for i, m := range w.Members() {
		if m == w.Leader() {
			return sim.Member(i + 1)
		}
	}
	return sim.Member(1)
}

// chart lays out a metric in the box, with the line of one member in front.
func chart(s *readings.Chart, front int, from, to sim.Time) wire.Chart {
	c, top, alert := wire.Chart{Name: s.Name, About: s.About, Metric: s.Metric, Now: "–"}, int64(0), ""
	for _, p := range slices.Concat(s.Lines...) {
		top = max(top, p.Value)
	}
	if limit := s.Alert; limit > 0 {
		alert = ", " + tr.T("alert above %s", readings.Amount(limit, s.Unit))
		if 2*top >= limit {
			top = max(top, limit+limit/20)
			c.Limit = fmt.Sprintf("M0 %dH%d", boxHeight-boxHeight*limit/top, boxWidth)
		}
	}
	if c.Note = tr.T("max %s", readings.Amount(top, s.Unit)) + alert; s.Current {
		c.Now = readings.Amount(s.Lines[front][len(s.Lines[front])-1].Value, s.Unit)
	}
	for i, line := range s.Lines {
		if i == front {
			c.Line = path(line, from, to, top)
		} else {
			c.Others += path(line, from, to, top)
		}
	}
	return c
}

// path draws a line, with a gap where nothing was measured.
func path(line []picture.Sample, from, to sim.Time, top int64) string {
	var b []byte
	for i, p := range line {
		x, y := boxWidth*(p.At-int64(from))/int64(max(to-from, 1)), boxHeight-boxHeight*p.Value/max(top, 1)
		starts, ends := i == 0 || p.Gap, i == len(line)-1 || line[i+1].Gap
		if starts {
			b = fmt.Appendf(b, "M%d %d", x, y)
		}
		if !starts || ends { // A point on its own is a line to itself, which a round cap shows as a dot.
			b = fmt.Appendf(b, "L%d %d", x, y)
		}
	}
	return string(b)
}

// alerts returns the alerts that hold, and how many of those that the simulator has the figures for do not.
func alerts(w *world.World) (list []wire.Alert, quiet int) {
	all := readings.Alerts(w)
	for i := range monitor.Alerts {
		rule := &monitor.Alerts[i]
		holds := func(a readings.Alert) bool { return a.Name == rule.Name && a.Severity == rule.Severity }
		if rule.Measured() && !slices.ContainsFunc(all, holds) {
			quiet++
		}
	}
	for _, a := range all {
		list = append(list, wire.Alert{Name: strings.TrimSpace(a.Name + " " + a.Member), Text: a.Text, Firing: a.Firing})
	}
	sort.SliceStable(list, func(i, j int) bool { return list[i].Firing && !list[j].Firing })
	return list, quiet
}
