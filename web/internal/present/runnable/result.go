package runnable

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/compare"
	"github.com/etcdscope/etcdscope/internal/headless/tutorial/plan"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// One command and its output, under its block or in the terminal.

type resultKey struct {
	id         int
	inTerminal bool
}

// renderedResult saves comparing a command's output with the page's again, whenever another command prints a line.
type renderedResult struct {
	version tutorial.Version
	echoed  bool
	node    h.Node
	used    bool // since the last dropUnusedResults
}

func (s *screen) dropUnusedResults() {
	maps.DeleteFunc(s.results, func(_ resultKey, r renderedResult) bool { return !r.used })
	for key, r := range s.results {
		r.used = false
		s.results[key] = r
	}
}

func resultID(r *tutorial.Result) string { return strconv.Itoa(r.ID) }

func (p *Page) resultNode(r *tutorial.Result, inTerminal bool) h.Node {
	key := resultKey{r.ID, inTerminal}
	echoed := inTerminal || p.needsEcho(r)
	rendered, found := p.screen.results[key]
	if !found || rendered.version != r.Version() || rendered.echoed != echoed {
		rendered = renderedResult{version: r.Version(), echoed: echoed, node: render(r, echoed, inTerminal)}
	}
	rendered.used = true
	p.screen.results[key] = rendered
	return rendered.node
}

// needsEcho reports whether the block above leaves it unclear which command has printed something.
func (p *Page) needsEcho(r *tutorial.Result) bool {
	a := p.session.Attempts[r.Block()]
	isAsking := p.session.Question != nil && p.session.Question.Result == r
	isChanged := a.Text != "" || r.Text != r.Step.Command.Text && len(r.Replacements) > 0
	return !isAsking && (len(a.Results) > 1 || r.Host != "" || isChanged)
}

func render(r *tutorial.Result, echoed, inTerminal bool) h.Node {
	judged := r.Verdict()
	v := verdictOf(r, judged)
	node := h.El("div", h.Key(resultID(r)), h.Class("er-result"), h.If(echoed, echo(r)),
		outputNode(r, judged.Status, inTerminal))
	node.Unique = true
	if v.text != "" {
		stop := button("stop", tr.T("Stop"), h.Attr("value", resultID(r)), h.Label(tr.T("Stop %s", headline(r.Text))))
		node.Add(h.El("p", h.Key("verdict"), h.Class("er-note"+v.class), h.El("span", v.text),
			h.If(r.IsRunning(), stop), h.If(r.IsServer() && !inTerminal, logButton())))
	}
	if inTerminal && r.Block() != tutorial.Terminal { // Its notes are under its block.
		return node
	}

	for _, remark := range judged.Remarks {
		if remark.Kind == plan.Correction {
			node.Add(note(" er-warn", cmdtext.Punctuated(remark.Text)+" "+tr.T("It was corrected here.")))
		} else {
			node.Add(note("", cmdtext.Punctuated(remark.Text)))
		}
	}
	return node
}

// overheardNodes repeats what the watches of earlier blocks have printed, because those may be off the screen.
func overheardNodes(a *tutorial.Attempt) (nodes []h.Node) {
	for _, o := range a.Overheard {
		output := h.El("pre", spans(compare.Piece{Text: o.Text}, false))
		node := h.El("div", h.Key("overheard"+resultID(o.From)), h.Class("er-result er-overheard"),
			note("", overheardLabel()), echo(o.From), h.El("div", h.Class("er-output er-follow"), h.TabStop(true), output))
		node.Unique = true
		nodes = append(nodes, node)
	}
	return nodes
}

func overheardLabel() string { return tr.T("Meanwhile, a command that is still running printed:") }

func logButton() h.Node {
	return button("view", tr.T("Show its log"), h.Attr("value", "logs"), h.Class("er-link"))
}

// headline returns the beginning of a command, on one line.
func headline(command string) string {
	const most = 110
	command = strings.ReplaceAll(command, "\\\n", " ")
	if first, _, more := strings.Cut(command, "\n"); more && strings.Contains(first, "<<") {
		command = first + " …"
	}
	if strings.HasPrefix(command, "(\n") {
		return "( … )"
	}
	command = strings.ReplaceAll(strings.TrimSpace(command), "\n", " ↵ ")
	return tr.Clip(strings.Join(strings.Fields(command), " "), most)
}

// echo shows a command, and marks the values that have been put into it.
func echo(r *tutorial.Result) h.Node {
	line := h.El("code", h.Class("er-command"), h.Title(tr.Clip(r.Text, 1000)))
	if r.Host != "" {
		line.Add(h.El("span", h.Class("er-prompt"), r.Host+" "))
	}
	line.Add(h.El("span", h.Class("er-prompt"), h.Decorative(), "$ "))

	rest := headline(r.Text)
	for _, replaced := range r.Replacements {
		before, after, found := strings.Cut(rest, replaced.Value)
		if found && replaced.Value != "" {
			line.With(before, h.El("mark", replaced.Value))
			rest = after
		}
	}
	line.With(rest)
	return line
}

