package console

import (
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// How much output the console keeps. Like a terminal, it drops the oldest.
const (
	keptLines = 400
	keptBytes = 500_000
)

// scrollback knows the length of each line that is shown.
type scrollback struct {
	lengths []int
	total   int
}

// add returns the elements to append for some lines, and how many of those already shown must make room.
func (s *scrollback) add(lines []wire.Line) (nodes []h.Node, dropped int) {
	shown := len(s.lengths)
	for _, l := range lines {
		s.lengths, s.total = append(s.lengths, len(l.Text)), s.total+len(l.Text)
	}
	for ; len(s.lengths) > keptLines || s.total > keptBytes && len(s.lengths) > 1; dropped++ {
		s.lengths, s.total = s.lengths[1:], s.total-s.lengths[0]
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
