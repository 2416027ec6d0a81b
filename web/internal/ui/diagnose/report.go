// Package diagnose renders the likely causes of a real cluster's trouble for the Diagnose page. It runs in a worker, in
// a binary of its own, and static/diagnose shows what it renders.
//
// What the user pastes stays in that worker. Only a reproduction's script is ever sent to the engine, and it has names
// or addresses only if the user has asked for that.
package diagnose

import (
	"strconv"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/recipes"
	"github.com/etcdscope/etcdscope/web/internal/ui/remote"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// View is a report as the page shows it.
type View struct {
	Report *diagnose.Report
	Chosen int     // the finding that is shown
	Named  bool    // reproductions have the members' names and addresses
	Width  float64 // for a picture
	Guide  string  // the address of the guide, if the site has one
}

// Verdict returns the answer in one sentence, under a line that says how sure it is.
func (v *View) Verdict() []h.Node {
	r := v.Report
	headline, sentence, tone := tr.Of(r.Headline()), tr.Of(r.Sentence()), string(r.Verdict)
	if len(r.Findings) > 0 {
		f := &r.Findings[v.Chosen]
		sentence = tr.Of(f.Sentence())
		if f.Likely {
			tone = "likely"
		} else if f.Tied {
			headline = tr.T("The evidence cannot decide. One possibility:")
		}
		if v.Chosen > 0 && !f.Tied {
			headline = tr.T("Also found: %s", tr.Lookup(f.Cause.Title))
		}
		if f.Recovery != nil {
			headline = tr.Of(f.RecoveryHeadline())
			tone = string(diagnose.Inconclusive)
		}
	}
	return h.List(h.El("p", h.Class("headline "+tone), headline), h.El("h3", sentence))
}

// Result returns everything below the verdict.
func (v *View) Result() (nodes []h.Node) {
	r := v.Report
	if !r.Advice().IsZero() {
		nodes = append(nodes, h.El("p", h.Key("advice"), h.Class("advice"), widget.Inline(tr.Of(r.Advice()))))
	}
	if len(r.Findings) > 1 {
		choices := h.El("div", h.Key("choices"), h.Class("choices"), h.Role("group"), h.Label(tr.T("Causes")))
		for i, f := range r.Findings {
			choices.Add(remote.Button("show "+strconv.Itoa(i), h.State("aria-pressed", i == v.Chosen),
				tr.Lookup(f.Cause.Title), " ", h.El("small", tr.Of(f.Status()))))
		}
		nodes = append(nodes, choices)
	}
	switch next, look := r.Next(); {
	case len(r.Findings) > 0:
		nodes = append(nodes, v.finding(), others(r))
	case next.Text != "":
		nodes = append(nodes, others(r), v.next(next, look))
		nodes = append(nodes, recipes.Untested(next)...)
	case r.Verdict == diagnose.Unexplained:
		nodes = append(nodes, others(r))
	case r.Verdict == diagnose.NothingWrong:
		nodes = append(nodes, h.El("div", h.Key("health"), h.El("h4", tr.T("Evidence")), quotes(r.Health)), others(r))
	}
	nodes = append(nodes, widget.Note(h.Key("coverage"), tr.Of(r.Coverage())))
	if len(r.Unknown) > 0 {
		nodes = append(nodes, h.El("details", h.Key("unknown"), h.El("summary", tr.T("The first of those lines")),
			quotes(r.Unknown)))
	}
	return nodes
}

// others explains the warnings and errors that support no finding.
func others(r *diagnose.Report) h.Node {
	trouble, harmless := h.El("ul", h.Class("evidence")), h.El("ul", h.Class("evidence"))
	for _, remark := range r.Remarks {
		item := h.El("li", widget.Inline(tr.Of(remark.Message())), quotes([]input.Line{remark.Line}))
		if remark.IsHarmless() {
			harmless.Add(item)
		} else {
			trouble.Add(item)
		}
	}
	for _, e := range r.Notes {
		trouble.Add(h.El("li", widget.Inline(tr.Of(e.Message())+" "+tr.Of(e.Outlook())), quotes(e.Lines[:1],
			e.Rule.Messages...)))
	}
	isAll := len(r.Findings) == 0
	title := tr.T("Other warnings and errors (%d)", len(trouble.Kids))
	if isAll {
		title = tr.T("What the warnings and errors mean (%d)", len(trouble.Kids))
	}
	return h.El("div", h.Key("others"),
		h.If(len(trouble.Kids) > 0, h.El("details", h.Key("notes"), h.Flag("open", isAll),
			h.El("summary", title), trouble)),
		h.If(len(harmless.Kids) > 0, h.El("details", h.Key("harmless"), h.Flag("open", isAll && len(trouble.Kids) == 0),
			h.El("summary", tr.T("Harmless warnings (%d)", len(harmless.Kids))), harmless)))
}
