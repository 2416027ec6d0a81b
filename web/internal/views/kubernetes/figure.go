package kubernetes

import "github.com/etcdscope/etcdscope/web/internal/picture"

// Configure implements viewdef.Configurable. A figure shows the control plane, or the steps of the latest command.
func (m *Model) Configure(option string) bool { return option == "steps" }

func (m *Model) drawFigure(c *picture.Canvas) {
	box := c.Area
	if c.Has("steps") {
		c.Reach(m.drawTrace(c, picture.Below(box, box.Y+8)))
		return
	}
	box.H = c.Stretch(340, 520, 1, 0)
	c.Reach(m.drawPlane(c, box))
}
