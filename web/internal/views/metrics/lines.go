package metrics

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

const hasLeader = "etcd_server_has_leader"

func lessIsWorse(chart *readings.Chart) bool {
	return chart.Metric == hasLeader || chart.Metric == "etcd_mvcc_put_total"
}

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
	if lessIsWorse(chart) {
		worst -= worst / 10
	} else {
		worst += worst / 10
	}
	for i := range chart.Lines {
		value, live := present(chart, i)
		worse := value > worst
		if lessIsWorse(chart) {
			worse = value < worst
		}
		if live && !m.Picked && (worse || !known) {
			front, worst, known = i, value, true
		}
	}
	if worst == 0 && !m.Picked && !lessIsWorse(chart) { // All are quiet now, so it is the one that has been highest.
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
			m.namePeak(c, chart, x, y, style)
		}
		c.WriteFirst(x.End+5, at, namesWidth-4, style, strings.Join(names, " "), style.Fit(brief, namesWidth-4))
	}
}

// namePeak names the thick line where it was far above the others, since they all end together.
func (m *Model) namePeak(c *picture.Canvas, chart *readings.Chart, x, y picture.Axis, style picture.Style) {
	highest := func(host int) picture.Sample {
		return slices.MaxFunc(chart.Lines[host], func(a, b picture.Sample) int { return cmp.Compare(a.Value, b.Value) })
	}
	front := m.front(chart)
	peak := highest(front)
	for i := range chart.Lines {
		if i != front && 2*highest(i).Value >= peak.Value {
			return
		}
	}
	if len(chart.Lines) > 1 && chart.Unit != monitor.Micros { // Those charts have other labels there.
		c.Write(max(x.At(peak.At)-6, x.Start+24), y.At(peak.Value), m.Hosts[front], style.Right().Haloed())
	}
}
