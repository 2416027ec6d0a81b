package picture

import "github.com/etcdscope/etcdscope/web/scene"

// LegendRow is the height of one row of a legend.
const LegendRow = 20

// Legend lays out its entries from left to right, on as many rows as they need.
type Legend struct {
	canvas *Canvas
	x, y   float64
}

// Legend begins a legend whose first row has its middle at y.
func (c *Canvas) Legend(y float64) *Legend { return &Legend{c, c.Area.X, y} }

// Add writes an entry's text, and returns the center of its symbol, which the caller draws.
func (l *Legend) Add(text string, ink Color) (x, y float64) {
	const indent, gap = 23, 10
	area, width := l.canvas.Area, indent+Small.Width(text)
	if l.x > area.X && l.x+width > area.X+area.W {
		l.x, l.y = area.X, l.y+LegendRow
	}
	x, y = l.x+8, l.y
	half := Small.LineHeight() / 2
	l.y = l.canvas.Paragraph(l.x+indent, y-half, area.W-indent, text, Small.In(ink)) - half
	l.x += width + gap
	return x, y
}

// Swatch adds an entry whose symbol is a square.
func (l *Legend) Swatch(p Paint, text string) {
	x, y := l.Add(text, Muted)
	l.canvas.Box(scene.Rect{X: x - 6, Y: y - 6, W: 12, H: 12}, 3, p)
}

// Bottom returns where the legend ends.
func (l *Legend) Bottom() float64 { return l.y + 8 }
