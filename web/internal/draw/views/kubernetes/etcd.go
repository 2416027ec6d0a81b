package kubernetes

import (
	"math"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/cluster"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// columns returns the parts of a member's row: its circle, its log, its disk and its store.
func (l *layout) columns(row scene.Rect) (member, log, disk, store scene.Rect) {
	height := min(row.H-4, 52)
	row.Y, row.H = center(row).Y-height/2, height
	member, log, disk, store = row, row, row, row
	member.W, disk.W, store.W = min(height, row.W*0.095), row.W*0.13, max(row.W*0.24, 104)
	if l.brief {
		member.W, store.W = min(height, 38), row.W*0.52
		disk.W = row.W*0.98 - member.W - store.W
	}
	store.X = right(row) - store.W
	disk.X = store.X - disk.W
	log.X = right(member) + row.W*0.02
	log.W = disk.X - log.X
	return member, log, disk, store
}

func (m *Model) drawEtcd(c *picture.Canvas, l *layout) {
	box, edge, style := l.etcd, picture.Leader, picture.Tick
	state := m.Trace.Key
	if l.brief {
		state, style = tr.T("%d of %d: has quorum", m.Quorum.Connected, m.Quorum.Voters), picture.Note
	}
	if !m.Quorum.Exists() {
		state = tr.T("%d of %d: no quorum", m.Quorum.Connected, m.Quorum.Voters)
		edge, style = picture.Bad, picture.Strong.In(picture.Bad)
	}
	c.Begin("etcd")
	c.Box(box, 14, picture.Paint{Fill: picture.Panel, Stroke: edge})
	y := l.rows[0].Y - 7
	c.Write(box.X+14, (box.Y+y)/2-2, "etcd", picture.Title.Sized(16))
	c.Write(right(box)-12, (box.Y+y)/2-2, style.FitEnd(state, box.W-70), style.Right())
	_, log, disk, store := l.columns(l.rows[0])
	c.WriteFirst(center(log).X, y, log.W, picture.Small.Centered(), tr.T("Raft log, newest last"), tr.T("Raft log"))
	c.Write(center(disk).X, y, tr.T("disk"), picture.Small.Centered())
	c.Write(center(store).X, y, tr.T("store"), picture.Small.Centered())
}

func (m *Model) drawMember(c *picture.Canvas, l *layout, i int) {
	box := l.rows[i]
	row, y := &m.Log.Rows[i], center(box).Y
	member, log, disk, store := l.columns(box)
	c.Begin("member " + row.Name)
	c.Line(right(member), y, store.X, y, picture.Paint{Stroke: picture.Rule})
	if i > 0 && parted(c.Frame, m.Log.Rows[i-1].Name, row.Name) {
		c.Line(box.X, box.Y, right(box), box.Y, picture.Paint{Stroke: picture.Bad, Width: 2, Dashed: true})
	}
	extra := max(min(c.NameRoom(), log.W/3), 0)
	log.X += extra
	log.W -= extra
	c.WideMember(center(member).X, y, member.W/2, extra, row.Name, row.Role)
	drawDisk(c, disk, m.Stores[i].Trouble, c.Frame.Members[i].Disk.Syncing)
	paint, note := picture.Paint{Fill: picture.Panel, Stroke: picture.Rule}, picture.Small
	value, revision := m.Stores[i].Value, tr.T("revision %d", row.Revision)
	switch leader := inspect.Leader(c.Frame); {
	case c.Frame.Members[i].Unstarted:
		revision = tr.T("not started")
	case row.Role == wire.RoleDown || row.Role == wire.RolePaused:
		paint, note, revision = picture.Paint{Fill: picture.BadSoft}, note.In(picture.Bad).Heavy(), row.Role.Text()
	case leader != nil && cut(c.Frame, leader.Name, row.Name):
		paint, note, revision = picture.Paint{Fill: picture.BadSoft}, note.In(picture.Bad).Heavy(), tr.T("cut off")
	case row.Holding.Stale:
		paint, revision = picture.Paint{Fill: picture.SlowSoft, Stroke: picture.Slow}, tr.T("behind, at %d", row.Revision)
	}
	c.Box(store, 8, paint)
	if _, brief, ok := strings.Cut(value, ": "); ok && picture.Strong.Sized(12.5).Width(value) > store.W-4 {
		value = brief
	}
	twoLines(c, store, value, picture.Strong.Sized(12.5), revision, note)
	label := row.Name + ", " + readings.Role(&c.Frame.Members[i])
	c.ClickableMachine(row.Name, row.Name, box, label, m.memberMenu(c.Frame, i))
	if !l.brief {
		m.drawLog(c, i, log)
	}
}

// drawLog draws the newest entries of a member.
func (m *Model) drawLog(c *picture.Canvas, i int, log scene.Rect) {
	row := &m.Log.Rows[i]
	least := 2
	if c.Frame.Story.Presenting { // An audience has no tooltip for a shortened label.
		least = 1
	}
	slots := across(log, min(max(int(log.W/100), least), 4), 5)
	skip := max(len(row.Cells)-len(slots), 0)
	if at := int(m.Log.Count.Entry) - int(m.Log.First); m.Log.Count.Entry > m.Log.Commit && at >= 0 {
		skip = min(skip, at) // The entry that holds up the others stays in sight.
	}
	if len(row.Cells) > 0 && row.Last > 0 && row.Cells[skip].State == cluster.Absent {
		c.Box(log, 8, picture.Paint{Fill: picture.Ground})
		row.DrawBehind(c, log.X+6, center(log).Y, log.W-8)
	}
	for k, cell := range row.Cells[skip:min(skip+len(slots), len(row.Cells))] {
		if cell.State != cluster.Absent {
			m.Log.DrawCell(c, slots[k], i, m.Log.First+uint64(skip+k), k)
		}
	}
}

// twoLines centers two lines in a box, or only the first one that is not empty if the box is low.
func twoLines(c *picture.Canvas, box scene.Rect, first string, style picture.Style, second string, note picture.Style) {
	switch at := center(box); {
	case first == "":
		c.WriteIn(at.X, at.Y, box.W-4, second, note.Centered())
	case box.H < 32:
		c.WriteIn(at.X, at.Y, box.W-4, first, style.Centered())
	default:
		c.WriteIn(at.X, at.Y-8, box.W-4, first, style.Centered())
		c.WriteIn(at.X, at.Y+8, box.W-4, second, note.Centered())
	}
}

// drawDisk draws a cylinder, which is filled during an fsync.
func drawDisk(c *picture.Canvas, box scene.Rect, trouble string, syncing bool) {
	at, r, paint := center(box), min(box.H/3.4, 14), picture.Paint{Fill: picture.Panel, Stroke: picture.Leader}
	label, style := "", picture.Small.Heavy().Centered()
	switch {
	case trouble != "":
		paint, label, style = picture.Paint{Fill: picture.SlowSoft, Stroke: picture.Slow}, trouble, style.In(picture.Slow)
	case syncing && c.Figure != nil && box.H < 48: // A label would touch the next row.
		paint.Fill = picture.Data
	case syncing:
		paint.Fill, label, style = picture.History, "fsync", style.In(picture.DataInk)
	}
	if label != "" && box.H >= 34 && box.H < 48 { // Its label would touch the next row.
		at.Y -= 6
	}
	arc := func(y, from, to float64) (points []scene.Point) {
		for turn := from; turn <= to; turn++ {
			sin, cos := math.Sincos(turn * math.Pi / 8)
			points = append(points, scene.Point{X: at.X + r*cos, Y: y + r*sin/3})
		}
		return points
	}
	c.Lines(paint, append(arc(at.Y+r*0.6, 0, 8), arc(at.Y-r*0.6, 8, 16)...))
	c.Lines(paint, arc(at.Y-r*0.6, 0, 16))
	if word, _, _ := strings.Cut(label, " "); box.H >= 34 {
		c.WriteFirst(at.X, at.Y+r+8, box.W, style, label, word)
	}
}
