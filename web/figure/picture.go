package figure

import (
	"cmp"

	"github.com/etcdscope/etcdscope/web/internal/draw/exportframes"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/draw/stepview"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/scene"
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

// drawnWidth returns the nearest width that views can be laid out for.
func drawnWidth(width float64) float64 { return min(max(width, 280), 1400) }

// draw lays out the view for a width.
func (f *Figure) draw(width float64) *picture.Canvas {
	width = drawnWidth(width)
	if f.drawn != nil && f.drawn.Size.W != width {
		f.drawn = nil
	}
	c := f.play.Draw(picture.Room{Size: scene.Size{W: width}, Figure: &picture.Figure{Draggable: f.has("compact")}},
		f.drawn)
	if f.play.View != nil {
		c.Caption.Text, c.Spots = cmp.Or(c.Caption.Text, c.Frame.Caption.Text), f.spots(c)
	}
	if f.caption != "" && !f.play.Playing && !f.play.Midway() {
		c.Caption.Text, c.Caption.Bad = f.caption, false
	}
	names := membernames.Names(c.Frame.Names)
	c.Caption.Text = names.Show(c.Caption.Text)
	for i := range c.Spots {
		c.Spots[i].Label = names.Show(c.Spots[i].Label)
	}
	if !f.play.Playing && !f.play.Midway() {
		stepview.PointAt(c, f.points)
	}
	f.drawn, f.tallest[width] = &c.Picture, max(f.tallest[width], c.Size.H)
	return c
}

// Picture draws the figure without its controls, for a width in CSS pixels: the view, its caption and the output.
// web/raster turns it into a PNG; importing that here would put its fonts into the browser binary.
func (f *Figure) Picture(width float64) scene.Picture {
	defer tr.Hold(f.catalog)()
	c := f.draw(width)
	f.drawn = nil
	y := max(c.Size.H, c.Area.Y)
	c.Begin("caption")
	if c.Caption.Text != "" {
		y = c.Paragraph(c.Area.X, y, c.Area.W, c.Caption.Text, picture.Body) + 6
	}
	for _, text := range f.outputTexts() {
		c.Text += " " + text.Words
		y = c.Preformatted(c.Area.X, y, c.Area.W, text.Words, text.Style)
	}
	c.Reach(y)
	if f.spec.Title != "" {
		c.Text = f.spec.Title + " " + c.Text
	}
	shapes, size := scene.Warned(c.Shapes, c.Size, c.Frame.Run.Warning)
	return scene.Picture{Shapes: shapes, Size: size, Caption: c.Caption.Text, Title: c.Text}
}

// outputTexts returns the commands and their output, as a picture shows them.
func (f *Figure) outputTexts() (texts []exportframes.Text) {
	for _, p := range f.shownTranscript() {
		style := picture.Code.Sized(12)
		switch p.kind {
		case "typed":
			style = style.Heavy()
			p.text = "$ " + p.text
		case "event":
			style = style.In(picture.Muted)
		case "err":
			style = style.In(picture.Bad)
		}
		texts = append(texts, exportframes.Text{Words: p.text, Style: style})
	}
	return texts
}

// SVG returns Picture as a file that follows the reader's light or dark theme.
func (f *Figure) SVG(width float64) string {
	p := f.Picture(width)
	return scene.SVG(p.Shapes, p.Size, p.Title)
}
