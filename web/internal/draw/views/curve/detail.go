package curve

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// write is when one was sent and answered, counted from the start of the sample.
type write struct{ sent, answered sim.Time }

const sampleLength = 40 * sim.Millisecond

// sample returns the writes of a short stretch near the end of a run, or nil if any of them overlap.
func sample(w *world.World) (writes []write) {
	history, start := w.Observer().History(), w.Now()-2*sampleLength // Later ones may still be unanswered.
	for i := history.First(); i < history.Len(); i++ {
		op := history.Ref(i)
		if op.Outcome != client.Acknowledged || !op.Request.Changes() || op.Return <= start ||
			op.Call >= start+sampleLength {
			continue
		}
		if n := len(writes); n > 0 && op.Call-start < writes[n-1].answered {
			return nil
		}
		writes = append(writes, write{op.Call - start, op.Return - start})
	}
	return writes
}

// drawDetail shows what is behind the chosen bar.
func (m *Model) drawDetail(c *picture.Canvas, top float64) {
	chosen := m.Points[m.Slider.Chosen]
	if slices.ContainsFunc(m.Points, func(p Point) bool { return p.voters != chosen.voters }) {
		drawCopies(c, chosen.voters, top)
	} else if !slices.ContainsFunc(m.Points, func(p Point) bool { return p.sample == nil }) {
		drawSample(c, chosen.sample, top)
	}
}

func drawSample(c *picture.Canvas, writes []write, top float64) {
	const minWidthPerLabel = 30
	axis := picture.Axis{High: int64(sampleLength), Start: c.Area.X, End: c.Area.X + c.Area.W}
	c.Begin("sample")
	c.WriteIn(axis.Start, top+8, c.Area.W, tr.T("The client sends one write at a time"), picture.Strong)
	c.TickLabels(axis, top+72, axis.Ticks(60), picture.Duration)
	for _, x := range writes {
		box := scene.Rect{X: axis.At(int64(x.sent)), Y: top + 24, H: 36}
		width := axis.At(int64(x.answered)) - box.X
		box.W = width - min(2, width/3)
		if x.sent < 0 || x.answered > sampleLength { // Part of a write would look like a quick one.
			continue
		}
		c.Box(box, 3, picture.Paint{Fill: picture.Data})
		if c.Area.W/float64(len(writes)) > minWidthPerLabel { // Otherwise only the outliers would have labels.
			c.WriteFirst(box.X+box.W/2, top+42, box.W-4, picture.Small.In(picture.OnData).Centered(), "put")
		}
	}
	c.Reach(top + 78)
}

// drawCopies draws the leader above the members that it sends each write to.
func drawCopies(c *picture.Canvas, voters int, top float64) {
	const maxPitch = 84 // from one follower to the next
	members, center := c.Frame.Members, c.Area.X+c.Area.W/2
	leader := slices.IndexFunc(members, func(m wire.Member) bool { return m.Role == wire.RoleLeader })
	c.Reach(top + 116)
	if leader < 0 {
		return
	}
	others := slices.Concat(members[:leader], members[leader+1:])
	others = slices.DeleteFunc(others, func(m wire.Member) bool { return m.Standing != wire.IsMember })
	for i, m := range others {
		x := center + min(c.Area.W/float64(len(others)), maxPitch)*(float64(i)-float64(len(others)-1)/2)
		c.Begin("copy " + m.Name)
		c.Line(center, top+18, x, top+61, picture.Paint{Stroke: picture.Data, Width: 2})
		c.Member(x, top+77, 16, m.Name, m.Role)
	}
	c.Begin("leader")
	c.Member(center, top+18, 18, members[leader].Name, wire.RoleLeader)
	c.WriteIn(center, top+110, c.Area.W, tr.T("Copies to send: %d. Disks to wait for: %d of %d.", len(others),
		inspect.Quorum(voters), voters), picture.Strong.In(picture.DataInk).Centered())
}
