package latency

import (
	"math"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// drawHistogram draws the distribution on a logarithmic axis, because the slow writes can be a thousand times slower.
func (m *Model) drawHistogram(c *picture.Canvas, box scene.Rect) {
	box = c.Heading(box, tr.N(m.Count, "How long the last %s write took", "How long the last %s writes took",
		tr.Grouped(int64(m.Count))), tr.T("Half are faster than p50, and 99%% are faster than p99."))
	low, high, most := m.Buckets[0].From*2/3, picture.RoundUp(m.Buckets[len(m.Buckets)-1].To*5/4), 0
	for _, b := range m.Buckets {
		most = max(most, b.Count)
	}
	logarithm := func(micros int64) int64 { return int64(1000 * math.Log(float64(max(micros, 1)))) }
	x := picture.Axis{Low: logarithm(low), High: logarithm(high), Start: box.X + 44, End: box.X + box.W - 24}
	y := picture.Axis{High: picture.RoundUp(int64(most)), Start: box.Y + box.H - 22, End: box.Y + 24}
	c.Begin("histogram")
	c.WriteIn(x.Start-6, box.Y+6, 44, tr.T("writes"), picture.Small.Right())
	for _, count := range []int64{0, y.High} {
		c.Line(x.Start, y.At(count), x.End, y.At(count), picture.Paint{Stroke: picture.Rule, Width: 1})
		c.Write(x.Start-6, y.At(count), text.Decimal(count), picture.Small.Right())
	}
	var ticks []int64
	labels := map[int64]string{}
	for tick := picture.RoundUp(low); tick <= high; tick = picture.RoundUp(tick + 1) {
		ticks, labels[logarithm(tick)] = append(ticks, logarithm(tick)), picture.Duration(tick)
	}
	c.GridLines(x, y.End, y.Start+4, ticks)
	c.TickLabels(x, y.Start+15, ticks, func(tick int64) string { return labels[tick] })
	for _, b := range m.Buckets {
		left, top := x.At(logarithm(b.From)), min(y.At(int64(b.Count)), y.Start-2)
		c.BeginAt("bucket "+text.Decimal(b.To), left, y.Start)
		c.Box(scene.Rect{X: left, Y: top, W: max(x.At(logarithm(b.To))-left-1, 1), H: y.Start - top}, 2,
			picture.Paint{Fill: picture.Data})
	}
	style := picture.Strong.Sized(12.5)
	median, tail := "p50 "+duration(m.P50), "p99 "+duration(m.P99)
	tailAt := min(x.At(logarithm(m.P99))+4, box.X+box.W-style.Width(tail))
	medianAt := max(min(x.At(logarithm(m.P50))-4, tailAt-8)-style.Width(median), x.Start+2)
	tailAt = max(tailAt, medianAt+style.Width(median)+8)
	for i, mark := range []struct {
		label  string
		micros int64
		at     float64
	}{{median, m.P50, medianAt}, {tail, m.P99, tailAt}} {
		at := x.At(logarithm(mark.micros))
		c.BeginAt("percentile "+text.Decimal(int64(i)), at, box.Y)
		c.Line(at, box.Y+15, at, y.Start, picture.Paint{Stroke: picture.Ink, Dashed: true})
		c.Write(mark.at, box.Y+6, mark.label, style)
	}
}

func resourceNames() [resources]string {
	return [...]string{network: tr.T("client network"), cpu: tr.T("CPU queue"), leaderDisk: tr.T("leader's disk"),
		followers: tr.T("waiting for followers"), applying: tr.T("applying")}
}

func (m *Model) bottleneck() (worst int) {
	for resource, spent := range m.Spent {
		if spent > m.Spent[worst] {
			worst = resource
		}
	}
	return worst
}

func (m *Model) drawSpent(c *picture.Canvas, box scene.Rect) {
	names, worst := resourceNames(), m.bottleneck()
	about := tr.T("A typical write to the leader, not the one above.")
	if m.Direct == 0 {
		about = tr.T("Forwarding and applying include the follower's own disk and network.")
		names[network] = tr.T("forwarding")
	}
	box = c.Heading(box, tr.T("Usually the longest step: %s", names[worst]), about)
	gutter, height := min(150, box.W/2), min(box.H/(resources+2), 34)
	axis := picture.Axis{High: m.Spent[worst], Start: box.X + gutter, End: box.X + box.W - 62}
	for resource, spent := range m.Spent {
		y, style, color := box.Y+(float64(resource)+0.5)*height, picture.Note, picture.History
		if resource == leaderDisk {
			color = picture.Disk
		}
		if resource == worst {
			style = picture.Strong.Sized(13)
		}
		drawAmount(c, box, axis, y, names[resource], spent, style, color)
	}
	m.drawTotals(c, picture.Below(box, box.Y+resources*height+2), gutter)
}

// drawMedians compares the writes by the member that they were sent to.
func (m *Model) drawMedians(c *picture.Canvas, box scene.Rect) {
	box = c.Heading(box, m.slowestText(), tr.T("The median latency, by the member that the client sent the write to."))
	height := min(box.H/float64(len(m.Medians)), 44)
	axis := picture.Axis{High: m.SlowestP50, Start: box.X + 64, End: box.X + box.W - 62}
	for i, median := range m.Medians {
		style, color := picture.Note, picture.Data
		if median.Took > farLonger*m.fastest() {
			style, color = picture.Strong.Sized(13), picture.Slow
		}
		drawAmount(c, box, axis, box.Y+(float64(i)+0.5)*height, tr.T("via %s", median.Member), median.Took, style, color)
	}
}

func drawAmount(c *picture.Canvas, box scene.Rect, axis picture.Axis, y float64, name string, micros int64,
	style picture.Style, color picture.Color) {
	end := axis.At(micros)
	c.BeginAt("spent "+name, box.X, y)
	c.WriteIn(box.X, y, axis.Start-box.X-6, name, style)
	c.Box(scene.Rect{X: axis.Start, Y: y - 7, W: end - axis.Start, H: 14}, 3, picture.Paint{Fill: color})
	c.WriteIn(end+6, y, box.X+box.W-end-6, duration(micros), style)
}

// drawTotals relates the steps to the histogram, which counts the writes sent to any member.
func (m *Model) drawTotals(c *picture.Canvas, box scene.Rect, gutter float64) {
	c.Begin("totals")
	c.Line(box.X, box.Y, box.X+box.W, box.Y, picture.Paint{Stroke: picture.Rule, Width: 1})
	y, style := box.Y+11, picture.Strong.Sized(13)
	row := func(label string, mean int64) {
		if mean > 0 {
			c.WriteIn(box.X, y, gutter-6, label, picture.Note)
			c.Write(box.X+gutter, y, duration(mean), style)
			y, style = y+18, picture.Note
		}
	}
	row(tr.T("total via the leader"), m.Direct)
	row(tr.T("total via a follower"), m.Forwarded)
}

func (m *Model) slowestText() string {
	return tr.T("Writes sent to %s take %s", m.Slowest, duration(m.SlowestP50))
}
