package picture

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Canvas builds a Picture. Every drawing method takes positions in the whole picture and adds to the shape that was
// begun last.
type Canvas struct {
	Picture
	Frame    *wire.Frame
	Previous *Picture // what the same view drew last, or nil; set only while the view draws
	Figure   *Figure  // nil in the simulator

	// Tight asks the view for its lowest layout, because the usual one is too tall for a projector, or for a
	// lesson on a phone.
	Tight bool
	// Zoomed is set by a view that the user has stretched. Shrinking it to fit a projector would undo that.
	Zoomed bool

	// Area is what is left to draw in, inside the margins.
	Area scene.Rect
	room float64 // the height that a figure may take; 0 if it has no limit

	named bool // ShowNames has been called
}

// Narrow is the width below which a view stacks its parts instead of putting them side by side.
const Narrow = 760

// NewCanvas returns a canvas for a size in CSS pixels. A large screen gets a larger picture rather than more room.
func NewCanvas(frame *wire.Frame, size scene.Size, previous *Picture) *Canvas {
	return newScaled(frame, size, previous, min(max(1, min(size.W/1440, size.H/620)), 2))
}

func newScaled(frame *wire.Frame, size scene.Size, previous *Picture, scale float64) *Canvas {
	c := &Canvas{Frame: frame, Previous: previous}
	c.Scale = scale
	c.Size = scene.Size{W: size.W / c.Scale, H: size.H / c.Scale}
	side, top := 32.0, TopMargin(c.Size.H)
	if c.IsNarrow() {
		side, top = 14, 12
	}
	c.Area = scene.Rect{X: side, Y: top, W: c.Size.W - 2*side, H: c.Size.H - 2*top}
	c.Begin("ground")
	return c
}

// TopMargin returns the margin of a whole view that is not narrow, at a height.
func TopMargin(height float64) float64 { return min(max(height/24, 10), 28) }

// IsNarrow reports whether the parts of a view have to be stacked.
func (c *Canvas) IsNarrow() bool {
	return c.Size.W < Narrow && (c.Figure == nil || c.Size.W < NarrowFigure)
}

// Reach makes the picture tall enough to show everything above y.
func (c *Canvas) Reach(y float64) { c.Size.H = max(c.Size.H, y+10) }

// Begin starts a shape that stays where it is.
func (c *Canvas) Begin(id string) {
	c.Shapes = append(c.Shapes, scene.Shape{ID: id, Layer: scene.LayerMembers})
}

// BeginAt starts a shape that glides when its anchor moves, and fades in when it is new.
func (c *Canvas) BeginAt(id string, x, y float64) {
	c.Begin(id)
	c.shape().Class, c.shape().At = "glide", scene.Point{X: x, Y: y}
}

// BeginMoving is BeginAt for a shape that is somewhere else in every frame.
func (c *Canvas) BeginMoving(id string, at scene.Point) {
	c.Shapes = append(c.Shapes, scene.Shape{ID: id, Layer: scene.LayerMessages, Class: "glide moving", At: at})
}

func (c *Canvas) shape() *scene.Shape { return &c.Shapes[len(c.Shapes)-1] }

// Tooltip gives the current shape a tooltip.
func (c *Canvas) Tooltip(text string) { c.shape().Title = text }

// Paint says how an outline is filled and stroked. An empty color is none.
type Paint struct {
	Fill, Stroke Color
	Width        float64 // of the stroke; 0 is 1.5
	Dashed       bool
	Round        bool // the ends of a line
}

func (c *Canvas) add(tag string, p Paint, attrs ...scene.Attr) {
	if p.Fill == "" {
		p.Fill = "none"
	}
	attrs = append(attrs, scene.Attr{Name: "fill", Value: string(p.Fill)})
	if p.Stroke != "" {
		if p.Width == 0 {
			p.Width = 1.5
		}
		attrs = append(attrs, scene.Attr{Name: "stroke", Value: string(p.Stroke)}, length("stroke-width", p.Width))
		if p.Round {
			attrs = append(attrs, scene.Attr{Name: "stroke-linecap", Value: "round"})
		}
		if p.Dashed {
			attrs = append(attrs, scene.Attr{Name: "stroke-dasharray", Value: "5 4"})
		}
	}
	s := c.shape()
	s.Body = append(s.Body, scene.El{Tag: tag, Attrs: attrs})
}

func number(v float64) string { return strings.TrimSuffix(scene.Fixed(v, 1), ".0") }

func length(name string, v float64) scene.Attr { return scene.Attr{Name: name, Value: number(v)} }

// Box draws a rectangle with rounded corners.
func (c *Canvas) Box(r scene.Rect, radius float64, p Paint) {
	at := c.shape().At
	r.W, r.H = max(r.W, 0), max(r.H, 0)
	c.add("rect", p, length("x", r.X-at.X), length("y", r.Y-at.Y), length("width", r.W), length("height", r.H),
		length("rx", min(radius, r.W/2, r.H/2)))
}

// Circle draws a circle.
func (c *Canvas) Circle(x, y, radius float64, p Paint) {
	at := c.shape().At
	c.add("circle", p, length("cx", x-at.X), length("cy", y-at.Y), length("r", radius))
}

// Line draws a straight line.
func (c *Canvas) Line(x1, y1, x2, y2 float64, p Paint) {
	c.Lines(p, []scene.Point{{X: x1, Y: y1}, {X: x2, Y: y2}})
}

// Lines draws polylines as one element. With a fill they are closed.
func (c *Canvas) Lines(p Paint, lines ...[]scene.Point) {
	at := c.shape().At
	var d strings.Builder
	for _, line := range lines {
		command := "M"
		for _, q := range line {
			d.WriteString(command + number(q.X-at.X) + " " + number(q.Y-at.Y))
			command = "L"
		}
		if p.Fill != "" && len(line) > 0 {
			d.WriteByte('z')
		}
	}
	if d.Len() > 0 {
		c.add("path", p, scene.Attr{Name: "d", Value: d.String()}, scene.Attr{Name: "stroke-linejoin", Value: "round"})
	}
}
