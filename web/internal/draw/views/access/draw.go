package access

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	tableShare  = 0.68 // of the width, beside the request
	partGap     = 24
	headHeight  = 42 // with names of one line
	nameLines   = 4
	rowLeast    = 40
	rowTight    = 24 // without the keys that exist
	rowMost     = 108
	labelLeast  = 132
	labelMost   = 260
	columnLeast = 58
	cellGap     = 3
	cardPadding = 14
)

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	c.Controls = m.controls()
	switch {
	case m.Down:
		c.Invitation(c.Area, tr.T("No member is running"), tr.T("Restart one to see its users."), startExample())
		return
	case len(m.Users) == 0:
		c.Invitation(c.Area, tr.T("No users"),
			tr.T("Any client that connects can read and write every key. etcd's users and roles can limit that."),
			startExample())
		return
	}
	m.caption(c)
	c.Text = c.Caption.Text + " " + m.text()

	area := c.Introduce(c.Area, tr.T("Access"), m.status().String())
	switch {
	case c.Figure != nil:
		area.H = 0
		c.Reach(m.drawTable(c, area))
	case c.IsNarrow():
		area.H = 0
		c.Reach(m.drawRequests(c, picture.Below(area, m.drawTable(c, area)+partGap/2)))
	default:
		left, right := picture.Columns(area, tableShare, partGap)
		c.Reach(m.drawTable(c, left))
		c.Reach(m.drawRequests(c, right))
	}
}

func (m *Model) status() say.Sentence { return topic.Authentication(m.Member, m.Enabled, m.Revision) }

func (m *Model) caption(c *picture.Canvas) {
	if m.Request != nil && m.Request.Access.Ruling != topic.Unremarkable {
		c.Say(m.Request.Access.Line())
		return
	}
	c.Say(m.status().Plain())
	c.Hint(tr.T("Read or write a key to see how it is checked."))
}

// text is the table for a screen reader.
func (m *Model) text() string {
	var parts []string
	for _, warning := range m.Warnings {
		parts = append(parts, warning.Title+".", warning.Text)
	}
	for _, column := range m.Columns {
		for i, cell := range column.Cells {
			if cell != (Cell{}) {
				parts = append(parts, column.Name+", "+m.Rows[i].Label+": "+cell.wordings()[0]+".")
			}
		}
	}
	return strings.Join(parts, " ")
}

// wordings returns a cell's text, from long to short.
func (c Cell) wordings() []string {
	switch {
	case c.Partly:
		return []string{tr.T("some keys"), "…"}
	case c.Read && c.Write:
		return []string{"read, write", "RW"}
	case c.Read:
		return []string{"read", "R"}
	case c.Write:
		return []string{"write", "W"}
	}
	return nil
}

// fitting returns the positions of as many columns as there is room for, including the request's.
func (m *Model) fitting(width float64) (shown []int) {
	room := max(1, min(len(m.Columns), int(width/columnLeast)))
	for i := range room {
		shown = append(shown, i)
	}
	if m.Request != nil && !slices.Contains(shown, m.Request.Column) {
		shown[room-1] = m.Request.Column
	}
	return shown
}

// drawTable returns where the table ends.
func (m *Model) drawTable(c *picture.Canvas, box scene.Rect) float64 {
	const noteHeight = 44
	labelWidth := min(max(box.W*0.3, labelLeast), labelMost)
	shown := m.fitting(box.W - labelWidth)
	pitch := (box.W - labelWidth) / float64(len(shown))
	least := float64(rowLeast)
	if c.Tight || box.H > 0 {
		least = rowTight
	}
	lines := 1
	for _, i := range shown {
		lines = max(lines, len(m.nameOf(i, pitch)))
	}
	head := headHeight + float64(lines-1)*picture.Strong.LineHeight()
	height := min(max((box.H-head-noteHeight)/float64(len(m.Rows)), least), rowMost)
	top := box.Y + head
	bottom := top + height*float64(len(m.Rows))

	for i, row := range m.Rows {
		c.Begin("row " + strconv.Itoa(i))
		y := top + height*float64(i)
		c.Line(box.X, y, box.X+box.W, y, picture.Paint{Stroke: picture.Rule, Width: 1})
		row.draw(c, scene.Rect{X: box.X, Y: y, W: labelWidth - 8, H: height})
	}

	hidden := slices.Clone(m.Users)
	for place, i := range shown {
		m.drawColumn(c, i, scene.Rect{X: box.X + labelWidth + pitch*float64(place), Y: top, W: pitch, H: height})
		if at := slices.Index(hidden, m.Columns[i].Name); at >= 0 && m.Columns[i].IsUser {
			hidden = slices.Delete(hidden, at, at+1)
		}
	}
	if len(hidden) == 0 {
		return bottom
	}
	c.Begin("hidden")
	note := tr.N(len(hidden), "%d more user: %s", "%d more users: %s", len(hidden), strings.Join(hidden, ", "))
	c.WriteIn(box.X, bottom+12, box.W, note, picture.Small)
	c.WriteIn(box.X, bottom+30, box.W, tr.T("For details, run: %s", "user get NAME --detail"), picture.Small)
	return bottom + noteHeight
}

