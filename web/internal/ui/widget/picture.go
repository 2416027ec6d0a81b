package widget

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Picture returns a picture without its controls.
func Picture(p *picture.Picture) h.Node {
	svg := h.El("svg", h.Class("drawing"), h.Attr("viewBox", "0 0 "+h.Px(p.Size.W)+" "+h.Px(p.Size.H)),
		h.Attr("width", h.Px(p.Size.W*p.Scale)), h.Attr("height", h.Px(p.Size.H*p.Scale)), h.Decorative())
	for layer := range scene.Layers {
		for i := range p.Shapes {
			if p.Shapes[i].Layer == layer {
				svg.Add(h.Shape(&p.Shapes[i]))
			}
		}
	}
	return svg
}
