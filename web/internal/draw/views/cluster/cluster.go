// Package cluster is the Cluster view: members, clients and messages, next to the replicated log.
//
// On a narrow picture the log is below the members.
package cluster

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// View is the Cluster view.
var View = viewdef.View{ID: "cluster", Title: tr.Mark("Cluster"), Tables: []string{"log", "start"}, Pace: 100,
	Network: true, Concerns: concerns, New: func() viewdef.Model { return &Model{} }}

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	c.Text = c.Frame.Summary + " " + m.countText(c.Frame)
	if c.Figure != nil {
		m.drawFigure(c)
		return
	}
	network, log := m.divide(c)
	if !c.IsNarrow() && network.H > 480 && len(c.Frame.Groups) == 0 {
		rest := c.Heading(scene.Rect{X: c.Area.X, Y: c.Area.Y, W: network.W - c.Area.X, H: network.H}, tr.T("Cluster"),
			m.subtitle(network.W-c.Area.X))
		network = picture.Below(network, rest.Y-12)
	} else if !c.IsNarrow() && network.H > 480 {
		network = picture.Below(network, 12)
	}
	m.terse = m.Tuning != nil && network.W == c.Size.W
	if m.Tuning != nil && (network.H > 340 || network.W == c.Size.W) {
		box := scene.Rect{X: c.Area.X, W: network.W - 2*c.Area.X, H: slidersHeight - 6}
		if network.W < c.Size.W {
			network.H -= slidersHeight + 6
			box.Y = network.Y + network.H
		} else {
			box.Y = log.Y + log.H - 22
			c.Reach(box.Y + box.H - 10)
		}
		m.Tuning.offerSliders(c, box)
	}
	m.drawNetwork(c, network)
	m.drawLogOnce(c, log)
	m.summarize(c)
	c.Controls = controls(c.Frame, m.Repairs)
}

// summarize replaces a caption about entries that a load has pushed out of sight, or that pass too quickly to find.
// It also explains a store that is far behind its own log.
func (m *Model) summarize(c *picture.Canvas) {
	const backlog = 5 // entries
	for i := range m.Rows {
		if x := &c.Frame.Members[i]; m.Rows[i].Holding.Stale && m.Rows[i].SlowDisk && x.Commit > x.Applied+backlog {
			c.Say(topic.SlowToApply(sim.Member(i+1), x.Applied, x.Commit))
			return
		}
	}
	about := &c.Frame.Caption
	inSight := !m.Racing && slices.ContainsFunc(m.drawn.shown, func(i uint64) bool {
		return about.From <= i && i <= about.To
	})
	busy := inspect.Loaded(c.Frame) || m.Count.Waiting >= len(m.drawn.shown)
	isCurrent := m.Count.Entry != 0 && m.Count.Commit == m.Commit
	if about.To == 0 || !isCurrent || inSight || !busy {
		return
	}
	c.Say(m.Count.Progress().Plain())
	if m.Racing {
		c.Hint(tr.T("Entries go by too fast to read. Pause to see what they contain."))
	} else {
		c.Hint(tr.T("Only a few entries fit in the picture."))
	}
}

