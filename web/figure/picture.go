package figure

import (
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The widths that HTML draws a figure for, in CSS pixels. figure.css chooses between them.
const (
	Wide   = 760
	Narrow = 360
)

func (f *Figure) width() float64 {
	if f.drawn == nil {
		return Wide
	}
	return f.drawn.Size.W
}

func (f *Figure) frame() *wire.Frame {
	frame := view.Project(f.run, view.Lens{Pace: f.pace()})
	frame.Playback.Now, frame.Playback.End = int64(f.run.World().Now()), int64(f.run.Head().Now())
	frame.Playback.Playing = f.playing || f.replaying
	return frame
}

// draw lays out the view for a width.
func (f *Figure) draw(width float64) *picture.Canvas {
	width = min(max(width, 280), 1400)
	if f.drawn != nil && f.drawn.Size.W != width {
		f.drawn, f.tallest = nil, 0
	}
	var c *picture.Canvas
	if how := (picture.Figure{Options: f.options, Draggable: f.has("compact"), Since: int64(f.since)}); f.view == nil {
		c = picture.NewFigure(f.frame(), width, nil, how)
	} else {
		f.model.Project(f.run, view.Lens{Pace: f.pace(), Around: f.since})
		c = registry.DrawFigure(f.model, f.frame(), width, f.drawn, how)
		if c.Caption.Text == "" {
			c.Caption.Text = c.Frame.Caption.Text
		}
		c.Spots = f.spots(c)
	}
	if f.caption != "" && !c.Frame.Playback.Playing {
		c.Caption.Text, c.Caption.Bad = f.caption, false
	}
	f.drawn, f.tallest = &c.Picture, max(f.tallest, c.Size.H)
	return c
}

// Picture draws the figure without its controls, for a width in CSS pixels: the view, its caption and the output.
// web/raster turns it into a PNG; importing that here would put its fonts into the browser binary.
func (f *Figure) Picture(width float64) scene.Picture {
	defer speak(f.catalog)()
	c := f.draw(width)
	f.drawn = nil
	y := max(c.Size.H, c.Area.Y)
	c.Begin("caption")
	if c.Caption.Text != "" {
		y = c.Paragraph(c.Area.X, y, c.Area.W, c.Caption.Text, picture.Body) + 6
	}
	for _, p := range f.shownTranscript() {
		style := picture.Code.Sized(12)
		switch p.kind {
		case "typed":
			style, p.text = style.Heavy(), "$ "+p.text
		case "err":
			style = style.In(picture.Bad)
		}
		c.Text += " " + p.text
		y = c.Preformatted(c.Area.X, y, c.Area.W, p.text, style)
	}
	c.Reach(y)
	if f.spec.Title != "" {
		c.Text = f.spec.Title + " " + c.Text
	}
	return scene.Picture{Shapes: c.Shapes, Size: c.Size, Caption: c.Caption.Text, Title: c.Text}
}

// SVG returns Picture as a file that follows the reader's light or dark theme.
func (f *Figure) SVG(width float64) string {
	p := f.Picture(width)
	return scene.SVG(p.Shapes, p.Size, p.Title)
}
