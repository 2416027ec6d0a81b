package console

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The console shows only its latest output, and keeps more as text that can be saved.
const (
	shownLines = 400
	shownBytes = 500_000
	keptBytes  = 8_000_000
)

// scrollback is the output since the console was last cleared. Positions count lines from there.
type scrollback struct {
	kept     []wire.Line
	size     int // of their texts
	lost     int // the position of kept[0]
	from, to int // the positions of the lines that are shown
	width    int // in characters, that new tables have to fit; 0: any
}

// add keeps some lines. They are shown by the next call of catchUp.
func (s *scrollback) add(lines []wire.Line) {
	for _, l := range lines {
		s.kept, s.size = append(s.kept, l), s.size+len(l.Text)+1
	}
	for ; s.size > keptBytes && len(s.kept) > 1; s.lost++ {
		s.size -= len(s.kept[0].Text) + 1
		s.kept[0], s.kept = wire.Line{}, s.kept[1:]
	}
}

// behind reports whether some lines have been added but not shown yet.
func (s *scrollback) behind() bool { return s.to < s.lost+len(s.kept) }

// catchUp returns the elements to append, and how many of those already shown must make room.
func (s *scrollback) catchUp() (nodes []h.Node, dropped int) {
	first := len(s.kept)
	for size := 0; first > 0 && len(s.kept)-first < shownLines; first-- {
		size += len(s.kept[first-1].Text)
		if size > shownBytes && first < len(s.kept) { // The newest line is shown however long it is.
			break
		}
	}

	for _, l := range s.kept[max(first, s.to-s.lost):] {
		nodes = append(nodes, lineNode(l, s.width))
	}

	dropped = min(s.lost+first, s.to) - s.from
	s.from, s.to = s.lost+first, s.lost+len(s.kept)
	return nodes, dropped
}

// lineNode returns a line's element. Its tables are fitted to a width in characters, unless that is 0.
func lineNode(l wire.Line, width int) h.Node {
	node := h.El("div", h.Class(l.Kind.String()), h.Flag("data-excerpt", l.Excerpt != 0),
		h.If(l.Login != "", h.Attr("data-login", l.Login)))
	if width > 0 && l.Kind == wire.LineOut {
		node.With(fitted(l.Text, width))
	} else {
		node.With(l.Text)
	}
	if l.Excerpt != 0 {
		node.Add(h.El("span", h.Class("rest"), tr.T("This output is cut short."), " ",
			h.Button(action.Send{Kind: wire.SaveOutput, N: int64(l.Excerpt)}, h.Class("link"),
				tr.T("Save all %s", tr.Size(int64(l.Bytes))))))
	}
	return node
}

// notice goes above the output once some of it is hidden.
func notice() h.Node {
	return h.El("p", h.Class("rest"), tr.T("Earlier output is hidden."), " ",
		h.Button(action.SaveOutput, h.Class("link"), tr.T("Save the log")))
}

// log returns everything that is kept, shown or not.
func (s *scrollback) log() string {
	var b strings.Builder
	if s.lost > 0 {
		b.WriteString("# " + tr.T("The log keeps only the last %s.", text.Size(keptBytes)) + "\n")
	}
	for _, l := range s.kept {
		if l.Kind == wire.LineTyped {
			b.WriteString("$ ")
		}
		b.WriteString(l.Text + "\n")
		if l.Excerpt != 0 {
			b.WriteString("# " + tr.T("This output is cut short.") + "\n")
		}
	}
	return b.String()
}
