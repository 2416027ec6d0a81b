package script

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// Error is a mistake in a line. Line and Col count from 1; Col counts characters, not bytes.
type Error struct {
	Line, Col int
	Msg       string // what is wrong: `Unknown command "crush"`
	Want      string // what to do about it: `Did you mean "crash"?`

	text msg.Frozen // both, for translation, if NewError made the Error
}

// NewError returns a mistake. The message's first sentence says what is wrong, and the rest what to do about it.
func NewError(line, col int, text msg.Text) *Error {
	first, _, _ := strings.Cut(text.English(), ". ")
	args := text.Args[:min(len(text.Args), strings.Count(first, "%")-2*strings.Count(first, "%%"))]
	what := msg.Text{Template: first, Args: args}.String()
	next := strings.TrimPrefix(strings.TrimPrefix(text.String(), what), ". ")
	return &Error{Line: line, Col: col, Msg: strings.TrimSuffix(what, "."), Want: next, text: text.Freeze()}
}

// Error returns the mistake with its place: `line 3, column 7: Unknown command "crush". Did you mean "crash"?`
func (e *Error) Error() string { return e.Message().String() }

// Message is Error for translation.
func (e *Error) Message() msg.Text {
	return msg.New("line %d, column %d: %v", e.Line, e.Col, e.Problem())
}

// Sentence returns the mistake without its place, for a page that marks the place itself.
func (e *Error) Sentence() string { return e.Problem().String() }

// Problem is Sentence for translation.
func (e *Error) Problem() msg.Text {
	switch {
	case e.text != msg.Frozen{}:
		return e.text.Message()
	case e.Want == "":
		return msg.Raw(e.Msg)
	case e.Want[0] >= 'A' && e.Want[0] <= 'Z': // a sentence of its own
		return msg.Raw(e.Msg + ". " + e.Want)
	}
	return msg.Raw(e.Msg + "; " + e.Want)
}

// Errors are the mistakes of a script, in the order of its lines.
type Errors []*Error

// Error returns the mistakes, one a line.
func (es Errors) Error() string { return es.Message().String() }

// Message is Error for translation.
func (es Errors) Message() msg.Text {
	lines := make([]msg.Text, len(es))
	for i, e := range es {
		lines[i] = e.Message()
	}
	return msg.Join(lines, "\n")
}

// Unwrap lets errors.As find the first mistake.
func (es Errors) Unwrap() []error {
	list := make([]error, len(es))
	for i, e := range es {
		list[i] = e
	}
	return list
}
