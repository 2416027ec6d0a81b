// Package recipes shows the commands and recipes of the runbook.
package recipes

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// Code gives each line an element, so that the style sheet can indent what wraps.
func Code(lines string, parts ...any) h.Node {
	block := h.El("pre", h.Class("commands"), h.Attr("translate", "no"))
	block.With(parts...)
	for line := range strings.Lines(lines) {
		block.Add(h.El("span", line))
	}
	return block
}

// NewTab returns a link that keeps what has been pasted.
func NewTab(href, text string) h.Node {
	return h.El("a", h.Attr("href", href), h.Attr("target", "_blank"), text)
}

// Commands returns a block of the runbook, and says if its commands are untested.
func Commands(b runbook.Block, parts ...any) []h.Node {
	return h.List(Code(b.Text, parts...), Untested(b))
}

// Untested returns one note with the documentation that some blocks follow, or nothing if the tests run them all.
func Untested(blocks ...runbook.Block) []h.Node {
	note := []any{tr.Lookup(runbook.Untested)}
	listed := map[runbook.Manual]bool{}
	for _, b := range blocks {
		for _, m := range b.Follows {
			if !listed[m] {
				note = append(note, h.If(len(listed) > 0, ","), " ", NewTab(m.URL, m.Program))
				listed[m] = true
			}
		}
	}
	return h.List(h.If(len(listed) > 0, widget.Note(note...)))
}

// CopyButton returns a button that copies the text of an element.
func CopyButton(id, name string) h.Node {
	return h.Button(action.Copy{Field: id}, h.Class("small"), h.Label(tr.T("Copy: %s", name)), tr.T("Copy"))
}

// SetupLink leads to the guide's section on setting up etcdctl.
func SetupLink(guide string) h.Node {
	return NewTab(guide+runbook.Page+"#"+runbook.Setup, tr.Lookup(runbook.SetupFirst))
}

// Steps returns a recipe without its title. The IDs of its blocks begin with a prefix. The caller has to add
// the note from Untested, so that it appears only once on the page.
func Steps(prefix string, r *runbook.Recipe, cautions []string, setup any) []h.Node {
	before := h.El("p")
	for _, caution := range cautions {
		before.With(widget.Inline(tr.Lookup(caution)), " ")
	}
	steps := h.El("ol")
	for i, s := range r.Steps {
		step := h.El("li", widget.Inline(tr.Lookup(s.Say)))
		if s.Block != "" {
			id := prefix + "-step-" + strconv.Itoa(i)
			step.With(h.If(s.Host != "", widget.Note(tr.Lookup(s.Host))))
			step.With(Code(runbook.Join(s.Block).Text, h.ID(id)), CopyButton(id, tr.T("step %d", i+1)))
		}
		steps.Add(step)
	}
	return h.List(h.If(cautions != nil, before), h.El("p", widget.Inline(tr.Lookup(r.When)), " ", setup), steps,
		undo(r.Undo))
}

// undo starts collapsed, so that nobody takes it for the last step.
func undo(s *runbook.Step) []h.Node {
	if s == nil {
		return nil
	}
	details := h.El("details", h.El("summary", tr.Lookup(runbook.UndoTitle)), h.El("p", widget.Inline(tr.Lookup(s.Say))))
	if s.Block != "" {
		details.With(widget.Note(tr.Lookup(s.Host)), Code(runbook.Join(s.Block).Text))
	}
	return h.List(details)
}
