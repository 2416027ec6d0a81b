package inspector

import (
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/advice"
	"github.com/etcdscope/etcdscope/internal/ops/snapshot/object"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/recipes"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// The report has two columns from this width on, and the left one takes this share.
const twoColumns, leftShare = 1100, 0.55

// Report returns the main part of the page.
func (s *Session) Report() []h.Node {
	columns := func(left, right []h.Node) h.Node {
		return h.El("div", h.Class("snap-columns"), h.El("div", style("width:%.0f%%", 100*leftShare), left),
			h.El("div", right))
	}
	if s.Width < twoColumns || len(s.db.Keys) == 0 {
		return h.List(s.finding(), s.bar(), s.advice(), s.treemap(), s.mostWritten(), s.pages(), s.checks(),
			s.largestValues(), s.patterns())
	}
	beside, below := s.mostWritten(), s.largestValues()
	if beside == nil {
		beside, below = below, nil
	}
	return h.List(s.finding(), s.bar(), columns(h.List(s.treemap()), h.List(beside, s.advice())), s.pages(),
		columns(h.List(s.checks()), h.List(below, s.patterns())))
}

func section(class, title, explanation string, parts ...any) h.Node {
	n := h.El("section", h.Key(class), h.Class(class), h.El("h4", h.TabStop(false), title),
		h.If(explanation != "", widget.Note(explanation)))
	n.With(parts...)
	return n
}

func keyCount[I msg.Integer](n I) string { return tr.N(n, "%s key", "%s keys", tr.Grouped(int64(n))) }

var signs = map[advice.State]string{advice.Passed: "✓", advice.Notable: "!", advice.Failed: "✕"}

func (s *Session) finding() h.Node {
	db := s.db
	soundness, state := advice.Soundness(db)
	says := tr.Of(soundness)
	if db.Checksum == snapshot.Unchecked && s.verified >= 0 && state != advice.Failed {
		says = tr.T("Verifying the checksum: %d%%", s.verified)
	}
	damage := h.El("div", h.Class("snap-damage"), h.Role("alert"))
	for _, d := range db.Damage {
		damage.Add(h.El("p", tr.Of(d)))
	}
	return h.El("div", h.Class("snap-finding"),
		h.El("div", h.Class("row"), h.El("h3", h.TabStop(false), prose(s.report.Finding)),
			button(do("checks", ""), h.Class("snap-state "+string(state)),
				h.El("span", h.Decorative(), signs[state]), says)),
		h.El("p", object.EscapeText(s.name), " · ", tr.Of(advice.FileSize(db)), " · ", keyCount(db.Total.LiveKeys), " · ",
			tr.T("revision %s", tr.Grouped(db.Revision)), " · ", tr.T("read in your browser, never uploaded")),
		h.If(!advice.Origin(db).IsZero(), h.El("p", prose(advice.Origin(db)))),
		h.If(!advice.Scope(db).IsZero(), h.El("p", prose(advice.Scope(db)))),
		h.If(db.Damage != nil, damage), h.If(!advice.Coverage(db).IsZero(), h.El("p", tr.Of(advice.Coverage(db)))))
}

func (s *Session) advice() h.Node {
	r, steps := s.report, h.El("ol")
	for _, step := range r.Steps {
		steps.Add(h.El("li", prose(step)))
	}
	urgency := h.El("p", h.Class("note"), prose(r.Urgency))
	if r.Urgent {
		urgency = h.El("p", h.Class("bad"), prose(r.Urgency))
	}
	show := tr.T("Show the commands")
	if r.Recipe == &runbook.Backup {
		show = tr.T("Show how to take a backup")
	}
	return section("snap-advice", tr.T("What to do"), "", h.If(!r.Urgency.IsZero(), urgency), h.If(r.Steps != nil, steps),
		h.If(r.Recipe != nil, h.El("div", h.Class("row"),
			button(do("recipe", ""), h.Class("small primary"), show),
			h.If(r.Rehearsal() != nil, button(do("rehearse", ""), h.Class("small"), tr.T("Rehearse it in the simulator"))))))
}

func (s *Session) checks() h.Node {
	list := h.El("dl")
	for _, c := range s.report.Checks {
		list.Add(h.El("div", h.El("dt", h.El("i", h.Class(string(c.State)), h.Decorative(), signs[c.State]), tr.Of(c.Name)),
			h.El("dd", prose(c.Says))))
	}
	return section("snap-checks", tr.T("Is it a good backup?"), "", h.El("p", prose(s.report.Verdict()), " ",
		h.If(s.Guide != "" && s.db.Damage == nil,
			h.List(recipes.NewTab(s.Guide+runbook.Restore.URL(), tr.T("How to restore")), " · ",
				recipes.NewTab(s.Guide+runbook.RecoverObject.URL(), tr.Lookup(runbook.RecoverObject.Title))))), list)
}

func (s *Session) patterns() any {
	list := h.El("ul")
	for _, p := range s.report.OtherPatterns() {
		list.Add(h.El("li", prose(p.Says), " ",
			h.If(p.Search != "", button(do("search", object.Escape(p.Search)), h.Class("link"), tr.T("List the keys")))))
	}
	return h.If(list.Kids != nil, section("snap-patterns", tr.T("Also worth knowing"), "", list))
}
