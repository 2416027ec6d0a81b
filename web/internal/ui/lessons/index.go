// Package lessons is the drawer beside the stage, which shows the list of lessons or the one that is open.
package lessons

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// entry is a lesson in the list.
type entry struct {
	id, track, minutes, title string
	advanced                  bool
}

// Index is all lessons in their order, and the IDs of those that the user has completed.
type Index struct {
	all       []entry
	Completed []string
}

var trackTitles = map[string]string{"start": tr.Mark("Start here"), "debug": tr.Mark("Debug inconsistencies"),
	"predict": tr.Mark("Predict failure modes"), "tune": tr.Mark("Tune performance"), "plan": tr.Mark("Plan capacity"),
	"golf": tr.Mark("Golf: use the fewest faults")}

// Read reads an index.txt, whose lines look like "S4 start 2 core Partition the network".
func (x *Index) Read(contents string) {
	x.all = nil
	for line := range strings.Lines(contents) {
		if w := strings.SplitN(strings.TrimSpace(line), " ", 5); len(w) == 5 {
			x.all = append(x.all, entry{w[0], w[1], w[2], w[4], w[3] == "deeper"})
		}
	}
}

// next returns the first lesson after one that has not been completed, or nil.
func (x *Index) next(after string) *entry {
	for i := slices.IndexFunc(x.all, func(e entry) bool { return e.id == after }) + 1; i < len(x.all); i++ {
		if !slices.Contains(x.Completed, x.all[i].id) {
			return &x.all[i]
		}
	}
	return nil
}

// List returns the drawer's contents while no lesson is open.
func (x *Index) List() []h.Node {
	content, next := body("list"), x.next("")
	content.With(h.El("p", tr.T("Each lesson asks you to predict what will happen, and then lets you try it. "+
		"Your progress is saved in this browser.")))
	if next != nil {
		content.Add(h.El("div", h.Key("next"),
			h.Button(action.Lesson{Address: next.id}, h.Class("primary"), tr.T("Start: %s", next.title))))
	}
	for rest := x.all; len(rest) > 0; {
		n := 1
		for n < len(rest) && rest[n].track == rest[0].track {
			n++
		}
		content.Add(x.track(rest[:n], next))
		rest = rest[n:]
	}
	content.With(h.El("div", h.Key("more"), h.Class("row"), h.Button(action.Tour, tr.T("Take the guided tour")),
		h.Button(action.Extra{Name: "quiz"}, tr.T("Take the quiz")),
		h.Button(action.Extra{Name: "results"}, tr.T("My results")),
		h.Button(action.Extra{Name: "edit"}, tr.T("Write a lesson"))),
		h.El("div", h.Key("languages"), widget.LanguageButtons()))
	return h.List(head(tr.T("Lessons"), nil), content)
}

// track returns the lessons of one track. That of the next lesson is unfolded.
func (x *Index) track(entries []entry, next *entry) h.Node {
	list, completed := h.El("ol", h.Class("map")), 0
	for i := range entries {
		e := &entries[i]
		sign, length, done := e.id, tr.T("%s min", e.minutes), slices.Contains(x.Completed, e.id)
		if e.advanced {
			length = tr.T("advanced · %s min", e.minutes)
		}
		if done {
			sign, completed = "✓", completed+1
		}
		list.Add(h.El("li", h.Button(action.Lesson{Address: e.id}, h.If(done, h.Class("done")),
			h.If(e == next, h.Attr("aria-current", "true")), h.El("i", h.Decorative(), sign),
			h.El("span", h.If(done, h.El("span", h.Class("sr"), tr.T("Done:")+" ")), e.title), h.El("small", length))))
	}
	name := entries[0].track
	return h.El("details", h.Key(name), h.Flag("open", next != nil && next.track == name),
		h.El("summary", h.El("b", tr.Lookup(trackTitles[name])), " ", tr.T("%d of %d done", completed, len(entries))), list)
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
