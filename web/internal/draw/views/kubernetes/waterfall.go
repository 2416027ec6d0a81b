package kubernetes

import (
	"cmp"
	"strconv"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

var (
	ownFsync   = picture.Paint{Fill: picture.Disk}
	otherFsync = picture.Paint{Fill: picture.SlowSoft, Stroke: picture.Slow, Width: 1}
)

// drawWaterfall draws each write of the chain from its request to its response, and returns where the picture ends.
func (m *Model) drawWaterfall(c *picture.Canvas) float64 {
	const trackHeight, minBlock = 24, 2
	t, box, now := &m.tracer, c.Area, sim.Time(c.Frame.Playback.Now)
	axis := picture.Axis{High: int64(m.axis), Start: box.X, End: box.X + box.W - 8}
	for _, l := range t.chain.links {
		axis.High = max(axis.High, int64(cmp.Or(l.answered, now)-t.began))
	}
	x := func(at sim.Time) float64 { return axis.At(int64(cmp.Or(at, now) - t.began)) }
	c.Begin("command")
	code := picture.Code.Sized(12)
	y := c.Paragraph(box.X, box.Y-2, box.W, code.Fit(t.Command, 1.7*box.W), code) + 10
	c.Text = t.Command + "."
	for i := range t.chain.links {
		l, number := &t.chain.links[i], strconv.Itoa(i+1)
		c.Begin("link " + number)
		y = c.Paragraph(box.X, y, box.W, number+". "+l.describe(i == 0), picture.Body) + 3
		c.Box(scene.Rect{X: box.X, Y: y, W: box.W, H: trackHeight}, 4, picture.Paint{Fill: picture.Soft})
		from, to := x(l.sent), x(l.answered)
		c.Line(from, y+trackHeight/2, max(to, from+minBlock), y+trackHeight/2, picture.Paint{Stroke: picture.Edge, Width: 2})
		for k, f := range t.chain.fsyncs {
			block, paint := scene.Rect{X: max(x(f.from), from), Y: y, H: trackHeight}, otherFsync
			block.W = min(x(f.to), to) - block.X
			if f.first <= l.entry && l.entry <= f.last { // This fsync saves the write's own entry.
				end := to // The leader also waits for the followers' copies.
				if k+1 < len(t.chain.fsyncs) {
					end = min(end, x(t.chain.fsyncs[k+1].from))
				}
				block.W, paint = max(end-block.X, minBlock), ownFsync
			}
			if block.W >= minBlock && l.entry != 0 {
				c.Box(block, 3, paint)
			}
		}
		outcome, style := l.outcome(t.began)
		if !c.WriteFirst(to+7, y+trackHeight/2, box.X+box.W-to-7, style, outcome) {
			c.Write(max(from-7, box.X+style.Width(outcome)+4), y+trackHeight/2, outcome, style.Right().Haloed())
		}
		c.Text += " " + l.describe(i == 0) + ": " + outcome + "."
		y += 33
	}

	c.Begin("ticks")
	c.TickLabels(axis, y+2, axis.TimeTicks(max(box.W/9, 56)), picture.Duration)
	legend := c.Legend(y + 26)
	legend.Swatch(ownFsync, tr.T("etcd saves it on its members' disks"))
	legend.Swatch(otherFsync, tr.T("it waits while etcd saves another write"))
	return legend.Bottom()
}

func (l *link) describe(first bool) string {
	who, kind := tr.T("A controller"), l.Type().Names().Kind
	if first {
		who = "kubectl"
	}
	switch {
	case l.Sub == "binding":
		return tr.T("The scheduler assigns that Pod to a node")
	case l.Verb == kubeapi.Create && l.Resource == kubeapi.Pods && !first:
		return tr.T("A controller creates the first Pod")
	case l.Verb == kubeapi.Create:
		return tr.T("%s creates the %s", who, kind)
	case l.Verb == kubeapi.Delete:
		return tr.T("%s deletes one %s", who, kind)
	}
	return tr.T("%s updates the %s", who, kind)
}

func (l *link) outcome(began sim.Time) (string, picture.Style) {
	style := picture.Strong.Sized(12.5)
	switch {
	case l.answered == 0:
		return tr.T("waiting"), style.In(picture.Slow)
	case l.failed:
		return tr.T("error at %s", tr.Span(l.answered-began)), style.In(picture.Bad)
	}
	return tr.T("done at %s", tr.Span(l.answered-began)), style
}
