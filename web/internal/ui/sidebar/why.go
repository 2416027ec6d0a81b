package sidebar

import (
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/glossary"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Why returns the card that explains what is selected.
func Why(f *wire.Frame) []h.Node {
	w := f.Why
	card := h.El("", h.El("h2", h.Key("title"), w.Title), widget.Close(action.Explain{}, tr.T("Close the explanation")))
	for _, paragraph := range w.Text {
		card.Add(h.El("p", glossary.Annotate(paragraph)))
	}
	var rules []h.Node
	for _, r := range w.Rules {
		rules = append(rules, h.El("p", h.Key("rule "+r.Name), h.Class("rule"), h.El("b", r.Name), " "+r.Sentence+" ",
			h.El("code", r.Ref)))
	}
	reason := min(len(rules), 1) // The first rule is the reason.
	card.With(h.If(len(w.Stages) > 0, widget.Stages(w.Stages)), rules[:reason],
		h.El("div", h.Key("folded"), folded("rules", tr.T("Other rules"), rules[reason:]),
			folded("causes", tr.T("Chain of causes"), causes(w)),
			folded("facts", tr.T("Details"), h.List(h.If(len(w.Facts) > 0, widget.Facts(w.Facts))))))
	buttons := h.El("div", h.Key("actions"), h.Class("row"),
		h.If(w.At >= 0, h.Button(action.Seek(w.At), h.Class("small"), tr.T("Go to %s", tr.Clock(w.At)))))
	for _, b := range w.Actions {
		buttons.Add(h.Button(action.Run{Script: b.Command}, h.Class("small"), h.Title(b.Command), b.Label))
	}
	if m := machine.Member(f, w.Subject.String()); m != nil && !m.Standing.Outside() {
		buttons.Add(h.Button(action.Popup{Kind: action.AdvancedMenu, Subject: m.Name}, h.Class("small"),
			h.Attr("aria-haspopup", "menu"), tr.T("Disk, clock and membership…")))
	}
	card.With(h.If(len(buttons.Kids) > 0, buttons))
	return card.Kids
}

// folded returns a part of the card that opens on request. It stays open for the next card.
func folded(key, summary string, content []h.Node) any {
	return h.If(len(content) > 0, h.El("details", h.Key(key), h.El("summary", summary), content))
}

func causes(w *wire.Why) []h.Node {
	if len(w.Causes) == 0 {
		return nil
	}
	list := h.El("ol", h.Class("causes"))
	for i := range w.Causes {
		c := &w.Causes[i]
		list.Add(h.El("li", h.Key(strconv.FormatUint(c.Seq, 10)),
			h.Button(action.Explain{Selection: c.Select}, h.Class("ev "+c.Tone.String()), eventParts(c))))
	}
	trace := action.Trace{Record: w.Record}
	return h.List(widget.Note(tr.T("The most recent cause is first."), " ",
		h.If(w.Record > 0, h.Button(trace, h.Class("link"), tr.T("Show as a sequence diagram")))), list)
}
