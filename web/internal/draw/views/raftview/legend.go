package raftview

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// roomyLegend is the width of a picture from which the legend has larger text and all of its keys.
const roomyLegend = 1000

// key is an entry of the legend.
type key struct {
	text   string
	symbol func(at scene.Point)
}

func (m *Model) drawLegend(c *picture.Canvas, l *layout) {
	c.Begin("legend")
	switch {
	case l.log.H == 0:
		drawKeys(c, l.legend, messageKeys(c))
	case l.ring.H == 0:
		drawKeys(c, l.legend, m.logKeys(c))
	case l.ring.X < l.log.X:
		right := l.legend
		right.X = max(drawKeys(c, l.legend, messageKeys(c)), l.log.X+cardGap)
		right.W = c.Size.W - right.X
		drawKeys(c, right, m.logKeys(c))
	default:
		drawKeys(c, l.legend, append(m.logKeys(c), messageKeys(c)...))
	}
}

func messageKeys(c *picture.Canvas) []key {
	symbol := func(t token) func(scene.Point) {
		return func(at scene.Point) { t.draw(c, at, 7) }
	}
	keys := []key{{paperName(raft.MsgApp), symbol(token{kind: raft.MsgApp})},
		{paperName(raft.MsgVote), symbol(token{kind: raft.MsgVote})},
		{tr.T("reply"), symbol(token{kind: raft.MsgAppResp})},
		{tr.T("heartbeat"), symbol(token{kind: raft.MsgHeartbeat})}}
	if len(c.Frame.Groups) > 0 {
		keys = slices.Insert(keys, 0, key{tr.T("Partition"), func(at scene.Point) {
			c.Line(at.X-7, at.Y, at.X+7, at.Y, partitionPaint)
		}})
	}
	return keys
}

func (m *Model) logKeys(c *picture.Canvas) []key {
	cell := func(kind EntryKind, term uint64, committed bool) func(scene.Point) {
		return func(at scene.Point) { drawCell(c, square(at, 7), Cell{Term: term, Kind: kind}, committed) }
	}
	owner := ""
	if slices.ContainsFunc(c.Frame.Members, func(x wire.Member) bool { return x.Leader == x.Name && x.Name != m.Leader }) {
		owner = " (" + m.Leader + ")"
	}
	keys := []key{
		{"matchIndex" + owner, func(at scene.Point) { drawMatch(c, at, 5) }},
		{"nextIndex" + owner, func(at scene.Point) { drawNext(c, at, 5) }},
	}

	// The fill is the term's. Only the outline says whether an entry is committed, which a pair of samples shows best.
	// Where only one fits, it is a kind that is in sight, or else it would seem to say that its color means committed.
	seen := &m.drawn
	isRoomy, noneCommitted := c.Size.W >= roomyLegend, seen.committed == 0 && seen.uncommitted > 0
	if isRoomy || !noneCommitted {
		keys = append(keys, key{tr.T("committed"), cell(Command, cmp.Or(seen.committed, seen.uncommitted, 1), true)})
	}
	if isRoomy || noneCommitted {
		keys = append(keys, key{tr.T("uncommitted"), cell(Command, cmp.Or(seen.uncommitted, seen.committed, 1), false)})
	}
	if seen.kinds[Empty] > 0 {
		keys = append(keys, key{"no-op", cell(Empty, seen.kinds[Empty], true)})
	}
	if seen.kinds[Configuration] > 0 {
		keys = append(keys, key{tr.T("config"), cell(Configuration, seen.kinds[Configuration], true)})
	}
	return append(keys, key{text: tr.T("Cells show terms.")})
}

// drawKeys draws as many keys as fit a box, so the most important come first. It returns where they end.
func drawKeys(c *picture.Canvas, box scene.Rect, keys []key) float64 {
	const symbolWidth, gap = 18.0, 9
	style := picture.Small
	if c.Size.W >= roomyLegend {
		style = picture.Note
	}
	x, y := box.X, box.Y+legendRow/2
	for _, k := range keys {
		indent := 0.0
		if k.symbol != nil {
			indent = symbolWidth
		}
		width := indent + style.Width(k.text)
		if x+width > box.X+box.W {
			x, y = box.X, y+legendRow
		}
		if y > box.Y+box.H {
			return box.X + box.W
		}
		if k.symbol != nil {
			k.symbol(scene.Point{X: x + 7, Y: y})
		}
		c.Write(x+indent, y, k.text, style)
		x += width + gap
	}
	return x
}
