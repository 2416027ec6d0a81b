// Package diagnose is the dialog that finds likely causes in a real cluster's logs, status and metrics, and the row
// above the stage that labels a reproduction of one.
//
// What the user pastes stays in this package. Only a script that the dialog has shown is ever sent to the engine.
package diagnose

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// collect names the blocks whose output helps most.
var collect = []string{"log", "own-status", "health", "own-members", "alarms", "metrics"}

// example is for visitors who have no cluster at hand.
const example = `{"level":"warn","ts":"2026-03-02T09:14:07.120Z","msg":"slow fdatasync","took":"1.82s"}
{"level":"warn","ts":"2026-03-02T09:14:11.480Z","msg":"slow fdatasync","took":"2.31s"}
https://10.0.0.11:2379 is healthy: successfully committed proposal: took = 9.1ms
https://10.0.0.12:2379 is healthy: successfully committed proposal: took = 2.4s
https://10.0.0.13:2379 is healthy: successfully committed proposal: took = 11.3ms
8e9e05c52164694d, started, cp-1, https://10.0.0.11:2380, https://10.0.0.11:2379, false
91bc3c398fb3c146, started, cp-2, https://10.0.0.12:2380, https://10.0.0.12:2379, false
fd422379fda50e48, started, cp-3, https://10.0.0.13:2380, https://10.0.0.13:2379, false
`

func step(s action.DiagnoseStep, index int) action.Diagnose {
	return action.Diagnose{Step: s, Index: index}
}

// Introduction returns what the dialog shows before there is any input.
func Introduction() []h.Node {
	return h.List(h.El("div", h.Key("introduction"), h.El("h3", tr.T("What to paste")),
		h.El("p", tr.T("One error message is enough to start. The more of these you add, from as many members as you can, "+
			"the better the answer:")), commands(collect...),
		h.El("p", tr.T("Add etcd's manifest or flags, and the simulator will use your settings.")),
		h.El("p", h.Button(step(action.DiagnoseExample, 0), tr.T("Try an example")))))
}

// File is a file that has been added, or a long text that has been pasted.
type File struct {
	Name string
	Size int64
}

// Files returns the list of files.
func Files(files []File) (rows []h.Node) {
	for i, f := range files {
		rows = append(rows, h.El("li", h.El("span", h.Attr("translate", "no"), f.Name), h.El("small", text.Size(f.Size)),
			widget.Close(step(action.DiagnoseRemove, i), tr.T("Remove %s", f.Name))))
	}
	return rows
}

// Verdict returns a report's headline.
func Verdict(r *diagnose.Report) []h.Node {
	return h.List(h.El("h3", h.Class(string(r.Verdict)), tr.Of(r.Headline())),
		h.If(!r.Advice().IsZero(), h.El("p", widget.Inline(tr.Of(r.Advice())))))
}

// Result returns a report's findings. Only a clear winner is unfolded, so that rivals are seen side by side. Guide is
// the address of the guide, if the site has one.
func Result(r *diagnose.Report, guide string) (nodes []h.Node) {
	for i := range r.Findings {
		nodes = append(nodes, finding(i, &r.Findings[i], guide))
	}
	if len(r.Notes) > 0 {
		list := h.El("ul", h.Class("evidence"))
		for _, e := range r.Notes {
			list.Add(h.El("li", tr.Of(e.Message())+" "+tr.Of(e.Outlook()), quotes(e.Lines[:1])))
		}
		nodes = append(nodes, h.El("details", h.Key("notes"), h.Flag("open", len(r.Findings) == 0),
			h.El("summary", tr.T("Also seen, but not enough for a finding")), list))
	}
	nodes = append(nodes, widget.Note(h.Key("coverage"), tr.Of(r.Coverage())))
	if len(r.Unknown)+len(r.Examples) > 0 {
		nodes = append(nodes, h.El("details", h.Key("unknown"), h.El("summary", tr.T("The first of those lines")),
			quotes(r.Unknown), quotes(r.Examples)))
	}
	return nodes
}

