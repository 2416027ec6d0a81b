// Package planner is the capacity planner's dialog.
package planner

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Prefix starts the fragment of a link to a plan.
const Prefix = "#plan="

// Form returns the fields of a plan, without their values. With folded, its groups start closed.
func Form(p *wire.Planned, folded bool) []h.Node {
	size := func(name, label string) h.Node {
		return h.Button(action.Plan{Text: typical(name)}, h.Attr("aria-pressed", strconv.FormatBool(name == p.Size)), label)
	}
	nodes := h.List(widget.Note(tr.T("Start from a typical size, and change what differs.")),
		h.El("div", h.Class("row"), h.Role("group"), h.Label(tr.T("Typical sizes")), size("small", tr.T("Small")),
			size("medium", tr.T("Medium")), size("large", tr.T("Large")), size("etcd", tr.T("No Kubernetes"))))
	for from, to := 0, 0; from < len(p.Fields); from = to {
		heading := p.Fields[from].Heading
		group := h.El("div", h.Class("settings"), h.Role("group"), h.Label(heading))
		for to = from; to == from || to < len(p.Fields) && p.Fields[to].Heading == ""; to++ {
			f := p.Fields[to]
			group.Add(h.El("label", h.El("span", f.Label, h.If(f.Note != "", h.El("small", f.Note))),
				widget.Setting(f.Key, h.ID("plan-"+f.Key), h.If(f.Automatic, h.Attr("placeholder", f.Value)))))
		}
		nodes = append(nodes, h.El("details", h.Flag("open", !folded), h.El("summary", heading), group))
	}
	return nodes
}

// typical returns the plan for a size, with the quota that is recommended for it. The medium preset has a larger one,
// which links and the command line keep.
func typical(size string) string {
	if size == "medium" {
		return "size=medium&quota=2GiB"
	}
	return "size=" + size
}
