package metrics

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

const (
	hasLeader = "etcd_server_has_leader"
	puts      = "etcd_mvcc_put_total"
)

func lessIsWorse(chart *readings.Chart) bool {
	return chart.Metric == hasLeader || chart.Metric == puts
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
	const marginDivisor = 10 // Clearly worse means by more than a tenth.
	front := m.Shown
	worst, known := present(chart, front)
	if lessIsWorse(chart) {
		worst -= worst / marginDivisor
	} else {
		worst += worst / marginDivisor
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
	if chart.Metric == hasLeader && worst > 0 && !m.Picked { // All have a leader now, so show the past outage.
		for i, line := range chart.Lines {
			if chart.Live[i] && timeAtZero(line) > 2*timeAtZero(chart.Lines[front]) {
				front = i
			}
		}
	}
	return front
}

// timeAtZero returns how long a line was measured to be zero.
func timeAtZero(line []picture.Sample) (total int64) {
	for i := 1; i < len(line); i++ {
		if line[i-1].Value == 0 && !line[i].Gap {
			total += line[i].At - line[i-1].At
		}
	}
	return total
}

func (m *Model) value(chart *readings.Chart) string {
	front, amount := m.front(chart), "–"
	if value, live := present(chart, front); live {
		amount = readings.Amount(value, chart.Unit)
	}
	return m.Hosts[front] + ": " + amount
}

const namesWidth = 44.0

// ending is a label for lines that end together.
type ending struct {
	at    float64
	hosts []int
}

// endings returns a chart's labels from top to bottom. A line that is visibly several times higher than the next gets
// its own label, even if an earlier peak has squeezed them together.
func endings(chart *readings.Chart, y picture.Axis) (list []ending) {
	const labelHeight, visible, several = 14, 2, 4
	end := func(host int) int64 { return chart.Lines[host][len(chart.Lines[host])-1].Value }
	var live []int
	for i := range chart.Lines {
		if chart.Live[i] {
			live = append(live, i)
		}
	}
	order.Stable(live, func(a, b int) int { return cmp.Compare(end(b), end(a)) })
	for _, host := range live {
		at, last := y.At(end(host)), len(list)-1
		if last < 0 || at >= list[last].at+labelHeight ||
			at >= list[last].at+visible && end(list[last].hosts[0]) > several*end(host) {
			list, last = append(list, ending{at: at}), last+1
		}
		list[last].hosts = append(list[last].hosts, host)
	}
	for i := len(list) - 2; i >= 0; i-- {
		list[i].at = min(list[i].at, list[i+1].at-labelHeight)
	}
	return list
}

// nameLines writes the hosts' names where their lines end.
func (m *Model) nameLines(c *picture.Canvas, chart *readings.Chart, x, y picture.Axis, color picture.Color) {
	for _, label := range endings(chart, y) {
		var names []string
		style := picture.Small
		for _, host := range label.hosts {
			names = append(names, m.Hosts[host])
			if host == m.front(chart) {
				style = style.In(color).Heavy()
			}
		}
		slices.Sort(names)
		brief := tr.T("others")
		if len(names) == len(m.Hosts) {
			brief = tr.T("all")
			m.namePeak(c, chart, x, y, style)
		}
		width := namesWidth + c.NameRoom() - 4
		wordings := []string{strings.Join(names, " ")}
		if len(names) > 1 {
			wordings = append(wordings, style.Fit(brief, width))
		}
		c.WriteFirst(x.End+5, label.at, width, style, wordings...)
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
