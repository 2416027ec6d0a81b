package stepview

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/textsize"
	"github.com/etcdscope/etcdscope/web/scene"
)

// part is a text, rectangle or circle that a view has drawn.
type part struct {
	box          scene.Rect
	radius       float64
	fill, stroke picture.Color
	text         string
	font         textsize.Font
}

func (p *part) round() bool { return 2*p.radius >= p.box.W }

func grown(r scene.Rect, by float64) scene.Rect {
	return scene.Rect{X: r.X - by, Y: r.Y - by, W: r.W + 2*by, H: r.H + 2*by}
}

// partsOf reads the visible parts of a shape back from its elements.
func partsOf(s *scene.Shape) (parts []part) {
	for _, e := range s.Body {
		attr := func(name string) string {
			for _, a := range e.Attrs {
				if a.Name == name && a.Value != "none" {
					return a.Value
				}
			}
			return ""
		}
		number := func(name string) float64 { n, _ := strconv.ParseFloat(attr(name), 64); return n } // The default is 0.
		p := part{fill: picture.Color(attr("fill")), stroke: picture.Color(attr("stroke")), text: e.Text}
		switch e.Tag {
		case "rect":
			p.box, p.radius = scene.Rect{X: number("x"), Y: number("y"), W: number("width"), H: number("height")}, number("rx")
		case "circle":
			p.radius = number("r")
			p.box = grown(scene.Rect{X: number("cx"), Y: number("cy")}, p.radius)
		case "text":
			p.font = textsize.Font{Size: number("font-size"), Bold: attr("font-weight") != "", Mono: attr("class") == "mono"}
			p.box = scene.Rect{X: number("x"), Y: number("y") - 0.86*p.font.Size, W: p.font.Width(e.Text), H: p.font.Size}
			p.box.X -= p.box.W * map[string]float64{"middle": 0.5, "end": 1}[attr("text-anchor")]
		}
		if p.box.W > 0 && p.fill+p.stroke != "" && attr("data-timer") == "" && attr("class") != "about" {
			p.box.X, p.box.Y = p.box.X+s.At.X+s.Shift.X, p.box.Y+s.At.Y+s.Shift.Y
			parts = append(parts, p)
		}
	}
	return parts
}

// bodyOf returns what one would click on a shape, which is the first thing that it draws.
func bodyOf(s *scene.Shape) (body part) {
	if parts := partsOf(s); parts != nil {
		body = parts[0]
		for _, p := range parts[1:] { // A stack of cards is drawn from back to front.
			if p.text == "" && p.box.W == parts[0].box.W && p.box.X < body.box.X && p.box.Y < body.box.Y &&
				p.box.Overlaps(body.box) {
				body.box = scene.Rect{X: p.box.X, Y: p.box.Y, W: body.box.W + body.box.X - p.box.X,
					H: body.box.H + body.box.Y - p.box.Y}
			}
		}
	}
	if body.text != "" {
		body.box, body.radius = grown(body.box, 2), 4
		if narrow := 34 - body.box.W; narrow > 0 {
			body.box.X, body.box.W = body.box.X-narrow/2, 34
		}
	}
	return body
}
