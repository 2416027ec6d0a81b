package engine

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/wire"
)

// noted is a note that has been printed. A pasted block gets each note once, however many of its commands cause it.
type noted struct {
	command uint64
	text    string
}

// notes is what the console remembers about its notes for the length of a run.
type notes struct {
	said       map[string]bool // the templates of those that appear only once
	held       msg.Text        // waits for the end of its command
	unfinished string          // why the last line needed another
}

// oncePerRun are parts of the notes that nearly every command of a tutorial would repeat.
var oncePerRun = []string{"version 3 is the only API", "ends with a backslash", "sudo was ignored",
	"Passwords in commands", "The Access view"}

// afterUsage is part of the note that etcdctl's usage text would scroll out of sight.
const afterUsage = "etcdctl no longer has this command"

// admit reports whether to print a note, and remembers it if it appears only once.
func (n *notes) admit(note msg.Text) bool {
	if !slices.ContainsFunc(oncePerRun, func(part string) bool { return strings.Contains(note.Template, part) }) {
		return true
	}
	if n.said == nil {
		n.said = map[string]bool{}
	}
	first := !n.said[note.Template]
	n.said[note.Template] = true
	return first
}

func (e *Engine) printNote(kind wire.LineKind, note msg.Text) {
	if strings.Contains(note.Template, afterUsage) {
		e.notes.held = note
		return
	}
	if e.notes.admit(note) {
		e.printf(kind, "%s", cmdtext.Punctuated(note))
	}
}

func (e *Engine) printHeldNote() {
	if !e.notes.held.IsZero() {
		e.printf(wire.LineNote, "%s", cmdtext.Punctuated(e.notes.held))
		e.notes.held = msg.Text{}
	}
}

// askForMore says why a command needs another line, but not again for each line of a loop or a here-document.
func (e *Engine) askForMore(problem msg.Text, continued bool) {
	if continued && problem.Template == e.notes.unfinished {
		return
	}
	e.notes.unfinished = problem.Template
	if e.notes.admit(problem) {
		e.say(wire.LineNote, "%v Continue on the next line, or enter an empty line to cancel.", problem)
	}
}
