// Package glossary shows the terms that the page uses, in the help dialog and as tooltips in running text.
package glossary

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/glossary"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// Define returns the definition of an English term, or "".
func Define(term string) string {
	for _, e := range glossary.Entries {
		if e.Term == term {
			return tr.Lookup(e.Definition)
		}
	}
	return ""
}

// annotatedMost limits the tooltips in one text, because each is a tab stop.
const annotatedMost = 2

// Annotate gives the first few terms in a text a tooltip with their definition.
func Annotate(prose string) []h.Node {
	var paragraph h.Node
	seen := map[int]bool{}
	for at := 0; at < len(prose); {
		entry, length := termAt(prose[at:])
		if entry >= 0 && !seen[entry] && len(seen) < annotatedMost {
			seen[entry] = true
			paragraph.Add(h.El("span", h.Class("meant"), h.TabStop(true), prose[at:at+length],
				h.El("span", h.Class("tip-text"), " "+tr.Lookup(glossary.Entries[entry].Definition))))
			at += length
		}
		word, _, _ := strings.Cut(prose[at:], " ")
		next := min(at+len(word)+1, len(prose))
		paragraph.Add(h.Text(prose[at:next]))
		at = next
	}
	return paragraph.Kids
}

// termAt returns the longest term that a text starts with, also as an English plural, or -1.
func termAt(prose string) (entry, length int) {
	entry = -1
	for i := range glossary.Entries {
		term := tr.Lookup(glossary.Entries[i].Term)
		for _, form := range [...]string{term, term + "s", strings.TrimSuffix(term, "y") + "ies"} {
			rest, ok := strings.CutPrefix(prose, form)
			if ok && len(form) > length && (rest == "" || strings.ContainsRune(" .,:;?'", rune(rest[0]))) {
				entry, length = i, len(form)
			}
		}
	}
	return entry, length
}

// List returns the whole glossary.
func List() h.Node {
	list := h.El("dl", h.Class("words"))
	for _, e := range glossary.Entries {
		list.Add(h.El("div", h.El("dt", tr.Lookup(e.Term)), h.El("dd", tr.Lookup(e.Definition))))
	}
	return list
}
