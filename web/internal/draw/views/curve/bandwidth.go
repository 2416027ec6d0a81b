package curve

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

// bandwidth compares what clients send with what the leader's disk can write, in bytes per second.
type bandwidth struct{ demand, limit int64 }

const megabyte = 1_000_000

// measureBandwidth counts a load's writes from when they were sent, whether or not they have completed.
func measureBandwidth(w *world.World) bandwidth {
	history, start, bytes := w.Observer().History(), w.Now(), int64(0)
	count := func(op *client.Operation) {
		if put, is := op.Request.Call.(api.Put); is && op.Request.Load != 0 {
			start, bytes = min(start, op.Call), bytes+int64(len(put.Key)+put.Size())
		}
	}
	for i := history.First(); i < history.Len(); i++ {
		count(history.Ref(i))
	}
	for _, c := range w.Clients() {
		for _, op := range c.Open() {
			count(&op)
		}
	}
	if start == w.Now() {
		return bandwidth{}
	}
	leader := cmp.Or(w.Leader(), w.Members()[0]) // The overload may have deposed the first leader.
	return bandwidth{demand: bytes * int64(sim.Second) / int64(w.Now()-start),
		limit: int64(leader.Config().DiskRate) * megabyte / int64(max(leader.Disk().Slow, 1))}
}

// saturated allows for the time that each fsync takes in addition to its bytes.
func (b bandwidth) saturated() bool { return b.limit > 0 && b.demand >= b.limit*9/10 }

// drawBandwidth draws the chosen run's demand against the limit.
func (m *Model) drawBandwidth(c *picture.Canvas, top float64) {
	axis := picture.Axis{Start: c.Area.X, End: c.Area.X + c.Area.W}
	for _, p := range m.Points {
		axis.High = max(axis.High, p.disk.demand, p.disk.limit)
	}
	disk, paint := m.Points[m.Slider.Chosen].disk, picture.Paint{Fill: picture.Disk}
	if disk.saturated() {
		paint = picture.Paint{Fill: picture.SlowSoft, Stroke: picture.Slow}
	}
	demand := tr.T("Incoming data: %s", rate(disk.demand))
	limit, x := tr.T("this disk can write %s", rate(disk.limit)), axis.At(disk.limit)
	c.Begin("bandwidth")
	c.Write(axis.Start, top+8, demand, picture.Strong)
	bar := scene.Rect{X: axis.Start, Y: top + 22, W: x - axis.Start, H: 20}
	c.Box(bar, 4, picture.Paint{Fill: picture.Soft, Stroke: picture.Rule, Width: 1})
	bar.W = axis.At(disk.demand) - bar.X
	c.Box(bar, 4, paint)
	c.Line(x, top+18, x, top+48, picture.Paint{Stroke: picture.Ink, Width: 2})
	half := picture.Body.Width(limit) / 2
	c.Write(min(max(x, axis.Start+half), axis.End-half), top+58, limit, picture.Body.Centered())
	c.Text += " " + demand + "; " + limit + "."
	c.Reach(top + 62)
}

func rate(bytes int64) string {
	if bytes < 3*megabyte {
		return tr.Grouped(bytes/1000) + " kB/s"
	}
	return tr.Grouped((bytes+megabyte/2)/megabyte) + " MB/s"
}
