package metrics

import (
	"testing"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

func TestAChartLeadsWithItsWorstLine(t *testing.T) {
	const pending = "etcd_server_proposals_pending"
	for name, c := range map[string]struct {
		metric string
		lines  [][]int64
		picked bool
		want   int
	}{
		"clearly worse":           {metric: pending, lines: [][]int64{{100}, {111}, {50}}, want: 1},
		"a tenth worse":           {metric: pending, lines: [][]int64{{100}, {110}}, want: 0},
		"picked by the user":      {metric: pending, lines: [][]int64{{100}, {900}}, picked: true, want: 0},
		"quiet now":               {metric: pending, lines: [][]int64{{3, 0}, {2, 0}, {7, 0}}, want: 2},
		"no leader now":           {metric: hasLeader, lines: [][]int64{{1}, {1}, {0}}, want: 2},
		"a much longer outage":    {metric: hasLeader, lines: [][]int64{{0, 1, 1, 1}, {0, 0, 0, 1}}, want: 1},
		"an outage twice as long": {metric: hasLeader, lines: [][]int64{{0, 1, 1}, {0, 0, 1}}, want: 0},
	} {
		chart := readings.Chart{Metric: c.metric}
		for _, values := range c.lines {
			var line []picture.Sample
			for i, value := range values {
				line = append(line, picture.Sample{At: int64(10 + i), Value: value})
			}
			chart.Lines = append(chart.Lines, line)
			chart.Live = append(chart.Live, true)
		}

		m := Model{Picked: c.picked}
		if got := m.front(&chart); got != c.want {
			t.Errorf("%s: line %d is in front, want %d", name, got, c.want)
		}
	}
}
