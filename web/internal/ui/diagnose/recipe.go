package diagnose

import (
	"slices"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/recipes"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// onlyLinks reports whether a recipe is left to the guide, which has no page for a distribution's.
func (v *View) onlyLinks(a diagnose.Advice) bool {
	return a.Withheld && v.Guide != "" && v.Report.Distribution == nil
}

// recipe returns a folded recipe or a link to it, if there is one.
func (v *View) recipe(a diagnose.Advice) any {
	if a.Recipe == nil {
		return nil
	}
	title := tr.Lookup(a.Recipe.Title)
	if v.onlyLinks(a) && a.OnlyIf != "" {
		return h.El("p", tr.Lookup(a.OnlyIf), ": ", recipes.NewTab(v.Guide+a.Recipe.URL(), title))
	}
	if v.onlyLinks(a) {
		return h.El("p", tr.T("This recipe can lose data, so confirm the cause first:"), " ",
			recipes.NewTab(v.Guide+a.Recipe.URL(), title))
	}

	summary := tr.T("Recipe: %s", title)
	if a.OnlyIf != "" {
		summary = tr.Lookup(a.OnlyIf) + ": " + title
	} else if a.Withheld {
		summary = tr.T("Only once you have confirmed the cause: %s", title)
	}
	login := h.List(h.El("p", widget.Inline(tr.T("Authentication is on, so etcdctl needs `--user root`. Paste this by "+
		"itself into each shell that you use, and it applies to every command."))),
		recipes.Code(runbook.Join("authenticate").Text))
	return h.El("details", h.Class("recipe"), h.El("summary", summary),
		h.If(v.Report.NeedsLogin && v.Report.Distribution == nil, login),
		recipes.Steps("diagnose", a.Recipe, a.Cautions, v.setupLink()))
}

// blocks returns all commands that are shown for a cause.
func (v *View) blocks(a diagnose.Advice) []runbook.Block {
	list := slices.Clone(a.Checks)
	if a.Recipe == nil || v.onlyLinks(a) {
		return list
	}
	for _, s := range a.Recipe.Steps {
		if s.Block != "" {
			list = append(list, runbook.Join(s.Block))
		}
	}
	return list
}
