package golden

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Tally summarizes a sweep that sees too much to write out. The zero value is empty.
type Tally struct{ kinds map[string]*kind }

type kind struct {
	count         int
	first, digest string
}

// Add notes a text of some kind.
func (t *Tally) Add(name, text string) {
	if t.kinds == nil {
		t.kinds = map[string]*kind{}
	}
	k := t.kinds[name]
	if k == nil {
		k = &kind{first: text}
		t.kinds[name] = k
	}
	k.count++
	k.digest = Digest(k.digest + text)
}

// String has a line for each kind, with a digest of all its texts, their number, and the first of them.
func (t *Tally) String() string {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(t.kinds)) {
		k := t.kinds[name]
		lines = append(lines, fmt.Sprintf("%s %5d %s", k.digest, k.count, strings.ReplaceAll(k.first, "\n", `\n`)))
	}
	return strings.Join(lines, "\n")
}
