// Package catchup is a diagram of which entries the leader still has, and which ones a follower needs.
package catchup

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// View is the catch-up diagram.
var View = viewdef.View{ID: "catchup", Diagram: true, Pace: viewdef.Brisk,
	New: func() viewdef.Model { return &Model{} }}

// Model is the logs of the leader and of the last other member, as indexes.
type Model struct {
	length           int64 // of the axis
	leader, follower sim.Host
	dropped, last    int64    // by the leader
	had, has         int64    // the follower, when it started and now
	snapshot         int64    // that it has received since
	started          sim.Time // when the follower did, or else the figure
}

// Configure implements viewdef.Configurable. A number is the least length of the axis.
func (m *Model) Configure(option string) bool {
	n, err := strconv.ParseUint(option, 10, 31)
	m.length = int64(n)
	return err == nil
}

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, lens view.Lens) {
	w := r.World()
	leader, n := w.Leader(), len(w.Members())
	*m = Model{length: m.length}
	if leader == nil || n < 2 {
		return
	}
	if w.Members()[n-1] == leader { // The follower is the last member that does not lead.
		n--
	}
	m.leader, m.follower = inspect.Host(w, leader), sim.Member(n)
	m.dropped, m.last = int64(leader.Node().FirstIndex())-1, int64(leader.Node().LastIndex())
	m.has = int64(readings.LastIndex(w.Members()[n-1]))
	for m.has = min(m.has, m.last); m.has > m.dropped; m.has-- { // Entries that differ from the leader's don't count.
		own, found := readings.EntryAt(w.Members()[n-1], raft.Index(m.has))
		if term, _ := leader.Node().TermAt(raft.Index(m.has)); !found || own.Term == term {
			break
		}
	}

	m.had, m.started = m.has, lens.Around
	for j, seq := w.Journal(), max(w.Journal().First(), 1); seq < j.Next(); seq++ {
		switch x := j.At(seq); {
		case x.Kind != journal.AtMember || x.Where != m.follower || x.At < lens.Around:
		case x.Member.Kind == etcd.Started:
			m.had, m.snapshot = min(int64(x.Member.Index), m.has), 0
			m.started = x.At
		case x.Member.Kind == etcd.SnapshotInstalled:
			m.snapshot = int64(x.Member.Index)
		}
	}
}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	const minTickGap = 50
	if m.leader == 0 {
		c.Explain(tr.T("This picture needs a leader and a follower."))
		return
	}
	axis := picture.Axis{High: max(m.length, m.last), Start: c.Area.X + 50, End: c.Area.X + c.Area.W}
	upper, lower := c.Area.Y+50, c.Area.Y+116
	c.Begin("axis")
	c.WriteIn(c.Area.X, c.Area.Y+6, 42, tr.T("entry"), picture.Small)
	c.TickLabels(axis, c.Area.Y+6, axis.Ticks(minTickGap), tr.Grouped)
	c.GridLines(axis, c.Area.Y+18, lower+30, axis.Ticks(minTickGap))
	c.Member(c.Area.X+20, upper, 20, m.leader.String(), wire.RoleLeader)
	c.Member(c.Area.X+20, lower, 20, m.follower.String(), inspect.MemberIn(c.Frame, m.follower).Role)
	legend := c.Legend(lower + 44)

	bar := func(y float64, from, to int64, paint picture.Paint, ink picture.Color, words ...string) {
		if box := (scene.Rect{X: axis.At(from) + 1, Y: y - 22, W: axis.At(to) - axis.At(from) - 2, H: 44}); box.W > 0 {
			c.Box(box, 7, paint)
			style := picture.Strong.Sized(12.5).In(ink).Centered()
			c.WriteFirst(box.X+box.W/2, y, box.W-4, style, words...)
			shortened := style.Width(words[0]) > box.W-4
			if shortened && paint.Fill != picture.Data {
				legend.Swatch(paint, words[0])
			}
		}
	}
	hollow := func(color picture.Color) picture.Paint {
		return picture.Paint{Fill: picture.Ground, Stroke: color, Dashed: true}
	}
	log := picture.Paint{Fill: picture.Data}

	c.Begin("logs")
	bar(upper, 0, m.dropped, hollow(picture.Edge), picture.Muted, tr.T("applied, then dropped from the log"),
		tr.T("dropped"))
	bar(upper, m.dropped, m.last, log, picture.OnData, tr.T("still in the leader's log"), tr.T("log"))
	if m.snapshot > 0 {
		bar(lower, 0, m.snapshot, picture.Paint{Fill: picture.Disk}, picture.Panel,
			tr.T("snapshot of the whole database"), tr.T("snapshot"))
	} else {
		bar(lower, 0, m.had, log, picture.OnData, tr.T("log"))
	}
	bar(lower, max(m.had, m.snapshot), m.has, picture.Paint{Fill: picture.Good}, picture.Panel,
		tr.T("copied from the leader's log"), tr.T("copied"))
	bar(lower, m.has, m.dropped, hollow(picture.Bad), picture.Bad, tr.T("missed, and no longer in the log"),
		tr.T("too old"))
	bar(lower, max(m.has, m.dropped), m.last, hollow(picture.Data), picture.DataInk,
		tr.T("missed, but still in the log"), tr.T("missed"))

	logs := topic.CatchUp{Leader: m.leader, Follower: m.follower, Dropped: m.dropped, Last: m.last, Had: m.had, Has: m.has,
		Snapshot: m.snapshot, Started: m.started}
	c.Say(logs.Sentence().Plain())
	c.Text = c.Caption.Text
	c.Reach(legend.Bottom())
	if c.IsNarrow() { // A longer legend must not move the controls.
		c.Reach(lower + 52 + 2*picture.LegendRow)
	}
}
