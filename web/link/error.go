package link

import (
	"errors"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// What kind of mistake an Error is. A page may offer to reload on ErrNewer, and to open what is there on none.
var (
	ErrNewer    = errors.New("link: made by a newer version")
	ErrDamaged  = errors.New("link: damaged")
	ErrTooLarge = errors.New("link: too large")
	ErrContent  = errors.New("link: invalid run")
)

// Error is what is wrong with a link.
type Error struct {
	Kind  error  // one of the sentinels of this package
	Where string // "members", "action 3": the part of the link; empty: the whole
	Msg   string // what is wrong, and what would be right

	text msg.Frozen // Msg for translation
}

// Error returns the mistake as one sentence for a person.
func (e *Error) Error() string { return e.Message().String() }

// Message is Error for translation.
func (e *Error) Message() msg.Text {
	text := e.text.Or(e.Msg)
	if e.Where == "" {
		return text
	}
	return msg.New("in %s: %v", e.Where, text)
}

// Unwrap returns the kind.
func (e *Error) Unwrap() error { return e.Kind }

func failure(kind error, where, template string, args ...any) error {
	text := msg.New(template, args...)
	return &Error{kind, where, text.String(), text.Freeze()}
}

func damaged(where, template string, args ...any) error {
	return failure(ErrDamaged, where, template, args...)
}
func tooLarge(where, template string, args ...any) error {
	return failure(ErrTooLarge, where, template, args...)
}
func content(where, template string, args ...any) error {
	return failure(ErrContent, where, template, args...)
}
