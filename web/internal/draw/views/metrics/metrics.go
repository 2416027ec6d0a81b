// Package metrics is the Metrics view: the Prometheus metrics of the members and API servers as charts, and the alerts.
// It opens on one chart, the rate of writes, and the dashboards are a press away.
package metrics

import (
	"cmp"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the Metrics view.
var View = viewdef.View{ID: "metrics", Title: tr.Mark("Metrics"), Tables: []string{"metrics"}, Occasional: true,
	Pace: viewdef.Brisk, Costly: true, New: func() viewdef.Model { return &Model{} }}

// Model is one dashboard.
type Model struct {
	Detailed  bool // the user has asked for the dashboards
	Dashboard int
	Hosts     []string
	Shown     int  // the host whose line is in front
	Picked    bool // by the user. Otherwise each chart leads with its worst line
	From, To  int64
	Scraped   int64
	Charts    []readings.Chart
	Alerts    []readings.Alert
	Healthy   bool // the cluster can write, and nothing needs repair

	chosen string   // the host that the user has picked
	wanted []string // the metrics that a figure names
	axis   int64    // the least height of its charts of durations, in µs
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

// overviewDashboard is the first of the dashboards.
const overviewDashboard = 0

// The settings.
const (
	setDashboard int64 = iota
	setHost
	showWrites
)

// Adjust implements viewdef.Adjustable.
func (m *Model) Adjust(a action.Adjust) {
	switch a.Setting {
	case setHost:
		m.chosen = a.Text
	case showWrites:
		m.Detailed, m.Dashboard, m.chosen = false, overviewDashboard, ""
	default:
		m.Detailed = true
		m.Dashboard = min(max(int(a.Number), 0), serverDashboard)
	}
}

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	*m = Model{Detailed: m.Detailed, Dashboard: m.Dashboard, chosen: m.chosen, wanted: m.wanted, axis: m.axis,
		From: int64(w.Now()), To: int64(w.Now())}
	hosts, wanted := readings.Members(w), dashboards[m.Dashboard].metrics
	if m.Dashboard == serverDashboard {
		hosts = inspect.Servers(w)
	}
	for i, h := range hosts {
		m.Hosts = append(m.Hosts, h.String())
		if h.IsMember() && w.Members()[i] == w.Leader() {
			m.Shown = i
		}
	}
	if i := slices.Index(m.Hosts, m.chosen); i >= 0 {
		m.Shown, m.Picked = i, true
	}

	now := status.Of(w)
	m.Healthy = now.CanWrite() && now.Repair().IsZero()
	m.Alerts, m.Scraped = readings.Alerts(w), int64(w.Observer().Monitor().Looked())
	if m.Dashboard == overviewDashboard && slices.ContainsFunc(m.Alerts,
		func(a readings.Alert) bool { return a.Name == "etcdHighCommitDurations" }) { // It replaces the database size.
		wanted = append(slices.Clone(wanted[:len(wanted)-1]), "etcd_disk_backend_commit")
	}
	if m.wanted != nil {
		wanted = m.wanted
	}
	m.Charts = readings.Charts(w, hosts, m.Shown, wanted)
	order.Stable(m.Alerts, func(a, b readings.Alert) int { return cmp.Compare(due(a), due(b)) })
	for i := range m.Charts {
		m.From = min(m.From, m.Charts[i].From)
	}
}

// due orders alerts by urgency. A pending one whose cause is over comes last.
func due(a readings.Alert) int64 {
	if a.Past && !a.Firing {
		return math.MaxInt64
	}
	return int64(a.Due)
}
