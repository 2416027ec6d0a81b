// Package banner shows messages above the stage. Each has its own row, so none covers or replaces another.
package banner

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Kind says what a message is about.
type Kind uint8

// The kinds. The last two are states of the run, and last as long as those do.
const (
	Notice Kind = iota
	Error
	Violation
	OutOfMemory
)

type message struct {
	kind Kind
	text string
}

// List is the messages that are shown. The zero value is empty.
type List struct {
	messages []message
	states   [OutOfMemory + 1]string // as last reported, so that a dismissed one stays away
}

// kept is how many messages are shown at a time.
const kept = 3

// Add adds a message. If it is there already, it moves to the end.
func (l *List) Add(kind Kind, words string) {
	added := message{kind, words}
	l.messages = append(slices.DeleteFunc(l.messages, func(m message) bool { return m == added }), added)
	l.messages = l.messages[max(0, len(l.messages)-kept):]
}

// Remove removes the messages of a kind.
func (l *List) Remove(kind Kind) {
	l.messages = slices.DeleteFunc(l.messages, func(m message) bool { return m.kind == kind })
}

// Withdraw removes a message that is no longer true.
func (l *List) Withdraw(words string) {
	l.messages = slices.DeleteFunc(l.messages, func(m message) bool { return m.text == words })
}

// Dismiss removes the message at a position.
func (l *List) Dismiss(index int) {
	if index < len(l.messages) {
		l.messages = slices.Delete(l.messages, index, index+1)
	}
}

// Follow shows why a run cannot go on, and reports whether that has changed.
func (l *List) Follow(p *wire.Playback) (changed bool) {
	for i, words := range [...]string{p.Stopped, p.Full} {
		kind := Violation + Kind(i)
		if l.states[kind] == words {
			continue
		}
		l.states[kind], changed = words, true
		l.Remove(kind)
		if words != "" {
			l.Add(kind, words)
		}
	}
	return changed
}

// Nodes returns the rows.
func (l *List) Nodes() (rows []h.Node) {
	for i, m := range l.messages {
		rows = append(rows, h.El("div", h.Key(m.text), h.If(m.kind != Notice, h.Class("bad")), h.El("p", m.text),
			h.Flag("data-violation", m.kind == Violation),
			h.If(m.kind == Violation, h.List(h.Button(action.Step(-1), h.Class("small"), tr.T("Step back")),
				h.Button(action.Send{Kind: wire.Share}, h.Class("small"), tr.T("Share this run")))),
			widget.Close(action.Dismiss(i), tr.T("Dismiss"))))
	}
	return rows
}

// Differs returns the warning that a run does not replay as it was recorded. It cannot be dismissed.
func Differs(warning string) []h.Node {
	return h.List(h.If(warning != "", h.El("p", h.ID("differs"), h.Class("differs"), h.Role("alert"), warning)))
}
