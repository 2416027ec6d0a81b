package disk

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// maxPrefixBars is how many key prefixes get a bar.
const maxPrefixBars = 4

// Draw implements viewdef.Model.
func (m *Model) Draw(c *picture.Canvas) {
	if m.Shown < 0 || m.Revision <= 1 { // An empty store is at revision 1.
		m.invite(c)
		return
	}
	bars := func(n int) float64 { return 30 + float64(n)*barRow }
	prefixes := m.Usage.Prefixes[:min(len(m.Usage.Prefixes), maxPrefixBars)]
	if c.Figure != nil {
		m.drawFigure(c)
	} else if c.IsNarrow() {
		y := m.drawFile(c, scene.Rect{X: c.Area.X, Y: c.Area.Y, W: c.Area.W, H: 320})
		box := picture.Below(c.Area, y+14)
		box.H = 210
		m.drawTrend(c, box)
		y = m.drawPrefixes(c, picture.Below(box, box.Y+box.H+14), prefixes)
		c.Reach(m.drawMembers(c, picture.Below(box, y+14)))
	} else {
		left, right := picture.Columns(c.Area, 0.58, 56)
		if c.Tight {
			prefixes = prefixes[:min(len(prefixes), tightBars)]
		}
		lower := max(bars(m.filesPerColumn(c)), bars(len(prefixes)))
		left.H = max(left.H-lower-20, 255)
		right.H = left.H
		m.drawFile(c, left)
		m.drawTrend(c, right)
		y := left.Y + left.H + 20
		c.Reach(max(m.drawMembers(c, picture.Below(left, y)), m.drawPrefixes(c, picture.Below(right, y), prefixes)))
	}
	m.describe(c)
}

// part is one kind of space in the file.
type part struct {
	name  string
	bytes int64
	paint picture.Paint
}

func (m *Model) parts() [5]part {
	file := m.Files[m.Shown]
	return [...]part{
		{tr.T("current values"), m.Usage.Current, picture.Paint{Fill: picture.Data, Stroke: picture.Data}},
		{tr.T("history"), m.Usage.History, picture.Paint{Fill: picture.History, Stroke: picture.History}},
		{tr.T("overhead"), max(file.InUse-m.Usage.Current-m.Usage.History, 0),
			picture.Paint{Fill: picture.Edge, Stroke: picture.Edge}},
		{tr.T("free pages"), file.Size - file.InUse, picture.Paint{Fill: picture.Panel, Stroke: picture.Edge, Width: 1}},
		{tr.T("left until quota"), max(m.Quota-file.Size, 0), picture.Paint{Fill: picture.Edge}},
	}
}

func (m *Model) partOf(e extent) part {
	p := part{name: tr.T("in use"), paint: picture.Paint{Fill: picture.DataSoft, Stroke: picture.Data}}
	if e.free {
		p = m.parts()[freePart]
	}
	p.bytes = e.to - e.from
	return p
}

// quota writes the quota in the unit of the other sizes, and as it was configured.
func (m *Model) quota() string { return topic.Quota(m.Quota).String() }

// scale returns the size that the pictures are scaled to. It does not shrink with the file, so that a defragmentation
// is seen to shrink it.
func (m *Model) scale() int64 {
	const minScale = 4096 // bytes
	largest := int64(1)
	for _, s := range m.Size {
		largest = max(largest, s.Value)
	}
	for _, f := range m.Files {
		largest = max(largest, f.Size)
	}
	if m.Quota > 0 && largest >= m.Quota/16 { // large enough to be seen on the scale of the quota
		return max(m.Quota, largest)
	}
	scale := int64(minScale)
	for scale < largest {
		scale += scale / 4
	}
	return scale
}

// The widths from which the file's legend takes a single row.
const (
	minFigureLegend = 600
	minLessonLegend = 560
	minViewLegend   = 520
)

