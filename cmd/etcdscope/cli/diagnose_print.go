package cli

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/input"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// reportWriter writes a report as text. Everything passes through input.Printable, because much of it is quoted.
type reportWriter struct{ out io.Writer }

// line writes a line that must stay whole, such as a command.
func (w reportWriter) line(s string) { _, _ = fmt.Fprintln(w.out, input.Printable(s)) }

// paragraph wraps a text. Its first line starts with a prefix, and the others are indented as far.
func (w reportWriter) paragraph(prefix, text string) {
	const width = 100
	line, empty := prefix, true
	for word := range strings.FieldsSeq(text) {
		if !empty && utf8.RuneCountInString(line+word) >= width {
			w.line(line)
			line, empty = strings.Repeat(" ", len(prefix)), true
		}
		if !empty {
			line += " "
		}
		line, empty = line+word, false
	}
	if !empty {
		w.line(line)
	}
}

func (w reportWriter) section(title, text string) {
	w.line("")
	w.line("   " + title)
	w.paragraph("     ", text)
}

func (w reportWriter) quotes(indent string, lines []input.Line) {
	for _, l := range lines {
		w.line(indent + diagnose.Place(l) + ": " + l.Text)
	}
}

func (w reportWriter) evidence(title string, list []diagnose.Evidence) {
	if len(list) > 0 {
		w.section(title, "")
	}
	for _, e := range list {
		w.paragraph("     - ", e.Message().String())
		w.quotes("         ", e.Lines)
	}
}

func (w reportWriter) cause(rank int, f *diagnose.Finding) {
	w.heading(fmt.Sprintf("%d. %s (%s, %v)", rank, f.Cause.Title, f.Cause.ID, f.Status()))
	w.paragraph("   Affected: ", strings.Join(f.Members, ", "))
	if f.Recovery == nil {
		w.paragraph("   ", f.Cause.Explanation)
		return
	}
	w.section("Signs of recovery", f.Recovery.Why)
	w.quotes("         ", f.Recovery.Lines)
	w.section("During the fault", f.Cause.Explanation)
}

// checks writes those that the report does not have yet.
func (w *commandWriter) checks(list []runbook.Block) {
	list = slices.DeleteFunc(slices.Clone(list), func(b runbook.Block) bool { return slices.Contains(w.written, b.Text) })
	if len(list) > 0 {
		w.section("Commands to check", "")
	}
	for _, b := range list {
		w.commands(b)
	}
}

// alternative writes a second guess: why it is listed, and how to decide.
func (w *commandWriter) alternative(f *diagnose.Finding) {
	strongest := f.Evidence[0]
	w.paragraph("   Evidence: ", strongest.Message().String()+" See "+diagnose.Place(strongest.Lines[0])+".")
	w.section("How to tell it apart", f.Cause.TellApart)
	w.section("To decide, run", "")
	w.commands(f.Advice.Checks[0])
	w.paragraph("   ", f.Advice.Look)
	w.ifConfirmed(f)
}

// ifConfirmed says where to find a fix that the report leaves out.
func (w *commandWriter) ifConfirmed(f *diagnose.Finding) {
	says := "Add `--cause " + f.Cause.ID + "` to see the whole fix."
	if r := f.Advice.Recipe; r != nil && !w.ownSetup {
		says += fmt.Sprintf(" The recipe %q is also at /guide/%s in `etcdscope serve`.", r.Title, r.URL())
	}
	w.section(cmp.Or(f.Advice.OnlyIf, "Once you have confirmed it"), says)
}

