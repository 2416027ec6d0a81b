package thumbnail

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/web/scene"
)

// canvas collects SVG elements. Its colors are the names of the theme's variables.
type canvas struct {
	elements []scene.El
	members  []*etcd.Member
}

type point struct{ x, y int }

// stroke is how a line or an outline looks.
type stroke struct {
	color  string
	dashed bool
}

// Element returns an SVG element from pairs of an attribute's name and value.
func Element(tag string, pairs ...any) scene.El {
	e := scene.El{Tag: tag}
	for i := 0; i < len(pairs); i += 2 {
		e.Attrs = append(e.Attrs, scene.Attr{Name: fmt.Sprint(pairs[i]), Value: fmt.Sprint(pairs[i+1])})
	}
	return e
}

func variable(color string) string { return "var(--" + color + ")" }

func (c *canvas) stroked(s stroke, tag string, pairs ...any) {
	pairs = append(pairs, "stroke", variable(s.color), "stroke-width", 2.5)
	if s.dashed {
		pairs = append(pairs, "stroke-dasharray", "5 5")
	}
	c.elements = append(c.elements, Element(tag, pairs...))
}

// box draws a rounded rectangle from the middle of its left edge.
func (c *canvas) box(left point, w, h int, color string) {
	c.elements = append(c.elements, Element("rect", "x", left.x, "y", left.y-h/2, "width", w, "height", h,
		"rx", min(w/4, h/4, 9), "fill", variable(color)))
}

func (c *canvas) circle(at point, radius int, color string, outline stroke) {
	c.stroked(outline, "circle", "cx", at.x, "cy", at.y, "r", radius, "fill", variable(color))
}

func (c *canvas) line(from, to point, s stroke) {
	c.stroked(s, "line", "x1", from.x, "y1", from.y, "x2", to.x, "y2", to.y)
}

// curve draws a line that is level at both ends.
func (c *canvas) curve(from, to point, s stroke) {
	middle := (from.x + to.x) / 2
	path := fmt.Sprintf("M%d %dC%d %d %d %d %d %d", from.x, from.y, middle, from.y, middle, to.y, to.x, to.y)
	c.stroked(s, "path", "d", path, "fill", "none")
}

// label draws text that is centered on a point.
func (c *canvas) label(at point, size int, color, text string) {
	e := Element("text", "x", at.x, "y", at.y+size*3/8, "font-size", size, "font-weight", 600,
		"text-anchor", "middle", "fill", variable(color))
	e.Text = text
	c.elements = append(c.elements, e)
}

// chip draws a box with a label, which is left out if it doesn't fit.
func (c *canvas) chip(left point, w, h int, color, ink, text string) {
	const fontSize, letterWidth = 13, 8
	c.box(left, w, h, color)
	if text != "" && len(text)*letterWidth <= w {
		c.label(point{left.x + w/2, left.y}, fontSize, ink, text)
	}
}

// spread returns the position of the ith of n things that are evenly spaced around a center.
func spread(center, pitch, i, n int) int { return center + pitch*(2*i-n+1)/2 }