// divide returns the boxes of the network and of the log.
func (m *Model) divide(c *picture.Canvas) (network, log scene.Rect) {
	size := c.Size
	if size.W >= 620 && size.W > 1.2*size.H {
		share := min(max(0.52, 630/size.W), 0.62)
		if len(c.Frame.Servers) > 0 || len(c.Frame.Members) > 5 {
			share = max(share, 0.56)
		}
		network = scene.Rect{W: size.W * share, H: size.H}
		left := network.W + c.Area.X*0.75
		c.Line(network.W, c.Area.Y, network.W, size.H-c.Area.Y, picture.Paint{Stroke: picture.Rule, Width: 1})
		log = scene.Rect{X: left, Y: c.Area.Y, W: c.Area.X + c.Area.W - left, H: c.Area.H}

		// The count of acknowledgments wraps beside its dots in a narrow log.
		const countWidth, dotWidth, mostLines = 380, 17, 4
		lines := min(math.Ceil(countWidth/max(log.W-dotWidth*float64(m.Voters+1), 1)), mostLines)
		log.H -= (lines - 1) * picture.Note.LineHeight()
		return network, log
	}
	rows, reserved := float64(len(c.Frame.Members)), 0.0
	logHeight := min(rows*50, max(rows*leastRow, 0.16*size.H)) + logMargins
	if m.Tuning != nil {
		reserved = slidersHeight - 34
	}
	least := 230 + 12*rows
	if sides := float64(len(c.Frame.Groups)); sides > 0 {
		least, logHeight = least+12*rows, logHeight+(sides-1)*sideGap
	}
	if len(c.Frame.Servers) > 0 {
		least += 70
	}
	network = scene.Rect{W: size.W, H: max(size.H-logHeight-reserved-10, min(least, size.H))}
	return network, scene.Rect{X: c.Area.X, Y: network.H, W: c.Area.W, H: logHeight}
}

func (m *Model) subtitle(width float64) string {
	if m.Voters == 1 {
		return tr.T("With one member, any failure stops the cluster.")
	}
	quorum := tr.T("A write needs a quorum: %d of the %d voting members.", inspect.Quorum(m.Voters), m.Voters)
	long := quorum + " " + tr.T("Gray arcs are election timers, which heartbeats reset.")
	if picture.Note.Width(long) <= width {
		return long
	}
	return quorum
}

// drawNetwork keeps the previous layout if it can, because that remembers where the messages' labels were.
func (m *Model) drawNetwork(c *picture.Canvas, box scene.Rect) {
	legible := box.H > 160
	if legible {
		box.H -= 10 // for the legend
	}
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
			Label: tr.T("%d of %d: no quorum", running, m.Voters), Brief: tr.T("no quorum")}
		if region.Quorum {
			region.Label, region.Brief = tr.T("%d of %d: has quorum", running, m.Voters), tr.T("has quorum")
		}
		c.Network.Regions = append(c.Network.Regions, region)
	}
	c.Network.Unelected = nil
	for i := range m.Rows {
		if m.Rows[i].Unelected {
			c.Network.Unelected = append(c.Network.Unelected, m.Rows[i].Name)
		}
	}
	c.Network.Holdings = map[string]scene.Holding{}
	// In a lesson, a log index beside an API server's revision would look like a mismatch.
	distracts := c.Fits() && m.Key == "" && len(c.Frame.Servers) > 0 &&
		!slices.ContainsFunc(m.Rows, func(r Row) bool { return r.Holding.Stale })
	for i := range m.Rows {
		if row := &m.Rows[i]; row.Holding.Text != "" && !distracts {
			c.Network.Holdings[row.Name] = row.Holding
			if row.Holding.Stale {
				c.Text += " " + tr.T("%s is stale: %s.", row.Name, row.Holding.Text)
			}
		}
	}
	c.Shapes = append(c.Shapes, scene.Draw(c.Frame, c.Network)...)
	if legible && len(c.Network.Holdings) > 0 && !c.Network.NamesKeys() {
		legend := tr.T("Each member shows the last entry that it applied.")
		if m.Key != "" {
			legend = tr.T("Each member shows its value of “%s”.", m.Key)
		}
		c.Begin("legend")
		c.WriteIn(box.W/2, box.Y+box.H, box.W-16, legend, picture.Small.Centered())
	}
}

func controls(f *wire.Frame, repairs []string) []action.Control {
	return []action.Control{{Label: tr.T("Write a key"), Action: action.Open{Form: action.Put}, Primary: true},
		inspect.CrashLeader(f), {Label: tr.T("Partition"), Action: action.Open{Form: action.Partition}},
		inspect.RepairAll(f, repairs)}
}
