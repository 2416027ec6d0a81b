package cluster

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

const clockHeight = 100.0

// minClockLength is the least time that the axis shows after its zero.
const minClockLength = 2500 * sim.Millisecond

// maxHandover is how long the cluster can lack a leader before the clock shows that as an outage.
const maxHandover = 10 * sim.Millisecond

// recently is how long a figure comments on an election.
const recently = 10 * sim.Second

// firstTimeout returns the member whose timer ran out first before the latest change of leader, if that was recent.
func firstTimeout(w *world.World) (name string) {
	j, elected := w.Journal(), false
	for seq := j.Next() - 1; j.At(seq) != nil; seq-- {
		switch r := j.At(seq); {
		case !elected && r.At < w.Now()-recently:
			return ""
		case r.Kind != journal.AtMember || r.Member.Kind != etcd.RaftEvent:
		case r.Member.Raft.Kind == raft.BecameLeader && elected:
			return name
		case r.Member.Raft.Kind == raft.BecameLeader:
			elected = true
		case r.Member.Raft.Kind == raft.ElectionTimedOut && elected:
			name = r.Where.String()
		}
	}
	return ""
}

// drawClock draws the leaders on a time axis whose zero is the moment when the cluster last lost its leader.
func drawClock(c *picture.Canvas, box scene.Rect) {
	now := c.Frame.Playback.Now
	spans := slices.DeleteFunc(slices.Clone(c.Frame.Timeline.Spans), func(s wire.Span) bool { return s.From > now })
	zero := now
	for i := 1; i < len(spans); i++ {
		if spans[i-1].Leader != "" {
			zero = spans[i].From
		}
	}

	length := max(int64(minClockLength), (now-zero)*6/5)
	if last := len(spans) - 1; !c.Fits() && last >= 0 && spans[last].Leader != "" { // A figure may play on and on.
		length = max(int64(minClockLength), (spans[last].From-zero)*6/5)
	}
	axis := picture.Axis{Low: -length / 3, High: length, Start: box.X, End: box.X + box.W}
	track := scene.Rect{X: box.X, Y: box.Y + 26, W: box.W, H: 38}
	c.Begin("clock")
	c.Box(track, 6, picture.Paint{Fill: picture.Soft})
	ticks := slices.DeleteFunc(axis.Ticks(64), func(t int64) bool { return t < 0 || t == length })
	c.TickLabels(axis, track.Y+track.H+12, ticks, picture.Duration)

	for _, s := range spans {
		bar, to := track, min(s.To, now)
		if to-zero <= axis.Low {
			continue
		}
		bar.X = axis.At(max(s.From-zero, axis.Low))
		bar.W = max(axis.At(to-zero)-bar.X, 2)
		if s.Leader == "" {
			c.Box(bar, 4, picture.Paint{Fill: picture.BadSoft, Stroke: picture.Bad})
			if label := tr.T("no leader for %s ms", tr.Grouped((to-s.From)/1000)); s.From == zero {
				ink := picture.Bad
				if to < now && to-s.From < int64(maxHandover) { // A handover is no outage.
					ink = picture.Good
					if to-s.From < int64(sim.Millisecond) {
						label = tr.T("no leader for under 1 ms")
					}
				}
				c.Write(bar.X, box.Y+12, label, picture.Title.Sized(17).In(ink))
				c.Text += " " + label + "."
			}
			continue
		}
		c.Box(bar, 4, picture.Paint{Fill: picture.Leader})
		x, style := bar.X+bar.W/2, picture.Strong.Sized(12).In(picture.OnLeader).Centered()
		leads, term := tr.T("%s leads", s.Leader), tr.T("term %d", s.Term)
		if max(style.Width(leads), style.Width(term)) > bar.W-4 {
			x = bar.X + bar.W + 6
			style = picture.Strong.Sized(12)
			if to < now { // The next span is where the label would go.
				continue
			}
		}
		c.Write(x, bar.Y+12, leads, style)
		c.Write(x, bar.Y+27, term, style)
	}
}
