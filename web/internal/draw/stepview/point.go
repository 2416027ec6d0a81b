package stepview

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
)

// PointAt outlines machines and texts in a finished picture. It returns those that the picture does not show.
func PointAt(c *picture.Canvas, targets []string) (missing []string) {
	for _, target := range slices.Compact(slices.Sorted(slices.Values(targets))) {
		places := placesOf(c, target)
		if len(places) == 0 {
			missing = append(missing, target)
			continue
		}

		c.Begin("point " + target)
		for _, p := range places {
			gap := 3.0
			if p.round() {
				gap = p.radius / 4 // It has to clear a member's election timer.
			}
			c.Box(grown(p.box, gap), p.radius+gap, picture.Paint{Stroke: picture.Data, Width: 3})
		}
		if own := shapeOf(c, target); own >= 0 { // A machine's badges stay on top.
			last := len(c.Shapes) - 1
			c.Shapes = slices.Insert(c.Shapes[:last], own, c.Shapes[last])
		}
	}
	return missing
}

// shapeOf returns the index of a machine's shape, or -1.
func shapeOf(c *picture.Canvas, name string) int {
	return slices.IndexFunc(c.Shapes, func(s scene.Shape) bool { return s.ID == name && IsMachine(name) })
}

// placesOf returns a machine, or else the boxes that a text labels, or else wherever it occurs.
func placesOf(c *picture.Canvas, text string) (places []part) {
	if own := shapeOf(c, text); own >= 0 {
		return []part{bodyOf(&c.Shapes[own])}
	}

	best := 0
	for i := range c.Shapes {
		parts := partsOf(&c.Shapes[i])
		for k := 0; k < len(parts) && text != ""; k++ {
			at, rank := locate(text, parts[:k+1])
			if parts[k].text == text {
				rank = 1
			}
			if rank > best {
				best = rank
				places = nil
			}
			if rank == best {
				places = append(places, at)
			}
		}
	}
	return places
}

// Label is a text in a picture, and the box that it labels.
type Label struct {
	Text string
	Box  scene.Rect
}

// Labels returns everything that PointAt can find in a picture.
func Labels(c *picture.Canvas) (labels []Label) {
	for i := range c.Shapes {
		if s := &c.Shapes[i]; IsMachine(s.ID) {
			labels = append(labels, Label{Text: s.ID, Box: bodyOf(s).box})
		}
	}
	for i := range c.Shapes {
		if IsMachine(c.Shapes[i].ID) {
			continue
		}
		parts := partsOf(&c.Shapes[i])
		for k, p := range parts {
			text := strings.TrimSpace(p.text)
			if text == "" {
				continue
			}
			at, rank := locate(text, parts[:k+1])
			isTaken := slices.ContainsFunc(labels, func(l Label) bool { return l.Box == at.box })
			if rank >= 0 && !isTaken {
				labels = append(labels, Label{Text: text, Box: at.box})
			}
		}
	}
	return labels
}
