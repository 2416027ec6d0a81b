package firstscreen

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
)

// logs returns the end of each member's log, and a line below that explains it.
func (s *Scene) logs() h.Node {
	title := tr.T("The latest writes in each log")
	table := h.El("div", h.Role("table"), h.Label(title))
	for i := range s.Members {
		m := &s.Members[i]
		row := h.El("div", h.Role("row"), h.Attr("data-role", string(m.Role)), h.El("b", h.Role("rowheader"), m.Name))
		for _, e := range m.Log {
			row.Add(entry(e))
		}
		table.Add(row)
	}
	return h.El("div", h.Class("fs-logs"), h.El("h3", title), table, s.legend(title))
}

func entry(e Entry) h.Node {
	below := h.El("span", stateName(e.State))
	if e.Replaced != "" {
		below = h.El("del", h.Title(tr.T("discarded")), e.Replaced)
	}
	return h.El("div", h.Role("cell"), h.Attr("data-state", string(e.State)), h.Flag("data-elected", e.Elected),
		h.Attr("data-tint", strconv.Itoa(scene.TermSlot(e.Term))), h.El("code", e.Text), " ", below)
}

func stateName(s State) string {
	switch s {
	case OnItsWay:
		return tr.T("on its way")
	case Writing:
		return tr.T("writing")
	case OnDisk:
		return tr.T("on disk")
	case Stranded:
		return tr.T("unconfirmed")
	default:
		return ""
	}
}

// legend counts the copies of a write that is under way, or else explains the mark of an election. A phone has no
// room for the title above the logs, and shows it here when it can.
func (s *Scene) legend(title string) h.Node {
	line := h.El("div", h.Class("fs-legend"))
	if c := s.Copies; c != nil {
		for i := range c.Need {
			line.Add(h.El("i", h.Flag("data-has", i < c.Have)))
		}
		line.Add(h.Text(tr.T("copies on disk: %d; needed: %d", c.Have, c.Need)))
		return line
	}

	var marked []Entry
	for _, m := range s.Members {
		marked = append(marked, slices.DeleteFunc(slices.Clone(m.Log), func(e Entry) bool { return !e.Elected })...)
	}
	mark := h.El("i", h.Class("fs-mark"))
	switch {
	case slices.ContainsFunc(marked, func(e Entry) bool { return e.State == Committed }):
		line.With(mark, tr.T("a new leader's writes have a new color"))
	case len(marked) > 0:
		line.With(mark, tr.T("a new leader took over here"))
	default:
		line.Add(h.El("span", h.Class("fs-title"), h.Decorative(), title))
	}
	return line
}
