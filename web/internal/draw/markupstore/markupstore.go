// Package markupstore stores the markup of saved pictures compactly. Two states of a run differ in few shapes, so each
// shape is stored once, and a state lists the ones that it is made of. static/previews/saved.js joins them again.
package markupstore

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
)

// Table is the distinct pieces of some markup. The zero value is empty.
type Table struct {
	All []string

	numbers map[string]int
}

// split cuts markup after each shape, and around the script in a link to a walkthrough, which all states share.
func split(markup string) []string {
	before, rest, _ := strings.Cut(markup, walkthrough.Prefix)
	end := strings.IndexAny(rest, `&"`)
	if end < 0 {
		return strings.SplitAfter(markup, "</g>")
	}
	return append(strings.SplitAfter(before, "</g>"), walkthrough.Prefix+rest[:end], rest[end:])
}

// Add returns the positions in All of the pieces that make up some markup.
func (t *Table) Add(markup string) (list []int) {
	if t.numbers == nil {
		t.numbers = map[string]int{}
	}
	for _, piece := range split(markup) {
		if _, known := t.numbers[piece]; !known {
			t.numbers[piece] = len(t.All)
			t.All = append(t.All, piece)
		}
		list = append(list, t.numbers[piece])
	}
	return list
}
