package identity

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	headHeight = 76.0
	cardHeight = 80.0
	rowPitch   = cardHeight + 8
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	if m.rows == nil {
		c.Explain(tr.T("No other member is the leader, so there is nothing to compare %s with.", m.host))
		return
	}
	left, right := picture.Columns(c.Area, 0.5, max(c.Area.W/8-6, 34))
	m.drawParties(c, left, right)
	y := c.Area.Y + headHeight
	for i, r := range m.rows {
		left.Y, left.H, right.Y, right.H = y, cardHeight, y, cardHeight
		c.Begin("row " + strconv.Itoa(i))
		r.own.draw(c, left, r.differs)
		r.recorded.draw(c, right, false)
		r.drawSign(c, c.Area.X+c.Area.W/2, y+cardHeight/2)
		y += rowPitch
	}

	c.Say(topic.Joining(m.host, m.leader, m.listed, m.joined).Plain())
	status, style := c.Caption.Text, picture.Strong.In(picture.Muted)
	if m.complaint != nil {
		status, style = tr.T("%s logs: %s", m.complaint.Host, inspect.Gist(m.complaint)), picture.Tick.Heavy().In(picture.Bad)
	} else if m.joined {
		style = style.In(picture.Good)
	}
	c.Begin("outcome")
	c.Reach(max(c.Paragraph(c.Area.X+c.Area.W/2, y+6, c.Area.W, status, style.Centered()), y+28))
	c.Text += status
}

func (m *Model) drawParties(c *picture.Canvas, left, right scene.Rect) {
	const radius = 21.0
	const minNamedPitch = 24 // Members that are closer together are drawn without their names.
	y, own, heading := left.Y+radius, inspect.MemberIn(c.Frame, m.host), picture.Strong.Centered()
	pitch := min(2*radius+10, right.W/float64(max(len(m.others), 1)))
	x, first := left.X+left.W/2, right.X+(right.W-pitch*float64(len(m.others)-1))/2
	c.Begin("link")
	if m.joined {
		c.Line(x+radius+6, y, first-radius-6, y, picture.Paint{Stroke: picture.Good, Width: 3, Round: true})
	} else if m.complaint != nil {
		c.Line(x+radius+6, y, first-radius-6, y, picture.Paint{Stroke: picture.Bad, Dashed: true})
		c.Cross(c.Area.X+c.Area.W/2, y)
	}
	c.Begin("parties")
	c.Member(x, y, radius, own.Name, own.Role)
	for i, host := range m.others {
		if other := &c.Frame.Members[host.Number()-1]; pitch >= minNamedPitch {
			c.Member(first+float64(i)*pitch, y, min(radius, pitch/2-1), other.Name, other.Role)
		} else {
			c.Circle(first+float64(i)*pitch, y, pitch/2-1, picture.Paint{Stroke: picture.Leader})
		}
	}

	state := tr.T("%s is not running", own.Name)
	if own.Up {
		state = tr.T("%s is running", own.Name)
	} else if m.complaint != nil {
		state = tr.T("%s starts, then exits", own.Name)
	}
	c.WriteIn(x, y+radius+17, left.W+16, state, heading)
	c.WriteIn(right.X+right.W/2, y+radius+17, right.W+16, tr.T("The cluster's record"), heading)
	c.Text = state + ". "
}

func (s *side) draw(c *picture.Canvas, box scene.Rect, differs bool) {
	const maxCellPitch, minNamedCell = 48, 16
	paint, ink := picture.Paint{Fill: picture.Panel, Stroke: picture.Edge, Width: 1}, picture.Ink
	if differs {
		paint, ink = picture.Paint{Fill: picture.BadSoft, Stroke: picture.Bad}, picture.Bad
	} else if s.blank() {
		paint.Fill, paint.Dashed = "", true
	}
	x, middle, noteY := box.X+box.W/2, box.Y+box.H/2, box.Y+box.H-14
	if s.blank() {
		noteY = middle + 4
	}
	c.Box(box, 10, paint)
	c.WriteIn(x, box.Y+15, box.W-6, s.title, picture.Small.In(picture.Ink).Centered())
	c.WriteIn(x, middle, box.W-6, s.value, picture.Code.Sized(18).Heavy().In(ink).Centered())
	c.WriteIn(x, noteY, box.W-6, s.note, picture.Small.Centered())
	c.Text += s.title + ": " + s.value + " " + s.note + ". "

	for i, name := range s.cells {
		pitch := min((box.W-12)/float64(len(s.cells)), maxCellPitch)
		cell := scene.Rect{X: x + pitch*(float64(i)-float64(len(s.cells))/2) + 1, Y: middle - 13, W: pitch - 2, H: 27}
		if name == "" {
			c.Box(cell, 4, picture.Paint{Stroke: paint.Stroke, Width: 1, Dashed: true})
			continue
		}
		c.Box(cell, 4, picture.Paint{Fill: picture.Data})
		if cell.W >= minNamedCell {
			c.WriteFirst(cell.X+cell.W/2, middle, cell.W, picture.Tick.In(picture.OnData).Centered(), name)
		}
	}
}

// drawSign draws = or ≠, or nothing while one side has yet to catch up.
func (r *row) drawSign(c *picture.Canvas, x, y float64) {
	paint := picture.Paint{Stroke: picture.Good, Width: 3, Round: true}
	if r.differs {
		paint.Stroke = picture.Bad
		c.Line(x+5, y-12, x-5, y+12, paint)
	} else if r.own.blank() || r.own.value != r.recorded.value || !slices.Equal(r.own.cells, r.recorded.cells) {
		return
	}
	c.Line(x-9, y-4, x+9, y-4, paint)
	c.Line(x-9, y+4, x+9, y+4, paint)
}
