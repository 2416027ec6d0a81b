package picture

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/scene"
)

// HeadingWithButton is Heading with a pill at the right of the title, which leads to the rest of the view.
func (c *Canvas) HeadingWithButton(box scene.Rect, title, explanation string, button action.Control) scene.Rect {
	const gap = 6
	const lift = 7 // keeps the pill clear of the explanation
	width := PillWidth(button.Label)
	title = Title.Fit(c.Named(title), box.W-width-gap)
	c.Choices("scope", scene.Rect{X: box.X + box.W - width, Y: box.Y - lift, W: width}, -1, []action.Control{button})
	return c.Heading(box, title, explanation)
}
