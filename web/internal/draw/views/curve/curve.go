// Package curve is a diagram that compares runs: one for each value of a figure's slider.
package curve

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
)

const (
	axisGutter   = 50 // the width of the vertical axis's labels
	detailOffset = 54 // from the horizontal axis down to the detail
)

// View is the curve diagram.
var View = viewdef.View{ID: "curve", Diagram: true, Pace: viewdef.Brisk, New: func() viewdef.Model { return &Model{} }}

// Model is a slider and what was measured at each of its values. The figure supplies both.
type Model struct {
	Slider controls.Control
	Points []Point
}

// Point describes the writes of one run.
type Point struct {
	P50, P99   int64 // µs
	PerSecond  int64
	Overloaded bool // writes were piling up

	voters int
	disk   bandwidth
	sample []write
}

// Measure summarizes the writes that have completed since an instant.
func Measure(w *world.World, since sim.Time) Point {
	const backlog = 6 // A run is overloaded if it has a write waiting for every this many that have completed.
	window, waiting := w.Observer().Monitor().Latency().Window(since, w.Now(), false), 0
	if window.Count == 0 {
		return Point{voters: view.VoterCount(w)}
	}
	for _, c := range w.Clients() {
		waiting += len(c.Open())
	}
	return Point{P50: int64(window.Percentile(50)), P99: int64(window.Percentile(99)),
		PerSecond: int64(window.PerSecond()), Overloaded: waiting*backlog > window.Count,
		voters: view.VoterCount(w), sample: sample(w), disk: measureBandwidth(w)}
}

// Configure implements viewdef.Configurable. A figure shows latency, or else throughput.
func (m *Model) Configure(option string) bool { return option == "throughput" }

// Project implements viewdef.Model. There is nothing to read from a single run.
func (m *Model) Project(*run.Run, view.Lens) {}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	if len(m.Points) == 0 {
		c.Explain(tr.T("A curve needs a script with a slider."))
		return
	}
	if i := slices.IndexFunc(m.Points, func(p Point) bool { return p.P99 == 0 }); i >= 0 && !c.Has("throughput") {
		c.Explain(tr.T("No write completed at %s, so there is no latency to compare.", m.Slider.Names[i]))
		return
	}

	title, value, name := tr.T("Write latency"), func(p Point) int64 { return p.P99 }, picture.Duration
	y := picture.Axis{High: 1, Start: c.Area.Y + 240, End: c.Area.Y + 30}
	if c.Has("throughput") {
		y.Start -= 60 // The detail goes below.
		title, value, name = tr.T("Writes per second"), func(p Point) int64 { return p.PerSecond }, tr.Grouped
	}
	c.Text = title + ". " + m.Slider.Label + ":"
	c.Hint(tr.T("Each value of the slider is a separate run."))
	for i, p := range m.Points {
		y.High, c.Text = max(y.High, value(p)*9/8), c.Text+" "+m.Slider.Names[i]+": "+name(value(p))+";"
	}

	plot := scene.Rect{X: c.Area.X + axisGutter, Y: y.End, W: c.Area.W - axisGutter, H: y.Start - y.End}
	step := plot.W / float64(len(m.Points))
	x := picture.Axis{High: int64(len(m.Points) - 1), Start: plot.X + step/2, End: plot.X + plot.W - step/2}
	c.Begin("axes")
	c.Write(c.Area.X, c.Area.Y+8, title, picture.Title)
	for _, tick := range y.Ticks(plot.H / 6) {
		c.Line(plot.X, y.At(tick), plot.X+plot.W, y.At(tick), picture.Paint{Stroke: picture.Rule, Width: 1})
		c.WriteIn(plot.X-6, y.At(tick), 54, name(tick), picture.Small.Right())
	}
	c.TickLabels(x, y.Start+14, x.Ticks(1), func(i int64) string { return m.Slider.Names[i] })
	c.WriteIn(plot.X+plot.W/2, y.Start+34, plot.W, m.Slider.Label, picture.Note.Centered())
	c.Reach(y.Start + 38)
	if c.Has("throughput") {
		m.drawBars(c, x, y, step)
		m.drawDetail(c, y.Start+detailOffset)
	} else {
		m.drawLatency(c, x, y, step)
	}
}

func (m *Model) drawBars(c *picture.Canvas, x, y picture.Axis, step float64) {
	const barShare = 0.7 // of the distance from one bar to the next
	for i, p := range m.Points {
		at, top, paint, style := x.At(int64(i)), y.At(p.PerSecond), picture.Paint{Fill: picture.History}, picture.Small
		if i == m.Slider.Chosen {
			paint.Fill, style = picture.Data, style.Heavy().In(picture.DataInk)
		}
		c.BeginAt("bar "+strconv.Itoa(i), at, y.Start)
		c.Box(scene.Rect{X: at - barShare/2*step, Y: top, W: barShare * step, H: y.Start - top}, 5, paint)
		c.WriteFirst(at, top-10, step, style.Centered().Haloed(), tr.Grouped(p.PerSecond))
	}
}

func (m *Model) drawLatency(c *picture.Canvas, x, y picture.Axis, step float64) {
	coping, overload := len(m.Points), tr.T("writes pile up")
	for coping > 0 && m.Points[coping-1].Overloaded {
		coping--
	}
	if coping < len(m.Points) && m.Points[coping].disk.saturated() {
		overload = tr.T("the disk is saturated")
		m.drawBandwidth(c, y.Start+detailOffset)
	}
	c.Begin("curves")
	if coping < len(m.Points) {
		left, right := x.At(int64(coping))-step/2, x.End+step/2
		c.Box(scene.Rect{X: left, Y: y.End, W: right - left, H: y.Start - y.End}, 4, picture.Paint{Fill: picture.SlowSoft})
		c.Write(right, y.End-10, overload, picture.Strong.Sized(12.5).In(picture.Slow).Right())
	}

	var p50, p99 []scene.Point
	for i, p := range m.Points {
		p50 = append(p50, scene.Point{X: x.At(int64(i)), Y: y.At(p.P50)})
		p99 = append(p99, scene.Point{X: x.At(int64(i)), Y: y.At(p.P99)})
	}
	c.Lines(picture.Paint{Stroke: picture.Muted, Dashed: true}, p50)
	c.Lines(picture.Paint{Stroke: picture.Data, Width: 3, Round: true}, p99)

	i := m.Slider.Chosen
	c.BeginAt("cursor", p99[i].X, y.Start)
	c.Line(p99[i].X, y.Start, p99[i].X, p99[i].Y, picture.Paint{Stroke: picture.Data, Width: 1})
	c.BeginAt("p50", p50[i].X, p50[i].Y)
	c.Circle(p50[i].X, p50[i].Y, 4, picture.Paint{Fill: picture.Muted})
	c.BeginAt("p99", p99[i].X, p99[i].Y)
	c.Circle(p99[i].X, p99[i].Y, 7, picture.Paint{Fill: picture.Data, Stroke: picture.Panel})
	c.Begin("readout") // The corner above a rising curve is empty.
	c.Write(x.Start-step/2+8, y.End+24, "p99: "+tr.Span(m.Points[i].P99), picture.Title.In(picture.DataInk).Haloed())
	c.Write(x.Start-step/2+8, y.End+44, "p50: "+tr.Span(m.Points[i].P50), picture.Note.Haloed())
}
