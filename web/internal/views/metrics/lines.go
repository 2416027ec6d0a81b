package metrics

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// hasLeader is the one metric of which less is worse.
const hasLeader = "etcd_server_has_leader"

// present returns a host's value now, if it has one.
func present(chart *readings.Chart, host int) (int64, bool) {
	if line := chart.Lines[host]; chart.Live[host] {
		return line[len(line)-1].Value, true
	}
	return 0, false
}

// front returns the host that a chart leads with. Another has to be clearly worse to replace the usual one, so that
// noise does not swap the lines all the time.
func (m *Model) front(chart *readings.Chart) int {
	front := m.Shown
	worst, known := present(chart, front)
	worst += worst / 10
	for i := range chart.Lines {
		value, live := present(chart, i)
		worse := value > worst
		if chart.Metric == hasLeader {
			worse = value < worst
		}
		if live && !m.Picked && (worse || !known) {
			front, worst, known = i, value, true
		}
	}
	if worst == 0 && !m.Picked && chart.Metric != hasLeader { // All are quiet now, so it is the one that has been highest.
		for i, line := range chart.Lines {
			for _, s := range line {
				if s.Value > worst && (chart.Live[i] || !known) {
					front, worst = i, s.Value
				}
			}
		}
	}
	return front
}

func (m *Model) value(chart *readings.Chart) string {
	front, amount := m.front(chart), "–"
	if value, live := present(chart, front); live {
		amount = readings.Amount(value, chart.Unit)
	}
	return m.Hosts[front] + ": " + amount
}

const namesWidth = 44.0

// nameLines writes the hosts' names where their lines end. Lines that end together share a label.
func (m *Model) nameLines(c *picture.Canvas, chart *readings.Chart, x, y picture.Axis, color picture.Color) {
	end := func(host int) float64 { return y.At(chart.Lines[host][len(chart.Lines[host])-1].Value) }
	var rest []int
	for i := range chart.Lines {
		if chart.Live[i] {
			rest = append(rest, i)
		}
	}
	slices.SortStableFunc(rest, func(a, b int) int { return cmp.Compare(end(a), end(b)) })
	for len(rest) > 0 {
		var names []string
		at, style := end(rest[0]), picture.Small
		for ; len(rest) > 0 && end(rest[0]) < at+14; rest = rest[1:] {
			if names = append(names, m.Hosts[rest[0]]); rest[0] == m.front(chart) {
				style = style.In(color).Heavy()
			}
		}
		slices.Sort(names)
		brief := tr.T("others")
		if len(names) == len(m.Hosts) {
			brief = tr.T("all")
		}
		c.WriteFirst(x.End+5, at, namesWidth-4, style, strings.Join(names, " "), style.Fit(brief, namesWidth-4))
	}
}