type verdict struct{ class, text string }

func verdictOf(r *tutorial.Result, v tutorial.Verdict) verdict {
	why := ""
	if !v.Why.IsZero() {
		why = cmdtext.Punctuated(v.Why)
	}
	switch status := v.Status; {
	case v.Unproven: // Its block says so once.
	case status == tutorial.Running && r.IsServer():
		return verdict{" er-running", tr.T("etcd is running.")}
	case r.WaitsForLock():
		return verdict{" er-running", tr.T("Waiting for the lock. You can go on.")}
	case status == tutorial.Running:
		return verdict{" er-running", tr.T("Still running. You can go on.")}
	case status == tutorial.Ran && r.IsServer() && r.Exit == 0:
		return verdict{"", tr.T("etcd has exited.")}
	case status == tutorial.Stopped:
		return verdict{"", tr.T("Stopped.")}
	case status == tutorial.Skipped:
		return verdict{"", tr.T("Skipped.") + " " + why}
	case status == tutorial.NotSimulated && r.Step.StartsOwnCluster():
		return verdict{" er-warn", why + " " + tr.T("You can go on with a default cluster.")}
	case status == tutorial.NotSimulated && why != "":
		return verdict{" er-warn", tr.T("This cannot run here: %s", why)}
	case status == tutorial.Failed && why != "" && strings.Contains(r.Printed(), v.Why.String()):
		return verdict{" er-bad", tr.T("It printed an error.")}
	case status == tutorial.Failed && why != "":
		return verdict{" er-bad", why}
	case status == tutorial.Failed:
		return verdict{" er-bad", tr.T("It failed with exit code %d.", r.Exit)}
	case status == tutorial.Differs && r.Output == nil:
		return verdict{" er-warn", tr.T("It printed nothing, which is not what the page shows.")}
	case status == tutorial.Differs:
		return verdict{" er-warn", tr.T("This is not the output that the page shows.")}
	}
	return verdict{}
}

// outputNode returns what a command has printed. A server's log is folded away while all is well.
func outputNode(r *tutorial.Result, status tutorial.Status, inTerminal bool) any {
	const terminalLines = 200
	pieces := r.Streams()
	if pieces == nil {
		return nil
	}
	pre := h.El("pre")
	clipped := r.Clipped
	if inTerminal {
		pieces, clipped = lastLines(pieces, terminalLines)
	}
	if clipped {
		pre.Add(h.El("span", h.Class("ef-event"), tr.T("Earlier output was dropped.")))
	}
	for _, p := range pieces {
		pre.With(spans(p, r.IsServer()))
	}

	class := "er-output"
	if status == tutorial.Running || status == tutorial.Stopped || r.IsServer() {
		class += " er-follow"
	}
	output := h.El("div", h.Key("output"), h.Class(class), h.If(!inTerminal, h.TabStop(true)), pre)
	if !r.IsServer() {
		return output
	}
	return h.El("details", h.Key("log"), h.Flag("open", r.Exit != 0 && status != tutorial.Stopped),
		h.El("summary", tr.T("What etcd printed")), output)
}

// lastLines keeps the end of some output, and reports whether it has dropped anything.
func lastLines(pieces []compare.Piece, count int) (kept []compare.Piece, dropped bool) {
	for i, p := range slices.Backward(pieces) {
		lines := strings.SplitAfter(strings.TrimSuffix(p.Text, "\n"), "\n")
		if len(lines) > count {
			p.Text = strings.Join(lines[len(lines)-count:], "")
			return slices.Concat([]compare.Piece{p}, pieces[i+1:]), true
		}
		count -= len(lines)
	}
	return pieces, false
}

// spans splits output into runs of lines that look alike.
func spans(p compare.Piece, isLog bool) (nodes []h.Node) {
	var run strings.Builder
	class := ""
	flush := func() {
		if run.Len() > 0 {
			nodes = append(nodes, h.El("span", h.Class(class), run.String()))
		}
		run.Reset()
	}
	for line := range strings.Lines(p.Text) {
		if next := classOf(line, p.Stderr, isLog); next != class {
			flush()
			class = next
		}
		run.WriteString(line)
	}
	flush()
	return nodes
}

func classOf(line string, stderr, isLog bool) string {
	isRecord := strings.HasPrefix(line, `{"level":`)
	isFatal := strings.HasPrefix(line, `{"level":"fatal"`) || strings.HasPrefix(line, `{"level":"panic"`)
	switch {
	case stderr && strings.HasPrefix(line, "etcdscope: "):
		return "er-refusal"
	case isRecord && !isFatal && isLog:
		return "er-log ef-table"
	case isRecord && !isFatal, stderr && cmdtext.IsInformational(line):
		return "er-log"
	case stderr:
		return "ef-err"
	case strings.HasPrefix(line, "+-"), strings.HasPrefix(line, "|"), strings.Contains(line, "   "),
		strings.ContainsAny(line, "│─"):
		return "ef-table"
	}
	return "ef-out"
}
