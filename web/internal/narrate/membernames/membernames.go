// Package membernames shows members under the names that the user gave them.
//
// Frames, models, actions and commands always say n1 to n9, because a name can change and two members can share one.
// The names go into a text at the last moment: in picture.Draw, and when the page paints its nodes. By then a key
// called n1 would look like a member, so what the user wrote passes through Verbatim when it becomes part of a text:
//
//	text := "n1 stores " + Verbatim("n2")
//	names.Show(text) // "infra0 stores n2"
package membernames

import (
	"cmp"
	"strings"
	"unicode"
)

// Guarded is what Verbatim makes of the letter: it is followed by an invisible word joiner.
const Guarded = "n\u2060"

// longest is the most characters of a name that are shown.
const longest = 63

// Names holds a name for n1 onward, or "" for a member that has none. It is nil if none has.
type Names []string

// New takes the members' own names. Those that are alike get their place, as in "default (n2)".
func New(given []string) (names Names) {
	own := make([]string, len(given))
	count := map[string]int{}
	for i, name := range given {
		own[i] = cmp.Or(printable(name), place(i))
		count[own[i]]++
	}

	for i, name := range own {
		if name == place(i) {
			continue
		}
		if count[name] > 1 {
			name += " (" + place(i) + ")"
		}
		if names == nil {
			names = make(Names, len(given))
		}
		names[i] = name
	}
	return names
}

func place(i int) string { return "n" + string(rune('1'+i)) }

func printable(name string) string {
	runes := []rune(name)
	runes = runes[:min(len(runes), longest)]
	for i, r := range runes {
		if !unicode.IsGraphic(r) {
			runes[i] = '·'
		}
	}
	return string(runes)
}

// Verbatim keeps a key, a value or a command line from being renamed.
func Verbatim(text string) string {
	return replace(text, func(i int) string { return Guarded + place(i)[1:] })
}

// Plain undoes Verbatim.
func Plain(text string) string { return strings.ReplaceAll(text, Guarded, "n") }

// In puts the names into a text that is still to be measured or passed on. Doing so twice changes nothing.
func (n Names) In(text string) string {
	if n == nil {
		return text
	}
	return replace(text, func(i int) string {
		if i >= len(n) || n[i] == "" {
			return place(i)
		}
		return Verbatim(n[i])
	})
}

// Show returns a text as the user is to see it. It must be the last step.
func (n Names) Show(text string) string { return Plain(n.In(text)) }

// replace rewrites each word from n1 to n9, given its index.
func replace(text string, with func(i int) string) string {
	var b strings.Builder
	done := 0
	for at := 0; at+1 < len(text); at++ {
		digit := text[at+1]
		if text[at] == 'n' && digit >= '1' && digit <= '9' && standsAlone(text[:at], text[at+2:]) {
			b.WriteString(text[done:at] + with(int(digit-'1')))
			done = at + 2
		}
	}
	if done == 0 {
		return text
	}
	return b.String() + text[done:]
}

// standsAlone reports whether what is between two texts is a word, and not part of a path, an address or a fact.
func standsAlone(before, after string) bool {
	if strings.HasSuffix(before, "…") { // It may be the rest of a shortened key.
		return false
	}
	joins := func(c byte) bool {
		return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || strings.IndexByte("_-/=", c) >= 0
	}
	before = strings.TrimRight(before, ".:")
	after = strings.TrimLeft(after, ".:")
	return (before == "" || !joins(before[len(before)-1])) && (after == "" || !joins(after[0]))
}
