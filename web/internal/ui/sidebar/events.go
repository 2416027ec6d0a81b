package sidebar

import (
	"slices"
	"sort"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

var filters = [...]struct{ id, label, about string }{
	{"main", tr.Mark("Main"), tr.Mark("The most important events")},
	{"yours", tr.Mark("Yours"), tr.Mark("Your commands, and the clients' requests and responses")},
	{"elections", tr.Mark("Elections"), tr.Mark("Votes and changes of leader")},
	{"messages", tr.Mark("Messages"), tr.Mark("Messages that were sent, received or lost")},
	{"disk", tr.Mark("Disk"), tr.Mark("Writes to disk")},
	{"watches", tr.Mark("Watches"), tr.Mark("Events that watchers received")},
	{"faults", tr.Mark("Faults"), tr.Mark("Everything that went wrong")},
	{"all", tr.Mark("All"), tr.Mark("Every event, in the protocol's own terms")},
}

// Filters returns the buttons that choose which events are listed.
func Filters(current string) (buttons []h.Node) {
	for _, f := range filters {
		buttons = append(buttons, h.Button(intent.FilterEvents(f.id), h.Title(tr.Lookup(f.about)),
			h.State("aria-pressed", f.id == current), h.TabStop(f.id == current), tr.Lookup(f.label)))
	}
	return buttons
}

// Events lists what has happened, a line for the current moment, and what lies ahead of it.
func Events(f *wire.Frame) []h.Node {
	l := f.Events
	var note h.Node
	switch {
	case l.Reading:
		note = widget.Note(h.Role("status"), tr.T("Looking for earlier events…"))
	case l.Earlier:
		note = h.Button(intent.EarlierEvents(), h.Class("earlier quiet"), tr.T("Show earlier events"))
	case len(l.Rows) == 0:
		note = widget.Note(tr.T("There are no recent events of this kind."))
	}
	rows := make([]h.Node, 0, len(l.Rows)+1)
	for i := range l.Rows {
		e := &l.Rows[i]
		rows = append(rows, h.El("div", h.Key(strconv.FormatUint(e.Seq, 10)), h.Role("listitem"),
			h.Button(action.Explain{Selection: e.Select}, h.Class(eventClass(f, e)), h.TabStop(i == len(l.Rows)-1),
				eventParts(e))))
	}
	past := sort.Search(len(l.Rows), func(i int) bool { return l.Rows[i].Seq > f.Playback.Seq })
	// While the run plays, the list trails the clock a little, so its end is not marked as the present.
	if !f.Playback.Playing || past < len(rows) {
		rows = slices.Insert(rows, past, h.El("div", h.Key("now"), h.Class("now-line"), h.Role("listitem"),
			tr.T("Now: %s", tr.Clock(f.Playback.Now))))
	}
	return h.List(h.El("div", note, h.El("div", h.Key("list"), h.Role("list"), rows)))
}

func eventClass(f *wire.Frame, e *wire.Event) string {
	class := "ev " + e.Tone.String()
	add := func(name string, on bool) {
		if on {
			class += " " + name
		}
	}
	add("on", f.Why != nil && e.Select == f.Why.Subject)
	add("own", e.Own)
	add("said", e.Seq == uint64(f.Caption.Why.Number))
	add("later", e.Seq > f.Playback.Seq)
	return class
}

func eventParts(e *wire.Event) []h.Node {
	return h.List(h.El("span", tr.Clock(e.At)), h.El("span", e.Where),
		h.El("span", h.If(e.Verb != "", h.List(h.El("b", e.Verb), " ")), e.Text))
}
