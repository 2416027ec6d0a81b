package membernames

import (
	"slices"
	"unicode"
	"unicode/utf8"
)

// shortest is the length of n1, for which every layout has room.
const shortest = 2

// Fit puts the names into a text, shortened as far as necessary for it to fit.
func (n Names) Fit(text string, fits func(string) bool) string {
	named := n.In(text)
	if named == text {
		return text
	}
	length := 0
	for _, name := range n {
		length = max(length, utf8.RuneCountInString(name))
	}
	for length > shortest && !fits(named) {
		length--
		named = n.shortened(length).In(text)
	}
	return named
}

func (n Names) shortened(length int) Names {
	short := slices.Clone(n)
	for i, name := range n {
		if runes := []rune(name); len(runes) > length {
			short[i] = shorten(runes, n.shared(i), length)
		}
	}

	distinct := slices.Clone(short)
	for i, name := range short {
		if name != "" && (slices.Contains(short[:i], name) || slices.Contains(short[i+1:], name)) {
			distinct[i] = place(i)
		}
	}
	return distinct
}

// shared returns the most characters that a name has in common with the start of another.
func (n Names) shared(i int) (most int) {
	own := []rune(n[i])
	for k := range n {
		other := []rune(n[k])
		same := 0
		for k != i && same < min(len(own), len(other)) && own[same] == other[same] {
			same++
		}
		most = max(most, same)
	}
	return most
}

// shorten keeps the start of a name, and the letter or number at which it differs from the others: ip-10-0-1-12
// becomes ip-1…12, i12 and 12.
func shorten(name []rune, differs, length int) string {
	if differs < length && length <= shortest+1 {
		return string(name[:length])
	}
	if differs < length-1 || differs == len(name) {
		return string(name[:length-1]) + "…"
	}

	from, to := differs, differs+1
	for to-from < length && to < len(name) && unicode.IsDigit(name[to]) {
		to++
	}
	for to-from < length && from > 1 && unicode.IsDigit(name[from-1]) {
		from--
	}
	mark := string(name[from:to])
	room := min(length-(to-from), from+1)
	if room <= shortest {
		return string(name[:min(room, 1)]) + mark
	}
	return string(name[:room-1]) + "…" + mark
}
