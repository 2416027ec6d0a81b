package guide

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/glossary"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose"
	"github.com/etcdscope/etcdscope/internal/ops/diagnose/messages"
)

// The pages that list the simulator's terms and the messages that Diagnose knows.
const (
	termsFile       = "terms.md"
	logMessagesFile = "log-messages.md"
)

// logFence is a block of log messages, which wrap, unlike the lines of a text block.
const logFence = "log"

// terms writes the glossary in alphabetical order. Its anchors are the same in every language.
func (w *referenceWriter) terms() {
	entries := slices.SortedFunc(slices.Values(glossary.Entries[:]), func(a, b glossary.Entry) int {
		return cmp.Compare(slug(w.translate(a.Term)), slug(w.translate(b.Term)))
	})
	for _, e := range entries {
		w.paragraph("## %s {id=%q}", w.translate(e.Term), slug(e.Term))
		w.paragraph("%s", w.translate(e.Definition))
	}
}

func (w *referenceWriter) logMessages() {
	for _, group := range messages.Groups() {
		heading := plainest(group.Texts)
		w.paragraph("## `` %s `` {#%s}", heading, group.Meaning.ID)
		w.paragraph("%s", w.translate(group.Meaning.Says))
		if links := w.causeLinks(group); len(links) > 0 {
			w.paragraph("%s %s.", w.PossibleCauses, strings.Join(links, "; "))
		}
		others := slices.DeleteFunc(slices.Clone(group.Texts), func(text string) bool { return text == heading })
		if len(others) > 0 {
			w.paragraph("```%s\n%s\n```", logFence, strings.Join(others, "\n"))
		}
	}
}

// plainest returns the message that makes the best heading: one without values, and of about one line.
func plainest(texts []string) string {
	const idealLength, gapCost = 45, 30
	cost := func(text string) int {
		return max(len(text)-idealLength, idealLength-len(text)) + gapCost*strings.Count(text, messages.Gap)
	}
	return slices.MinFunc(texts, func(a, b string) int { return cost(a) - cost(b) })
}

// causeLinks returns links to the causes that Diagnose suspects from every message of a group.
func (w *referenceWriter) causeLinks(group messages.Group) (links []string) {
	suspected := slices.Clone(group.Meaning.Suggests)
	for i := range diagnose.Rules {
		rule := &diagnose.Rules[i]
		escapes := func(text string) bool {
			return !slices.ContainsFunc(rule.Messages, func(part string) bool { return strings.Contains(text, part) })
		}
		if slices.ContainsFunc(group.Texts, escapes) {
			continue
		}
		for _, cause := range rule.Suggests() {
			suspected = append(suspected, cause.ID)
		}
	}

	for i := range diagnose.Causes {
		if c := &diagnose.Causes[i]; slices.Contains(suspected, c.ID) {
			links = append(links, "["+w.translate(c.Title)+"](errors/index.md#"+c.ID+")")
		}
	}
	return links
}

// literalMessages returns the text by which search recognizes each group's messages in a log line, by the group's ID.
func literalMessages() map[string]string {
	const shortest = 20 // Anything shorter could be part of an ordinary query.
	literals := map[string]string{}
	for _, group := range messages.Groups() {
		var lines []string
		for _, text := range group.Texts {
			longest := slices.MaxFunc(strings.Split(text, messages.Gap), func(a, b string) int { return len(a) - len(b) })
			if len(longest) >= shortest {
				lines = append(lines, strings.TrimSpace(longest))
			}
		}
		literals[group.Meaning.ID] = strings.Join(lines, "\n")
	}
	return literals
}
