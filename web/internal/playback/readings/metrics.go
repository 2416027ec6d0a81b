package readings

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Chart is one metric of several hosts.
type Chart struct {
	Name, About, Metric string
	Unit                monitor.Unit
	Alert               int64
	From                int64              // the time of its first sample
	Lines               [][]picture.Sample // by host
	Current             bool               // the last sample of the host in front is its present value
	Live                []bool             // likewise for each host
}

// Members returns the hosts of all members.
func Members(w *world.World) (hosts []sim.Host) {
	for i := range w.Members() {
		hosts = append(hosts, sim.Member(i+1))
	}
	return hosts
}

// Charts returns the metrics of members or of API servers whose names have one of some prefixes, or all of them.
func Charts(w *world.World, hosts []sim.Host, front int, prefixes []string) (charts []Chart) {
	source, series := w.Observer().Monitor(), make([][]monitor.Series, len(hosts))
	for i, h := range hosts {
		if h.IsMember() {
			series[i] = source.Series(h, w.Members()[h.Number()-1].Quota())
		} else {
			series[i] = source.ServerSeries(h)
		}
	}
	for k := 0; len(series) > 0 && k < len(series[0]); k++ {
		s := &series[0][k]
		if prefixes != nil && !slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(s.Metric, p) }) {
			continue
		}
		c := Chart{Name: tr.Lookup(s.Name), About: tr.Lookup(s.About), Metric: s.Metric, Unit: s.Unit, Alert: s.Alert,
			From: int64(w.Now()), Lines: make([][]picture.Sample, len(hosts)), Live: make([]bool, len(hosts))}
		for i, all := range series {
			if k < len(all) && len(all[k].Points) > 0 {
				points := all[k].Points
				c.From, c.Lines[i] = min(c.From, int64(points[0].At)), thinned(points)
				last := points[len(points)-1]
				c.Live[i] = last.At >= source.Looked() || s.Unit == monitor.Micros && stillSlow(w, hosts[i], last)
				c.Current = c.Live[front]
			}
		}
		charts = append(charts, c)
	}
	return charts
}

// stillSlow reports whether a member's last p99 still describes it. A very slow disk can go several scrapes without
// finishing a write, and those scrapes have no p99. So the slower the last one was, the longer it counts.
func stillSlow(w *world.World, h sim.Host, last monitor.Point) bool {
	if !h.IsMember() {
		return false
	}
	m, age := w.Members()[h.Number()-1], w.Observer().Monitor().Looked()-last.At
	return m.Up() && m.Disk().Slow > 1 && age < min(20*sim.Time(last.Value), 15*sim.Second)
}

// pointsMost is about half as many as a chart is wide.
const pointsMost = 130

// thinned keeps the largest of the points that fall together, because peaks are what matters, and the last point.
func thinned(points []monitor.Point) (list []picture.Sample) {
	group := max((len(points)+pointsMost-1)/pointsMost, 1)
	for i, p := range points {
		s := picture.Sample{At: int64(p.At), Value: p.Value, Gap: p.Gap}
		n := len(list)
		switch {
		case n >= 2 && !s.Gap && !list[n-1].Gap && list[n-1].Value == s.Value && list[n-2].Value == s.Value:
			list[n-1] = s
		case i%group == 0 || i == len(points)-1 || s.Gap:
			list = append(list, s)
		case s.Value > list[n-1].Value && (n < 2 || list[n-2].Value != list[n-1].Value):
			list[n-1].Value = s.Value
		case s.Value > list[n-1].Value:
			list = append(list, s)
		}
	}
	return list
}

// Amount writes a value in its unit: "12 ms", "1.5 MB", "3.2/s".
func Amount(v int64, unit monitor.Unit) string {
	switch {
	case v == 0:
		return "0"
	case unit == monitor.Micros:
		return tr.Span(v)
	case unit == monitor.PerSecond && v < 10_000:
		return tr.Fraction(v/100, 10) + "/s"
	case unit == monitor.PerSecond:
		return tr.Grouped(v/1000) + "/s"
	case unit == monitor.Bytes:
		return tr.Size(v)
	case unit == monitor.BytesPerSecond:
		return tr.Size(v/1000) + "/s"
	}
	return tr.Grouped(v)
}

// Alert is an alert whose condition holds.
type Alert struct {
	Name, Severity, Member string
	Firing                 bool
	Past                   bool     // its cause is over
	Due                    sim.Time // when it fires
	Text                   string   // its severity and condition, since when that has held, and when it would fire
}

// Alerts returns those whose conditions hold.
func Alerts(w *world.World) (list []Alert) {
	for _, a := range w.Observer().Alerts(w.Now(), w.Members()) {
		x := Alert{Name: a.Name, Severity: a.Severity, Firing: a.Firing, Past: a.Past, Due: a.Since + a.For,
			Text: tr.T("%s, since %s: %s.", a.Severity, tr.Clock(a.Since), tr.Lookup(a.Expr))}
		if a.Member != 0 {
			x.Member = a.Member.String()
		}
		switch {
		case a.Past:
			x.Text += " " + tr.T("This has stopped, but the rule still counts it.")
		case !a.Firing:
			x.Text += " " + tr.T("It fires if that still holds in %s.", tr.Span(x.Due-w.Now()))
		}
		list = append(list, x)
	}
	return list
}
