// Package messages says what each warning, error and panic of etcd, Raft and bbolt means.
//
// messages.txt lists the messages of each meaning. The test in test/oracle/messages compares it with their source.
//
// To add the messages of a new release, run `go test ./messages -args -source DIR,DIR` in test/oracle, with the
// absolute paths of the release's server, pkg and client/pkg directories, its Raft and its bbolt. The test lists the
// messages that are missing. Add each to a group in messages.txt, and any new meaning to meanings.go. Keep the messages
// of older releases. `make judges` runs the same test on the versions that test/oracle pins.
package messages

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
)

// Meaning is what a group of messages has in common.
type Meaning struct {
	ID       string
	Says     string   // what happened and whether it matters, marked for translation, with code in backticks
	Harmless bool     // it is normal at startup, at shutdown or in a healthy cluster, or only remarks on a setting
	Refusal  bool     // it is an error that the API returns
	Suggests []string // the IDs of the causes that the message points to, whatever its error field says
}

// A message that was cut short is recognized if it has cutMin bytes, of which cutLiteralMin are not values.
const (
	cutMin        = 25
	cutLiteralMin = 15
)

// keyMax is the length of the longest key in the index. It reaches past "failed to ", which starts many messages.
const keyMax = 14

//go:embed messages.txt
var table string

// index is the table, arranged for Lookup.
type index struct {
	exact map[string]*Meaning
	keyed map[string][]pattern // by their text before the first verb, up to keyMax bytes
}

var load = sync.OnceValue(func() *index {
	x := &index{exact: map[string]*Meaning{}, keyed: map[string][]pattern{}}
	for _, p := range parse(table) {
		if len(p.parts) == 0 {
			x.exact[p.head] = p.meaning
		}
		key := p.head[:min(len(p.head), keyMax)]
		x.keyed[key] = append(x.keyed[key], p)
	}
	return x
})

// parse returns the patterns in the text of a table.
func parse(text string) (patterns []pattern) {
	var meaning *Meaning
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if id, ok := strings.CutPrefix(line, "= "); ok {
			meaning = &Meanings[slices.IndexFunc(Meanings, func(m Meaning) bool { return m.ID == id })]
		} else if line != "" && line[0] != '#' {
			patterns = append(patterns, compile(line, meaning))
		}
	}
	return patterns
}

// Lookup returns the meaning of a log line's message, or of the text after "panic: ". It returns nil if the message is
// unknown. A message that a pager has cut short is known if it has 25 characters and can have only one meaning.
func Lookup(message string) *Meaning {
	x := load()
	message = bare(message)
	if m := x.exact[message]; m != nil {
		return m
	}
	var lists [keyMax + 1][]pattern
	for n := range min(len(message), keyMax) + 1 {
		lists[keyMax-n] = x.keyed[message[:n]] // The longest keys come first, and tend to rule out the rest.
	}
	if m := whole(lists[:], message); m != nil {
		return m
	}
	for _, mark := range [...]string{">", "…", "..."} {
		message = strings.TrimSuffix(message, mark)
	}
	if len(message) < cutMin {
		return nil
	}
	return begun(lists[:], message)
}

// Complete returns the only message that begins with the start of one, or "". It trusts a shorter start than Lookup
// does, so the caller must know that etcd logged it as a warning or an error, and that the rest was cut off.
func Complete(start string) (message string) {
	const shortest = 12
	start = strings.TrimRight(start, ">….")
	if len(start) < shortest {
		return ""
	}
	for _, list := range load().keyed {
		for _, p := range list {
			if !strings.HasPrefix(p.head, start) {
				continue
			}
			if message != "" || len(p.parts) > 0 {
				return ""
			}
			message = p.head
		}
	}
	return message
}

// bare removes what the Go runtime appends to a panic, and what etcd 3.4 appends to a line that it logs only once.
func bare(message string) string {
	message = strings.TrimSpace(message)
	if !strings.HasSuffix(message, "]") {
		return message
	}
	i := strings.LastIndex(message, " [")
	if i > 0 && (strings.HasPrefix(message[i:], " [recovered") || strings.HasPrefix(message[i:], " [merged ")) {
		return message[:i]
	}
	return message
}

// whole returns the meaning of the most specific pattern that matches all of s.
func whole(lists [][]pattern, s string) (meaning *Meaning) {
	best := 0
	for _, list := range lists {
		for i := range list {
			if list[i].literal > best && list[i].matches(s) {
				meaning, best = list[i].meaning, list[i].literal
			}
		}
	}
	return meaning
}

// begun returns the meaning of the patterns that s is the beginning of, or nil if the closest ones differ in it.
func begun(lists [][]pattern, s string) (meaning *Meaning) {
	best := cutLiteralMin - 1
	for _, list := range lists {
		for i := range list {
			if n := list[i].begins(s); n > best {
				meaning, best = list[i].meaning, n
			} else if n == best && meaning != list[i].meaning {
				meaning = nil
			}
		}
	}
	return meaning
}
