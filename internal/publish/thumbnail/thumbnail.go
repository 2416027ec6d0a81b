// Package thumbnail draws a simple picture of a lesson or a drill from one moment of its run.
package thumbnail

import (
	"fmt"
	"html/template"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/web/scene"
)

const (
	width, height    = 280, 140
	centerX, centerY = width / 2, height / 2
)

// Draw plays a lesson up to the moment of its shot, and draws that.
func Draw(f *lesson.File) (scene.Picture, error) {
	s, listed := shots[f.ID]
	if !listed {
		s.subject = row
	}
	w, err := play(s.script(f))
	if err != nil {
		return scene.Picture{}, fmt.Errorf("the thumbnail of %s: %w", f.ID, err)
	}

	c := canvas{members: w.Members()}
	s.subject(&c, w)
	return scene.Picture{Shapes: []scene.Shape{{Body: c.elements}}, Size: scene.Size{W: width, H: height}}, nil
}

// SVG returns a picture from Draw as a decorative element, which takes its colors from the page's theme.
func SVG(p scene.Picture) template.HTML {
	elements := scene.Inner(&p.Shapes[0])
	return template.HTML(fmt.Sprintf(`<svg viewBox="0 0 %d %d" aria-hidden="true">%s</svg>`, width, height, elements))
}
