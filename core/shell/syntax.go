package shell

import "github.com/etcdscope/etcdscope/internal/msg"

// Program is text that has been read. It is never changed.
type Program struct {
	Notes   []string   // what was understood or ignored, a sentence each
	Remarks []msg.Text // Notes for translation
	items   []item
	text    string
	vars    Vars // with the aliases that it may define
}

// item is one and-or list: what stands between two newlines, or ; or &. Invariant: it is complete, and has at least one
// pipeline.
type item struct {
	line       int // of the text, from 1
	text       string
	pipes      []pipeline
	or         []bool // or[i]: pipes[i+1] runs if pipes[i] failed (||), not if it succeeded (&&)
	background bool
}

// pipeline is commands whose output goes into the next.
type pipeline struct {
	not      bool
	commands []command
}

// command is a simple command, a group of items in parentheses or braces, or a loop or an if.
type command struct {
	assigns   []assign
	words     []word
	redirects []redirect
	group     []item
	subshell  bool // of a group: what it sets is gone behind it
	flow      *flow
	raw       string   // instead of words: a command of the language that has marks of its own, such as cut n1 > n2
	at        int      // byte of the text where it begins
	aliases   []string // that it has come from

	written  []spelled // its assignments and words before braces are expanded, or the values of a for
	function string    // the name under which it defines its group
}

// spelled is a word and its place in the text.
type spelled struct {
	span Span
	word word
}

// assign is NAME=VALUE in front of a command.
type assign struct {
	name  string
	value word
}

// word is a word of the text: parts that touch.
type word []part

// partKind says what a part is.
type partKind uint8

const (
	literal  partKind = iota
	variable          // $name, ${name}, ${name:-word}
	output            // $(…) or `…`
	sum               // $((…))
)

// part is a part of a word.
type part struct {
	kind   partKind
	quoted bool   // its spaces do not separate
	text   string // of a literal; of a variable: its name; of a sum: its expression
	op     string // of a variable: "", or one of - :- + :+ ? :? behind which instead stands
	trim   string // of a variable: how much of its value goes, as %%.* takes all behind the first dot; or # for its length
	other  word   // behind that; of a sum with commands in it: all of it
	items  []item // of an output
	source string // how it is written, unless it is a literal
}

// redirect is a redirection of one command.
type redirect struct {
	fd     int    // what is redirected
	op     string // <, >, >>, >& or << (also for a here-string)
	target word   // the file's name; of >& the number
	body   *word  // of <<: the text
	span   Span
}

// fixed returns a word that has nothing to expand.
func (w word) fixed() (string, bool) {
	s := ""
	for _, p := range w {
		if p.kind != literal {
			return "", false
		}
		s += p.text
	}
	return s, true
}
