package guide

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/runbook"
)

// generatedText returns the Markdown that follows the author's text in the troubleshooting reference. What it says
// about a cause comes from the table that Diagnose uses.
func (p *Page) generatedText() (string, error) {
	w := referenceWriter{edition: p.edition}
	switch p.kind {
	case referenceIndex:
		w.index()
	case terms:
		w.terms()
	case logMessages:
		w.logMessages()
	case reference:
		if err := w.page(p); err != nil {
			return "", err
		}
	}
	return w.text.String(), nil
}

// messageList is the anchor of the index's list of messages.
const messageList = "messages"

type referenceWriter struct {
	*edition
	text strings.Builder
}

func (w *referenceWriter) paragraph(format string, args ...any) {
	w.text.WriteString("\n" + fmt.Sprintf(format, args...) + "\n")
}

func (w *referenceWriter) page(p *Page) error {
	for _, id := range p.Causes {
		at := slices.IndexFunc(diagnose.Causes[:], func(c diagnose.Cause) bool { return c.ID == id })
		if at < 0 {
			return p.original.problem(1, "internal/ops/diagnose has no cause %s", id)
		}
		c := &diagnose.Causes[at]
		if len(p.Causes) == 1 {
			w.remedy(c, "## %s\n\n")
			continue
		}
		w.paragraph("## "+w.CauseHeading+" {#%s}", w.translate(c.Title), c.ID)
		w.paragraph("%s", w.translate(c.Explanation))
		w.remedy(c, "**%s.** ")
	}
	w.paragraph("## %s", w.LearnMore)
	for _, c := range w.ofKind(chapter) {
		if c.name == p.Chapter {
			w.paragraph(w.ReadChapter, c.number, "["+c.Short+"](../"+c.name+")")
		}
	}
	w.paragraph("%s", w.UseDiagnose)
	return nil
}

const queryFence = "promql"

// causeQueries has the PromQL for the histograms that the causes tell the reader to look at, by the cause's ID.
var causeQueries = map[string]string{
	"slow-disk": "# p99 of WAL fsync on each member, in seconds\n" +
		"histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))",
	"slow-network": "# p99 of the round trip from each member to each peer, in seconds\n" +
		"histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[5m]))",
}

// Queries returns the page's PromQL blocks, including the generated ones. test/promql parses them.
func (p *Page) Queries() (queries []string, err error) {
	generated, err := p.generatedText()
	for _, f := range append(p.fences(), parse(generated).fences()...) {
		if f.language == queryFence {
			queries = append(queries, f.body)
		}
	}
	return queries, err
}

// remedy writes how to confirm and fix a cause. Label formats the names of these two parts.
func (w *referenceWriter) remedy(c *diagnose.Cause, label string) {
	w.paragraph(label+"%s", w.Confirm, w.translate(c.TellApart))
	if query := causeQueries[c.ID]; query != "" {
		w.paragraph("```%s\n%s\n```", queryFence, query)
	}
	w.commands(c.Checks...)
	w.paragraph(w.NeedsSetup, "../"+recipesFile+"#"+runbook.Setup)
	w.paragraph(label+"%s", w.Fix, w.translate(c.Fix))
	if c.Recipe != nil {
		w.paragraph(w.SeeRecipe, w.recipeLink("../", c.Recipe), w.translate(c.Recipe.When))
	}
	w.paragraph("> **%s** %s", w.Risks, w.translate(c.Risks))
}

// index lists the messages, then every cause under its ID, to which Diagnose links.
func (w *referenceWriter) index() {
	pages := w.ofKind(reference)
	slices.SortFunc(pages, func(a, b *Page) int { return cmp.Compare(strings.ToLower(a.Title), strings.ToLower(b.Title)) })
	linkTo := func(p *Page) string { return "[" + p.Title + "](" + path.Base(p.name) + ")" }
	w.paragraph("## %s {#%s}", w.Messages, messageList)
	for _, p := range pages {
		w.paragraph("**%s**\\\n%s", linkTo(p), p.Description)
	}
	w.paragraph("## %s", w.Causes)
	for i := range diagnose.Causes {
		c := &diagnose.Causes[i]
		w.paragraph("### %s {#%s}", w.translate(c.Title), c.ID)
		w.paragraph("%s", w.translate(c.Explanation))
		var links []string
		for _, p := range pages {
			if slices.Contains(p.Causes, c.ID) {
				links = append(links, "- "+linkTo(p))
			}
		}
		if len(links) == 0 {
			w.remedy(c, "**%s.** ")
		} else {
			w.paragraph("%s\n\n%s", w.SeeAlso, strings.Join(links, "\n"))
		}
	}
}

// readTranslations returns the singular messages of a PO file by their English.
func (e *edition) translate(message string) string { return e.site.Translate(e.Code, message) }

// checkReference checks that a reference page's figure produces its message or, if it has none, that it quotes it.
func (g *Guide) checkReference(p *Page) error {
	if p.Message == "" || len(p.Causes) == 0 {
		return p.problem(1, "a reference page needs a message and causes")
	}
	if !slices.ContainsFunc(p.edition.ofKind(chapter), func(c *Page) bool { return c.name == p.Chapter }) {
		return p.problem(1, "there is no chapter %q", p.Chapter)
	}
	if len(p.figures) == 0 {
		return p.checkQuotedMessage()
	}
	result, err := p.figures[0].check() // Check reports the error with those of the other figures.
	if err == nil && !strings.Contains(result.Transcript+result.Logs, p.Message) {
		return p.problem(p.figures[0].line, "%q is in neither the figure's output nor its logs", p.Message)
	}
	return nil
}

// checkQuotedMessage checks that the page's first text block has its message, and that a reader who pastes that block
// into Diagnose gets one of the page's causes at the top.
func (p *Page) checkQuotedMessage() error {
	fences := p.fences()
	at := slices.IndexFunc(fences, func(f fence) bool { return f.language == "text" })
	if at < 0 {
		return p.problem(1, "a reference page needs a figure, or a text block with the real message")
	}
	quote := fences[at]
	if !strings.Contains(quote.body, p.Message) {
		return p.problem(quote.line, "%q is not in this block", p.Message)
	}
	analysis := diagnose.New()
	if err := analysis.Read(p.Source, strings.NewReader(quote.body)); err != nil {
		return p.problem(quote.line, "%v", err)
	}
	found := "no cause"
	if findings := analysis.Report().Findings; len(findings) > 0 {
		found = findings[0].Cause.ID
	}
	if !slices.Contains(p.Causes, found) {
		return p.problem(quote.line, "Diagnose finds %s in this block, but the page's causes are %v", found, p.Causes)
	}
	return nil
}
