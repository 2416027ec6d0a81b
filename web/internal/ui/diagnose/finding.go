package diagnose

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/diagnose/sketch"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/recipes"
	"github.com/etcdscope/etcdscope/web/internal/ui/remote"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// finding returns the chosen cause: its picture, the next command, the evidence and the fix.
func (v *View) finding() h.Node {
	f := &v.Report.Findings[v.Chosen]
	c, advice := f.Cause, f.Advice
	var look msg.Text
	if advice.Look != "" {
		look = msg.Marked(advice.Look)
	}
	more := h.El("details", h.Key("more"), h.El("summary", tr.T("How to tell it from similar causes")), prose(c.TellApart))
	for _, b := range advice.Checks[1:] {
		more.With(recipes.Code(b.Text))
	}
	untested := recipes.Untested(v.blocks(advice)...)
	if advice.Checks[0].Follows == nil && (advice.Recipe == nil || v.onlyLinks(advice)) { // It is about folded checks.
		more.With(untested)
		untested = nil
	}

	picture := h.El("div", h.Class("sketch"), widget.Picture(sketch.Draw(f, v.Report.Cluster, v.Width)),
		h.El("div", h.Class("explained"), prose(c.Explanation), v.reproduce(f)))
	next := v.next(advice.Checks[0], look)
	opening := h.List(picture, next)
	fix := h.List(h.El("h4", tr.T("Usual fix")), prose(advice.Fix),
		h.El("p", h.Class("risks"), h.El("b", tr.T("Risks")+". "), widget.Inline(tr.Lookup(advice.Risks))))
	if f.Recovery != nil { // At the top, the picture would pass for the cluster's present state.
		opening = h.List(next, h.El("h4", tr.T("Signs of recovery")), quotes(f.Recovery.Lines),
			h.El("details", h.Key("during"), h.El("summary", tr.T("During the fault")), picture, fix))
		fix = nil
	}
	return h.El("div", h.Key(c.ID), h.Class("cause"), opening,
		evidence(tr.T("Evidence"), f.Evidence), evidence(tr.T("Evidence against"), f.Against), fix,
		v.recipe(advice), more, untested,
		h.If(v.Guide != "", h.El("p", recipes.NewTab(v.Guide+c.Reference(), tr.T("Read more in the guide")))))
}

func prose(marked string) h.Node { return h.El("p", widget.Inline(tr.Lookup(marked))) }

// setupLink leads to the guide's instructions for etcdctl. A distribution's commands bring their own.
func (v *View) setupLink() any {
	return h.If(v.Guide != "" && v.Report.Distribution == nil,
		recipes.SetupLink(v.Guide))
}

// next returns the command to run next.
func (v *View) next(b runbook.Block, look msg.Text) h.Node {
	title := tr.T("Run this next")
	if d := v.Report.Distribution; d != nil {
		title = tr.T("Run this next (%s)", d.Name)
	}
	note := h.El("p", h.If(!look.IsZero(), h.List(widget.Inline(tr.Of(look)), " ")))
	if strings.Contains(strings.ToLower(b.Text), "etcdctl") {
		note.With(v.setupLink())
	}
	return h.El("section", h.Key("next"), h.Class("next"),
		h.El("div", h.Class("row"), h.El("h4", h.Class("grow"), title),
			recipes.CopyButton("diagnose-next", title)),
		recipes.Code(b.Text, h.ID("diagnose-next")), note)
}

// reproduce returns the button that opens the fault in the simulator, with its script folded beside it.
func (v *View) reproduce(f *diagnose.Finding) any {
	r := v.Report.Cluster.Reproduce(f, v.Named)
	if r == nil {
		return widget.Note(tr.Lookup(f.Cause.NotSimulated))
	}
	private := v.Report.Cluster.Reproduce(f, !v.Named).Script != r.Script
	return h.El("div", h.Class("reproduce"),
		remote.Button("reproduce", h.Class("primary"), tr.T("Reproduce in the simulator")),
		h.El("details", h.El("summary", tr.T("Show the script")),
			h.El("p", tr.T("This injects a typical fault into a cluster like yours. The script becomes the run, so it will "+
				"be in any link that you share from it. Nothing else that you pasted will.")),
			h.If(private, h.El("p", widget.Check("checkbox", tr.T("Use my member names and addresses"), v.Named,
				h.ID("diagnose-named")))),
			recipes.Code(r.Script), h.El("p", tr.T("The fix, which you can apply afterward")), recipes.Code(r.Fix)))
}

// evidence shows the lines of the strongest observation, and folds those of the others.
func evidence(title string, list []diagnose.Evidence) []h.Node {
	if len(list) == 0 {
		return nil
	}
	items := h.El("div", h.Class("evidence"))
	for i, e := range list {
		items.Add(h.El("details", h.Key(e.Rule.ID), h.Flag("open", i == 0),
			h.El("summary", widget.Inline(tr.Of(e.Message()))),
			quotes(e.Lines, e.Rule.Messages...), widget.Note(tr.T("Source: %s", e.Rule.Source))))
	}
	return h.List(h.El("h4", title), items)
}

// quotes returns lines of the input, with the part that matters marked: the first of some phrases, or else the error.
func quotes(lines []input.Line, phrases ...string) any {
	block := h.El("pre", h.Class("quotes"), h.Attr("translate", "no"))
	for _, l := range lines {
		place := diagnose.Place(l)
		if l.File == "" {
			place = tr.T("line %d", l.Number)
		}
		before, key, after := split(l.Text, phrases)
		block.Add(h.El("span", h.El("small", place), " ", before, h.If(key != "", h.El("mark", key)), after))
	}
	return h.If(len(lines) > 0, block)
}

func split(line string, phrases []string) (before, key, after string) {
	for _, phrase := range phrases {
		if before, after, found := strings.Cut(line, phrase); found {
			return before, phrase, after
		}
	}
	for _, field := range [...]string{`"error":"`, `"msg":"`} {
		if before, rest, found := strings.Cut(line, field); found {
			end := strings.Index(rest, `",`)
			if end < 0 {
				end = len(strings.TrimSuffix(rest, `"}`))
			}
			return before + field, rest[:end], rest[end:]
		}
	}
	return line, "", ""
}
