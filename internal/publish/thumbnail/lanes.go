package thumbnail

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/scene"
)

// A lane is the space beside a member, when the members are in a column.
const laneLeft, laneWidth = 74, 180

// lanes draws the members in a column, and calls fill for each that is up.
func lanes(c *canvas, w *world.World, fill func(m *etcd.Member, left point, h int)) {
	members := w.Members()
	pitch := min(41, 128/len(members))
	for i, m := range members {
		y := spread(centerY, pitch, i, len(members))
		c.member(point{42, y}, pitch*2/5, m)
		if m.Up() {
			fill(m, point{laneLeft, y}, pitch*7/10)
		}
	}
}

// highest returns the largest value among the members that are up, but at least 1.
func highest(w *world.World, value func(*etcd.Member) int) int {
	most := 1
	for _, m := range w.Members() {
		if m.Up() {
			most = max(most, value(m))
		}
	}
	return most
}

// logs draws the last entries of each log, tinted by term, and highlights the newest.
func logs(c *canvas, w *world.World) {
	const shown, pitch = 3, laneWidth / 3
	last := highest(w, func(m *etcd.Member) int { return int(m.Node().LastIndex()) })
	first := max(1, last-shown+1)
	lanes(c, w, func(m *etcd.Member, left point, h int) {
		for i := range shown {
			term, has := m.Node().TermAt(raft.Index(first + i))
			if !has {
				continue
			}
			color, ink := "t"+strconv.Itoa(scene.TermSlot(uint64(term))), "ink"
			if first+i == last {
				color, ink = "accent", "on-accent"
			}
			c.chip(point{left.x + i*pitch, left.y}, pitch-6, h, color, ink, strconv.Itoa(first+i))
		}
	})
}

// values draws the last write that each member has applied.
func values(c *canvas, w *world.World) {
	newest := highest(w, func(m *etcd.Member) int { return int(m.Store().Revision()) })
	lanes(c, w, func(m *etcd.Member, left point, h int) {
		color, ink := "accent", "on-accent"
		if int(m.Store().Revision()) < newest {
			color, ink = "history", "ink"
		}
		for change := range m.Store().Changes(m.Store().Revision()) {
			c.chip(left, laneWidth, h, color, ink, change.KV.Key+"="+change.KV.Value)
		}
	})
}

// gauge draws a lane that is partly filled.
func (c *canvas) gauge(left point, h int, part, whole int64, color string) {
	const leastVisible = 6
	c.box(left, laneWidth, h, "line")
	c.box(left, max(leastVisible, int(laneWidth*min(part, whole)/whole)), h, color)
}

// quotas draws how much of its quota each database takes.
func quotas(c *canvas, w *world.World) {
	lanes(c, w, func(m *etcd.Member, left point, h int) {
		color := "accent"
		if len(m.Alarms()) > 0 {
			color = "danger"
		}
		c.gauge(left, h, m.Store().Size(), m.Quota(), color)
	})
}

// applied draws how much of the log each member has applied.
func applied(c *canvas, w *world.World) {
	most := highest(w, func(m *etcd.Member) int { return int(m.Applied()) })
	lanes(c, w, func(m *etcd.Member, left point, h int) {
		c.gauge(left, h, int64(m.Applied()), int64(most), "history")
	})
}

// disks draws how long each member's fsync takes.
func disks(c *canvas, w *world.World) {
	slowest := highest(w, func(m *etcd.Member) int { return m.Disk().Slow })
	lanes(c, w, func(m *etcd.Member, left point, h int) {
		if factor := m.Disk().Slow; factor > 1 {
			c.chip(left, laneWidth*factor/slowest, h, "warn-soft", "warn", "fsync ×"+strconv.Itoa(factor))
		} else {
			c.box(left, laneWidth/slowest, h, "disk")
		}
	})
}

// timeouts draws each follower's election timeout, with a mark for each tick.
func timeouts(c *canvas, w *world.World) {
	pitch := laneWidth / highest(w, func(m *etcd.Member) int { return m.Node().RandomizedTimeout() })
	lanes(c, w, func(m *etcd.Member, left point, h int) {
		if m.Leads() {
			return
		}
		for tick := range m.Node().RandomizedTimeout() {
			color := "history"
			if tick <= m.Node().ElectionElapsed() {
				color = "accent"
			}
			c.box(point{left.x + tick*pitch, left.y}, pitch*2/3, h, color)
		}
	})
}
