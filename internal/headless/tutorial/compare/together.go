package compare

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
)

// A page may show the output of several commands in one piece, as a terminal does after they are pasted.

// Output is what one of those commands has printed.
type Output struct {
	Pieces  []Piece
	Context Context
}

// MatchesTogether is Matches for commands that have run one after another. Each line is compared by the rules of the
// command that printed it. An error cannot be left out, so that showing it once does not excuse two failures.
func MatchesTogether(shown []string, outputs []Output) bool {
	all := newMatcher(outputs[len(outputs)-1].Context)
	for _, o := range outputs[:len(outputs)-1] {
		all.format = merge(all.format, formatOf(o.Context))
	}
	want := all.shownLines(shown)

	var got []line
	for _, o := range outputs {
		m := newMatcher(o.Context)
		lines := m.printedLines(o.Pieces)
		m.findFixedAddresses(lines)
		for _, l := range m.inPageOrder(want, lines) {
			l.from = m
			l.optional = l.optional && !strings.HasPrefix(l.text, "Error")
			got = append(got, l)
		}
	}

	if all.alignsInOrder(want, got) {
		return all.format.agreesOnLeaders(want, got, all.context.Members)
	}
	return all.alignsInOrder(all.withJSONLaidOut(want), all.withJSONLaidOut(got))
}

var startsJSON = lazy.Regexp(`^(?:\{|\[(?:$|\{))`)

// withJSONLaidOut is asJSON for output in which JSON values are among other lines.
func (m *matcher) withJSONLaidOut(lines []line) (laidOut []line) {
	for len(lines) > 0 {
		first := lines[0]
		if first.optional || !startsJSON().MatchString(first.text) {
			laidOut = append(laidOut, first)
			lines = lines[1:]
			continue
		}
		end := endOfJSON(lines)
		for _, l := range m.asJSON(lines[:end]) {
			l.from = first.from
			laidOut = append(laidOut, l)
		}
		lines = lines[end:]
	}
	return laidOut
}

// endOfJSON returns how many lines the JSON value takes that they start with.
func endOfJSON(lines []line) int {
	depth := 0
	for i, l := range lines {
		for _, token := range jsonTokens(l.text) {
			switch {
			case slices.Contains([]string{"{", "["}, token):
				depth++
			case slices.Contains([]string{"}", "]"}, token):
				depth--
			}
		}
		if depth <= 0 {
			return i + 1
		}
	}
	return len(lines)
}
