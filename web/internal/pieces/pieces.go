// Package pieces stores the markup of saved pictures compactly. Two states of a run differ in few shapes, so each
// shape is stored once, and a state lists the ones that it is made of. static/previews/saved.js joins them again.
package pieces

import "strings"

// Table is the distinct pieces of some markup. The zero value is empty.
type Table struct {
	All []string

	numbers map[string]int
}

// Add returns the positions in All of the pieces that make up some markup.
func (t *Table) Add(markup string) (list []int) {
	if t.numbers == nil {
		t.numbers = map[string]int{}
	}
	for piece := range strings.SplitAfterSeq(markup, "</g>") {
		if _, known := t.numbers[piece]; !known {
			t.numbers[piece] = len(t.All)
			t.All = append(t.All, piece)
		}
		list = append(list, t.numbers[piece])
	}
	return list
}
