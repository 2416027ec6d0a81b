package stepview

import (
	"cmp"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

const (
	meterLabelPadding = 12 // the width that a label leaves free in its tile
	meterValuePadding = 8  // likewise for a value
)

func metersHeight(meters []wire.Meter, width float64) float64 {
	if meters == nil {
		return 0
	}
	if inline(meters, width) {
		return 34 + gap
	}
	return float64(labelLines(meters, width))*picture.Small.LineHeight() + 37 + gap
}

// inline reports whether the only meter has room for its label beside its value.
func inline(meters []wire.Meter, width float64) bool {
	return len(meters) == 1 && picture.Note.Width(meters[0].Label) < width/2-16
}

func tileWidth(meters []wire.Meter, width float64) float64 {
	return (width+gap)/float64(len(meters)) - gap
}

func labelLines(meters []wire.Meter, width float64) (lines int) {
	for _, m := range meters {
		lines = max(lines, len(picture.Small.Wrap(m.Label, tileWidth(meters, width)-meterLabelPadding)))
	}
	return lines
}

// drawMeters draws a tile for each meter. A value that the last step has changed follows the one that it replaced.
func drawMeters(c *picture.Canvas, meters []wire.Meter, box scene.Rect) {
	for i, m := range meters {
		tile := scene.Rect{Y: box.Y, W: tileWidth(meters, box.W), H: metersHeight(meters, box.W) - gap}
		tile.X = box.X + float64(i)*(tile.W+gap)
		c.Begin("meter " + strconv.Itoa(i))
		c.Box(tile, 10, picture.Paint{Fill: picture.Panel, Stroke: picture.Rule, Width: 1})

		value, style, before, old := cmp.Or(m.Value, "–"), picture.Title.Sized(20), "", picture.Note.Sized(14)
		if m.Before != "" && m.Before != m.Value {
			style = style.In(picture.DataInk)
			if old.Width(m.Before+" → ")+style.Width(value) < tile.W-meterValuePadding {
				before = m.Before + " → "
			}
		}
		if style.Width(value) > tile.W-meterValuePadding {
			style = style.Sized(12.5)
		}
		value = style.Fit(value, tile.W-meterValuePadding)

		x, y := tile.X+(tile.W-old.Width(before)-style.Width(value))/2, tile.Y+tile.H-18
		if inline(meters, box.W) {
			x += picture.Note.Width(m.Label)/2 + 6
			c.Write(x-12, y+1, m.Label+":", picture.Note.Right())
		} else {
			c.Paragraph(tile.X+tile.W/2, tile.Y+4, tile.W-meterLabelPadding, m.Label, picture.Small.Centered())
		}
		c.Write(x, y+1, before, old)
		c.Write(x+old.Width(before), y, value, style)
		c.Text += " " + m.Label + ": " + value + "."
	}
}
