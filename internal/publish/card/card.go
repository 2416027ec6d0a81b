// Package card draws the image that other sites show with a link to a page (og:image).
package card

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/internal/publish/layout"
	"github.com/etcdscope/etcdscope/internal/publish/thumbnail"
	"github.com/etcdscope/etcdscope/web/raster"
	"github.com/etcdscope/etcdscope/web/scene"
)

// A card is laid out at about the width of a figure, and painted larger.
const (
	width, height = 800, 420
	margin        = 36
	headHeight    = 112
)

// PictureWidth is the width of a picture that fills a card.
const PictureWidth = width - margin

// Card is a title above a picture. Its texts are English.
type Card struct {
	Kicker      string // the line above the title
	Title       string
	Description string // shown if there is no picture
	Picture     scene.Picture
}

// Path returns where the card of the page at a path is published.
func Path(page string) string { return strings.TrimSuffix(page, ".html") + ".png" }

// PNG paints the card.
func (c *Card) PNG() ([]byte, error) {
	const room = height - headHeight
	picture := c.Picture

	// Shapes cannot be scaled, so a picture is fitted by drawing a larger or smaller card around it.
	k := scale(1)
	if len(picture.Shapes) > 0 {
		k = scale(min(max(picture.Size.W/PictureWidth, (picture.Size.H+16)/room), 2))
	}
	shapes := []scene.Shape{{Body: []scene.El{k.band(height, "var(--bg)")}}}
	for _, s := range picture.Shapes {
		s.At.X += (k.of(width) - picture.Size.W) / 2
		s.At.Y += k.of(headHeight) + max(0, (k.of(room)-picture.Size.H)/2)
		shapes = append(shapes, s)
	}

	var out bytes.Buffer
	size := scene.Size{W: k.of(width), H: k.of(height)}
	err := raster.PNG(&out, append(shapes, c.texts(k)), size, layout.CardWidth)
	return out.Bytes(), err
}

func (c *Card) texts(k scale) scene.Shape {
	const letterWidth = 0.56 // on average, in ems
	titleSize := min(38, (width-2*margin)/letterWidth/float64(utf8.RuneCountInString(c.Title)))
	body := []scene.El{
		k.band(headHeight, "var(--ink)"),
		k.text(36, c.Kicker, 17, 400, "var(--history)"),
		k.text(84, c.Title, titleSize, 700, "var(--panel)"),
	}
	if len(c.Picture.Shapes) == 0 {
		for i, line := range wrap(c.Description, 46) {
			body = append(body, k.text(headHeight+80+46*float64(i), line, 30, 400, "var(--ink)"))
		}
	}
	return scene.Shape{Layer: scene.Layers - 1, Body: body}
}

// scale is how much larger than usual a card is drawn.
type scale float64

func (k scale) of(length float64) float64 { return length * float64(k) }

func (k scale) band(h float64, color string) scene.El {
	return thumbnail.Element("rect", "width", k.of(width), "height", k.of(h), "fill", color)
}

func (k scale) text(y float64, text string, size float64, weight int, color string) scene.El {
	e := thumbnail.Element("text", "x", k.of(margin), "y", k.of(y), "font-size", k.of(size), "font-weight", weight,
		"fill", color)
	e.Text = text
	return e
}

// wrap breaks text into lines of at most so many bytes.
func wrap(text string, width int) (lines []string) {
	for word := range strings.FieldsSeq(text) {
		if last := len(lines) - 1; last >= 0 && len(lines[last])+1+len(word) <= width {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}
