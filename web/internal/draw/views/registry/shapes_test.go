package registry_test

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

// shapeOf returns the shape with an ID, or an empty one.
func shapeOf(p *picture.Picture, id string) *scene.Shape {
	for i := range p.Shapes {
		if p.Shapes[i].ID == id {
			return &p.Shapes[i]
		}
	}
	return &scene.Shape{}
}

// textOf returns a shape's texts, each between bars.
func textOf(s *scene.Shape) string {
	all := "|"
	for _, e := range s.Body {
		if e.Text != "" {
			all += e.Text + "|"
		}
	}
	return all
}

// boxOf returns where one of a shape's elements is in the picture.
func boxOf(s *scene.Shape, element int) scene.Rect {
	n := map[string]float64{}
	for _, a := range s.Body[element].Attrs {
		n[a.Name], _ = strconv.ParseFloat(a.Value, 64)
	}
	return scene.Rect{X: s.At.X + n["x"], Y: s.At.Y + n["y"], W: n["width"], H: n["height"]}
}

// labelX returns the anchor of a text in a shape.
func labelX(s *scene.Shape, text string) (float64, bool) {
	i := slices.IndexFunc(s.Body, func(e scene.El) bool { return e.Text == text })
	if i < 0 {
		return 0, false
	}
	return boxOf(s, i).X, true
}
