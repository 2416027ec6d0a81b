package quorum

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

// drawFigure draws the members, with the gauge beside them or below.
func (m *Model) drawFigure(c *picture.Canvas) {
	count := float64(len(c.Frame.Members))
	members, gauge := picture.Columns(c.Area, 0.62, 32)
	stacked := c.Size.W < 740 || c.Fits() || members.W/count < 60
	if stacked {
		members = c.Area
	}
	perRow := min(len(c.Frame.Members), int(members.W/60))
	if !c.Fits() && members.W/count >= 48 { // Seven members still fit on a phone.
		perRow = len(c.Frame.Members)
	}
	rows := (len(c.Frame.Members) + perRow - 1) / perRow
	perRow = (len(c.Frame.Members) + rows - 1) / rows
	most := c.Stretch(68, 150, rows, gaugeHeight+float64(rows)*(noteHeight+4)+60) / 2
	step := min(members.W/float64(perRow), 2*most+32)
	radius := min(max(step/2-6, 21), most)
	rowHeight := 2*radius + noteHeight + 4
	if stacked && !c.Fits() && rows == 1 { // The gauge stays in place while a slider changes the number of members.
		members.Y, rowHeight = members.Y+most-radius, most+radius+noteHeight+4
	}
	if stacked {
		gauge = picture.Below(c.Area, members.Y+float64(rows)*rowHeight+c.Stretch(10, 40, 1, 300))
	} else {
		c.Line(gauge.X-16, gauge.Y, gauge.X-16, gauge.Y+gaugeHeight, picture.Paint{Stroke: picture.Rule, Width: 1})
		members.Y += (gaugeHeight - rowHeight + 8) / 2
	}
	m.drawMembers(c, scene.Rect{X: members.X, Y: members.Y, W: members.W, H: rowHeight}, perRow, step, radius)
	m.drawGauge(c, gauge)
	c.Reach(gauge.Y + gaugeHeight)
}
