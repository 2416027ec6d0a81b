package picture

import (
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// projectedScale magnifies a picture for a lecture hall, so that the smallest text is 22 px high on a screen that is
// 1920 px wide. A smaller projector gets as much as the wide layout allows.
func projectedScale(size scene.Size) float64 {
	// A picture grows up to maxScale as long as that leaves the view this much room, in drawing units.
	const (
		minLayoutWidth  = 820 // more than Narrow, so the view keeps its wide layout
		minLayoutHeight = 450
		maxScale        = 1.25
	)
	scale := max(LeastProjected(size), min(size.W/minLayoutWidth, size.H/minLayoutHeight, maxScale))

	// Beside the text of a puzzle or a drill, the stage has only a part of a large screen's width.
	const (
		largeStage  = 1200
		hallScale   = 1.84
		leastHeight = 430
	)
	if size.W > largeStage {
		scale = max(scale, min(size.W/(Narrow+1), size.H/leastHeight, hallScale))
	}
	return scale
}

// LeastProjected returns the smallest scale at which a hall can read a picture of a size.
func LeastProjected(size scene.Size) float64 {
	// A picture that exceeds this size in both directions has to be magnified in proportion.
	const maxUnscaledWidth, maxUnscaledHeight = 1040, 390
	return max(1, min(size.W/maxUnscaledWidth, size.H/maxUnscaledHeight))
}

// smaller returns the next scale to try. It does not step over the least one that a hall can read.
func smaller(scale, readable float64) float64 {
	const step = 0.94
	if scale > readable {
		return max(step*scale, readable)
	}
	return step * scale
}

// drawProjected draws a whole view for a lecturer, whose clicker cannot scroll. A view that is too tall first gets its
// tight layout, and then shrinks, but never below one pixel per unit.
func drawProjected(view func(*Canvas), f *wire.Frame, room Room, previous *Picture) *Canvas {
	const (
		tightTop    = 10
		tightBottom = 16
		tightSide   = 12
	)
	scale, tight := projectedScale(room.Size), false
	if previous != nil && f.Playback.Playing && previous.tightIn == room.Size { // so that it does not flicker
		scale, tight = previous.Scale, true
	}

	for {
		c := newScaled(f, room.Size, previous, scale)
		if tight {
			c.Tight, c.tightIn = true, room.Size
			c.Area.Y, c.Area.H = tightTop, c.Size.H-tightTop-tightBottom
			c.Area.X, c.Area.W = tightSide, c.Size.W-2*tightSide
		}
		c.fill(view)
		if c.Size.H*scale <= room.Size.H+maxOverflow || c.Zoomed || tight && scale <= 1 {
			return c
		}

		if tight {
			scale = max(smaller(scale, LeastProjected(room.Size)), 1)
		}
		tight, previous = true, nil
	}
}