// drawFile returns where it ends.
func (m *Model) drawFile(c *picture.Canvas, box scene.Rect) float64 {
	legendRow := 46.0
	if c.Tight && c.Figure != nil {
		legendRow = 41
	}
	bottom := box.Y + box.H
	title := tr.T("Database file of %s", m.Files[m.Shown].Name)
	if c.Tight && c.Figure != nil { // A lesson may have had to leave out the meter that says it.
		title = tr.T("File of %s: %s", m.Files[m.Shown].Name, tr.Size(m.Files[m.Shown].Size))
	}
	if m.Alarm {
		label := tr.T("NOSPACE alarm")
		c.BeginAt("alarm", box.X, box.Y)
		c.Pill(box.X+box.W-picture.PillWidth(label), box.Y+6, label, picture.Paint{Fill: picture.Bad}, picture.Panel)
		title = picture.Title.Fit(c.Named(title), box.W-picture.PillWidth(label)-8)
	}
	box = c.Heading(box, title,
		tr.T("Compaction frees the pages that hold history. Only defragmentation shrinks the file."))
	box = m.drawGauge(c, box)

	perRow, parts := 5, m.parts()
	wraps := box.W < minFigureLegend && (!c.Fits() || box.W < minLessonLegend) &&
		(c.Figure != nil || box.W < minViewLegend)
	if wraps {
		perRow = 3
	}
	legend := float64((len(parts)+perRow-1)/perRow) * legendRow
	drawKey := func(i int) {
		p := parts[i]
		width := box.W / float64(perRow)
		x, y := box.X+float64(i%perRow)*width, bottom-legend+float64(i/perRow)*legendRow
		swatch := scene.Rect{X: x + 1, Y: y + 3, W: 14, H: 14}
		if i == remainingPart {
			swatch = scene.Rect{X: x + 5, Y: y + 7, W: 6, H: 6}
		}
		if i < remainingPart || m.scale() >= m.Quota {
			c.Box(swatch, 2, p.paint)
		}
		c.WriteIn(x+20, y+10, width-21, p.name, picture.Small)
		c.WriteIn(x+20, y+31, width-21, tr.Size(p.bytes), picture.Title.Sized(19))
	}

	box.H -= legend + 30
	if m.Tiles == nil || c.Figure != nil {
		m.drawSquares(c, box, drawKey)
		return bottom
	}
	m.drawTiles(c, box)
	for i, p := range parts {
		c.BeginAt("cells "+p.name, box.X, box.Y)
		drawKey(i)
	}
	return bottom
}

// drawSquares fills a box with a map of the file, and writes a note below it. Each part shares a shape with its
// key in the legend, so that a lesson can point at both.
func (m *Model) drawSquares(c *picture.Canvas, box scene.Rect, drawKey func(part int)) {
	const wantedSquares, minStep, maxStep = 330, 14, 30
	height, parts := box.H, m.parts()
	step := min(max(math.Sqrt(box.W*height/wantedSquares), minStep), maxStep)
	columns, rows := int(box.W/step), max(int(height/step), 2)
	if c.Fits() { // A square stands for as many bytes in every step of a lesson, whatever room is left.
		columns, rows = 35, 8
		if c.IsNarrow() && height > box.W/3 {
			columns, rows = 28, 10
		}
	}
	step = min(box.W/float64(columns), height/float64(rows))
	cell := float64(m.scale()) / float64(columns*rows)

	grid := m.grid(columns * rows)
	for i, p := range parts {
		var squares [][]scene.Point
		for at, owner := range grid {
			if owner != i {
				continue
			}
			x, y, side := box.X+float64(at%columns)*step+1, box.Y+float64(at/columns)*step+1, max(step-5, 0.64*step)
			if i == remainingPart { // not part of the file
				x, y, side = x+side/3, y+side/3, side/3
			}
			squares = append(squares,
				[]scene.Point{{X: x, Y: y}, {X: x + side, Y: y}, {X: x + side, Y: y + side}, {X: x, Y: y + side}})
		}
		c.BeginAt("cells "+p.name, box.X, box.Y)
		c.Lines(p.paint, squares...)
		drawKey(i)
	}
	note := tr.T("Each square is %s.", tr.Size(int64(cell)))
	if m.scale() < m.Quota {
		note = tr.T("The file, magnified. Each square is %s.", tr.Size(int64(cell)))
	} else if float64(m.Files[m.Shown].Size) < remainingPart*cell { // The smallest part gets a whole square.
		note = tr.T("Each square is up to %s.", tr.Size(int64(cell)))
	}
	c.WriteFirst(box.X, box.Y+float64(rows)*step+10, box.W, picture.Small,
		note+" "+tr.T("Overhead is each revision's metadata and the unused parts of pages."), picture.Small.Fit(note, box.W))
}