func (w *commandWriter) finding(f *diagnose.Finding, confirmed bool) {
	c := f.Cause
	w.evidence("Evidence", f.Evidence)
	w.evidence("Evidence against", f.Against)
	w.section("How to tell it apart", c.TellApart)
	w.checks(f.Advice.Checks)
	isOver := f.Recovery != nil
	if !isOver || confirmed {
		w.section("Usual fix", f.Advice.Fix)
		w.section("Risks", f.Advice.Risks)
	}
	// A recipe can do harm, so one that may not be needed waits until the reader asks for it with --cause.
	if (f.Advice.Withheld || isOver) && !confirmed {
		w.ifConfirmed(f)
	} else if f.Advice.Recipe != nil {
		w.recipe(f.Advice.Recipe, f.Advice.Cautions)
	}
	w.section("In the simulator", c.NotSimulated)
	if c.Scenario != nil {
		w.line("     etcdscope diagnose -script " + c.ID + " FILE... | etcdscope run -logs -")
	}
	w.section("In the guide", "Run `etcdscope serve` and open /guide/"+c.Reference())
}

func writerFor(out io.Writer, r *diagnose.Report) *commandWriter {
	return &commandWriter{reportWriter: reportWriter{out}, kubernetes: r.Kubernetes, needsLogin: r.NeedsLogin,
		ownSetup: r.Distribution != nil}
}

// printCause prints one finding with its whole fix, for a reader who has confirmed it.
func printCause(out io.Writer, r *diagnose.Report, id string) error {
	i := slices.IndexFunc(r.Findings, func(f diagnose.Finding) bool { return f.Cause.ID == id })
	if i < 0 {
		return fmt.Errorf("%q is not among the causes found in this input. Leave out --cause to list them", id)
	}
	w := writerFor(out, r)
	w.cause(i+1, &r.Findings[i])
	w.finding(&r.Findings[i], true)
	w.noteUntested()
	return nil
}

func printReport(out io.Writer, r *diagnose.Report) {
	w := writerFor(out, r)
	w.line(r.Headline().String() + ".")
	w.paragraph("", r.Sentence().String()+" "+r.Advice().String())
	if r.Verdict == diagnose.NothingWrong {
		w.quotes("  ", r.Health)
	}
	if next, look := r.Next(); next.Text != "" {
		w.line("")
		if r.Distribution != nil {
			w.line("Run this next (for " + r.Distribution.Name + ")")
		} else {
			w.line("Run this next")
		}
		w.commands(next)
		w.paragraph("   ", look.String())
	}
	for i := range r.Findings {
		f := &r.Findings[i]
		w.cause(i+1, f)
		if i == 0 || f.Likely {
			w.finding(f, false)
		} else {
			w.alternative(f)
		}
	}
	if len(r.Notes) > 0 {
		w.line("")
		w.line("Also seen, but not enough for a finding")
	}
	for _, e := range r.Notes {
		w.paragraph("  - ", e.Message().String()+" "+e.Outlook().String())
		w.quotes("      ", e.Lines[:1])
	}
	if len(r.Remarks) > 0 && len(r.Findings) == 0 {
		w.heading("What the warnings and errors mean")
	} else if len(r.Remarks) > 0 {
		w.heading("Other warnings and errors")
	}
	for _, remark := range r.Remarks {
		w.paragraph("  - ", remark.Message().String())
		w.quotes("      ", []input.Line{remark.Line})
	}
	w.noteUntested()
	w.line("")
	w.paragraph("", r.Coverage().String())
	w.quotes("  ", r.Unknown)
}

