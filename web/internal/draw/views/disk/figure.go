package disk

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Configure implements viewdef.Configurable. A figure can name the member, and add the other parts of the view,
// or show only the chart or the members' files.
func (m *Model) Configure(option string) bool {
	if n := inspect.MemberNumber(option); n > 0 {
		m.chosen = n
		return true
	}
	return option == "chart" || option == "files" || option == "trend" || option == "members" || option == "prefixes"
}

func (m *Model) drawFigure(c *picture.Canvas) {
	const (
		tallFile     = 250 // the file's usual height, with a legend of two rows
		lowFile      = 214 // and with a legend of one row
		tightFile    = 226 // and with two rows that are close together
		stackedTrend = 264 // how far down the chart begins if it is below the file
	)

	if c.Has("chart") {
		m.drawTrend(c, c.Area)
		c.Reach(c.Area.Y + c.Area.H)
		return
	}
	if c.Has("files") {
		c.Reach(m.drawFiles(c))
		return
	}

	file, trend := c.Area, picture.Below(c.Area, c.Area.Y+stackedTrend)
	if c.Has("trend") && !c.IsNarrow() {
		file, trend = picture.Columns(c.Area, 0.55, 32)
	}
	file.H = tallFile
	if file.W >= minFigureLegend {
		file.H = lowFile
	}
	trend.H = 226
	if !c.IsNarrow() && !c.Has("members") && !c.Has("prefixes") {
		file.H, trend.H = c.Stretch(file.H, 360, 1, 24), c.Stretch(trend.H, 360, 1, 0)
	}
	if c.Fits() && !c.Has("trend") {
		file.H = c.Stretch(lowFile, 310, 1, 0)
		if c.Tight && c.IsNarrow() {
			file.H = c.Stretch(tightFile, 340, 1, 2) // Its top margin is less than the one below.
		} else if c.IsNarrow() {
			file.H = c.Stretch(tallFile, 340, 1, 0)
		}
	} else if c.Fits() && c.IsNarrow() {
		trend.H = c.Stretch(145, trend.H, 1, stackedTrend)
	}

	y := m.drawFile(c, file)
	if c.Has("trend") {
		m.drawTrend(c, trend)
		y = max(y, trend.Y+trend.H)
	}
	if c.Has("members") {
		y = m.drawMembers(c, picture.Below(c.Area, y+12))
	}
	if c.Has("prefixes") {
		y = m.drawPrefixes(c, picture.Below(c.Area, y+12), m.Usage.Prefixes[:min(len(m.Usage.Prefixes), maxPrefixBars)])
	}
	c.Reach(y)
}

// drawFiles draws each member's file as a bar of used and free pages. It returns where it ends.
func (m *Model) drawFiles(c *picture.Canvas) float64 {
	const height, pitch = 40.0, 52.0
	largest := int64(1)
	for _, s := range m.Size { // The scale doesn't shrink with the file.
		largest = max(largest, s.Value)
	}
	for _, f := range m.Files {
		largest = max(largest, f.Size)
	}
	axis := picture.Axis{High: largest, Start: c.Area.X + 44, End: c.Area.X + c.Area.W - 56}
	y := c.Heading(c.Area, tr.T("Size of each member's file"), "").Y
	for i, f := range m.Files {
		middle := y + height/2
		c.Begin("member " + f.Name)
		c.Member(c.Area.X+17, middle, 17, f.Name, c.Frame.Members[i].Role)
		if f.Size == 0 {
			c.Write(axis.Start, middle, readings.Absence(c.Frame, f.Name), picture.Strong.In(picture.Bad))
		} else {
			c.BeginAt(f.Name+" file", axis.Start, y)
			m.drawExtents(c, m.extents(i, axis.At(f.Size)-axis.Start), axis, y, height)
			c.BeginAt(f.Name+" size", axis.At(f.Size), y)
			c.Write(axis.At(f.Size)+8, middle, tr.Size(f.Size), picture.Strong)
		}
		y += pitch
	}

	c.Begin("legend") // Scattered extents have no room for their names.
	legend := c.Legend(y + 4)
	for _, p := range []part{m.partOf(extent{}), m.partOf(extent{free: true})} {
		legend.Swatch(p.paint, p.name)
	}
	return legend.Bottom()
}

// drawExtents draws a file as a bar, and names each kind of extent in the first one that has room.
func (m *Model) drawExtents(c *picture.Canvas, extents []extent, axis picture.Axis, top, height float64) {
	named := map[string]bool{}
	for _, e := range extents {
		p, style := m.partOf(e), picture.Strong.Sized(12.5).In(picture.DataInk).Centered()
		if e.free {
			style = style.In(picture.Muted)
		}
		box := scene.Rect{X: axis.At(e.from), Y: top, W: axis.At(e.to) - axis.At(e.from), H: height}
		c.Box(box, 2, p.paint)
		if !named[p.name] {
			named[p.name] = c.WriteFirst(box.X+box.W/2, top+height/2, box.W-6, style, p.name)
		}
	}
}
