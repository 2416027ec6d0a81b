package metrics

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// healthyBelow has the p99 disk times that etcd's FAQ asks for, in microseconds. Its alerts fire only far above them.
var healthyBelow = map[string]int64{
	"etcd_disk_wal_fsync_duration_seconds":      10_000,
	"etcd_disk_backend_commit_duration_seconds": 25_000,
}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	const (
		pickerGap          = 8   // between pills, as in Canvas.Choices
		minDashboardsWidth = 560 // that the dashboards' pills keep when the hosts' pills are beside them
		maxColumns         = 3
		maxChartHeight     = 320
	)

	if c.Figure != nil {
		m.drawFigure(c)
		return
	}
	// The text of a drill or a lesson may name any chart of the overview.
	guided := c.Frame.Lesson.ID != ""
	if !m.Detailed && !guided {
		m.drawWrites(c)
		return
	}

	var pages []action.Control
	for i, d := range dashboards {
		pages = append(pages, action.Control{Label: tr.Lookup(d.title),
			Action: action.Adjust{Setting: setDashboard, Number: int64(i)}})
	}
	hosts, chosen := []action.Control{{Label: tr.T("worst"), Action: action.Adjust{Setting: setHost}}}, 0
	if m.Picked {
		chosen = m.Shown + 1
	}
	for _, name := range m.Hosts {
		hosts = append(hosts, action.Control{Label: name, Action: action.Adjust{Setting: setHost, Text: name}})
	}
	page := m.Dashboard
	if !guided {
		pages = slices.Insert(pages, 0, action.Control{Label: tr.T("Writes"), Action: action.Adjust{Setting: showWrites}})
		page++
	}
	y := c.Choices("dashboard", c.Area, page, pages)
	picker := picture.Below(c.Area, y+8)
	width := picture.PillWidth(hosts[0].Label) + pickerGap +
		float64(len(m.Hosts))*(picture.PillWidth("n8")+c.NameRoom()+pickerGap)
	if c.Area.W > width+minDashboardsWidth {
		picker = scene.Rect{X: c.Area.X + c.Area.W - width + pickerGap, Y: c.Area.Y, W: width}
	}
	if len(m.Hosts) > 1 {
		y = c.Choices("host", picker, chosen, hosts)
	}
	box := picture.Below(c.Area, y+30)
	c.Begin("scraped")
	c.WriteIn(box.X, y+14, box.W, tr.T("Metrics were last scraped at %s.", tr.Clock(m.Scraped)), picture.Small)
	m.describe(c)
	if len(m.Hosts) == 0 {
		c.Invitation(box, tr.T("Kubernetes isn't running yet."),
			tr.T("An API server has metrics of its own about its use of etcd."),
			action.Control{Label: tr.T("Start the control plane"),
				Action: inspect.Elected(c.Frame, "controlplane start", inspect.AwaitServer, "requests add list pods 20/s")})
		return
	}
	m.drawCharts(c, box, maxColumns, maxChartHeight)
}

func (m *Model) drawCharts(c *picture.Canvas, box scene.Rect, columnsMost int, heightMost float64) {
	const gap = 28.0
	const rowGap, minChartHeight = 18, 170
	leastWidth := 300.0
	if c.Frame.Story.Presenting { // An audience cannot scroll.
		leastWidth = 220
	}
	columns := min(max(int((box.W+gap)/(leastWidth+gap)), 1), columnsMost)
	rows := max((len(m.Charts)+columns-1)/columns, 1)
	width, height := (box.W+gap)/float64(columns), min(max((box.H+rowGap)/float64(rows), minChartHeight), heightMost)
	for i := range m.Charts {
		m.drawChart(c, &m.Charts[i], scene.Rect{X: box.X + float64(i%columns)*width, Y: box.Y + float64(i/columns)*height,
			W: width - gap, H: height - rowGap})
	}
	c.Reach(box.Y + float64(rows)*height - rowGap)
}

