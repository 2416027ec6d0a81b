package lessons

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

const drills = "drills"

// topics are those of core/lesson, with their names.
var topics = [...][2]string{{"", tr.Mark("Main path")}, {"quorum", tr.Mark("Quorum and elections")},
	{"replication", tr.Mark("Replication")}, {"reads", tr.Mark("Reads and revisions")}, {"watches", tr.Mark("Watches")},
	{"storage", tr.Mark("Compaction and size")}, {"kubernetes", "Kubernetes"}, {"performance", tr.Mark("Performance")},
	{"operations", tr.Mark("Operations")}, {"leases", tr.Mark("Leases and locks")}, {drills, tr.Mark("On-call drills")},
	{"puzzles", tr.Mark("Puzzles")}}

// List returns the drawer's contents while no lesson is open: the main path, or what a search or a topic finds.
func (x *Index) List() []h.Node {
	content, next, onPath := body("list"), x.next(""), x.Query == "" && x.Topic == ""
	title, about := tr.T("Lessons"),
		tr.T("Predict what a cluster will do, then find out. The main path takes about an hour.")
	if len(x.all) > 0 && !slices.ContainsFunc(x.all, func(e entry) bool { return e.main && !x.done(&e) }) {
		about = "✓ " + tr.T("You have finished the main path. Put it to use in a drill, or go deeper into a topic.")
	}
	if x.Topic == drills {
		title, about, next = tr.T("Drills"), tr.T("You are on call. Find out what is wrong with the cluster, and fix it."),
			nil
	}
	content.With(h.El("p", h.Key("about"), about))
	if next != nil {
		content.Add(h.El("div", h.Key("next"),
			h.Button(action.Lesson{Address: next.id}, h.Class("primary"), tr.T("Start: %s", next.title))))
	}
	isOpenDrill := func(e entry) bool { return slices.Contains(e.topics, drills) && !x.done(&e) }
	if i := slices.IndexFunc(x.all, isOpenDrill); i >= 0 {
		content.Add(h.El("div", h.Key("drill"), h.Button(action.Lesson{Address: x.all[i].id}, tr.T("Try an on-call drill"))))
	}
	filter := h.El("select", h.ID("lesson-topic"), h.Label(tr.T("Topic")))
	for _, topic := range topics {
		filter.Add(widget.Option(topic[0], tr.Lookup(topic[1]), x.Topic))
	}
	list := h.El("ol", h.Key("map"), h.Class("map"))
	for i := range x.all {
		if e := &x.all[i]; onPath && e.main || !onPath && x.matches(e) {
			list.Add(x.row(e, len(list.Kids)+1, e == next))
		}
	}
	content.With(h.El("div", h.Key("find"), h.Class("lesson-find"), widget.Input("text", h.ID("lesson-query"),
		h.Label(tr.T("Search all lessons")), h.Attr("placeholder", tr.T("Search all lessons")), h.Attr("value", x.Query)),
		filter), list,
		h.El("p", h.Key("none"), h.Role("status"), h.If(len(list.Kids) == 0 && !onPath, tr.T("No lesson matches."))),
		h.El("div", h.Key("more"), h.Class("row"), h.Button(action.Tour, tr.T("Take the guided tour")),
			h.Button(action.Extra{Name: "quiz"}, tr.T("Take the quiz")),
			h.Button(action.Extra{Name: "results"}, tr.T("My results")),
			h.Button(action.Extra{Name: "edit"}, tr.T("Write a lesson"))),
		h.El("div", h.Key("languages"), widget.LanguageButtons()))
	return h.List(head(title, nil), content)
}

func (x *Index) row(e *entry, number int, next bool) h.Node {
	sign, done := strconv.Itoa(number), x.done(e)
	if done {
		sign = "✓"
	}
	return h.El("li", h.Button(action.Lesson{Address: e.id}, h.If(done, h.Class("done")),
		h.If(next, h.Attr("aria-current", "true")), h.El("i", h.Decorative(), sign),
		h.El("span", h.If(done, h.El("span", h.Class("sr"), tr.T("Done:")+" ")), e.title),
		h.El("small", tr.T("%s min", e.minutes))))
}

// body returns the part that scrolls. It can take the focus, so that keys scroll it.
func body(key string) h.Node {
	return h.El("div", h.Key(key), h.ID("drawer-body"), h.Class("drawer-body"), h.TabStop(true), h.Role("group"),
		h.Attr("aria-labelledby", "drawer-title"))
}

func head(title string, below []h.Node) h.Node {
	return h.El("div", h.Key("head"), h.Class("drawer-head"), h.El("h2", h.ID("drawer-title"), title),
		widget.Close(action.CloseLessons, tr.T("Close the lessons")), below)
}
