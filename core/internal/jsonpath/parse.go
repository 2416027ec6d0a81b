// Package jsonpath evaluates kubectl's JSONPath templates on JSON values, with the results and error messages of
// client-go's implementation. That one cannot be used here: it needs encoding/json and walks maps in random order.
package jsonpath

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/json"
)

// Template is a parsed template: text with actions in braces. It is immutable.
type Template struct{ actions []path }

// path is a sequence of steps, each of which maps a list of values to another.
type path []step

// step is one of the types below.
type step any

type (
	text       string     // replaces all values by this string
	literal    json.Value // replaces each value by this number or boolean
	field      string
	identifier string // range, end, or a mistake
	wildcard   struct{}
	descent    struct{} // ..
	union      []path
	slice      struct {
		bounds [3]*int // start, end and stride; nil if not given
		single bool    // [i] rather than [i:j]
	}
	filter struct {
		left, right path
		operator    string // "": the left side must exist
	}
)

// maxLength bounds a template, and with it how deeply its parts can nest.
const maxLength = 16 << 10

// Parse reads a template such as {.metadata.name}.
func Parse(template string) (*Template, error) {
	if len(template) > maxLength {
		return nil, fmt.Errorf("the template is longer than %d bytes", maxLength)
	}
	var t Template
	for template != "" {
		before, rest, found := strings.Cut(template, "{")
		if before != "" {
			t.actions = append(t.actions, path{text(before)})
		}
		if !found {
			break
		}
		action, rest, err := parseAction(rest)
		if err != nil {
			return nil, err
		}
		t.actions, template = append(t.actions, action), rest
	}
	return &t, nil
}

// Relax turns a path whose braces and leading dot are optional, as in --sort-by, into a template.
func Relax(expression string) (string, error) {
	inner := expression
	if strings.HasPrefix(inner, "{") && strings.HasSuffix(inner, "}") {
		inner = inner[1 : len(inner)-1]
	}
	switch {
	case expression == "":
		return "", nil
	case inner == "" || strings.ContainsAny(inner, "{}"):
		return "", errors.New("unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or " +
			"'{.name1.name2}'")
	}
	return "{." + strings.TrimPrefix(inner, ".") + "}", nil
}

// parseAction reads steps up to a closing brace, and returns what follows it.
func parseAction(s string) (p path, rest string, err error) {
	for !strings.HasPrefix(s, "}") {
		var next step
		next, s, err = parseStep(s)
		if err != nil {
			return nil, "", err
		}
		if steps, ok := next.(path); ok {
			p = append(p, steps...)
		} else {
			p = append(p, next)
		}
	}
	return p, s[1:], nil
}

func parsePath(s string) (path, error) {
	p, _, err := parseAction(s + "}")
	return p, err
}

