package codeblock

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/shell"
)

// Scope is what the commands so far have defined, as far as their text tells. The zero Scope is empty, and a copy is
// independent of its original.
type Scope struct {
	variables map[string]variable
	aliases   map[string]string
	files     map[string]string // that the page has written, by their names without directories
}

type variable struct {
	value    string
	known    bool // its value does not depend on the run
	exported bool
}

// The limits of what a Scope follows, because a page can define each name in terms of many others.
const (
	maxNames      = 500
	maxValueBytes = 2000
	maxDepth      = 5
	maxCalls      = 200
)

// with returns a copy of a map that has one more entry.
func with[V any](m map[string]V, name string, value V) map[string]V {
	if len(m) >= maxNames {
		return m
	}
	next := map[string]V{}
	maps.Copy(next, m)
	next[name] = value
	return next
}

// IsSet reports whether a command has set a variable.
func (s Scope) IsSet(name string) bool {
	_, isSet := s.variables[name]
	return isSet
}

// IsExported reports whether a command has exported a variable.
func (s Scope) IsExported(name string) bool { return s.variables[name].exported }

// Names returns the variables that are set, in alphabetical order.
func (s Scope) Names() []string { return slices.Sorted(maps.Keys(s.variables)) }

// Expand puts the known variables into a word.
func (s Scope) Expand(w Word) Word {
	w.parts = slices.Clone(w.parts)
	var text strings.Builder
	for i, p := range w.parts {
		if v := s.variables[p.Variable]; v.known && text.Len() < MaxBytes {
			w.parts[i] = shell.Part{Text: v.value, Literal: true, Quoted: p.Quoted}
		}
		text.WriteString(w.parts[i].Text)
	}
	w.Text = text.String()
	return w
}

// Follow returns the programs that a command runs, and takes note of what it defines. It looks through variables,
// aliases, sudo, ssh, containers and the page's own scripts. Each call starts with its program's name, and its words'
// positions mean nothing.
func (s *Scope) Follow(command *Syntax) []Call {
	f := follower{scope: s}
	f.script(command, Call{}, 0)
	return f.calls
}

type follower struct {
	scope *Scope
	calls []Call
	steps int
}

// script follows a text's calls. They inherit what the outer call's place in its own text means for them.
func (f *follower) script(command *Syntax, outer Call, depth int) {
	for _, loop := range command.Loops {
		f.scope.variables = with(f.scope.variables, loop.Variable, variable{})
	}
	for i, c := range command.Calls {
		if c.Function != "" {
			continue
		}
		c.Writes = cmp.Or(c.Writes, outer.Writes)
		c.Substituted = c.Substituted || outer.Substituted
		c.Piped = c.Piped || outer.Piped
		c.Background = c.Background || outer.Background
		c.Tested = c.Tested || outer.Tested
		c.InLoop = c.InLoop || outer.InLoop
		if c.Program() == "tee" && c.Document.parts == nil && i > 0 { // cat <<EOF | sudo tee FILE
			c.Document = command.Calls[i-1].Document
		}
		f.call(c, depth)
	}
}

func (f *follower) call(c Call, depth int) {
	f.steps++
	if depth > maxDepth || f.steps > maxCalls {
		return
	}
	c.Words = f.expand(c.Words)
	c.Document = f.scope.Expand(c.Document)
	f.define(c)
	c.Words = c.Bare()
	if len(c.Words) == 0 {
		return
	}

	alias, isAlias := f.scope.aliases[c.At(0)]
	inner, script := wrapped(c.Words, f.scope.files)
	switch {
	case isAlias && base(strings.SplitN(alias, " ", 2)[0]) != c.At(0) && depth < 2:
		f.alias(c, alias, depth)
	case script != "":
		f.script(Parse(script), c, depth+1)
	case inner != nil:
		c.Words = inner
		f.call(c, depth+1)
	default:
		f.calls = append(f.calls, c)
	}
}

// alias follows a call whose arguments go to the last command of an alias.
func (f *follower) alias(c Call, text string, depth int) {
	expanded := Parse(text)
	if last := len(expanded.Calls) - 1; last >= 0 {
		expanded.Calls[last].Words = slices.Concat(expanded.Calls[last].Words, c.Words[1:])
	}
	f.script(expanded, c, depth+1)
}

