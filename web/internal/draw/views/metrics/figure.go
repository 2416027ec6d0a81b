package metrics

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Configure implements viewdef.Configurable. A figure can name a member, and metrics by the beginnings of their names.
// An option such as 100ms fixes the axis of durations.
func (m *Model) Configure(option string) bool {
	switch length, timed := inspect.Duration(option); {
	case timed:
		m.axis = int64(length)
	case inspect.MemberNumber(option) > 0:
		m.chosen = option
	case strings.HasPrefix(option, "apiserver_") || strings.HasPrefix(option, "etcd_request"):
		m.Dashboard, m.wanted = serverDashboard, append(m.wanted, option)
	case strings.HasPrefix(option, "etcd_") || strings.HasPrefix(option, "grpc_"):
		m.wanted = append(m.wanted, option)
	default:
		return false
	}
	return true
}

func (m *Model) drawFigure(c *picture.Canvas) {
	m.describe(c)
	if len(m.Charts) == 0 {
		c.Reach(c.Paragraph(c.Area.X, c.Area.Y, c.Area.W, tr.T("This run has no chart of that metric."), picture.Note))
		return
	}
	position := func(chart readings.Chart) int {
		return slices.IndexFunc(m.wanted, func(prefix string) bool { return strings.HasPrefix(chart.Metric, prefix) })
	}
	if m.wanted != nil {
		var charts []readings.Chart
		for i := range m.wanted {
			elsewhere := func(c readings.Chart) bool { return position(c) != i }
			charts = append(charts, slices.DeleteFunc(slices.Clone(m.Charts), elsewhere)...)
		}
		m.Charts = charts
	}
	m.drawCharts(c, c.Area, min(len(m.Charts), 2), c.Stretch(170, 340, len(m.Charts), 24))
}
