package shell

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// fileSearch is a command line of find: one directory, an expression, and an optional command.
type fileSearch struct {
	root         string
	alternatives [][]fileTest // joined by -o. One matches if all its tests hold.
	command      []string     // of -exec, without the {} + at its end
}

type fileTest func(name string, isFile bool) bool

// emacsRegexp swaps the meaning of escaped and bare operators, which is how find's expressions differ from Go's.
func emacsRegexp(pattern string) (*regexp.Regexp, error) {
	swap := strings.NewReplacer(`\\`, `\\`, `\(`, `(`, `\)`, `)`, `\|`, `|`, `(`, `\(`, `)`, `\)`, `|`, `\|`, `{`, `\{`)
	return regexp.Compile("^(" + swap.Replace(pattern) + ")$")
}

// parseTest reads the test at the start of args, and returns what follows it. The test is nil if it is not supported.
func parseTest(args []string) (test fileTest, rest []string) {
	if len(args) < 2 {
		return nil, nil
	}
	switch flag, value := args[0], args[1]; {
	case flag == "!" || flag == "-not":
		negated, rest := parseTest(args[1:])
		if negated == nil {
			return nil, nil
		}
		return func(name string, isFile bool) bool { return !negated(name, isFile) }, rest
	case flag == "-name":
		test = func(name string, _ bool) bool { return matchesAcrossSlashes(value, path.Base(name)) }
	case flag == "-path":
		test = func(name string, _ bool) bool { return matchesAcrossSlashes(value, name) }
	case flag == "-type" && (value == "f" || value == "d"):
		test = func(_ string, isFile bool) bool { return isFile == (value == "f") }
	case flag == "-regex":
		if pattern, err := emacsRegexp(value); err == nil {
			test = func(name string, _ bool) bool { return pattern.MatchString(name) }
		}
	}
	return test, args[2:]
}

// matchesAcrossSlashes matches a glob in which a slash is an ordinary character. A bad pattern matches nothing.
func matchesAcrossSlashes(glob, name string) bool {
	matches, _ := path.Match(strings.ReplaceAll(glob, "/", "\x00"), strings.ReplaceAll(name, "/", "\x00"))
	return matches
}

func parseSearch(args []string) (q fileSearch, ok bool) {
	if len(args) == 0 || args[0] == "" || args[0][0] == '-' {
		return q, false
	}
	q.root = args[0]
	const minExecWords = 4 // -exec COMMAND {} +
	var tests []fileTest
	for args = args[1:]; len(args) > 0; {
		switch {
		case args[0] == "-o" && len(args) > 1 && tests != nil:
			q.alternatives = append(q.alternatives, tests)
			tests = nil
			args = args[1:]
		case args[0] == "-exec" && len(args) >= minExecWords && slices.Equal(args[len(args)-2:], []string{"{}", "+"}):
			if q.alternatives != nil {
				return q, false // The command would apply only to the last alternative.
			}
			q.command = args[1 : len(args)-2]
			args = nil
		default:
			var test fileTest
			test, args = parseTest(args)
			if test == nil {
				return q, false
			}
			tests = append(tests, test)
		}
	}
	q.alternatives = append(q.alternatives, tests)
	return q, true
}

// walk returns the matches at a path and below it. Name is how find prints that path.
func (q *fileSearch) walk(h *Host, name, full string) (found []string) {
	fails := func(test fileTest) bool { return !test(name, h.isFile(full)) }
	holds := func(tests []fileTest) bool { return !slices.ContainsFunc(tests, fails) }
	if slices.ContainsFunc(q.alternatives, holds) {
		found = append(found, name)
	}
	for _, child := range h.children(full) {
		found = append(found, q.walk(h, strings.TrimSuffix(name, "/")+"/"+child, path.Join(full, child))...)
	}
	return found
}

func (c *carrier) findFiles(args []string, s streams) (ended bool) {
	q, ok := parseSearch(args)
	if !ok {
		c.refuse(&unsupported.Error{What: "this form of find",
			Instead: "Use find DIR with -name, -path, -regex, -type and !, and either -o or -exec COMMAND {} +."})
		return true
	}
	full := c.absolute(q.root)
	h, ended := c.files(probe.Question{Path: full})
	switch {
	case !ended:
		return false
	case isSystemFile(full, c.context):
		c.refuse(systemFile(q.root))
		return true
	case !h.isDirectory(full) && !h.isFile(full):
		c.complain(&s, 1, "find: '"+q.root+"': "+noSuchFile)
		return true
	}

	c.status = 0
	switch found := q.walk(&h, q.root, full); {
	case found == nil:
	case q.command == nil:
		s.out.WriteString(c.bounded(strings.Join(found, "\n") + "\n"))
	default:
		return c.run(slices.Concat(q.command, found), nil, s, false)
	}
	return true
}