func (m *Model) drawChart(c *picture.Canvas, chart *readings.Chart, box scene.Rect) {
	top := int64(1)
	if chart.Unit == monitor.PerSecond || chart.Unit == monitor.BytesPerSecond || chart.Unit == monitor.Micros {
		top = 1000
	}
	for _, line := range chart.Lines {
		for _, s := range line {
			top = max(top, s.Value)
		}
	}
	if chart.Unit == monitor.Micros {
		top = max(top, m.axis)
	}
	near := chart.Alert > 0 && 2*top >= chart.Alert // A threshold far above the lines would flatten them.
	if near {
		top = max(top, chart.Alert)
	}
	healthy := healthyBelow[chart.Metric]
	top = max(top, healthy)

	front, color := m.front(chart), picture.DataInk
	value := m.value(chart)
	if now, live := present(chart, front); live && now == 0 && chart.Metric == hasLeader {
		color = picture.Bad
	} else if healthy > 0 && now > healthy || chart.Alert > 0 && now >= chart.Alert {
		color = picture.Slow
	}

	c.Begin("chart " + chart.Metric)
	c.Tooltip(chart.About)
	c.Write(box.X+box.W, box.Y+8, value, picture.Title.In(color).Right())
	c.WriteIn(box.X, box.Y+8, box.W-picture.Title.Width(value)-10, chart.Name, picture.Title)
	c.WriteIn(box.X, box.Y+27, box.W, chart.Metric, picture.Tick)
	amount := func(v int64) string { return readings.Amount(v, chart.Unit) }
	plot := picture.Below(box, box.Y+40)
	if note := m.caveat(c.Frame, chart); note != "" && c.Figure == nil {
		c.WriteIn(box.X, box.Y+44, box.W, note, picture.Small.In(picture.Ink))
		plot = picture.Below(box, box.Y+57)
	}
	plot.W -= namesWidth + c.NameRoom()
	x, y := c.Plot(plot, m.From, m.To, top, amount)

	var others [][]scene.Point
	for i, line := range chart.Lines {
		if i != front {
			others = append(others, picture.Curve(line, x, y)...)
		}
	}
	c.Lines(picture.Paint{Stroke: picture.Edge, Width: 1}, others...)
	leftTaken := near
	if i, peak := m.outlier(chart); i >= 0 && !near {
		leftTaken = x.At(peak.At) < (x.Start+x.End)/2
		c.Lines(picture.Paint{Stroke: picture.Ink, Width: 1.5, Round: true}, picture.Curve(chart.Lines[i], x, y)...)
		c.Write(max(x.At(peak.At)-6, x.Start+24), min(y.At(peak.Value)+10, y.Start-10), m.Hosts[i],
			picture.Strong.Sized(12).Right().Haloed())
	}
	c.Lines(picture.Paint{Stroke: color, Width: 2.5, Round: true}, picture.Curve(chart.Lines[front], x, y)...)
	m.nameLines(c, chart, x, y, color)
	if near {
		at := y.At(chart.Alert)
		c.Line(x.Start, at, x.End, at, picture.Paint{Stroke: picture.Bad, Dashed: true})
		at += 10
		if at > y.Start-8 { // There is no room below the line, so the label goes above it.
			at -= 20
		}
		c.WriteIn(x.Start+4, at, x.End-x.Start, tr.T("alert threshold"),
			picture.Small.In(picture.Bad).Haloed())
	}
	if healthy > 0 {
		at := y.At(healthy)
		c.Line(x.Start, at, x.End, at, picture.Paint{Stroke: picture.Muted, Dashed: true})
		side, style := x.Start+4, picture.Small.Haloed()
		if leftTaken {
			side, style = x.End-4, style.Right()
		}
		c.WriteFirst(side, max(at-9, y.End+10), (x.End-x.Start)/2-8, style, tr.T("target: %s", tr.Span(healthy)),
			tr.Span(healthy))
	}
}

// caveat explains a chart that looks better than the cluster is.
func (m *Model) caveat(f *wire.Frame, chart *readings.Chart) string {
	leaderless := slices.ContainsFunc(f.Members, func(x wire.Member) bool { return x.Up && x.Leader == "" })
	front := m.front(chart)
	switch now, _ := present(chart, front); {
	case chart.Metric == "etcd_server_proposals_pending" && leaderless && inspect.Loaded(f):
		return tr.T("Writes that wait for a leader don't count.")
	case chart.Metric == hasLeader && now == 1 && slices.ContainsFunc(f.Timeline.Spans, func(s wire.Span) bool {
		return s.Leader == "" && s.From > m.From && s.From < m.To
	}):
		return tr.T("This metric can miss a short outage.")
	}
	return ""
}

// outlier returns the line that rises more than twice as high as the one that is shown, and its peak, or else -1.
func (m *Model) outlier(chart *readings.Chart) (line int, peak picture.Sample) {
	line = -1
	for _, s := range chart.Lines[m.front(chart)] {
		peak.Value = max(peak.Value, 2*s.Value)
	}
	for i := range chart.Lines {
		for _, s := range chart.Lines[i] {
			if s.Value > peak.Value {
				line, peak = i, s
			}
		}
	}
	return line, peak
}

// legend says whose line is in front, or returns "".
func (m *Model) legend() string {
	switch {
	case len(m.Hosts) == 0:
		return ""
	case m.Picked || len(m.Hosts) == 1:
		return tr.T("The thick lines and the numbers are for %s.", m.Hosts[m.Shown])
	case m.Dashboard == serverDashboard:
		return ""
	}
	return tr.T("The thick line and the number are for the leader, unless another member is clearly worse.")
}

func (m *Model) describe(c *picture.Canvas) {
	alerts := topic.Alerts(m.Alerts)
	if c.Figure == nil {
		c.Say(alerts)
	} else { // It has no list of alerts to sum up.
		c.Say(alerts.Detail.Plain())
	}
	if len(m.Alerts) == 0 {
		c.Hint(m.legend())
	}

	c.Text = alerts.Text.String()
	for i := range m.Charts {
		c.Text += " " + m.Charts[i].Name + ": " + m.value(&m.Charts[i]) + "."
	}
	offer(c)
}

func offer(c *picture.Canvas) {
	const offeredRate = 100 // writes a second, as in the command of the button below
	heavy := slices.ContainsFunc(c.Frame.Loads, func(l wire.Load) bool {
		return !l.Compacts && (l.Update == "" || l.PerSecond >= offeredRate)
	})
	c.Controls = []action.Control{{Label: tr.T("Start load"), Action: inspect.Elected(c.Frame, "load 100/s"),
		Disabled: heavy},
		{Label: tr.T("Stop load"), Action: inspect.StopLoad(c.Frame), Disabled: !inspect.Loaded(c.Frame)},
		inspect.CrashLeader(c.Frame), {Label: tr.T("Skip 1 minute"), Action: inspect.Play("run 1m")}}
}
