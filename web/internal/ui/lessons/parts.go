package lessons

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Lists says where the pages that list the lessons are.
type Lists struct {
	Lessons, Drills string // URLs
	NewTab          bool   // the simulator is embedded
}

func (l Lists) link(url, label string) h.Node {
	return h.El("a", h.Class("to-list"), h.Attr("href", url), h.If(l.NewTab, h.Attr("target", "_blank")), label)
}

func (l Lists) allLessons() h.Node { return l.link(l.Lessons, tr.T("All lessons")) }
func (l Lists) allDrills() h.Node  { return l.link(l.Drills, tr.T("All drills")) }

// body returns the part that scrolls. It can take the focus, so that keys scroll it.
func body(key string) h.Node {
	return h.El("div", h.Key(key), h.ID("drawer-body"), h.Class("drawer-body"), h.TabStop(true), h.Role("group"),
		h.Attr("aria-labelledby", "drawer-title"))
}

func head(title string, below []h.Node) h.Node { return headWith(title, closeLesson(), below) }

func headWith(title string, closeButton any, below []h.Node) h.Node {
	return h.El("div", h.Key("head"), h.Class("drawer-head"), h.El("h2", h.ID("drawer-title"), title), closeButton, below)
}

func closeLesson() h.Node { return widget.Close(action.CloseLessons, tr.T("Close the lesson")) }

// stepList shows which steps of a lesson are done.
func stepList(steps []wire.CaptionStep) []h.Node {
	list := h.El("ol", h.Key("steps"), h.Class("steps"), h.Label(tr.T("Steps")))
	for _, s := range steps {
		list.Add(h.El("li", h.Class(s.State.String()), h.If(s.State == wire.Current, h.Attr("aria-current", "step")), s.Text))
	}
	return h.List(list)
}
