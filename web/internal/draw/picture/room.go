package picture

import (
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// maxOverflow is how many pixels a picture may be taller than its room and still count as fitting.
const maxOverflow = 0.5

// Room is the space that a wrapper gives a view.
type Room struct {
	Size    scene.Size // in CSS pixels; a figure whose height is 0 is as tall as it needs to be
	Scrolls bool       // a picture that needs more height may have it; otherwise it is drawn smaller
	Figure  *Figure    // nil for the whole view
}

// Draw lays out a view for a room. Every picture is made here. Previous is what the same view drew last, or nil.
func Draw(view func(*Canvas), f *wire.Frame, room Room, previous *Picture) *Canvas {
	if f != nil && f.Run.Unstarted {
		view = drawUnstarted
	}
	draw := drawWhole
	if room.Figure != nil {
		draw = drawFigure
	} else if f != nil && f.Story.Presenting {
		draw = drawProjected
	}
	c := draw(view, f, room, previous)
	c.ShowNames()

	// A wrapper keeps the picture, and with it the canvas. This link would chain together every picture ever drawn.
	c.Previous = nil
	return c
}

// drawWhole draws a whole view, and shrinks it until it fits unless the room scrolls.
func drawWhole(view func(*Canvas), f *wire.Frame, room Room, previous *Picture) *Canvas {
	const maxTries, enlargement = 8, 1.15 // Each try lays the view out for a larger size.
	size, c := room.Size, NewCanvas(f, room.Size, previous).fill(view)
	for tries := 0; !room.Scrolls && tries < maxTries && c.Size.H*c.Scale > size.H+maxOverflow; tries++ {
		size = scene.Size{W: size.W * enlargement, H: size.H * enlargement}
		c = NewCanvas(f, size, nil).fill(view)
	}
	return c
}

func (c *Canvas) fill(view func(*Canvas)) *Canvas {
	view(c)
	for i := 0; c.Figure != nil && i < len(c.Shapes); i++ {
		s := &c.Shapes[i]
		s.Body = slices.DeleteFunc(s.Body, func(e scene.El) bool { // A figure has only the controls that it asks for.
			return slices.Contains(e.Attrs, scene.Attr{Name: "class", Value: "heal"})
		})
	}
	c.Shapes = slices.DeleteFunc(c.Shapes, func(s scene.Shape) bool { return len(s.Body) == 0 })
	return c
}

// drawFigure draws a figure. In a room with a height, it is magnified as far as its layout allows, and the view
// spreads out over the height that is left, or is centered in it.
func drawFigure(view func(*Canvas), f *wire.Frame, room Room, previous *Picture) *Canvas {
	if !f.Playback.Playing { // A heartbeat that happens to be on its way would look like the subject.
		still := *f
		still.Caption.About = nil
		still.Messages = slices.DeleteFunc(slices.Clone(f.Messages), func(m wire.Message) bool {
			return m.Class == wire.ClassBeat
		})
		f = &still
	}

	const leastHeight, leastScale, mostScale = 330, 0.7, 3
	leastWidth := NarrowFigure + 20 + room.Figure.Wider
	size, scale := room.Size, 1.0
	if size.H == 0 {
		return NewFigure(f, size, previous, *room.Figure).fill(view)
	}
	scale = min(max(min(size.W/leastWidth, size.H/leastHeight), scale), mostScale)
	if previous != nil && f.Playback.Playing {
		scale = min(scale, previous.Scale) // so that it does not flicker between two
	}
	readable := leastScale
	if f.Story.Presenting {
		readable = LeastProjected(size)
	}

	// On a phone, the text is as small as it may be, so the view gets its tight layout before it shrinks.
	mayTighten := size.W < NarrowFigure && !f.Story.Presenting
	tight := previous != nil && f.Playback.Playing && previous.tightIn == size
	for ; ; previous = nil {
		foot := 0.0
		if room.Figure.Foot != nil {
			foot = room.Figure.Foot(size.W / scale)
		}
		c := NewFigure(f, scene.Size{W: size.W / scale, H: max(size.H/scale-foot, 1)}, previous, *room.Figure)
		if tight {
			c.tighten(size)
		}
		c.fill(view)

		fits := (c.Size.H+foot)*scale <= size.H+maxOverflow
		if !fits && mayTighten && !tight {
			tight = true
			continue
		}
		if !fits && scale > leastScale {
			scale = max(smaller(scale, readable), leastScale)
			continue
		}

		c = centered(c, view)
		c.Scale, c.Size.H = scale, max(c.Size.H+foot, size.H/scale)
		c.Scroll = nil
		c.Controls = nil
		c.More = nil
		if !room.Figure.Draggable {
			c.Handle = nil
		}
		return c
	}
}

// tighten asks a figure for its lowest layout in a room.
func (c *Canvas) tighten(room scene.Size) {
	const top = 8
	c.Tight, c.tightIn, c.Area.Y = true, room, top
}

// centered draws a figure again, lower down, if it has left much of its room empty. It does not sink while it plays.
func centered(c *Canvas, view func(*Canvas)) *Canvas {
	const minInset = 12
	inset := math.Floor((c.room - c.Size.H) / 2)
	if c.Previous != nil && c.Frame.Playback.Playing {
		inset = min(inset, c.Previous.inset)
	}
	if inset < minInset || c.Network != nil { // A network fills its room.
		return c
	}
	lower := NewFigure(c.Frame, scene.Size{W: c.Size.W, H: c.room}, c.Previous, *c.Figure)
	if c.Tight {
		lower.tighten(c.tightIn)
	}
	lower.inset, lower.Area.Y = inset, lower.Area.Y+inset
	return lower.fill(view)
}
