// Package cluster is the Cluster view: members, clients and messages, next to the replicated log.
//
//	Cluster                        Replicated log
//	[c1]---(n1)                    index   9      10   |  11       applied
//	       /  \                    n1    [a=1]  [b=2]  | [a=3]     b=2
//	    (n3)--(n2)                 n2    [a=1]  [b=2]  | [    ]    b=2
//	                                committed through 10  ●○|○ 1 of the 2 needed
//
// On a narrow picture the log is below the members.
package cluster

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/views/viewdef"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// View is the Cluster view.
var View = viewdef.View{ID: "cluster", Title: tr.Mark("Cluster"), Tables: []string{"log", "start"}, Pace: 100,
	Network: true, Concerns: concerns, New: func() viewdef.Model { return &Model{} }}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	c.Text = c.Frame.Summary + " " + m.countText()
	if c.Figure != nil {
		m.drawFigure(c)
		return
	}
	network, log := m.divide(c)
	if !c.IsNarrow() && network.H > 330 {
		rest := c.Heading(scene.Rect{X: c.Area.X, Y: c.Area.Y, W: network.W - c.Area.X, H: network.H}, tr.T("Cluster"),
			m.subtitle(c.Frame, network.W-c.Area.X))
		network = picture.Below(network, rest.Y-12)
	}
	m.drawNetwork(c, network)
	m.drawLogOnce(c, log)
	m.summarize(c)
	m.offer(c)
}

// summarize replaces a caption about entries that a load has pushed out of sight, or that pass too quickly to find.
func (m *Model) summarize(c *picture.Canvas) {
	about := &c.Frame.Caption
	inSight := !m.Racing && slices.ContainsFunc(m.drawn.shown, func(i uint64) bool {
		return about.From <= i && i <= about.To
	})
	busy := inspect.Loaded(c.Frame) || m.Count.Waiting >= len(m.drawn.shown)
	if about.To == 0 || m.Count.Entry == 0 || inSight || !busy {
		return
	}
	c.Caption = picture.Caption{Text: tr.T("The log is committed through entry %d.", m.Commit),
		Next: tr.T("Only a few entries fit in the picture.")}
	if n := m.Count.Waiting; n > 0 {
		c.Caption.Text = tr.N(n, "The log is committed through entry %d, and %d more is waiting for a quorum.",
			"The log is committed through entry %d, and %d more are waiting for a quorum.", m.Commit, n)
	}
}

// divide returns the boxes of the network and of the log.
func (m *Model) divide(c *picture.Canvas) (network, log scene.Rect) {
	size := c.Size
	if size.W >= 620 && size.W > 1.2*size.H {
		share := 0.5
		if len(c.Frame.Servers) > 0 || len(c.Frame.Members) > 5 {
			share = 0.56
		}
		network = scene.Rect{W: size.W * share, H: size.H}
		left := network.W + c.Area.X*0.75
		c.Line(network.W, c.Area.Y, network.W, size.H-c.Area.Y, picture.Paint{Stroke: picture.Rule, Width: 1})
		return network, scene.Rect{X: left, Y: c.Area.Y, W: c.Area.X + c.Area.W - left, H: c.Area.H}
	}
	rows := float64(len(c.Frame.Members))
	logHeight := min(rows*50, max(rows*leastRow, 0.26*size.H)) + 70
	least := 230 + 12*rows
	if len(c.Frame.Servers) > 0 {
		least += 70
	}
	network = scene.Rect{W: size.W, H: max(size.H-logHeight-10, min(least, size.H))}
	return network, scene.Rect{X: c.Area.X, Y: network.H, W: c.Area.W, H: logHeight}
}

func (m *Model) subtitle(f *wire.Frame, width float64) string {
	term := uint64(0)
	for i := range f.Members {
		term = max(term, f.Members[i].Term)
	}
	quorum := tr.T("Quorum (a majority) is %d of %d members.", inspect.Quorum(m.Voters), m.Voters)
	if term == 0 { // Every member is down.
		return quorum
	}
	long := quorum + " " + tr.T("This is term %d. Each election starts a term, in a new color.", term)
	if picture.Note.Width(long) <= width {
		return long
	}
	return quorum + " " + tr.T("This is term %d.", term)
}

// drawNetwork keeps the previous layout if it can, because that remembers where the messages' labels were.
func (m *Model) drawNetwork(c *picture.Canvas, box scene.Rect) {
	if c.Previous != nil && c.Previous.Network != nil && c.Previous.Network.Suits(c.Frame, box) {
		c.Network = c.Previous.Network
	} else {
		c.Network = scene.ArrangeIn(c.Frame, box)
	}
	c.Network.Regions = c.Network.Regions[:0]
	for _, side := range c.Frame.Groups {
		running := 0
		for _, name := range side {
			if slices.Contains(m.Running, name) {
				running++
			}
		}
		region := scene.Region{Members: side, Quorum: running >= inspect.Quorum(m.Voters),
			Label: tr.T("no quorum: %d of %d", running, m.Voters)}
		if region.Quorum {
			region.Label = tr.T("has quorum: %d of %d", running, m.Voters)
			leads := func(m wire.Member) bool { return m.Role == wire.RoleLeader && slices.Contains(side, m.Name) }
			if !slices.ContainsFunc(c.Frame.Members, leads) {
				region.Label = tr.T("quorum, no leader")
			}
		}
		c.Network.Regions = append(c.Network.Regions, region)
	}
	c.Shapes = append(c.Shapes, scene.Draw(c.Frame, c.Network)...)
}

// offer chooses the buttons. A fault's button turns into the one that undoes it.
func (m *Model) offer(c *picture.Canvas) {
	f := c.Frame
	crash := action.Control{Label: tr.T("Crash leader"), Action: inspect.Elected(f, "crash leader")}
	if leader := inspect.Leader(f); leader != nil {
		crash.Action = inspect.Play("crash " + leader.Name)
	}
	partition := action.Control{Label: tr.T("Partition"), Action: action.Open{Form: action.Partition}}
	if len(f.Groups)+len(f.Links) > 0 {
		partition = action.Control{Label: tr.T("Heal network"), Action: inspect.Play("heal")}
	}
	c.Controls = []action.Control{
		{Label: tr.T("Write a key"), Action: action.Open{Form: action.Put}, Primary: true}, crash, partition}
	for i := range f.Members {
		if member := &f.Members[i]; !member.Up && member.Standing == wire.IsMember {
			restart := action.Control{Label: tr.T("Restart %s", member.Name), Action: inspect.Play("restart " + member.Name)}
			if inspect.Leader(f) == nil {
				c.Controls[1] = restart
			} else {
				c.Controls = append(c.Controls, restart)
			}
			break
		}
	}
}
