package picture

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Figure says how a view is drawn as a figure in a document. There it shows one thing, has no introduction and no
// controls of its own, and is only as tall as it reaches.
type Figure struct {
	Options   []string // the words after the view's name
	Draggable bool     // the reader may move the handle
	Since     int64    // when the commands that the figure is about began, in µs
	Wider     float64  // how much more width than usual it needs before it is magnified

	// Foot returns the height that the wrapper keeps for itself at the bottom, at a width. It may be nil.
	Foot func(width float64) float64
}

// NarrowFigure is Narrow for a figure, which has fewer parts.
const NarrowFigure = 600

// NewFigure returns a canvas for a figure of a size in drawing units. Its Size grows from 0 as the view reaches down.
func NewFigure(frame *wire.Frame, size scene.Size, previous *Picture, f Figure) *Canvas {
	c := &Canvas{Frame: frame, Previous: previous, Figure: &f, room: size.H}
	c.Scale, c.Size.W = 1, size.W
	side := 20.0
	if c.IsNarrow() {
		side = 12
	}
	c.Area = scene.Rect{X: side, Y: 14, W: size.W - 2*side, H: 240}
	c.Begin("ground")
	return c
}

// Fits reports whether a figure has to fit a height, as in a lesson. It is then scaled down if it reaches further.
func (c *Canvas) Fits() bool { return c.room > 0 }

// Stretch returns the height of each of some parts of a figure, where the rest takes a fixed height. That is the usual
// height, or up to the most if the wrapper has room to spare.
func (c *Canvas) Stretch(usual, most float64, parts int, rest float64) float64 {
	return min(max((c.room-2*c.Area.Y-rest)/float64(max(parts, 1)), usual), most)
}

// Has reports whether the canvas is a figure's that has an option.
func (c *Canvas) Has(option string) bool {
	return c.Figure != nil && slices.Contains(c.Figure.Options, option)
}

// Introduce is Heading for the heading of a whole view. In a figure, the text around it does that, and a lesson
// needs only the title, as does a tight layout. A tight lesson has no room even for that.
func (c *Canvas) Introduce(box scene.Rect, title, explanation string) scene.Rect {
	if c.Figure != nil && (!c.Fits() || c.Tight) {
		return box
	}
	if c.Tight {
		explanation = ""
	}
	return c.Heading(box, title, explanation)
}

// Explain fills a figure that has nothing to show with a sentence that says why.
func (c *Canvas) Explain(sentence string) {
	c.Text = sentence
	c.Reach(c.Paragraph(c.Area.X, c.Area.Y, c.Area.W, sentence, Note))
}

// Preformatted is Paragraph for a monospaced style. It keeps spaces and line ends, and breaks words that are too long.
func (c *Canvas) Preformatted(x, top, width float64, text string, s Style) float64 {
	columns := max(int(width/s.Width("m")), 1)
	for line := range strings.Lines(text) {
		for rest := []rune(strings.TrimRight(line, "\n")); len(rest) > 0; top += s.LineHeight() {
			end := min(columns, len(rest))
			for at := end; end < len(rest) && at > columns/2; at-- {
				if rest[at-1] == ' ' {
					end = at
					break
				}
			}
			c.Write(x, top+s.LineHeight()/2, strings.ReplaceAll(string(rest[:end]), " ", "\u00a0"), s)
			rest = rest[end:]
		}
	}
	return top
}
