package engine

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// What the console shows of one output. A single watch can print gigabytes, so the page gets only an excerpt, and asks
// for the whole text if the user wants to save it.
const (
	rowBytesMost    = 2000
	rowBytesKept    = 200 // of a row that is longer
	outputBytesMost = 64 << 10
	excerptsKept    = 400 // as many as the console keeps lines
)

// excerpts can produce the whole text of the latest outputs that were cut short. They are numbered from 1.
type excerpts struct {
	count int
	whole [excerptsKept]func() string
}

// say adds a translated message to the console.
func (e *Engine) say(kind wire.LineKind, template string, args ...any) {
	e.printf(kind, "%s", tr.T(template, args...))
}

// printf adds a line that is not translated, such as a command.
func (e *Engine) printf(kind wire.LineKind, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	e.addLine(kind, text, func() string { return text })
}

// addLine adds a text to the console, or its excerpt. In that case it keeps again, which returns the text once more and
// usually takes far less memory.
func (e *Engine) addLine(kind wire.LineKind, text string, again func() string) wire.Line {
	l := wire.Line{Kind: kind, Text: excerpt(text)}
	if kind == wire.LineTyped {
		l.Login = view.Login(e.run.World())
	}
	if x := &e.excerpts; l.Text != text {
		x.count++
		x.whole[x.count%excerptsKept] = again
		l.Excerpt, l.Bytes = x.count, len(text)
	}
	e.lines, e.heading = append(e.lines, l), noted{}
	return l
}

func excerpt(text string) string {
	var b strings.Builder
	for row := range strings.Lines(text) {
		if b.Len() >= outputBytesMost {
			return b.String() + "…"
		}
		content, ends := strings.CutSuffix(row, "\n")
		if len(content) > rowBytesMost {
			if row = strings.ToValidUTF8(content[:rowBytesKept], "") + "…"; ends {
				row += "\n"
			}
		}
		b.WriteString(row)
	}
	return b.String()
}

// wholeOutput returns the text of an excerpt as a file.
func (e *Engine) wholeOutput(n int) (file wire.File) {
	x := &e.excerpts
	if n < 1 || n > x.count || n <= x.count-excerptsKept {
		e.say(wire.LineErr, "That output is no longer kept. Only the last %d long outputs can be saved.", excerptsKept)
		return file
	}
	return wire.File{Text: x.whole[n%excerptsKept](), Ending: ".txt"}
}
