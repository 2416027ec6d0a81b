package view

import (
	"fmt"
	"sort"
	"strconv"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// pointsMost is how many points a line has at most: about as many as it has pixels.
const pointsMost = 160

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
	var series [][]monitor.Series
	for i, m := range w.Members() {
		series = append(series, w.Observer().Monitor().Series(sim.Member(i+1), m.Quota()))
	}
	for i := range series[0] {
		v.Charts = append(v.Charts, chart(w, from, series, h, i))
	}
	quiet := 0
	v.Alerts, quiet = alerts(w)
	v.Note = tr.T("%d alerts are inactive. The charts cover %s to %s. Thin lines are the other members.", quiet,
		text.Clock(from), text.Clock(w.Now()))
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

// chart lays one figure of all members out; that of h in front.
func chart(w *world.World, from sim.Time, series [][]monitor.Series, h sim.Host, which int) wire.Chart {
	s, m := series[h.Number()-1][which], w.Members()[h.Number()-1]
	c := wire.Chart{Name: tr.Lookup(s.Name), About: tr.Lookup(s.About), Metric: s.Metric, Now: "–"}
	top := int64(0)
	for _, list := range series {
		if which < len(list) {
			for _, p := range list[which].Points {
				top = max(top, p.Value)
			}
		}
	}
	alert := ""
	if limit := s.Alert; limit > 0 {
		alert = ", " + tr.T("alert above %s", amount(limit, s.Unit))
		if 2*top >= limit {
			top = max(top, limit+limit/20)
			c.Limit = fmt.Sprintf("M0 %dH%d", boxHeight-boxHeight*limit/top, boxWidth)
		}
	}
	c.Note = tr.T("max %s", amount(top, s.Unit)) + alert
	if n := len(s.Points); n > 0 && m.Up() {
		c.Now = amount(s.Points[n-1].Value, s.Unit)
	}
	var line, others []byte
	for i, list := range series {
		if into := &others; which < len(list) {
			if i == h.Number()-1 {
				into = &line
			}
			*into = path(*into, list[which].Points, from, w.Now(), top)
		}
	}
	c.Line, c.Others = string(line), string(others)
	return c
}

// path draws a series, with a gap where the member was down. Of many points that fall together the largest is shown: it
// is the one that hurts.
func path(b []byte, points []monitor.Point, from, to sim.Time, top int64) []byte {
	group := (len(points) + pointsMost - 1) / pointsMost
	span, top := max(to-from, 1), max(top, 1)
	for i := 0; i < len(points); i += group {
		best, verb := points[i], byte('L')
		if i == 0 {
			verb = 'M'
		}
		for _, p := range points[i:min(i+group, len(points))] {
			if p.Value > best.Value {
				best = p
			}
			if p.Anew {
				verb = 'M'
			}
		}
		b = strconv.AppendInt(append(b, verb), int64(boxWidth*(best.At-from)/span), 10)
		b = strconv.AppendInt(append(b, ' '), boxHeight-boxHeight*best.Value/top, 10)
	}
	return b
}

// amount writes a value in its unit: "12 ms", "1.5 MB", "3.2/s".
func amount(v int64, u monitor.Unit) string {
	switch u {
	case monitor.Micros:
		return text.Span(sim.Time(v))
	case monitor.PerSecond:
		if v >= 10_000 || v%1000 == 0 {
			return fmt.Sprintf("%d/s", v/1000)
		}
		return fmt.Sprintf("%.1f/s", float64(v)/1000)
	case monitor.Bytes:
		return text.Size(v)
	case monitor.BytesPerSecond:
		return text.Size(v/1000) + "/s"
	}
	return fmt.Sprint(v)
}

// alerts returns the alerts that hold, and how many of those that the simulator has the figures for do not.
func alerts(w *world.World) (list []wire.Alert, quiet int) {
	for i := range monitor.Alerts {
		if monitor.Alerts[i].Measured() {
			quiet++
		}
	}
	last := (*monitor.Alert)(nil)
	for _, a := range w.Observer().Alerts(w.Now(), w.Members()) {
		if a.Alert != last { // those of one alert stand together
			last, quiet = a.Alert, quiet-1
		}
		x := wire.Alert{Name: a.Name, Text: tr.T("%s: %s · since %s", a.Severity, tr.Lookup(a.Expr), text.Clock(a.Since)),
			Firing: a.Firing}
		if a.Member != 0 {
			x.Name += " " + a.Member.String()
		}
		if !a.Firing {
			x.Text += " · " + tr.T("fires in %s", text.Span(a.For-(w.Now()-a.Since)))
		}
		list = append(list, x)
	}
	sort.SliceStable(list, func(i, j int) bool { return list[i].Firing && !list[j].Firing })
	return list, quiet
}
