package metrics

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// drawWrites draws the view's first screen: the rate of writes, with the outages shaded. Almost any fault shows in that
// rate, and it needs no knowledge of etcd to read.
func (m *Model) drawWrites(c *picture.Canvas) {
	const (
		minTop        = 2000 // thousandths of a write a second
		headroom      = 10   // The axis goes at least a tenth higher than the line.
		readoutHeight = 40
		legendHeight  = 26
		minPlotHeight = 150
	)

	explanation := tr.T("This is a moving average, so it takes a moment to fall or rise.")
	if !inspect.Loaded(c.Frame) { // Or else a rate of zero would look like an outage.
		explanation = tr.T("No load is running. The rate is a moving average.")
	}
	box := c.HeadingWithButton(c.Area, tr.T("Writes per second"), explanation,
		action.Control{Label: tr.T("All metrics"), Action: action.Adjust{Setting: setDashboard}})
	offer(c)

	member, rate, samples := m.writeRate()
	// After a fault, the verdict says more about writes: why they have stopped or for how long, and what to repair.
	if host, _ := sim.ParseHost(member); m.Healthy && rate != noRate {
		c.Say(topic.WriteRate(host, samples[len(samples)-1].Value))
	}
	c.Text = tr.T("Writes per second") + ": " + rate + "."
	c.Begin("rate")
	readout := picture.Title.Sized(26).In(picture.DataInk)
	c.Write(box.X, box.Y+14, rate, readout)
	indent := readout.Width(rate) + 12
	c.WriteFirst(box.X+indent, box.Y+17, box.W-indent, picture.Tick, puts+" · "+member, member)

	top := int64(minTop)
	for _, s := range samples {
		top = max(top, s.Value+s.Value/headroom)
	}
	plot := picture.Below(box, box.Y+readoutHeight)
	plot.H = max(plot.H-legendHeight, minPlotHeight)
	c.Begin("chart " + puts)
	x, y := c.Plot(plot, m.From, m.To, top, func(v int64) string { return readings.Amount(v, monitor.PerSecond) })
	line := picture.Curve(samples, x, y)
	c.Lines(picture.Paint{Fill: picture.DataSoft}, picture.Areas(line, y.Start)...)
	shaded := shadeOutages(c, x, y)
	c.Lines(picture.Paint{Stroke: picture.DataInk, Width: 2.5, Round: true}, line...)

	legend := c.Legend(plot.Y + plot.H + legendHeight/2)
	if shaded {
		c.Begin("legend")
		legend.Swatch(outagePaint, tr.T("the cluster could not write"))
	}
	c.Reach(legend.Bottom())
}

const noRate = "–"

// writeRate returns the leader's rate of writes now and over time. Without a leader, any running member's will do.
func (m *Model) writeRate() (member, rate string, samples []picture.Sample) {
	at := slices.IndexFunc(m.Charts, func(c readings.Chart) bool { return c.Metric == puts })
	if at < 0 {
		return "", noRate, nil
	}
	chart, host := &m.Charts[at], m.Shown
	if running := slices.Index(chart.Live, true); running >= 0 && !chart.Live[host] {
		host = running
	}

	rate = noRate
	if value, live := present(chart, host); live {
		rate = readings.Amount(value, chart.Unit)
	}
	return m.Hosts[host], rate, chart.Lines[host]
}

var outagePaint = picture.Paint{Fill: picture.BadSoft, Stroke: picture.Bad, Width: 1}

// shadeOutages marks the times at which no write could succeed, and reports whether there were any.
func shadeOutages(c *picture.Canvas, x, y picture.Axis) bool {
	const minWidth = 2
	var joined []wire.Outage // One outage can have several causes in a row.
	for _, o := range c.Frame.Timeline.Outages {
		if o.To <= x.Low || o.From >= x.High {
			continue
		}
		if n := len(joined); n > 0 && joined[n-1].To == o.From {
			joined[n-1].To = o.To
		} else {
			joined = append(joined, o)
		}
	}
	for _, o := range joined {
		left := x.At(o.From)
		c.Box(scene.Rect{X: left, Y: y.End, W: max(x.At(o.To)-left, minWidth), H: y.Start - y.End}, 0, outagePaint)
	}
	return len(joined) > 0
}