// drawGauge draws the file's share of the quota, and returns the rest of the box.
func (m *Model) drawGauge(c *picture.Canvas, box scene.Rect) scene.Rect {
	const warningPercent = 80
	if m.Quota <= 0 {
		return box
	}
	size, color := m.Files[m.Shown].Size, picture.Data
	percent := (100*size + m.Quota/2) / m.Quota
	label := tr.T("%d%% of the quota", percent)
	switch {
	case percent == 0:
		label = tr.T("under 1%% of the quota")
	case percent == 100 && size > m.Quota:
		label, color = tr.T("just over the quota"), picture.Bad
	case percent == 100 && size < m.Quota:
		label, color = tr.T("just under the quota"), picture.Bad
	case percent >= 100:
		color = picture.Bad
	case percent >= warningPercent:
		color = picture.Slow
	}
	labelWidth := max(picture.Strong.Width(tr.T("under 1%% of the quota")), picture.Strong.Width(label))
	track := scene.Rect{X: box.X, Y: box.Y - 2, W: box.W - labelWidth - 10, H: 14}
	c.BeginAt("gauge", box.X, box.Y)
	c.Box(track, 4, picture.Paint{Fill: picture.Panel, Stroke: picture.Edge, Width: 1})
	c.Write(track.X+track.W+10, box.Y+5, label, picture.Strong)
	track.W = max(picture.Axis{High: m.Quota, End: track.W}.At(size), 2)
	c.Box(track, 4, picture.Paint{Fill: color})
	return picture.Below(box, box.Y+24)
}

func (m *Model) drawTrend(c *picture.Canvas, box scene.Rect) {
	box = c.Heading(box, tr.T("Size over time"), "")
	c.Begin("trend")
	top := m.scale()
	x, y := c.Plot(picture.Below(box, box.Y+16), m.Size[0].At, m.Size[len(m.Size)-1].At, top, axisSize)
	size, inUse := picture.Curve(m.Size, x, y), picture.Curve(m.InUse, x, y)
	c.Lines(picture.Paint{Fill: picture.Panel}, picture.Areas(size, y.Start)...)
	c.Lines(picture.Paint{Fill: picture.DataSoft}, picture.Areas(inUse, y.Start)...)
	c.Lines(picture.Paint{Stroke: picture.Data, Width: 2}, inUse...)
	c.Lines(picture.Paint{Stroke: picture.Ink, Width: 2.5}, size...)
	if m.Quota > 0 && top >= m.Quota {
		at := y.At(m.Quota)
		c.Line(x.Start, at, x.End, at, picture.Paint{Stroke: picture.Bad, Width: 2, Dashed: true})
		c.WriteFirst(x.Start+4, at-11, x.End-x.Start, picture.Strong.Sized(12.5).In(picture.Bad).Haloed(),
			tr.T("quota, %s: writes stop here", m.quota()), tr.T("quota"))
	}
	left := box.X
	for i, name := range []string{tr.T("file size"), tr.T("in use (all but free pages)")} {
		c.Line(left, box.Y, left+16, box.Y,
			[]picture.Paint{{Stroke: picture.Ink, Width: 2.5}, {Stroke: picture.Data, Width: 2}}[i])
		c.WriteFirst(left+22, box.Y, box.X+box.W-left-22, picture.Note, name, tr.T("in use"))
		left += picture.Note.Width(name) + 40
	}
}

func axisSize(bytes int64) string {
	if bytes == 0 {
		return "0"
	}
	return tr.Size(bytes)
}

const (
	barRow      = 26.0
	maxFileBars = 5 // in a column
	tightBars   = 3 // in a column of a tight layout
)

// filesPerColumn spreads the members' files evenly over as few columns as possible.
func (m *Model) filesPerColumn(c *picture.Canvas) int {
	most := maxFileBars
	if c.Tight {
		most = tightBars
	}
	columns := (len(m.Files) + most - 1) / most
	return (len(m.Files) + columns - 1) / columns
}

