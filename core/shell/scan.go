package shell

import (
	"cmp"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// reader reads a text from left to right. A syntax error ends the text. After an objection, such as to a construct that
// is not simulated, it reads on, so that OutlineOf can describe commands that cannot be run.
type reader struct {
	text     string
	pos      int
	depth    int
	commands int        // of the item that is being read
	docs     []document // whose texts are still to come
	notes    []msg.Text
	err      *Error
	vars     Vars // for their aliases

	objection *Error // the first one, which came before any err
	offset    int    // of this text in the one that it is a part of
	quotes    []Span // quoted text, substitutions and here-documents
	comments  []Span
}

// problem returns the first reason why the text cannot be run, or nil.
func (r *reader) problem() *Error { return cmp.Or(r.objection, r.err) }

// object records a mistake that does not keep the rest of the text from being read.
func (r *reader) object(at int, template string, args ...any) {
	r.objectWith(at, msg.New(template, args...), false)
}

func (r *reader) objectWith(at int, problem msg.Text, notSimulated bool) {
	if r.problem() == nil {
		line, col := place(r.text, at)
		r.objection = &Error{Mistake: *script.NewError(line, col, problem), NotSimulated: notSimulated}
	}
}

// adopt takes over the problem of a reader for a part of the text, such as a here-document.
func (r *reader) adopt(inner *reader, at int) {
	r.commands = inner.commands
	if e := inner.problem(); e != nil {
		r.objectWith(at, e.Mistake.Problem(), e.NotSimulated)
	}
}

// since returns the span from a position to the reader's own.
func (r *reader) since(start int) Span { return Span{r.offset + start, r.offset + r.pos} }

// fail records a mistake. The message says what is wrong in one sentence, then what to do about it.
func (r *reader) fail(at int, template string, args ...any) {
	r.failWith(at, msg.New(template, args...))
}

func (r *reader) failWith(at int, problem msg.Text) {
	if r.err == nil {
		line, col := place(r.text, at)
		r.err = &Error{Mistake: *script.NewError(line, col, problem)}
	}
	r.pos = len(r.text)
}

// unfinished is a mistake that more text can mend.
func (r *reader) unfinished(at int, template string, args ...any) {
	first := r.err == nil
	r.fail(at, template, args...)
	if first {
		r.err.More = true
	}
}

// unclosed is a quote or a bracket that the text does not close.
func (r *reader) unclosed(at int, opening, closing string) {
	r.unfinished(at, "Unclosed %s. Add a closing %s.", opening, closing)
}

func place(text string, at int) (line, col int) {
	before := text[:at]
	line = 1 + strings.Count(before, "\n")
	return line, 1 + utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:])
}

func (r *reader) addNote(note msg.Text) { r.notes = append(r.notes, note) }

// rest returns what is not read yet, behind lines that a backslash joins.
func (r *reader) rest() string {
	for strings.HasPrefix(r.text[r.pos:], "\\\n") {
		r.pos += 2
		if r.pos == len(r.text) {
			r.unfinished(r.pos-2, "The line ends with a backslash. Add the rest of the command.")
		}
	}
	return r.text[r.pos:]
}

func (r *reader) at(s string) bool { return strings.HasPrefix(r.rest(), s) }

func (r *reader) take(s string) bool {
	if !r.at(s) {
		return false
	}
	for i := range len(s) {
		r.rest()
		_ = s[i]
		r.pos++
	}
	return true
}

// blanks goes over spaces and a comment.
func (r *reader) blanks() {
	for r.at(" ") || r.at("\t") {
		r.pos++
	}
	if r.at("#") {
		start := r.pos
		for r.pos < len(r.text) && r.text[r.pos] != '\n' {
			r.pos++
		}
		r.comments = append(r.comments, r.since(start))
	}
}

// lines goes over blanks and ends of lines. Here-documents stand behind the end of the line that names them.
func (r *reader) lines() {
	for r.blanks(); r.at("\n"); r.blanks() {
		r.pos++
		r.documents()
	}
}
