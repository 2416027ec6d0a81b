package inspector

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/recipes"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

const mostResults = 100

// results is the outcome of a search.
type results struct {
	query string
	keys  []*snapshot.Key
	count int
}

func (s *Session) search(query string) {
	s.key = nil
	s.results = nil
	s.recipe = false
	if strings.TrimSpace(query) != "" {
		keys, count := s.db.Search(query, mostResults)
		s.results = &results{object.EscapeText(query), keys, count}
	}
}

func (s *Session) listLevel() {
	l := s.level()
	count := l.all.Keys
	for i := len(s.levels) - 1; s.levels[i].skipped > 0; i-- {
		count = s.levels[i-1].all.Keys
	}
	s.key, s.results = nil, &results{object.Label(l.all.Prefix), s.db.Top(mostResults, func(k *snapshot.Key) int64 {
		if !strings.HasPrefix(k.Name, l.all.Prefix) {
			return 0
		}
		return 1 + k.StoredBytes
	}), count}
}

// Panel returns the side panel, which is empty while it is closed.
func (s *Session) Panel() []h.Node {
	switch r := s.report.FittedRecipe(); {
	case s.key != nil:
		return s.keyPanel()
	case s.results != nil:
		return s.resultsPanel()
	case s.recipe && r != nil:
		return h.List(panelHead(tr.Lookup(r.Title)), h.El("div", h.Class("recipe"), h.If(s.db.AuthEnabled, login()),
			recipes.Steps("snapshot", r, s.report.Cautions(), h.If(s.Guide != "", recipes.SetupLink(s.Guide))),
			untested(r)))
	}
	return nil
}

func untested(r *runbook.Recipe) []h.Node {
	var names []string
	for _, step := range r.Steps {
		if step.Block != "" {
			names = append(names, step.Block)
		}
	}
	return recipes.Untested(runbook.Join(names...))
}

func login() []h.Node {
	const id = "snapshot-login"
	return h.List(h.El("p", widget.Inline(tr.T("Authentication is on, so etcdctl needs `--user root`. Paste this by "+
		"itself into each shell that you use, and it applies to every command."))),
		recipes.Code(runbook.Join("authenticate").Text, h.ID(id)), recipes.CopyButton(id, tr.T("Authentication")))
}

func panelHead(title any) h.Node {
	return h.El("div", h.Key("head"), h.Class("snap-panel-head"), h.El("h3", h.TabStop(false), title),
		button(do("close", ""), h.Class("quiet square"), h.Label(tr.T("Close the panel")), "✕"))
}

func (s *Session) resultsPanel() []h.Node {
	r, note := s.results, tr.T("Sizes include history.")
	if !strings.Contains(r.query, "deleted") {
		note += " " + tr.T("To list only deleted keys, add “deleted” to a search.")
	}
	switch {
	case r.count == 0:
		note = tr.T("No key has that in its name. Values are not searched, and keys that were deleted before the " +
			"last compaction are gone.")
	case r.count > len(r.keys):
		note += " " + tr.T("These are the %d largest. Search to find others.", len(r.keys))
	}

	var most int64
	for _, k := range r.keys {
		most = max(most, k.StoredBytes)
	}
	rows := h.El("div", h.Class("snap-results"))
	for _, k := range r.keys {
		rows.Add(s.keyRow("result", listed{Key: k}, tr.Size(k.StoredBytes), sizeChart(int64(k.Bytes), k.History(), most)))
	}
	return h.List(panelHead(cmp.Or(r.query, tr.T("All keys"))),
		widget.Note(h.Role("status"), h.If(r.count > 0, keyCount(r.count)+". "), note),
		rows)
}
