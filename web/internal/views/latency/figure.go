package latency

import "github.com/etcdscope/etcdscope/web/internal/picture"

// Configure implements viewdef.Configurable. A figure shows one write, or the summary of the recent ones.
func (m *Model) Configure(option string) bool { return option == "summary" }

func (m *Model) drawFigure(c *picture.Canvas) {
	if c.Has("summary") && m.Count > 1 {
		m.drawSummary(c, c.Area, c.Stretch(180, 300, 1, 140))
		m.describe(c)
		return
	}
	box := c.Area
	box.H = 48 + c.Stretch(38, 64, 1+len(c.Frame.Members), 110)*float64(1+len(c.Frame.Members))
	c.Reach(m.drawWaterfall(c, box))
	alone := *m
	alone.Count = min(m.Count, 1) // The caption is about this write.
	alone.describe(c)
}
