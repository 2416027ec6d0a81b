package tables

import (
	"cmp"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Tour lists the steps of the guided tour.
func Tour(s *wire.Start, _ *wire.Frame) []h.Node {
	list := h.El("ol", h.Class("minute"))
	for i := range s.Steps {
		list.Add(tourStep(i, &s.Steps[i]))
	}
	return h.List(h.El("div", h.Key("tour"), h.Class("start"),
		h.El("p", tr.T("etcd keeps its data on several members that must agree on every change. "+
			"These steps show how, in about a minute.")), list,
		h.El("p", h.Button(action.ListLessons, tr.T("Continue with the lessons")))))
}

func tourStep(i int, s *wire.StartStep) h.Node {
	sign, about := strconv.Itoa(i+1), s.About
	var button h.Node
	switch {
	case s.State == wire.Done:
		sign, about = "✓", cmp.Or(s.Result, s.About)
	case s.Guided:
		about, button = s.Task, h.Button(action.Send{Kind: wire.GuideFrom, N: -1}, h.Class("small"), tr.T("Stop"))
	default:
		button = h.Button(action.Send{Kind: wire.GuideFrom, N: int64(i)}, h.Class("small"),
			h.Label(tr.T("Guide me: %s", s.Title)), tr.T("Guide me"))
	}
	return h.El("li", h.Class(s.State.String()), h.If(s.State == wire.Current, h.Attr("aria-current", "step")),
		h.El("i", h.Decorative(), sign),
		h.El("div", h.If(s.State == wire.Done, h.El("span", h.Class("sr"), tr.T("Done:")+" ")), h.El("b", s.Title),
			h.El("p", widget.Inline(about))), button)
}
