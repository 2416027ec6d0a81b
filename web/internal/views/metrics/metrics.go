// Package metrics is the Metrics view: the Prometheus metrics of the members and API servers as charts, and the alerts.
package metrics

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/views/viewdef"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the Metrics view.
var View = viewdef.View{ID: "metrics", Title: tr.Mark("Metrics"), Tables: []string{"metrics"}, Occasional: true,
	Pace: viewdef.Brisk, Costly: true, New: func() viewdef.Model { return &Model{} }}

// Model is one dashboard.
type Model struct {
	Dashboard int
	Hosts     []string
	Shown     int // the host whose line is in front
	From, To  int64
	Charts    []Chart
	Alerts    []Alert

	chosen string   // the host that the user has picked
	wanted []string // the metrics that a figure names
}

// Chart is one metric of all hosts.
type Chart struct {
	Name, About, Metric string
	Unit                monitor.Unit
	Alert               int64
	Lines               [][]picture.Sample // by host
	Current             bool               // the last sample of the host in front is its present value
}

// Alert is an alert whose condition holds.
type Alert struct {
	Name, Member string
	Firing       bool
}

// dashboards group the members' metrics by the beginnings of their names. The last is for API servers.
var dashboards = [...]struct {
	title   string
	metrics []string
}{
	{tr.Mark("Overview"), []string{"etcd_server_has_leader", "etcd_mvcc_put", "etcd_disk_wal",
		"etcd_server_proposals_pending",
		"etcd_server_proposals_failed", "etcd_mvcc_db_total_size_in_bytes"}},
	{tr.Mark("Raft"), []string{"etcd_server_", "etcd_network_"}},
	{tr.Mark("Storage"), []string{"etcd_disk_", "etcd_mvcc_db_", "etcd_debugging_mvcc_keys"}},
	{tr.Mark("Clients"), []string{"etcd_mvcc_put", "etcd_mvcc_range", "grpc_", "etcd_debugging_mvcc_events",
		"etcd_debugging_mvcc_slow"}},
	{tr.Mark("API server"), nil},
}

const serverDashboard = len(dashboards) - 1

// The settings.
const (
	setDashboard int64 = iota
	setHost
)

// Adjust implements viewdef.Adjustable.
func (m *Model) Adjust(a action.Adjust) {
	if a.Setting == setHost {
		m.chosen = a.Text
	} else {
		m.Dashboard = min(max(int(a.Number), 0), serverDashboard)
	}
}

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	*m = Model{Dashboard: m.Dashboard, chosen: m.chosen, wanted: m.wanted, From: int64(w.Now()), To: int64(w.Now())}
	hosts, series := m.read(w)
	for i, h := range hosts {
		if m.Hosts = append(m.Hosts, h.String()); h.IsMember() && w.Members()[i] == w.Leader() {
			m.Shown = i
		}
	}
	if i := slices.Index(m.Hosts, m.chosen); i >= 0 {
		m.Shown = i
	}
	for k := 0; len(series) > 0 && k < len(series[0]); k++ {
		s := &series[0][k]
		wanted := dashboards[m.Dashboard].metrics
		if m.wanted != nil {
			wanted = m.wanted
		}
		if wanted == nil || slices.ContainsFunc(wanted,
			func(prefix string) bool { return strings.HasPrefix(s.Metric, prefix) }) {
			m.Charts = append(m.Charts, m.chart(w, series, k))
		}
	}
	for _, a := range w.Observer().Alerts(w.Now(), w.Members()) {
		alert := Alert{Name: a.Name, Firing: a.Firing}
		if a.Member != 0 {
			alert.Member = a.Member.String()
		}
		m.Alerts = append(m.Alerts, alert)
	}
}

func (m *Model) read(w *world.World) (hosts []sim.Host, series [][]monitor.Series) {
	source := w.Observer().Monitor()
	if m.Dashboard == serverDashboard {
		for _, h := range inspect.Servers(w) {
			hosts, series = append(hosts, h), append(series, source.ServerSeries(h))
		}
		return hosts, series
	}
	for i, member := range w.Members() {
		hosts, series = append(hosts, sim.Member(i+1)), append(series, source.Series(sim.Member(i+1), member.Quota()))
	}
	return hosts, series
}

func (m *Model) chart(w *world.World, series [][]monitor.Series, k int) Chart {
	s := &series[0][k]
	c := Chart{Name: tr.Lookup(s.Name), About: tr.Lookup(s.About), Metric: s.Metric, Unit: s.Unit, Alert: s.Alert}
	for i, all := range series {
		var points []monitor.Point
		if k < len(all) {
			points = all[k].Points
		}
		if n := len(points); n > 0 {
			m.From = min(m.From, int64(points[0].At))
			c.Current = c.Current || i == m.Shown && points[n-1].At >= w.Observer().Monitor().Looked()
		}
		c.Lines = append(c.Lines, thinned(points))
	}
	return c
}

// pointsMost is about half as many as a chart is wide.
const pointsMost = 130

// thinned keeps the largest of the points that fall together, because peaks are what matters, and the last point.
func thinned(points []monitor.Point) (list []picture.Sample) {
	group := max((len(points)+pointsMost-1)/pointsMost, 1)
	for i, p := range points {
		s := picture.Sample{At: int64(p.At), Value: p.Value, Gap: p.Anew}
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