// The report as JSON. Lists are never null.
type (
	reportJSON struct {
		Causes  []causeJSON      `json:"causes"`
		Verdict diagnose.Verdict `json:"verdict"`
		Summary string           `json:"summary"`
		Notes   []evidenceJSON   `json:"notes"`
		Lines   map[string]int   `json:"lines"`

		Next         string        `json:"next"`
		Distribution string        `json:"distribution"`
		Kubernetes   bool          `json:"kubernetes"`
		Messages     []messageJSON `json:"messages"`
	}
	messageJSON struct {
		Meaning  string   `json:"meaning"`
		Text     string   `json:"text"`
		Harmless bool     `json:"harmless"`
		Count    int      `json:"count"`
		First    lineJSON `json:"first"`
	}
	causeJSON struct {
		ID          string         `json:"id"`
		Title       string         `json:"title"`
		Confidence  string         `json:"confidence"`
		Score       int            `json:"score"`
		Tied        bool           `json:"tied"`
		Thin        bool           `json:"thin"`
		Members     []string       `json:"members"`
		Explanation string         `json:"explanation"`
		Evidence    []evidenceJSON `json:"evidence"`
		Against     []evidenceJSON `json:"against"`
		TellApart   string         `json:"tellApart"`
		Checks      []string       `json:"checks"`
		Fix         string         `json:"fix"`
		Risks       string         `json:"risks"`
		Simulated   bool           `json:"simulated"`
		Recovery    *recoveryJSON  `json:"recovery,omitempty"`
	}
	recoveryJSON struct {
		Text   string     `json:"text"`
		Logged bool       `json:"logged"`
		Lines  []lineJSON `json:"lines"`
	}
	evidenceJSON struct {
		Rule   string     `json:"rule"`
		Text   string     `json:"text"`
		Source string     `json:"source"`
		Lines  []lineJSON `json:"lines"`
	}
	lineJSON struct {
		File   string `json:"file"`
		Number int    `json:"line"`
		Text   string `json:"text"`
	}
)

func evidenceAsJSON(list []diagnose.Evidence) []evidenceJSON {
	out := []evidenceJSON{}
	for _, e := range list {
		x := evidenceJSON{Rule: e.Rule.ID, Text: e.Message().String(), Source: e.Rule.Source}
		for _, l := range e.Lines {
			x.Lines = append(x.Lines, lineJSON(l))
		}
		out = append(out, x)
	}
	return out
}

func recoveryAsJSON(r *diagnose.Recovery) *recoveryJSON {
	if r == nil {
		return nil
	}
	out := &recoveryJSON{Text: r.Why, Logged: r.Logged}
	for _, l := range r.Lines {
		out.Lines = append(out.Lines, lineJSON(l))
	}
	return out
}

func printReportJSON(out io.Writer, r *diagnose.Report) error {
	n := r.Counts
	report := reportJSON{Causes: []causeJSON{}, Verdict: r.Verdict, Notes: evidenceAsJSON(r.Notes),
		Summary:  strings.TrimSpace(r.Headline().String() + ". " + r.Sentence().String() + " " + r.Advice().String()),
		Messages: []messageJSON{}, Kubernetes: r.Kubernetes,
		Lines: map[string]int{"total": n.Total(), "log": n.Log, "etcdctl": n.Etcdctl, "metrics": n.Metrics,
			"flags": n.Flags, "clientErrors": n.Messages, "notUnderstood": n.Unknown, "warningsWithoutRule": r.Unruled}}
	next, _ := r.Next()
	report.Next = next.Text
	if r.Distribution != nil {
		report.Distribution = r.Distribution.ID
	}
	for _, remark := range r.Remarks {
		m := messageJSON{Harmless: remark.IsHarmless(), Count: remark.Count, First: lineJSON(remark.Line)}
		if remark.Meaning != nil {
			m.Meaning, m.Text = remark.Meaning.ID, remark.Meaning.Says
		}
		report.Messages = append(report.Messages, m)
	}
	for _, f := range r.Findings {
		c := f.Cause
		var checks []string
		for _, b := range f.Advice.Checks {
			checks = append(checks, b.Text)
		}
		report.Causes = append(report.Causes, causeJSON{ID: c.ID, Title: c.Title, Confidence: f.Confidence().String(),
			Score: f.Score, Tied: f.Tied, Thin: f.Thin, Members: append([]string{}, f.Members...),
			Explanation: c.Explanation,
			Evidence:    evidenceAsJSON(f.Evidence), Against: evidenceAsJSON(f.Against), TellApart: c.TellApart,
			Checks: checks, Fix: f.Advice.Fix, Risks: f.Advice.Risks, Simulated: c.Scenario != nil,
			Recovery: recoveryAsJSON(f.Recovery)})
	}
	encoder := json.NewEncoder(out)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	return encoder.Encode(report)
}
