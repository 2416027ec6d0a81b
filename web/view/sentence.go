package view

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// sentence describes a record. The caption shows all of it, and the list of events only what happened. The zero
// sentence says nothing.
type sentence struct {
	what string // what happened
	more string // a second sentence on the same line
	next string // what it means or leads to, on the line below
}

// say translates what happened.
func say(template string, args ...any) sentence { return sentence{what: tr.T(template, args...)} }

// and adds a second sentence.
func (s sentence) and(template string, args ...any) sentence {
	s.more = tr.T(template, args...)
	return s
}

// so adds what it leads to.
func (s sentence) so(next string) sentence {
	s.next = next
	return s
}

// text returns the caption's first line.
func (s sentence) text() string { return strings.TrimSpace(s.what + " " + s.more) }

// beside returns what happened for a row that already names a host, so that the row does not name it twice.
func (s sentence) beside(h sim.Host) string {
	return strings.TrimSuffix(strings.TrimPrefix(s.what, h.String()+" "), ".")
}
