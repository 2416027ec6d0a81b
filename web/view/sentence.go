package view

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// sentence describes a record. The caption shows all of it, and the list of events only what happened. The zero
// sentence says nothing.
type sentence struct {
	what string // what happened
	more string // a second sentence on the same line
	next string // what it means or leads to, on the line below
}

// worded translates what happened.
func worded(template string, args ...any) sentence { return sentence{what: tr.T(template, args...)} }

// text returns the caption's first line.
func (s sentence) text() string { return strings.TrimSpace(s.what + " " + s.more) }