// draw writes the label and the keys. A long label takes their line.
func (r Row) draw(c *picture.Canvas, box scene.Rect) {
	style := picture.Note
	if r.Granted {
		style = picture.Code.Heavy()
	}
	middle := box.Y + box.H/2
	lines := style.WrapName(r.Label, box.W, int(box.H/style.LineHeight()))
	hasKeys := r.Keys != "" && float64(len(lines)+1)*style.LineHeight() <= box.H
	y := middle - float64(len(lines)-1)*style.LineHeight()/2
	if hasKeys {
		y -= style.LineHeight() / 2
	}
	for _, line := range lines {
		c.WriteIn(box.X, y, box.W, line, style)
		y += style.LineHeight()
	}
	if hasKeys {
		c.WriteIn(box.X, y, box.W, r.Keys, picture.Tick)
	}
}

// nameOf returns the lines of a column's name.
func (m *Model) nameOf(position int, width float64) []string {
	return picture.Strong.WrapName(m.Columns[position].Name, width-4, nameLines)
}

// drawColumn draws a user's name and cells. The box is that of the first cell.
func (m *Model) drawColumn(c *picture.Canvas, position int, box scene.Rect) {
	column := m.Columns[position]
	asks := m.Request != nil && m.Request.Column == position
	name := picture.Body.Centered()
	if asks {
		name = picture.Strong.Centered()
	}
	c.Begin("column " + strconv.Itoa(position))
	lines := m.nameOf(position, box.W)
	for i, line := range lines {
		above := float64(len(lines)-1-i) * name.LineHeight()
		c.WriteIn(box.X+box.W/2, box.Y-headHeight+10-above, box.W-4, line, name)
	}
	roles := []string{column.Roles}
	if column.IsUser && column.Roles != tr.T("no role") {
		roles = []string{tr.T("role: %s", column.Roles), column.Roles}
	}
	c.WriteFirst(box.X+box.W/2, box.Y-headHeight+28, box.W-4, picture.Small.Centered(), roles...)

	for i, cell := range column.Cells {
		mark := Untouched
		if asks && m.Request.Marks != nil {
			mark = m.Request.Marks[i]
		}
		m.drawCell(c, cell, mark,
			scene.Rect{X: box.X + cellGap, Y: box.Y + box.H*float64(i) + cellGap, W: box.W - 2*cellGap, H: box.H - 2*cellGap})
	}
}

func (m *Model) drawCell(c *picture.Canvas, cell Cell, mark Mark, box scene.Rect) {
	const radius = 6
	paint := picture.Paint{Fill: picture.DataSoft}
	style := picture.Note.In(picture.DataInk)
	wordings := cell.wordings()
	switch {
	case mark == Allowed:
		paint = picture.Paint{Fill: picture.GoodSoft, Stroke: picture.Good, Width: 2}
		style = picture.Strong.In(picture.Good)
		wordings = []string{"✓ " + wordings[0], "✓ " + wordings[1]}
	case mark > Allowed:
		paint = picture.Paint{Fill: picture.BadSoft, Stroke: picture.Bad, Width: 2}
		style = picture.Strong.In(picture.Bad)
		wordings = []string{"✕ " + tr.T("cannot read"), "✕ read", "✕ R"}
		if mark == NoWrite {
			wordings = []string{"✕ " + tr.T("cannot write"), "✕ write", "✕ W"}
		}
	case wordings == nil && !m.Enabled:
		return
	case wordings == nil:
		c.WriteFirst(box.X+box.W/2, box.Y+box.H/2, box.W-4, picture.Small.Centered(), tr.T("no access"), "–")
		return
	case !m.Enabled:
		paint = picture.Paint{Stroke: picture.Edge, Width: 1, Dashed: true}
		style = picture.Note
	}
	c.Box(box, radius, paint)
	c.WriteFirst(box.X+box.W/2, box.Y+box.H/2, box.W-4, style.Centered(), wordings...)
}

// drawRequests returns where their cards end.
func (m *Model) drawRequests(c *picture.Canvas, box scene.Rect) float64 {
	for i, warning := range m.Warnings {
		c.Begin("warning " + strconv.Itoa(i))
		box = picture.Below(box, warning.draw(c, box)+partGap/2)
	}
	c.Begin("request")
	return drawRequest(c, box, m.Request)
}

func (w Warning) draw(c *picture.Canvas, box scene.Rect) float64 {
	x := box.X + cardPadding
	width := box.W - 2*cardPadding
	y := c.Paragraph(x, box.Y+cardPadding, width, w.Title, picture.Strong.In(picture.Bad))
	y = c.Paragraph(x, y+2, width, w.Text, picture.Note)
	box.H = y + cardPadding - box.Y
	c.Box(box, 10, picture.Paint{Stroke: picture.Bad, Width: 1})
	return box.Y + box.H
}

func drawRequest(c *picture.Canvas, box scene.Rect, r *Request) float64 {
	x := box.X + cardPadding
	width := box.W - 2*cardPadding
	title := tr.T("Latest request")
	if r != nil {
		title = r.Title
	}
	y := c.Paragraph(x, box.Y+cardPadding, width, title, picture.Title)
	field := func(label, value string, style picture.Style) {
		y = c.Paragraph(x, y+10, width, label, picture.Small)
		y = c.Paragraph(x, y+2, width, value, style)
	}

	if r == nil {
		y = c.Paragraph(x, y+10, width, tr.T("Read or write a key to see how it is checked."), picture.Note)
	} else {
		field(tr.T("Request"), r.Text, picture.Code)
		field(tr.T("Sent as"), r.Identity, picture.Body)
		if r.Err == "" {
			field(tr.T("Result"), "OK", picture.Code.In(picture.Good))
		} else {
			field(tr.T("Result"), r.Err, picture.Code.In(picture.Bad))
		}
	}
	box.H = y + cardPadding - box.Y
	c.Box(box, 10, picture.Paint{Stroke: picture.Edge, Width: 1})
	return box.Y + box.H
}
