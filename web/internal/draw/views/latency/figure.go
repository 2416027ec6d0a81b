package latency

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Configure implements viewdef.Configurable. A figure shows one write, or the summary of the recent ones.
// An option such as 100ms fixes the length of the write's time axis.
func (m *Model) Configure(option string) bool {
	digits, timed := strings.CutSuffix(option, "ms")
	if n, err := strconv.ParseUint(digits, 10, 16); err == nil && timed {
		m.Axis = int64(n) * 1000
		return true
	}
	return option == "summary"
}

func (m *Model) drawFigure(c *picture.Canvas) {
	if c.Has("summary") && m.Count > 1 {
		m.drawSummary(c, c.Area, c.Stretch(180, 400, 1, 40))
		m.describe(c)
		return
	}

	box := c.Area
	rows := 1 + len(c.Frame.Members)
	box.H = waterfallMargins + c.Stretch(38, 84, rows, 80)*float64(rows)
	if c.Tight {
		box.H = waterfallMargins + c.Stretch(minTwoLineRow, 84, rows, waterfallMargins)*float64(rows)
	} else if c.Fits() {
		box.H += 32 // for the title
	}
	bottom := m.drawWaterfall(c, box)
	c.Reach(bottom)
	if !c.Fits() && m.Axis > 0 {
		drawLegend(c, bottom+12)
	}

	alone := *m
	alone.Count = min(m.Count, 1) // The caption is about this write.
	alone.describe(c)
}

// drawLegend names the colors, because a fixed axis can make the bars too short for their labels.
func drawLegend(c *picture.Canvas, y float64) {
	x := c.Area.X
	c.Begin("legend")
	for _, b := range []Bar{{Step: Append}, {Step: Fsync}} {
		paint, _, names := b.look()
		c.Box(scene.Rect{X: x, Y: y - 6, W: 12, H: 12}, 3, paint)
		c.Write(x+17, y, names[0], picture.Small)
		x += picture.Small.Width(names[0]) + 32
	}
	c.Reach(y + 4)
}
