// Package msg holds text for people as a template and its arguments, so that it can be translated when it is shown.
//
// The simulator knows no language but English, and a Text prints as English. The page translates one with
// web/internal/narrate/tr. Templates must be constants, so that internal/publish/catalog can extract them. Keys,
// values and names are arguments and are never translated.
package msg

import (
	"fmt"
	"strings"
)

// Text is a message that has not been put into words yet. The zero Text is empty.
type Text struct {
	Template string // English, with fmt verbs
	Plural   string // the template for any Count but 1, or "" if the message does not depend on a count
	Count    int64
	Args     []any // an argument that is a Source is translated too
}

// Source is a value that can describe itself with a Text.
type Source interface{ Message() Text }

// Integer is any type that can hold a count.
type Integer interface {
	~int | ~int32 | ~int64 | ~uint8 | ~uint32 | ~uint64
}

// New returns a message.
func New(template string, args ...any) Text { return Text{Template: template, Args: args} }

// Plural returns a message that depends on a count. The count is not an argument unless it is passed as one.
func Plural[I Integer](count I, one, other string, args ...any) Text {
	return Text{Template: one, Plural: other, Count: int64(count), Args: args}
}

// Mark returns its argument. It marks a message in a table for extraction. Such a message has no fmt verbs.
func Mark(message string) string { return message }

// Marked returns the Text of a message that was marked with Mark.
func Marked(message string) Text { return Text{Template: message} }

// Raw returns a Text that is the same in every language, such as a command or an error from etcd.
func Raw(text string) Text { return New("%s", text) }

// Of returns the message of an error. An error that has none, such as one from etcd, is never translated.
func Of(err error) Text {
	if s, ok := err.(Source); ok {
		return s.Message()
	}
	return Raw(err.Error())
}

// Message makes a Text a Source.
func (t Text) Message() Text { return t }

// IsZero reports whether there is no message.
func (t Text) IsZero() bool { return t.Template == "" }

// English returns the English template for the message's count.
func (t Text) English() string {
	if t.Plural != "" && t.Count != 1 {
		return t.Plural
	}
	return t.Template
}

// String returns the message in English.
func (t Text) String() string { return t.In(Text.English) }

// Verb returns the English before the first "|". An event is one message with its verb marked off like that, so that a
// translator sees the whole phrase and a list can still emphasize the verb.
func (t Text) Verb() string {
	verb, _, _ := strings.Cut(t.String(), "|")
	return verb
}

// Detail returns the English after the first "|".
func (t Text) Detail() string {
	_, detail, _ := strings.Cut(t.String(), "|")
	return detail
}

// In formats the message, and the messages among its arguments, with the templates that a language has for them.
func (t Text) In(language func(Text) string) string {
	if len(t.Args) == 0 {
		return language(t)
	}
	args := make([]any, len(t.Args))
	for i, arg := range t.Args {
		if s, ok := arg.(Source); ok {
			arg = s.Message().In(language)
		}
		args[i] = arg
	}
	return fmt.Sprintf(language(t), args...)
}

// Join returns several messages as one, with a separator that is the same in every language.
func Join(list []Text, separator string) Text {
	var joined Text
	for i, t := range list {
		joined.Args = append(joined.Args, separator[:min(i, 1)*len(separator)], t)
	}
	joined.Template = strings.Repeat("%s%v", len(list))
	return joined
}

// Strings returns messages in English.
func Strings(list []Text) []string {
	var out []string
	for _, t := range list {
		out = append(out, t.String())
	}
	return out
}

type failure struct {
	text Text
	kind error
}

// Errorf returns an error that is a Source.
func Errorf(template string, args ...any) error { return &failure{text: New(template, args...)} }

// Wrap returns an error of some kind, for errors.Is. Its Error starts with the kind's text, and its Message does not.
func Wrap(kind error, text Text) error { return &failure{text, kind} }

func (f *failure) Message() Text { return f.text }
func (f *failure) Unwrap() error { return f.kind }

func (f *failure) Error() string {
	if f.kind == nil {
		return f.text.String()
	}
	return f.kind.Error() + ": " + f.text.String()
}
