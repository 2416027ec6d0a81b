package certificates

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	cardPadding    = 10.0
	cardGap        = 8.0
	cardWidthLeast = 290.0 // for two side by side
	titleHeight    = 22.0
	rowHeight      = 19.0
	rowBadge       = 6.5
	labelWidth     = 78.0 // with the badge
)

// draw returns where the detail ends.
func (d *Detail) draw(c *picture.Canvas, box scene.Rect) float64 {
	c.Begin("handshake")
	if d.Cards == nil {
		return c.Paragraph(box.X, box.Y, box.W, tr.T("Connect with etcdctl or curl to see what each end checks."),
			picture.Note)
	}
	y := d.drawHeading(c, box) + cardGap

	if len(d.Cards) == 2 && box.W >= 2*cardWidthLeast+cardGap {
		left, right := picture.Columns(picture.Below(box, y), 0.5, cardGap)
		left.H = max(d.Cards[0].height(left.W), d.Cards[1].height(right.W))
		right.H = left.H
		d.drawCard(c, 0, left)
		d.drawCard(c, 1, right)
		y += left.H + cardGap
	} else {
		for i, card := range d.Cards {
			d.drawCard(c, i, scene.Rect{X: box.X, Y: y, W: box.W, H: card.height(box.W)})
			y += card.height(box.W) + cardGap
		}
	}

	if c.Has("brief") && !c.Fits() {
		return max(y-cardGap, box.Y+steadyHeight(box.W))
	}
	if c.Tight || c.Fits() {
		return y - cardGap
	}
	c.Begin("errors")
	for _, report := range d.Errors {
		y = c.Paragraph(box.X, y, box.W, report.Label, picture.Small.Heavy())
		y = c.Preformatted(box.X, y, box.W, report.Text, picture.Tick.In(picture.Ink)) + cardGap/2
	}
	return y - cardGap/2
}

// steadyHeight has room for a failed check's longer texts, so that the controls below a figure stay where they are.
func steadyHeight(width float64) float64 {
	const serverLines, clientLines, spareLines = 6, 5, 5
	card := titleHeight + cardPadding + cardGap
	if width >= 2*cardWidthLeast+cardGap {
		return titleHeight + card + (serverLines+spareLines-1)*rowHeight
	}
	return titleHeight + 2*card + (serverLines+clientLines+spareLines)*rowHeight
}

func (d *Detail) drawHeading(c *picture.Canvas, box scene.Rect) float64 {
	title := picture.Title.Fit(c.Named(d.Title), box.W/2)
	indent := picture.Title.Width(title) + cardPadding
	c.Write(box.X, box.Y+titleHeight/2, title, picture.Title)
	c.WriteIn(box.X+indent, box.Y+titleHeight/2+1, box.W-indent, d.Address, picture.Tick)

	style := picture.Note
	if d.Connection.State >= AtRisk {
		style = style.In(looks[d.Connection.State].color).Heavy()
	}
	y := c.Paragraph(box.X, box.Y+titleHeight, box.W, d.Sentence, style)
	if d.Today == "" {
		return y
	}
	return c.Paragraph(box.X, y, box.W, d.Today, picture.Note)
}

// files returns the lines that name the card's files.
func (card Card) files() []Report {
	list := []Report{{tr.T("receives"), card.File}, {tr.T("trusts"), card.Trust}}
	return slices.DeleteFunc(list, func(r Report) bool { return r.Text == "" })
}

func (row Row) style() picture.Style {
	switch row.State {
	case Failed:
		return picture.Note.In(picture.Bad).Heavy()
	case Open:
		return picture.Note.In(picture.Ink)
	default:
		return picture.Note
	}
}

// lines returns a row's text in a card of some width. Only a failure is worth more than one line.
func (row Row) lines(cardWidth float64) []string {
	if row.State != Failed {
		return []string{row.Text}
	}
	return row.style().Wrap(row.Text, cardWidth-2*cardPadding-labelWidth)
}

func (card Card) noteLines(width float64) []string {
	if card.Note == "" {
		return nil
	}
	return picture.Note.Wrap(card.Note, width-2*cardPadding)
}

func (card Card) height(width float64) float64 {
	lines := len(card.files()) + len(card.noteLines(width))
	for _, row := range card.Rows {
		lines += len(row.lines(width))
	}
	return titleHeight + float64(lines)*rowHeight + cardPadding
}

func (d *Detail) drawCard(c *picture.Canvas, i int, box scene.Rect) {
	card := d.Cards[i]
	paint := picture.Paint{Fill: picture.Panel, Stroke: picture.Rule}
	if slices.ContainsFunc(card.Rows, func(row Row) bool { return row.State == Failed }) {
		paint.Stroke = looks[d.Connection.State].color
	}
	c.Begin("card " + strconv.Itoa(i))
	c.Box(box, 9, paint)

	x := box.X + cardPadding
	width := box.W - 2*cardPadding
	y := box.Y + (cardPadding+titleHeight)/2
	c.WriteIn(x, y, width, card.Title, picture.Strong)
	y += (titleHeight + rowHeight) / 2
	for _, file := range card.files() {
		c.WriteIn(x, y, labelWidth, file.Label, picture.Note)
		c.Write(x+labelWidth, y, shortPath(file.Text, width-labelWidth), picture.Tick.In(picture.Ink))
		y += rowHeight
	}
	for _, line := range card.noteLines(box.W) {
		c.WriteIn(x, y, width, line, picture.Note)
		y += rowHeight
	}
	for _, row := range card.Rows {
		drawBadge(c, scene.Point{X: x + rowBadge, Y: y}, rowBadge, row.State)
		c.WriteIn(x+3*rowBadge, y, labelWidth-3*rowBadge-2, row.Label, row.style())
		for _, line := range row.lines(box.W) {
			c.WriteIn(x+labelWidth, y, width-labelWidth, line, row.style())
			y += rowHeight
		}
	}
}

// shortPath leaves out as many leading directories as it takes to fit a width.
func shortPath(path string, width float64) string {
	if picture.Tick.Width(path) <= width {
		return path
	}
	for i, r := range path {
		if r == '/' && picture.Tick.Width("…"+path[i:]) <= width {
			return "…" + path[i:]
		}
	}
	return picture.Tick.FitEnd(path, width)
}
