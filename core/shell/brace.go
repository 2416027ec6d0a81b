package shell

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// braces expands {a,b} and {1..5} outside quotes, as bash does.
func (r *reader) braces(w word) []word {
	words := []word{w}
	for i := 0; i < len(words); {
		expanded := words[i].expandFirstBrace()
		if len(words)+len(expanded) > roundsMost+1 {
			r.refuse(r.pos, msg.New("a list of more than %d words in braces", roundsMost),
				msg.Mark("To write many keys, run: load 100/s"))
			return nil
		}
		if expanded == nil {
			i++
			continue
		}
		words = slices.Replace(words, i, i+1, expanded...)
	}
	return words
}

// expandFirstBrace returns nil if the word has nothing to expand.
func (w word) expandFirstBrace() (words []word) {
	for i, p := range w {
		if p.kind != literal || p.quoted {
			continue
		}
		for start := range len(p.text) {
			if p.text[start] != '{' {
				continue
			}
			inside, after, closed := strings.Cut(p.text[start+1:], "}")
			if !closed || strings.Contains(inside, "{") {
				continue
			}
			for _, choice := range alternatives(inside) {
				words = append(words, slices.Concat(w[:i], word{{text: p.text[:start] + choice + after}}, w[i+1:]))
			}
			if words != nil {
				return words
			}
		}
	}
	return nil
}

// alternatives returns what the text between braces stands for, or nil. A range is cut off once it is too long.
func alternatives(text string) (list []string) {
	if strings.Contains(text, ",") {
		return strings.Split(text, ",")
	}
	from, to, _ := strings.Cut(text, "..")
	ends, format := numbers([]string{from, to}), "%d"
	switch isLetter := func(s string) bool { return len(s) == 1 && isName(s) }; {
	case isLetter(from) && isLetter(to):
		ends, format = []int{int(from[0]), int(to[0])}, "%c"
	case ends == nil:
		return nil
	case len(from) > 1 && from[0] == '0': // {01..10} pads its numbers with zeros.
		const maxWidth = 20
		format = "%0" + strconv.Itoa(min(max(len(from), len(to)), maxWidth)) + "d"
	}
	for n := ends[0]; ; n += min(max(ends[1]-n, -1), 1) {
		list = append(list, fmt.Sprintf(format, n))
		if n == ends[1] || len(list) > roundsMost {
			return list
		}
	}
}
