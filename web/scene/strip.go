package scene

import "strings"

// Picture is one of those in a strip.
type Picture struct {
	Shapes  []Shape
	Size    Size
	Caption string // above it
	Title   string // what is to be seen, in words
}

// How a strip is laid out.
const (
	stripColumns = 3
	stripCaption = 40 // the height of the room for a caption, above its picture
	stripMargin  = 24 // between pictures
)

// Strip writes pictures as one file, in rows, each below its caption.
func Strip(list []Picture, title string) string {
	var parts strings.Builder
	var whole, cell Size
	for i := range list {
		cell = Size{max(cell.W, list[i].Size.W), max(cell.H, list[i].Size.H)}
	}
	for i := range list {
		p := &list[i]
		at := Point{float64(i%stripColumns) * (cell.W + stripMargin),
			float64(i/stripColumns) * (cell.H + stripCaption + stripMargin)}
		whole = Size{max(whole.W, at.X+p.Size.W), max(whole.H, at.Y+stripCaption+p.Size.H)}
		parts.WriteString(`<text x="` + num(at.X+stripMargin) + `" y="` + num(at.Y+stripCaption*2/3) +
			`" font-size="16" font-weight="600" fill="var(--ink)">` + Escape(p.Caption) + "</text>\n" +
			`<svg x="` + num(at.X) + `" y="` + num(at.Y+stripCaption) + `" ` + box(p.Size) + ">\n<title>" + Escape(p.Title) + "</title>\n" + inLayers(p.Shapes) + "</svg>\n")
	}
	return file(whole, title, parts.String())
}
