package watches

import (
	"math"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Fanout is a diagram of where one change is copied for a group of identical watchers.
var Fanout = viewdef.View{ID: "fanout", Diagram: true, Flows: true, Blank: noEventInFlight, Pace: 130,
	New: func() viewdef.Model { return &fanout{} }}

func noEventInFlight(w *world.World) bool {
	return !slices.ContainsFunc(w.InFlight(), func(f world.Flight) bool {
		_, fromServer := f.Payload.(*kubeapi.Frame)
		return fromServer || f.ServerMessage() != nil
	})
}

type fanout struct {
	group  inspect.Watcher
	server string // that it watches; "" if it watches etcd
	behind bool   // nothing has changed yet, or the group has not received the latest change
}

// Project implements viewdef.Model. It chooses the largest group.
func (f *fanout) Project(r *run.Run, lens view.Lens) {
	var m Model
	m.Project(r, lens)
	*f = fanout{}
	for _, c := range append(m.Caches, Cache{Watchers: m.Direct}) {
		for _, w := range c.Watchers {
			if w.Count > f.group.Count {
				f.group, f.server = w, c.Server
			}
		}
	}
	f.behind = f.group.Missing > 0 || f.group.Gone ||
		slices.ContainsFunc(m.Events, func(e inspect.Event) bool { return e.Revision > f.group.Seen })
	if member := readings.Foremost(r.World()); member != nil {
		f.behind = f.behind || m.Revision <= readings.RevisionAt(r.World(), member, lens.Around)
	}
}

// Draw implements viewdef.Model.
func (f *fanout) Draw(c *picture.Canvas) {
	if f.group.Count == 0 {
		c.Explain(tr.T("Nothing is being watched yet."))
		return
	}
	radius, box := min(c.Area.W/13, 42), scene.Rect{X: c.Area.X + 0.29*c.Area.W, W: max(0.19*c.Area.W, 84), H: 64}
	crowd := scene.Rect{X: c.Area.X + 0.67*c.Area.W, Y: c.Area.Y + 4, W: 0.33 * c.Area.W, H: 230}
	y, count := crowd.Y+crowd.H/2, tr.Grouped(int64(f.group.Count))
	etcd, copies := scene.Point{X: c.Area.X + 2*radius, Y: y}, f.group.Count
	source, purple := etcd, picture.Strong.In(picture.Watch)
	c.Begin("etcd")
	c.Member(etcd.X-radius, y, radius, "etcd", wire.RoleFollower)
	box.Y = y - box.H/2
	if f.server != "" {
		source.X, copies = box.X+box.W, 1
		c.Begin("server")
		c.Line(etcd.X, y, box.X, y, picture.Paint{Stroke: picture.Watch, Width: 2})
		c.Box(box, 11, picture.Paint{Fill: picture.Panel, Stroke: picture.Watch})
		c.WriteIn(box.X+box.W/2, y-9, box.W-4, tr.T("API server"), picture.Strong.Centered())
		c.WriteIn(box.X+box.W/2, y+10, box.W-4, tr.T("watch cache"), picture.Small.Centered())
		drawEvents(c, f.server, etcd, []scene.Point{{X: box.X, Y: y}})
	}
	drawEvents(c, f.group.Client, source, f.drawCrowd(c, source, crowd))

	sends := tr.N(copies, "etcd feeds %s watch", "etcd feeds %s watches", tr.Grouped(int64(copies)))
	clients := tr.N(f.group.Count, "%s client", "%s clients", count)
	c.Begin("counts")
	c.Write(c.Area.X, crowd.Y+crowd.H+18, sends, purple)
	c.Write(crowd.X+crowd.W/2, crowd.Y+crowd.H+18, clients, purple.Centered())
	c.Text = clients + ": " + sends + "."
	c.Hint(tr.T("Each dot is a client. It is hollow until a change reaches it."))
	c.Reach(crowd.Y + crowd.H + 26)
}

// drawCrowd draws a dot for each watcher and a line to each row of them. It returns where the lines end.
func (f *fanout) drawCrowd(c *picture.Canvas, source scene.Point, box scene.Rect) (ends []scene.Point) {
	const maxSingleColumn, maxPitch, segments = 10, 40, 16
	n := f.group.Count
	rows := max(min(n, maxSingleColumn), int(math.Ceil(math.Sqrt(float64(n)*box.H/box.W))))
	columns := (n + rows - 1) / rows
	rows = (n + columns - 1) / columns
	pitch := min(box.H/float64(rows), box.W/float64(columns), maxPitch)
	left, top := box.X+(box.W-pitch*float64(columns-1))/2, box.Y+(box.H-pitch*float64(rows-1))/2

	var lines, dots [][]scene.Point
	for i := range n {
		at := scene.Point{X: left + pitch*float64(i%columns), Y: top + pitch*float64(i/columns)}
		dots = append(dots, []scene.Point{at, at})
		if i%columns == 0 {
			var line []scene.Point
			for step := range segments + 1 {
				line = append(line, along(source, at, float64(step)/segments))
			}
			lines, ends = append(lines, line), append(ends, at)
		}
	}

	c.Begin("crowd")
	c.Lines(picture.Paint{Stroke: picture.Watch, Width: min(pitch/20, 2)}, lines...)
	c.Lines(picture.Paint{Stroke: picture.Watch, Width: 0.72 * pitch, Round: true}, dots...)
	if f.behind {
		c.Lines(picture.Paint{Stroke: picture.Panel, Width: 0.56 * pitch, Round: true}, dots...)
	}
	return ends
}

// along returns a point of the S-shaped line between two others.
func along(from, to scene.Point, share float64) scene.Point {
	return scene.Point{X: from.X + share*(to.X-from.X), Y: from.Y + share*share*(3-2*share)*(to.Y-from.Y)}
}

// drawEvents draws the oldest watch event that is on its way to a host, once on each line.
func drawEvents(c *picture.Canvas, host string, from scene.Point, ends []scene.Point) {
	for _, m := range c.Frame.Messages {
		if m.To != host || m.Class != wire.ClassWatch || m.Due <= m.Sent {
			continue
		}
		for i, end := range ends {
			at := along(from, end, min(float64(c.Frame.Playback.Now-m.Sent)/float64(m.Due-m.Sent), 1))
			c.BeginMoving(scene.MessageID(m.ID)+" "+strconv.Itoa(i), at)
			c.Circle(at.X, at.Y, max(8-float64(len(ends))/4, 2.5), picture.Paint{Fill: picture.Watch})
		}
		return
	}
}