// expand puts variables into words, and splits those that are nothing but an unquoted variable.
func (f *follower) expand(words Words) (expanded Words) {
	for _, written := range words {
		w := f.scope.Expand(written)
		splits := len(w.parts) == 1 && !w.parts[0].Quoted && w.IsLiteral() && !written.IsLiteral()
		if !splits {
			expanded = append(expanded, w)
			continue
		}
		for field := range strings.FieldsSeq(w.Text) {
			expanded = append(expanded, Word{Text: field, parts: []shell.Part{{Text: field, Literal: true}}})
		}
	}
	return expanded
}

// define records the variables, aliases and files that a call makes.
func (f *follower) define(c Call) {
	s, program := f.scope, c.Program()
	for _, w := range c.Words {
		name, value := w.Assignment()
		switch {
		case program == "alias" && strings.Contains(w.Text, "="):
			name, value, _ = strings.Cut(w.Text, "=")
			s.aliases = with(s.aliases, name, value)
		case name != "" && (program == "" || program == "export"):
			known := w.IsLiteral() && len(value) <= maxValueBytes
			exported := program == "export" || s.IsExported(name)
			s.variables = with(s.variables, name, variable{value, known, exported})
		case program == "export" && s.IsSet(w.Text):
			v := s.variables[w.Text]
			v.exported = true
			s.variables = with(s.variables, w.Text, v)
		case program == "read":
			s.variables = with(s.variables, w.Text, variable{})
		case program == "unset" && s.IsSet(w.Text):
			s.variables = maps.Clone(s.variables)
			delete(s.variables, w.Text)
		}
	}
	if file, text := c.WrittenFile(); text != "" {
		s.files = with(s.files, base(file), text)
	}
}

// WrittenFile returns the file that a call of cat, echo or tee writes, and its text if the call has that.
func (c Call) WrittenFile() (file, text string) {
	switch c.Program() {
	case "cat":
		if c.Writes != "" {
			return c.Writes, c.Document.Text
		}
	case "echo":
		if c.Writes != "" {
			return c.Writes, c.Bare()[1:].Join()
		}
	case "tee":
		return c.Operands().At(0), c.Document.Text
	}
	return "", ""
}

// innerPrograms are those that tutorials run in a container.
var innerPrograms = []string{"etcdctl", "etcdutl", "etcd", "curl", "sh", "bash"}

// wrapped returns the command that a program is told to run, either as words or as a script.
func wrapped(words Words, files map[string]string) (inner Words, script string) {
	operands := words.Operands()
	switch words.Program() {
	case "sh", "bash":
		if words.Has("-c", "-ec", "-lc") {
			return nil, operands.At(0)
		}
		return nil, files[base(operands.At(0))]
	case "source", ".":
		return nil, files[base(operands.At(0))]
	case "ssh":
		if len(operands) > 1 {
			return nil, words[words.Index(operands.At(0))+1:].Join()
		}
	case "xargs":
		return words.From("etcdctl"), ""
	case "docker", "podman", "nerdctl", "crictl", "docker-compose", "kubectl", "k":
		if at := words.Index("exec", "run"); at > 0 {
			return InContainer(words[at:]), ""
		}
	default:
		if strings.Contains(words.At(0), "/") {
			return nil, files[words.Program()]
		}
	}
	return nil, ""
}

// InContainer returns the command among the arguments of docker exec, docker run or kubectl exec, or nil. A container
// or an image may be called etcd too, so that name counts only if no other follows it.
func InContainer(words Words) Words {
	isProgram := func(at int) bool { return slices.Contains(innerPrograms, base(words.At(at))) }
	for i := range words {
		isName := words.At(i-1) == "--name" || strings.Contains(words.At(i), ":")
		if !isProgram(i) || isName {
			continue
		}
		isFollowed := slices.ContainsFunc(words[i+1:], func(w Word) bool {
			return slices.Contains(innerPrograms, base(w.Text))
		})
		if base(words.At(i)) != "etcd" || !isFollowed && words.Has("--version") {
			return words[i:]
		}
	}
	return nil
}
