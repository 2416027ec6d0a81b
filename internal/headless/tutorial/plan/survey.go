package plan

import (
	"path"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
)

// survey is what a page as a whole says about the cluster that it expects.
type survey struct {
	commands []surveyed
	typed    string // the words and here-documents of all commands, with the page's variables expanded
	shown    string // those, and every other block

	loopbacks    []hostsEntry
	otherCluster *codeblock.Syntax // a member list that is not about the cluster which the page began with
}

// surveyed is a command of the page, before any rule has changed it.
type surveyed struct {
	codeblock.Command
	block int
	typed string           // its part of survey.typed
	runs  []codeblock.Call // as in Step.Calls
	unset int              // how many of its variables nothing has set
}

func newSurvey(blocks []Block) *survey {
	s := &survey{}
	var scope codeblock.Scope
	var typed, other strings.Builder
	for i, b := range blocks {
		if !b.Runnable && !b.Skip {
			other.WriteString(b.Text + "\n")
		}
		for _, c := range b.Commands {
			command := surveyed{Command: c, block: i, unset: countUnset(c.Syntax, scope)}
			if typed.Len() < MaxBytes { // Variables can make a page much longer than its text.
				command.typed = expanded(c.Syntax, scope)
				command.runs = scope.Follow(c.Syntax)
			}
			s.commands = append(s.commands, command)
			typed.WriteString(command.typed)
			other.WriteString(strings.Join(c.Output, "\n") + "\n")
		}
	}
	s.typed = typed.String()
	s.shown = s.typed + other.String()
	s.loopbacks = loopbacksIn(s.shown)
	return s
}

func countUnset(command *codeblock.Syntax, scope codeblock.Scope) (count int) {
	for _, name := range command.Variables() {
		if !scope.IsSet(name) && !command.Sets(name) && !provided().MatchString(name) {
			count++
		}
	}
	return count
}

// expanded returns a line for each call of a command, and the text of its here-documents.
func expanded(command *codeblock.Syntax, scope codeblock.Scope) string {
	var text strings.Builder
	for _, c := range command.Calls {
		for _, w := range c.Words {
			if text.Len() < MaxBytes {
				text.WriteString(scope.Expand(w).Text + " ")
			}
		}
		text.WriteString(c.Writes + "\n" + scope.Expand(c.Document).Text)
	}
	return text.String()
}

// calls returns the programs that the page runs and that satisfy a condition.
func (s *survey) calls(satisfies func(codeblock.Words) bool) (list []codeblock.Call) {
	for _, c := range s.commands {
		for _, call := range c.runs {
			if satisfies(call.Words) {
				list = append(list, call)
			}
		}
	}
	return list
}

func (s *survey) has(satisfies func(codeblock.Words) bool) bool {
	return slices.ContainsFunc(s.commands, func(c surveyed) bool { return anyCall(c.runs, satisfies) })
}

// hasWritten is has for the calls as they are written, such as kubectl exec and not what that runs.
func (s *survey) hasWritten(satisfies func(codeblock.Words) bool) bool {
	return slices.ContainsFunc(s.commands, func(c surveyed) bool { return anyCall(c.Calls, satisfies) })
}

// calling returns a condition for a program and its subcommands.
func calling(program string, subcommands ...string) func(codeblock.Words) bool {
	return func(words codeblock.Words) bool { return words.Is(program, subcommands...) }
}

// directories returns those that the page makes.
func (s *survey) directories() (list []string) {
	for _, c := range s.calls(calling("mkdir")) {
		for _, w := range c.Operands() {
			list = append(list, path.Clean(w.Text))
		}
	}
	return list
}

var procfileLine = lazy.Regexp(`(?m)^\w+: +\S*etcd +-`)

// hasProcfile reports whether the page shows a Procfile of its own.
func (s *survey) hasProcfile() bool { return procfileLine().MatchString(s.shown) }

// hostsEntry is a line of /etc/hosts.
type hostsEntry struct{ address, name string }

var loopbackEntry = lazy.Regexp(`(?m)^\s*(127\.\d+\.\d+\.\d+)[ \t]+([a-z][\w.-]*)\s*$`)

// loopbacksIn returns the names that a page gives to addresses of the reader's own machine.
func loopbacksIn(text string) (list []hostsEntry) {
	for _, m := range loopbackEntry().FindAllStringSubmatch(text, -1) {
		if m[2] != "localhost" && !slices.ContainsFunc(list, func(e hostsEntry) bool { return e.name == m[2] }) {
			list = append(list, hostsEntry{m[1], m[2]})
		}
	}
	return list
}

var login = lazy.Regexp(`(?:--user[= ]+|ETCDCTL_USER=)["']?([\w.-]+)(?::|["']? +--password[= ]+["']?)([^\s"'$<]+)`)

// passwords returns the first password that each user logs in with.
func (s *survey) passwords() map[string]string {
	known := map[string]string{}
	for _, m := range slices.Backward(login().FindAllStringSubmatch(s.typed, -1)) {
		known[m[1]] = m[2]
	}
	return known
}

func writesKeys(words codeblock.Words) bool {
	return words.Is("etcdctl", "put") || words.Is("etcdctl", "txn") || words.Mentions("/kv/put") || isAny(words, "put")
}

// presumedKeys returns the keys and values that a page shows, if it only reads and so continues another page.
func (s *survey) presumedKeys() (pairs [][2]string) {
	if s.has(writesKeys) || s.hasWritten(isKubectl) {
		return nil
	}
	for _, c := range s.commands {
		call := c.Etcdctl()
		isPlain := call.Is("etcdctl", "get") && !call.Has("--keys-only") && len(c.Output)%2 == 0
		for i := 0; isPlain && i < len(c.Output) && strings.HasPrefix(c.Output[i], call.Operands().At(1)); i += 2 {
			if !slices.ContainsFunc(pairs, func(pair [2]string) bool { return pair[0] == c.Output[i] }) {
				pairs = append(pairs, [2]string{c.Output[i], c.Output[i+1]})
			}
		}
	}
	return pairs
}
