package tables

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// History lists the run's commands and its branches.
func History(t *wire.Tape, _ *wire.Frame) []h.Node {
	branches := toolbar()
	for i, b := range t.Branches {
		branches.Add(h.Button(action.Branch(i), h.Key(b.Name), h.State("aria-pressed", i == t.Current),
			widget.BranchName(i, b), h.If(b.Forked >= 0, " · "+tr.Clock(b.Forked))))
	}
	nodes := h.List(h.If(len(t.Branches) > 1, branches))
	if len(t.Rows) == 0 {
		return h.List(nodes, widget.Empty(tr.T("Your commands will be listed here. A shared link includes them.")))
	}
	var rows []h.Node
	for i, r := range t.Rows {
		class := ""
		if r.Future {
			class = "muted"
		} else if i+1 == len(t.Rows) || t.Rows[i+1].Future {
			class = "now"
		}
		rows = append(rows, h.El("tr", h.Class(class),
			numeric(h.Button(action.Seek(r.At), h.Class("link"), h.Title(tr.T("Go to this moment")), tr.Clock(r.At))),
			code(r.Text)))
	}
	return append(nodes, widget.Table(tr.T("Command history"), rows,
		widget.Num(tr.T("Time")), widget.Col(tr.T("Command"))))
}