// parseStep reads one token. It returns a path if the token stands for no step or for several.
func parseStep(s string) (next step, rest string, err error) {
	switch r, _ := utf8.DecodeRuneInString(s); {
	case s == "" || r == '\r' || r == '\n':
		return nil, "", errors.New("unclosed action")
	case r == ' ' || r == '@' || r == '$':
		return path{}, s[1:], nil
	case strings.HasPrefix(s, "[?("):
		return parseFilter(s[len("[?("):])
	case r == '[':
		return parseBrackets(s[1:])
	case strings.HasPrefix(s, ".."):
		return parseDescent(s[2:])
	case r == '.':
		name, rest := cutName(s[1:])
		if name == "*" {
			return wildcard{}, rest, nil
		}
		return field(strings.ReplaceAll(name, `\`, "")), rest, nil
	case r == '"' || r == '\'':
		return parseQuoted(s)
	case r == '+' || r == '-' || r >= '0' && r <= '9':
		return parseNumber(s)
	case isWord(r):
		name, rest := cutName(s)
		if name == "true" || name == "false" {
			return literal(json.Bool(name == "true")), rest, nil
		}
		return identifier(name), rest, nil
	default:
		return nil, "", fmt.Errorf("unrecognized character in action: %#U", r)
	}
}

func isWord(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) }

// cutName splits s at the first delimiter that is not escaped by a backslash.
func cutName(s string) (name, rest string) {
	for i := 0; i < len(s); i++ {
		if s[i] == '\\' {
			i++
		} else if strings.IndexByte(" \t\r\n.,[]$@{}", s[i]) >= 0 {
			return s[:i], s[i:]
		}
	}
	return s, ""
}

func parseDescent(s string) (next step, rest string, err error) {
	if strings.HasPrefix(s, "..") {
		return nil, "", errors.New("invalid multiple recursive descent")
	}
	if r, _ := utf8.DecodeRuneInString(s); !isWord(r) {
		return descent{}, s, nil
	}
	next, rest, err = parseStep("." + s)
	return path{descent{}, next}, rest, err
}

func parseNumber(s string) (next step, rest string, err error) {
	rest = strings.TrimLeft(s[1:], ".0123456789")
	number := s[:len(s)-len(rest)]
	if strings.Count(number, ".") > 1 || !strings.ContainsAny(number, "0123456789") {
		return nil, "", errors.New("cannot parse number " + number)
	}
	return literal{Kind: json.IsNumber, Text: strings.TrimPrefix(number, "+")}, rest, nil
}

// closingQuote returns the index of the quote that closes the one at s[0], or -1.
func closingQuote(s string) int {
	for i := 1; i < len(s) && s[i] != '\n'; i++ {
		if s[i] == s[0] && s[i-1] != '\\' {
			return i
		}
	}
	return -1
}

func parseQuoted(s string) (next step, rest string, err error) {
	end := closingQuote(s)
	if end < 0 {
		return nil, "", errors.New("unterminated quoted string")
	}
	var b strings.Builder
	for inner := s[1:end]; inner != ""; {
		var r rune
		r, _, inner, err = strconv.UnquoteChar(inner, s[0])
		if err != nil {
			return nil, "", fmt.Errorf("unquote string %s error %w", s[:end+1], err)
		}
		b.WriteRune(r)
	}
	return text(b.String()), s[end+1:], nil
}

// parseBrackets reads an index, a slice, a quoted path or a list of those, after the opening bracket.
func parseBrackets(s string) (next step, rest string, err error) {
	inner, rest, ok := strings.Cut(s, "]")
	if !ok {
		return nil, "", errors.New("unterminated array")
	}
	if strings.Contains(inner, ",") {
		var u union
		for part := range strings.SplitSeq(inner, ",") {
			p, err := parsePath("[" + strings.Trim(part, " ") + "]")
			if err != nil {
				return nil, "", err
			}
			u = append(u, p)
		}
		return u, rest, nil
	}
	if len(inner) > 1 && inner[0] == '\'' && closingQuote(inner) == len(inner)-1 {
		next, err = parsePath("." + inner[1:len(inner)-1])
		return next, rest, err
	}
	next, err = parseSlice(inner)
	return next, rest, err
}

func parseSlice(s string) (slice, error) {
	var sl slice
	if s == "*" {
		return sl, nil
	}
	parts := strings.Split(s, ":")
	for i, part := range parts {
		n, err := strconv.Atoi(part)
		switch {
		case i >= len(sl.bounds) || part != "" && err != nil:
			return sl, errors.New("invalid array index " + s)
		case part != "":
			sl.bounds[i] = &n
		}
	}
	sl.single = len(parts) == 1
	return sl, nil
}

// parseFilter reads a condition after its opening "[?(".
func parseFilter(s string) (next step, rest string, err error) {
	end := 0
	for ; end < len(s) && s[end] != ')'; end++ {
		if s[end] == '"' || s[end] == '\'' {
			end += max(closingQuote(s[end:]), 0)
		}
	}
	switch {
	case end == len(s):
		return nil, "", errors.New("unterminated filter")
	case !strings.HasPrefix(s[end:], ")]"):
		return nil, "", errors.New("unclosed array expect ]")
	}
	const signs = "!<>="
	var f filter
	left, right := s[:end], ""
	if at := strings.IndexAny(left, signs); at > 0 {
		left, right = s[:at], strings.TrimLeft(s[at:end], signs)
		f.operator = s[at : end-len(right)]
	}
	f.left, err = parsePath(left)
	if err != nil {
		return nil, "", err
	}
	f.right, err = parsePath(right)
	return f, s[end+len(")]"):], err
}

// is reports whether an action contains a keyword.
func (p path) is(keyword identifier) bool {
	return slices.ContainsFunc(p, func(s step) bool {
		id, ok := s.(identifier)
		return ok && id == keyword
	})
}
