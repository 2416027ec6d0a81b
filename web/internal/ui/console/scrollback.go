package console

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The console shows only its latest output, and keeps more as text that can be saved.
const (
	shownLines = 400
	shownBytes = 500_000
	keptBytes  = 8_000_000
)

// scrollback is the output since the console was last cleared.
type scrollback struct {
	kept                []string
	hidden              int // how many of them are not shown
	keptSize, shownSize int
	lost                bool // even earlier output is not kept
}

// add returns the elements to append for some lines, and how many of those already shown must make room.
func (s *scrollback) add(lines []wire.Line) (nodes []h.Node, dropped int) {
	shown := len(s.kept) - s.hidden
	for _, l := range lines {
		if l.Kind == wire.LineTyped {
			l.Text = "$ " + l.Text
		}
		s.kept = append(s.kept, l.Text)
		s.keptSize, s.shownSize = s.keptSize+len(l.Text)+1, s.shownSize+len(l.Text)
	}
	for n := shown + len(lines); n > shownLines || s.shownSize > shownBytes && n > 1; n-- {
		s.shownSize -= len(s.kept[s.hidden])
		s.hidden++
		dropped++
	}
	for ; s.keptSize > keptBytes && s.hidden > 0; s.hidden-- {
		s.keptSize -= len(s.kept[0]) + 1
		s.kept[0], s.kept, s.lost = "", s.kept[1:], true
	}
	for _, l := range lines[max(dropped-shown, 0):] {
		node := h.El("div", h.Class(l.Kind.String()), h.Flag("data-excerpt", l.Excerpt != 0), l.Text)
		if l.Excerpt != 0 {
			node.Add(h.El("span", h.Class("rest"), tr.T("This output is cut short."), " ",
				h.Button(action.Send{Kind: wire.Share, Text: "output", N: int64(l.Excerpt)}, h.Class("link"),
					tr.T("Save all %s", text.Size(int64(l.Bytes))))))
		}
		nodes = append(nodes, node)
	}
	return nodes, min(dropped, shown)
}

// notice goes above the output once some of it is hidden.
func (s *scrollback) notice() h.Node {
	label := tr.T("Save the whole log")
	if s.lost {
		label = tr.T("Save the last %s of the log", text.Size(keptBytes))
	}
	return h.El("p", h.Class("rest"), tr.T("Earlier output is hidden."), " ",
		h.Button(action.SaveOutput, h.Class("link"), label))
}

// log returns everything that is kept, shown or not.
func (s *scrollback) log() string { return strings.Join(s.kept, "\n") + "\n" }
