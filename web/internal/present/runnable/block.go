package runnable

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// What appears under a block.

func (p *Page) blockNodes(number int) []h.Node {
	b := p.block(number)
	var parts []h.Node
	switch {
	case b.editing:
		parts = h.List(p.editor(number))
	case len(b.offered) > 0:
		parts = h.List(offer(len(b.offered)))
	default:
		parts = p.outcome(number)
	}
	if len(parts) == 0 {
		return nil
	}
	return h.List(h.El("div", h.Class("etcd-figure er-block"), h.Role("group"), h.Label(tr.T("Output")), parts))
}

// button returns a button that static/runnable/input.js turns into an Action.
func button(action, label string, parts ...any) h.Node {
	b := h.El("button", h.Key(action), h.Attr("type", "button"), h.Attr("data-action", action), label)
	b.With(parts...)
	b.Unique = true
	return b
}

// cancelButton returns a button that Escape presses too.
func cancelButton(action string) h.Node {
	return button(action, tr.T("Cancel"), h.Attr("data-escape", ""))
}

// form returns a form that becomes an Action. Its first control gets the focus when it appears.
func form(action, key string, parts ...any) h.Node {
	f := h.El("form", h.Key(action+key), h.Class("er-form"), h.Attr("data-action", action))
	f.With(parts...)
	f.Unique = true
	return f
}

func submitBar(label string, others ...any) h.Node {
	return h.El("div", h.Class("er-buttons"), h.El("button", h.Class("er-primary"), label), h.List(others...))
}

// field returns a control for text that is not prose.
func field(tag, label string, parts ...any) h.Node {
	f := h.El(tag, h.Label(label), h.Attr("autocomplete", "off"), h.Attr("autocapitalize", "off"),
		h.Attr("spellcheck", "false"))
	f.With(parts...)
	return f
}

func textArea(label, text string) h.Node {
	const fewestRows, mostRows = 2, 18
	rows := min(max(strings.Count(text, "\n")+1, fewestRows), mostRows)
	return field("textarea", label, h.Attr("rows", strconv.Itoa(rows)), strings.TrimLeft(text, "\n"))
}

func (p *Page) editor(number int) h.Node {
	text := p.block(number).edited
	if text == "" {
		text = p.commandsOf(number)
	}
	return form("save", "", textArea(tr.T("Commands"), text),
		submitBar(tr.T("Run"), cancelButton("close-editor")))
}

func offer(count int) h.Node {
	text := tr.N(count, "This may depend on %d earlier block that you have not run.",
		"This may depend on %d earlier blocks that you have not run.", count)
	return form("run-earlier", "", h.Label(text), h.El("p", text),
		submitBar(tr.T("Run from the top"), button("run-alone", tr.T("Run only this block"))))
}

func note(class, text string, parts ...any) h.Node {
	return h.El("p", h.Class("er-note"+class), text, h.List(parts...))
}

func silence() string { return tr.T("Done. It printed nothing.") }

// outcome returns the results of a block's latest attempt.
func (p *Page) outcome(number int) (nodes []h.Node) {
	a := p.session.Attempts[number]
	if a != nil {
		for _, r := range a.Results {
			if !r.IsPreparation() && !isSilentAssignment(r) {
				nodes = h.List(nodes, p.resultNode(r, false))
			}
		}
		nodes = h.List(p.preparation(a), nodes, p.questionNodes(number), p.footnotes(a, len(nodes) == 0),
			overheardNodes(a))
	}
	if p.block(number).edited != "" {
		nodes = h.List(nodes, note("", tr.T("You have edited this block."),
			button("restore", tr.T("Restore the original"), h.Class("er-link"))))
	}
	if a != nil && a.Done {
		nodes = h.List(nodes, button("terminal", tr.T("Go to the terminal"), h.Class("er-link er-skip")))
	}
	return nodes
}

// preparation returns the commands that were run before a block's own. They are folded away if all went well.
func (p *Page) preparation(a *tutorial.Attempt) []h.Node {
	var nodes []h.Node
	troubled := false
	for _, r := range a.Results {
		if r.IsPreparation() {
			v := r.Verdict()
			nodes = append(nodes, p.resultNode(r, false))
			troubled = troubled || v.Status == tutorial.Failed || v.Status == tutorial.NotSimulated && !v.Unproven
		}
	}
	if nodes == nil {
		return nil
	}
	summary := tr.N(len(nodes), "Prepared for you, with %d command", "Prepared for you, with %d commands", len(nodes))
	return h.List(h.El("details", h.Key("preparation"), h.Class("er-result"), h.Flag("open", troubled),
		h.El("summary", summary), nodes))
}

// isSilentAssignment reports whether a command has only set a variable, and there is nothing to say about it.
func isSilentAssignment(r *tutorial.Result) bool {
	calls, v := r.Step.Syntax.Main(), r.Verdict()
	assigns := len(calls) == 1 && (calls[0].Program() == "" || calls[0].Program() == "export")
	return assigns && r.Output == nil && v.Status == tutorial.Ran && len(v.Remarks) == 0
}

// footnotes returns what there is to say about an attempt as a whole.
func (p *Page) footnotes(a *tutorial.Attempt, isEmpty bool) (nodes []h.Node) {
	hasEnded := func(r *tutorial.Result) bool {
		v := r.Verdict()
		return (r.Output == nil || r.IsPreparation()) && (v.Status == tutorial.Ran || v.Unproven) && !r.IsServer()
	}
	switch {
	case !a.Done:
	case len(a.Results) == 0 && p.session.HasWatchPrompt():
		nodes = h.List(note("", tr.T("This was typed at the watch above, which prints the result.")))
	case len(a.Results) == 0:
		nodes = h.List(note(" er-warn", tr.T("No command was found in this block.")))
	case isEmpty || !slices.ContainsFunc(a.Results, func(r *tutorial.Result) bool { return !hasEnded(r) }):
		nodes = h.List(note("", silence()))
	}
	if a.Ignored > 0 {
		nodes = h.List(nodes, note(" er-warn", ignored(a.Ignored)))
	}
	for _, doubt := range doubts(a) {
		nodes = h.List(nodes, note(" er-warn", doubt))
	}
	if a.Block == p.first {
		nodes = h.List(nodes, p.startNotes())
	}
	return nodes
}

// doubts returns why the reader should not take a block's results for what a real cluster would do, each reason once.
func doubts(a *tutorial.Attempt) (list []string) {
	for _, r := range a.Results {
		var doubt string
		switch v := r.Verdict(); {
		case v.Unproven:
			doubt = cmdtext.Punctuated(v.Why)
		case !r.Step.Unproven.IsZero() && r.Step.Runs():
			doubt = cmdtext.Punctuated(r.Step.Unproven)
		case v.Doubtful && !isSilentAssignment(r):
			doubt = cmdtext.Punctuated(tutorial.Doubt())
		}
		if a.Done && doubt != "" && !slices.Contains(list, doubt) {
			list = append(list, doubt)
		}
	}
	return list
}

func ignored(lines int) string {
	return tr.N(lines, "%d line looked like output, and was ignored.", "%d lines looked like output, and were ignored.",
		lines)
}

// startNotes says what has been assumed about the cluster, and whether the page's setup has failed.
func (p *Page) startNotes() (nodes []h.Node) {
	for _, assumed := range p.session.Plan.Start.Notes {
		nodes = append(nodes, note("", cmdtext.Punctuated(assumed)))
	}
	if err := p.session.SetupError(); err != nil {
		nodes = append(nodes, note(" er-bad", tr.Error(err)))
	}
	return nodes
}
