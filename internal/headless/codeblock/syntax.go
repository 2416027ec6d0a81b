package codeblock

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
)

// Syntax is a command as the simulator's shell parses it, whether or not it can be run.
type Syntax struct {
	Text  string
	Calls []Call
	Loops []Loop

	outline shell.Outline
}

// Call is a simple command, such as one stage of a pipeline.
type Call struct {
	Words
	Writes   string // the file that its standard output goes to, or ""
	Document Word   // the here-document that it reads
	Reads    bool   // its standard input is redirected
	Silenced bool   // so is its standard error
	shell.Place
}

// Loop is the head of a loop.
type Loop struct {
	Variable string // of a for
	Values   Words  // of a for
	Forever  bool   // its condition is always true
}

// AngleBrackets matches a placeholder such as <member-id>, which a shell would take for two redirections.
const AngleBrackets = `\{\{[<%].*?[>%]\}\}|<\pL(?:[\pL\d_ .:/|'-]*[\pL\d_.:/'-])?>`

var (
	angleBrackets = lazy.Regexp(AngleBrackets)

	// The parser is given control characters in place of a placeholder's marks, so that it stays in its word.
	disguise = strings.NewReplacer("<", "\x01", ">", "\x02", " ", "\x03", "|", "\x04", "'", "\x05")
	reveal   = strings.NewReplacer("\x01", "<", "\x02", ">", "\x03", " ", "\x04", "|", "\x05", "'")
)

// Parse parses any text. Of one with a syntax error, it returns what came before that.
func Parse(text string) *Syntax {
	s := &Syntax{Text: text, outline: shell.OutlineOf(angleBrackets().ReplaceAllStringFunc(text, disguise.Replace))}
	for _, call := range s.outline.Calls {
		s.Calls = append(s.Calls, newCall(call))
	}
	for _, loop := range s.outline.Loops {
		s.Loops = append(s.Loops, Loop{loop.Variable, newWords(loop.Values), loop.Forever})
	}
	return s
}

func newCall(from shell.Call) Call {
	c := Call{Words: newWords(from.Words), Place: from.Place}
	for _, r := range from.Redirections {
		switch {
		case r.Descriptor == 1 && r.Operator != ">&":
			c.Writes = newWord(r.Target).Text
		case r.Descriptor == 2:
			c.Silenced = true
		case r.Operator == "<<":
			c.Document, c.Reads = newWord(r.Target), true
		case r.Operator == "<":
			c.Reads = true
		}
	}
	return c
}

// Main returns the calls that are not in a substitution.
func (s *Syntax) Main() []Call {
	return slices.DeleteFunc(slices.Clone(s.Calls), func(c Call) bool { return c.Substituted })
}

// First returns the first of the Main calls, or an empty one.
func (s *Syntax) First() Call {
	for _, c := range s.Calls {
		if !c.Substituted {
			return c
		}
	}
	return Call{}
}

// Etcdctl returns the words of a command that is a single call of etcdctl, from that name on, or nil.
func (s *Syntax) Etcdctl() Words {
	if len(s.Main()) != 1 {
		return nil
	}
	return s.First().From("etcdctl")
}

// Source returns a word as it is written.
func (s *Syntax) Source(w Word) string { return s.Text[w.Start:w.End] }

// IsText reports whether a byte is inside quotes, a substitution or a here-document.
func (s *Syntax) IsText(at int) bool {
	return slices.ContainsFunc(s.outline.Quotes, func(q shell.Span) bool { return q.Start < at && at < q.End })
}

// HasDocument reports whether the command has a here-document.
func (s *Syntax) HasDocument() bool {
	return s.outline.OpenDocument || slices.ContainsFunc(s.Calls, func(c Call) bool { return c.Document.parts != nil })
}

// OpensEditor reports whether the command is vi or nano.
func (s *Syntax) OpensEditor() bool {
	return slices.Contains([]string{"vi", "vim", "nano"}, s.First().Program())
}

// IsInteractiveWatch reports whether the command is etcdctl watch -i, and would read from the terminal.
func (s *Syntax) IsInteractiveWatch() bool {
	words := s.Etcdctl()
	return words.Is("etcdctl", "watch") && words.Has("-i", "--interactive") && !s.First().Reads
}

// ReadsTransaction reports whether the command is etcdctl txn, and would read from the terminal.
func (s *Syntax) ReadsTransaction() bool {
	words := s.Etcdctl()
	isBare := words.Is("etcdctl", "txn") && len(words.Operands()) == 1
	return isBare && !s.First().Reads && !words.Has("-h", "--help")
}

// Variables returns the names of the variables that the command expands without a default.
func (s *Syntax) Variables() (names []string) {
	var words Words
	for _, loop := range s.Loops {
		words = append(words, loop.Values...)
	}
	for _, c := range s.Calls {
		if c.Function == "" {
			words = append(append(words, c.Words...), c.Document)
		}
	}
	for _, w := range words {
		for _, p := range w.parts {
			if p.Variable != "" && !slices.Contains(names, p.Variable) {
				names = append(names, p.Variable)
			}
		}
	}
	return names
}

// Sets reports whether the command gives a variable a value.
func (s *Syntax) Sets(name string) bool {
	assigns := func(w Word) bool { return strings.HasPrefix(w.Text, name+"=") }
	for _, c := range s.Calls {
		if slices.ContainsFunc(c.Words, assigns) || c.Program() == "read" && c.Has(name) {
			return true
		}
	}
	return slices.ContainsFunc(s.Loops, func(loop Loop) bool { return loop.Variable == name })
}
