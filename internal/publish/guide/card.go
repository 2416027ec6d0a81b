package guide

import (
	"bytes"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/web/figure"
	"github.com/etcdscope/etcdscope/web/raster"
	"github.com/etcdscope/etcdscope/web/scene"
)

// A card is the OpenGraph image of a page. It is laid out at the width of a figure, and painted larger.
const (
	cardWidth, cardHeight = 800, 420
	cardPixels            = 1200
	cardMargin            = 36
	cardHead              = 112 // the height of the title's band, if there is a figure under it
)

// cardPath returns the path of the page's card. Translations share the English one, because web/raster's fonts have no
// Vietnamese letters.
func (p *Page) cardPath() string { return strings.TrimSuffix(p.original.Path, ".html") + ".png" }

// card draws the page's title above its first figure, or above its description if f is nil.
func card(p *Page, f *figure.Figure) ([]byte, error) {
	var picture scene.Picture
	if f != nil {
		picture = f.Picture(cardWidth - cardMargin)
	}
	// Shapes cannot be scaled, so a tall figure is fitted by drawing a larger card around it.
	const room = cardHeight - cardHead
	k := cardScale(min(max(1, (picture.Size.H+16)/room), 2))
	size := scene.Size{W: cardWidth * float64(k), H: cardHeight * float64(k)}
	shapes := []scene.Shape{{Body: []scene.El{k.band(cardHeight, "var(--bg)")}}}
	for _, s := range picture.Shapes {
		s.At.X += (size.W - picture.Size.W) / 2
		s.At.Y += cardHead*float64(k) + max(0, (room*float64(k)-picture.Size.H)/2)
		shapes = append(shapes, s)
	}

	kicker := "etcdscope · " + english.GuideTitle
	if p.kind == chapter {
		kicker += fmt.Sprintf(" · Chapter %d", p.number)
	}
	const letterWidth = 0.56 // on average, in ems
	titleSize := min(38, (cardWidth-2*cardMargin)/letterWidth/float64(utf8.RuneCountInString(p.Title)))
	head := scene.Shape{Layer: scene.Layers - 1, Body: []scene.El{k.band(cardHead, "var(--ink)"),
		k.text(36, kicker, 17, 400, "var(--history)"), k.text(84, p.Title, titleSize, 700, "var(--panel)")}}
	if f == nil {
		for i, line := range wrap(p.Description, 46) {
			head.Body = append(head.Body, k.text(cardHead+80+46*float64(i), line, 30, 400, "var(--ink)"))
		}
	}
	var out bytes.Buffer
	err := raster.PNG(&out, append(shapes, head), size, cardPixels)
	return out.Bytes(), err
}

// cardScale is how much larger than usual a card is drawn.
type cardScale float64

func (k cardScale) band(height float64, color string) scene.El {
	return element("rect", "width", cardWidth*k, "height", height*float64(k), "fill", color)
}

func (k cardScale) text(y float64, text string, size float64, weight int, color string) scene.El {
	e := element("text", "x", cardMargin*k, "y", y*float64(k), "font-size", size*float64(k), "font-weight", weight,
		"fill", color)
	e.Text = text
	return e
}

// element returns an SVG element from pairs of an attribute's name and value.
func element(tag string, pairs ...any) scene.El {
	e := scene.El{Tag: tag}
	for i := 0; i < len(pairs); i += 2 {
		e.Attrs = append(e.Attrs, scene.Attr{Name: fmt.Sprint(pairs[i]), Value: fmt.Sprint(pairs[i+1])})
	}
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
