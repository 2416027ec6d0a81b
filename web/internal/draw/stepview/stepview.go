// Package stepview draws a step of a lesson or a walkthrough: a view, with meters and the latest commands below it.
// It dims what the page is not about, marks what the learner can click, and finds what the text mentions.
package stepview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Handle is the ID of the one shape that the learner drags instead of clicking it.
const Handle = "compaction point"

const gap = 10.0

// Draw lays out a view with its options on a stage of a size.
func Draw(view func(*picture.Canvas), options []string, f *wire.Frame, size scene.Size,
	previous *picture.Picture) *picture.Picture {
	d := &wire.Directed{}
	if f.Card != nil && f.Card.Directed != nil {
		d = f.Card.Directed
	}
	p := drawWith(view, options, f, d, size, previous, true)
	least := 1.0
	if f.Story.Presenting {
		least = picture.LeastProjected(size)
	} else if size.W >= picture.NarrowFigure {
		return p
	}

	// The back row has to read a projector, and a phone's text is small already. So older commands, the card that holds
	// them and then the meters give way before the text shrinks.
	brief := *d
	for p.Scale < least && len(brief.Recent) > 1 {
		brief.Recent = brief.Recent[1:]
		p = drawWith(view, options, f, &brief, size, previous, true)
	}
	if p.Scale < least {
		brief.Recent = nil
		p = drawWith(view, options, f, &brief, size, previous, false)
	}
	if p.Scale < least {
		brief.Meters = nil
		p = drawWith(view, options, f, &brief, size, previous, false)
	}
	return p
}

func drawWith(view func(*picture.Canvas), options []string, f *wire.Frame, d *wire.Directed, size scene.Size,
	previous *picture.Picture, hasCard bool) *picture.Picture {
	foot := func(width float64) float64 {
		box := column(width)
		return metersHeight(d.Meters, box.W) + layOutTerminal(f, d, box.W, hasCard).height()
	}
	c := picture.Draw(view, f, picture.Room{Size: size, Figure: &picture.Figure{Options: options, Since: f.Lesson.Since,
		Draggable: offered(d, Handle) != nil, Wider: wider(f, options), Foot: foot}}, previous)
	words := Mentioned(f.Card)
	c.Shapes = dim(c.Shapes, f.Lesson.Point, words)
	box := column(c.Size.W)
	box.Y, c.Spots = c.Size.H-foot(c.Size.W), nil
	drawMeters(c, d.Meters, box)
	box.Y += metersHeight(d.Meters, box.W)
	layOutTerminal(f, d, box.W, hasCard).draw(c, box)
	mention(c, words)
	offer(c, d)
	return &c.Picture
}

// wider returns the room for a view's extra column, if it has one.
func wider(f *wire.Frame, options []string) float64 {
	switch {
	case slices.Contains(options, "summary"), slices.Contains(options, "trend"), f.View == "cluster" && len(f.Servers) > 0:
		return 200
	case f.View == "kubernetes" && f.Story.Presenting:
		return 200
	case f.View == "raft":
		return 320
	case f.View == "watches":
		return 60
	}
	return 0
}

// column returns the left edge and the width of what is below the view.
func column(width float64) scene.Rect {
	side := 20.0
	if width < picture.NarrowFigure {
		side = 10
	}
	return scene.Rect{X: side, W: width - 2*side}
}

func offered(d *wire.Directed, shape string) (offers []wire.Offer) {
	for _, o := range d.Offers {
		if o.Shape == shape {
			offers = append(offers, o)
		}
	}
	return offers
}

// offer outlines the shapes that have commands. A click takes a step at once, and opens a menu in a challenge.
func offer(c *picture.Canvas, d *wire.Directed) {
	const minTouchHeight = 32
	for _, shape := range c.Shapes {
		offers := offered(d, shape.ID)
		if offers == nil {
			continue
		}
		body := bodyOf(&shape)
		spot := picture.Spot{ID: shape.ID, Box: grown(body.box, 5), Round: body.round(),
			Label: cmp.Or(offers[0].Shown, tr.T("Let time pass")), Action: action.InLesson(wire.LessonNext)}
		class := "target"
		if c.Frame.Lesson.Step == wire.Vary {
			menu := action.Menu{}
			for _, o := range offers {
				menu.Items = append(menu.Items, action.Control{Label: o.Shown, Action: action.Send{Kind: wire.Do, Text: o.Command}})
			}
			class = "offer"
			spot.Action = menu
			if len(offers) > 1 {
				spot.Label = tr.T("Commands: %s", cmp.Or(machineIn(shape.ID), shape.ID))
			}
		}

		c.Begin("offer " + shape.ID)
		margin := 3.0
		if strings.HasPrefix(shape.Class, "member") { // clear of its election timer
			margin = 11
		}
		c.Box(grown(body.box, margin), body.radius+margin, picture.Paint{Stroke: picture.Data, Width: 2.5})
		c.Shapes[len(c.Shapes)-1].Class = class
		if shape.ID != Handle {
			spot.Box = grown(spot.Box, max(minTouchHeight-spot.Box.H, 0)/2)
			c.Spots = append(c.Spots, spot)
		}
	}
}