// bar draws a named row of stacked amounts.
func bar(c *picture.Canvas, row scene.Rect, name string, gutter float64, scale int64, note string, parts ...part) {
	y := row.Y + row.H/2
	c.Write(row.X, y, picture.Code.Sized(12).FitEnd(name, gutter-6), picture.Code.Sized(12))
	axis, from := picture.Axis{High: scale, Start: row.X + gutter, End: row.X + row.W - 58}, int64(0)
	for _, p := range parts {
		c.Box(scene.Rect{X: axis.At(from), Y: y - 7, W: axis.At(from+p.bytes) - axis.At(from), H: 14}, 2, p.paint)
		from += p.bytes
	}
	c.WriteIn(axis.At(from)+6, y, row.X+row.W-axis.At(from)-6, note, picture.Small)
}

// drawMembers compares the members' files, in several columns if there are many. It returns where it ends.
func (m *Model) drawMembers(c *picture.Canvas, box scene.Rect) float64 {
	const nameGutter = 28
	box = c.Heading(box, tr.T("Size of each member's file"), "")
	box.Y -= 4
	perColumn := m.filesPerColumn(c)
	width := box.W / math.Ceil(float64(len(m.Files))/float64(perColumn))
	for i, file := range m.Files {
		row := scene.Rect{X: box.X + float64(i/perColumn)*width, Y: box.Y + float64(i%perColumn)*barRow, W: width - 8,
			H: barRow}
		c.Begin("member " + file.Name)
		if file.Size == 0 {
			state := readings.Absence(c.Frame, file.Name)
			bar(c, row, file.Name, nameGutter, 1, state)
			restart := action.Control{Label: tr.T("Restart %s", file.Name), Action: inspect.Play("restart " + file.Name)}
			if i < len(c.Frame.Members) && c.Frame.Members[i].Unstarted {
				restart = inspect.StartByHand(file.Name)
			}
			c.ClickableMachine(file.Name, "member "+file.Name, row, file.Name+": "+state,
				action.Menu{Title: file.Name, Items: []action.Control{restart}})
			continue
		}
		bar(c, row, file.Name, nameGutter, m.scale(), tr.Size(file.Size), m.usedAndFree(i)...)
		label := tr.T("%s: %s, of which %s in use", file.Name, tr.Size(file.Size), tr.Size(file.InUse))
		c.ClickableMachine(file.Name, "member "+file.Name, row, label, action.Menu{Title: file.Name, Items: []action.Control{
			{Label: tr.T("Show its file"), Action: action.Adjust{Number: int64(i + 1)}},
			{Label: tr.T("Defragment %s", file.Name), Action: inspect.Play(defragment(file.Name))}}})
	}
	return box.Y + float64(perColumn)*barRow
}

// usedAndFree returns the parts of a member's bar. Files whose sizes are rounded to the same label get the same length.
func (m *Model) usedAndFree(member int) []part {
	file := m.Files[member]
	length := file.Size
	for _, other := range m.Files {
		if tr.Size(other.Size) == tr.Size(file.Size) {
			length = max(length, other.Size)
		}
	}
	if file.InUse >= file.Size {
		return []part{m.partOf(extent{to: length})}
	}
	used := int64(float64(length) * float64(file.InUse) / float64(file.Size))
	return []part{m.partOf(extent{to: used}), m.partOf(extent{from: used, to: length, free: true})}
}

// drawPrefixes returns where it ends.
func (m *Model) drawPrefixes(c *picture.Canvas, box scene.Rect, prefixes []inspect.Prefix) float64 {
	if len(prefixes) == 0 {
		return box.Y
	}
	box = c.Heading(box, tr.T("What takes the space, by key prefix"), "")
	box.Y -= 4
	prefixes = slices.Clone(prefixes)
	gutter, parts := 0.0, m.parts()
	for i := range prefixes {
		p := &prefixes[i]
		p.Name = readings.Key(p.Name)
		if p.Name == "" {
			p.Name = tr.T("(no prefix)")
		}
		gutter = min(max(gutter, picture.Code.Sized(12).Width(p.Name)+10), box.W/2)
	}
	for i, p := range prefixes {
		row := scene.Rect{X: box.X, Y: box.Y + float64(i)*barRow, W: box.W, H: barRow}
		parts[0].bytes, parts[1].bytes = p.Current, p.History
		c.Begin("prefix " + p.Name)
		c.Tooltip(tr.N(p.Keys, "%s key", "%s keys", tr.Grouped(int64(p.Keys))))
		bar(c, row, p.Name, gutter, prefixes[0].Current+prefixes[0].History, tr.Size(p.Current+p.History), parts[:2]...)
	}
	return box.Y + float64(len(prefixes))*barRow
}
