package tables

import (
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Checks lists the safety rules and whether they hold.
func Checks(c *wire.Checks, _ *wire.Frame) []h.Node {
	if len(c.Rows) == 0 {
		return widget.Empty(tr.T("Nothing has been checked yet. The rules are checked after every step."))
	}
	overall := wire.Bad
	if c.Good {
		overall = wire.Good
	}
	var rows []h.Node
	for _, r := range c.Rows {
		tone := r.State.Tone()
		rows = append(rows, h.El("tr", h.Key(r.Name),
			td(h.El("b", r.Name), aside("muted", r.Sentence), aside("m muted", r.Ref)),
			td(h.El("span", h.Class("nowrap "+tone.String()), signs[tone]+r.State.Text()),
				aside("muted", r.Detail))))
	}
	return h.List(toolbar(pill(overall, c.Summary)),
		widget.Table(tr.T("Safety rules"), rows, widget.Col(tr.T("Rule")), widget.Col(tr.T("Result"))))
}
