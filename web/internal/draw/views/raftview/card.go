package raftview

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	cardPadding     = 12.0
	cardHeader      = 31.0
	comfortableText = 14.0  // larger text shrinks rather than wraps
	roomyCard       = 440.0 // wide
	leastText       = 12.0
)

// card is the frame and the heading of one of the two boxes below the picture.
type card struct {
	id, title string
	details   []string // wordings of what follows the title, longest first
	buttons   []action.Control
	edge      picture.Color
}

// draw draws the card and returns the room for its content.
func (k card) draw(c *picture.Canvas, box scene.Rect) scene.Rect {
	const buttonHeight = 24
	c.Begin(k.id)
	c.Box(box, 10, picture.Paint{Fill: picture.Panel, Stroke: cmp.Or(k.edge, picture.Rule)})
	left, right, y := box.X+cardPadding, box.X+box.W-cardPadding/2, box.Y+17
	title, label := picture.Title.Sized(14), picture.Strong.Sized(13).In(picture.DataInk).Centered()
	if box.W >= roomyCard {
		title, label = title.Sized(16), label.Sized(14)
	}
	if k.edge == picture.Bad {
		title = title.In(picture.Bad)
	}

	if c.Figure != nil {
		k.buttons = nil
	}
	for i, button := range slices.Backward(k.buttons) {
		width := label.Width(button.Label) + cardPadding
		spot := scene.Rect{X: right - width, Y: y - buttonHeight/2, W: width, H: buttonHeight}
		c.Box(spot, 6, picture.Paint{Fill: picture.DataSoft})
		c.Write(middle(spot).X, y, button.Label, label)
		c.Clickable(k.id+" "+strconv.Itoa(i), spot, button.Label, button.Action)
		right -= width + 4
	}
	c.WriteIn(left, y, right-left, k.title, title)
	after := left + title.Width(c.Named(k.title)) + 8
	c.WriteFirst(after, y+0.5, right-after, picture.Note, k.details...)
	return scene.Rect{X: left, Y: box.Y + cardHeader, W: box.W - 2*cardPadding, H: box.H - cardHeader - 5}
}

// drawFields draws values below their names, and returns the rest of the box.
func drawFields(c *picture.Canvas, box scene.Rect, fields []Field) scene.Rect {
	const leastGap, mostGap, height = 6, 30, 43
	name, value := picture.Note.Sized(14), picture.Code.Sized(19).Heavy()
	width := func(f Field) float64 { return max(name.Width(f.Name), value.Width(c.Named(f.Value))) }
	gap := func() float64 {
		free := box.W
		for _, f := range fields {
			free -= width(f)
		}
		return min(free/float64(max(len(fields)-1, 1)), mostGap)
	}
	if gap() < 2*leastGap {
		name, value = name.Sized(leastText), value.Sized(15)
	}
	if gap() < leastGap {
		var pairs []string
		for _, f := range fields {
			pairs = append(pairs, f.Name+"="+f.Value)
		}
		return picture.Below(box, c.Paragraph(box.X, box.Y, box.W, strings.Join(pairs, ", "), name.In(picture.Ink)))
	}

	x, between := box.X, gap()
	for _, f := range fields {
		c.Write(x, box.Y+9, f.Name, name)
		c.Write(x, box.Y+29, f.Value, value)
		x += width(f) + between
	}
	return picture.Below(box, box.Y+height)
}

// drawLines draws marked lines in a style, or as much smaller as it takes to fit them into a box.
func drawLines(c *picture.Canvas, box scene.Rect, style picture.Style, lines ...Line) {
	const leading, mostLeading = 3, 9
	rows := wrapLines(c, box.W, style, lines)
	for style.Size > comfortableText && len(rows) > len(lines) ||
		style.Size > leastText && float64(len(rows))*(style.Size+leading) > box.H {
		style.Size--
		rows = wrapLines(c, box.W, style, lines)
	}

	pitch := min(max(box.H/float64(len(rows)), style.Size+1), style.Size+mostLeading)
	for i, row := range rows {
		y := box.Y + (float64(i)+0.5)*pitch
		drawMark(c, scene.Point{X: box.X + 6, Y: y}, 5, row.mark, row.style.Color)
		c.Write(box.X+row.indent, y, row.text, row.style)
	}
}

// textRow is a line, or a part of one that had to be wrapped.
type textRow struct {
	text   string
	mark   Mark
	indent float64
	style  picture.Style
}

func wrapLines(c *picture.Canvas, width float64, base picture.Style, lines []Line) (rows []textRow) {
	const markWidth = 19
	for _, line := range lines {
		row := textRow{mark: line.Mark, style: base}
		if line.Mark != Plain {
			row.indent, row.style = markWidth, base.In(markColors[line.Mark])
			row.style.Bold = line.Mark == Failed || line.Mark == Skipped || line.Mark == Result
		}
		for _, part := range row.style.Wrap(c.Named(line.Text), width-row.indent) {
			row.text = part
			rows = append(rows, row)
			row.mark = Plain
		}
	}
	return rows
}
