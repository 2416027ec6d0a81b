package picture

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/textsize"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/scene"
)

// Style says how text is set. Its methods return changed copies.
type Style struct {
	textsize.Font
	Color  Color
	anchor string
	halo   bool
	struck bool
}

// The styles. Nothing is smaller than 12 units.
var (
	Title  = Style{Font: textsize.Font{Size: 15, Bold: true}, Color: Ink}
	Strong = Style{Font: textsize.Font{Size: 13.5, Bold: true}, Color: Ink}
	Body   = Style{Font: textsize.Font{Size: 13.5}, Color: Ink}
	Note   = Style{Font: textsize.Font{Size: 13}, Color: Muted}
	Small  = Style{Font: textsize.Font{Size: 12}, Color: Muted}
	Code   = Style{Font: textsize.Font{Size: 13, Mono: true}, Color: Ink}
	Tick   = Style{Font: textsize.Font{Size: 12, Mono: true}, Color: Muted}
)

// In returns the style in another color.
func (s Style) In(color Color) Style { s.Color = color; return s }

// Sized returns the style at another size.
func (s Style) Sized(size float64) Style { s.Size = size; return s }

// Heavy returns the style in bold.
func (s Style) Heavy() Style { s.Bold = true; return s }

// Centered returns the style with x as the middle of the text.
func (s Style) Centered() Style { s.anchor = "middle"; return s }

// Right returns the style with x as the end of the text.
func (s Style) Right() Style { s.anchor = "end"; return s }

// Haloed returns the style with an outline that keeps lines behind the text from crossing it out.
func (s Style) Haloed() Style { s.halo = true; return s }

// Struck returns the style with a line through the text.
func (s Style) Struck() Style { s.struck = true; return s }

// LineHeight is the distance between the baselines of wrapped text.
func (s Style) LineHeight() float64 { return s.Size + 5 }

// Write draws one line of text whose vertical middle is at y.
func (c *Canvas) Write(x, y float64, text string, s Style) {
	if text == "" {
		return
	}
	if c.named {
		text = membernames.Plain(text)
	}
	shape := c.shape()
	attrs := append(make([]scene.Attr, 0, 6), length("x", x-shape.At.X), length("y", y+0.36*s.Size-shape.At.Y),
		length("font-size", s.Size), scene.Attr{Name: "fill", Value: string(s.Color)})
	set := func(name, value string) { attrs = append(attrs, scene.Attr{Name: name, Value: value}) }
	if s.Bold {
		set("font-weight", "600")
	}
	if s.Mono {
		set("class", "mono")
	}
	if s.anchor != "" {
		set("text-anchor", s.anchor)
	}
	if s.struck {
		set("text-decoration", "line-through")
	}
	if s.halo {
		set("paint-order", "stroke")
		set("stroke", string(Ground))
		set("stroke-width", "4")
		set("stroke-linejoin", "round")
	}
	shape.Body = append(shape.Body, scene.El{Tag: "text", Attrs: attrs, Text: text})
}

// WriteIn draws one line of text, shortened to a width if necessary.
func (c *Canvas) WriteIn(x, y, width float64, text string, s Style) {
	c.Write(x, y, s.Fit(c.namedIn(width, text, s), width), s)
}

// WriteFirst draws the first of several wordings that fits a width, and reports whether one did.
func (c *Canvas) WriteFirst(x, y, width float64, s Style, wordings ...string) bool {
	for i, text := range wordings {
		if i == len(wordings)-1 { // A shorter wording is better than a shortened name.
			text = c.namedIn(width, text, s)
		}
		text = c.Named(text)
		if s.Width(text) <= width {
			c.Write(x, y, text, s)
			return true
		}
	}
	return false
}

// Paragraph draws wrapped text from top downward, and returns where it ends.
func (c *Canvas) Paragraph(x, top, width float64, text string, s Style) float64 {
	for _, line := range s.Wrap(c.Named(text), width) {
		c.Write(x, top+s.LineHeight()/2, line, s)
		top += s.LineHeight()
	}
	return top
}