func finding(i int, f *diagnose.Finding, guide string) h.Node {
	c := f.Cause
	prose := func(title, marked string) []h.Node {
		return h.List(h.El("h4", title), h.El("p", widget.Inline(tr.Lookup(marked))))
	}
	reproduce := widget.Note(tr.Lookup(c.NotSimulated))
	if c.Scenario != nil {
		reproduce = h.El("p", h.Button(step(action.DiagnosePreview, i), h.If(i == 0 || f.Tied, h.Class("primary")),
			tr.T("Reproduce in the simulator")))
	}
	return h.El("details", h.Key(strconv.Itoa(i)+c.ID+strconv.FormatBool(f.Tied)), h.Class("cause"),
		h.Flag("open", i == 0 && !f.Tied),
		h.El("summary", h.El("b", tr.Lookup(c.Title)), " ",
			h.El("span", h.Class(map[bool]string{true: "pill bad", false: "pill"}[f.Likely]), tr.Of(f.Confidence())), " ",
			h.El("span", h.Attr("translate", "no"), strings.Join(f.Members, ", ")),
			h.El("span", h.Class("explanation"), widget.Inline(tr.Lookup(c.Explanation)))),
		reproduce,
		evidence(tr.T("Evidence"), f.Evidence), evidence(tr.T("Evidence against"), f.Against),
		prose(tr.T("How to tell it apart"), c.TellApart),
		h.El("h4", tr.T("Commands to check")), commands(c.Checks...),
		prose(tr.T("Usual fix"), c.Fix), prose(tr.T("Risks"), c.Risks), recipe(c.Recipe, guide),
		h.If(guide != "", h.El("p", newTab(guide+c.Reference(), tr.T("Read more in the guide")))))
}

// evidence shows the lines of the strongest observation, and folds those of the others.
func evidence(title string, list []diagnose.Evidence) []h.Node {
	if len(list) == 0 {
		return nil
	}
	items := h.El("div", h.Class("evidence"))
	for i, e := range list {
		items.Add(h.El("details", h.Key(e.Rule.ID), h.Flag("open", i == 0), h.El("summary", tr.Of(e.Message())),
			quotes(e.Lines), widget.Note(tr.T("Source in etcd: %s", e.Rule.Source))))
	}
	return h.List(h.El("h4", title), items)
}

func quotes(lines []input.Line) any {
	block := h.El("pre", h.Class("quotes"), h.Attr("translate", "no"))
	for _, l := range lines {
		block.Add(h.El("span", h.El("small", diagnose.Place(l)), " ", l.Text))
	}
	return h.If(len(lines) > 0, block)
}

// Preview returns the scripts of a reproduction, for the user to approve. Private says that they could have names or
// addresses from the input, and named that they do.
func Preview(f *diagnose.Finding, r *diagnose.Reproduction, private, named bool) []h.Node {
	return h.List(h.El("div", h.Key("preview"),
		h.El("h3", h.ID("diagnose-preview"), h.TabStop(false), tr.T("Reproduce: %s", tr.Lookup(f.Cause.Title))),
		h.El("p", tr.T("This is an illustration, not a replay: it injects a typical fault into a cluster like yours. "+
			"The script below becomes the run, so it will be in the address bar, in saved runs and in links that you share. "+
			"Nothing else that you pasted will.")),
		h.If(private, h.El("p", widget.Check("checkbox", tr.T("Use my member names and addresses"), named,
			h.ID("diagnose-named")))),
		h.El("p", h.Class("row"), h.Button(step(action.DiagnoseReproduce, 0), h.Class("primary"), tr.T("Open this run")),
			h.Button(step(action.DiagnoseBack, 0), tr.T("Back"))),
		code(r.Script), h.El("h4", tr.T("The fix, which you can apply afterward")), code(r.Fix)))
}

// Label returns the row that says what the current run is.
func Label(cause *diagnose.Cause, fixed bool) []h.Node {
	words := tr.T("%s: an illustration, not a replay of your cluster.", tr.Lookup(cause.Title))
	if fixed {
		words = tr.T("Fixed in this illustration. The console lists the steps. The cause was: %s.", tr.Lookup(cause.Title))
	}
	return h.List(h.El("div", h.El("p", words),
		h.If(!fixed, h.Button(step(action.DiagnoseFix, 0), h.Key("fix"), h.Class("small primary"), tr.T("Apply the fix"))),
		h.Button(action.Diagnose{}, h.Key("back"), h.Class("small"), tr.T("Show the diagnosis")),
		widget.Close(step(action.DiagnoseDismiss, 0), tr.T("Dismiss"))))
}
