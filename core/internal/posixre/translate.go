package posixre

import (
	"errors"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// syntaxError is a message of GNU grep.
type syntaxError string

func (e syntaxError) Error() string { return string(e) }

// translator rewrites a POSIX pattern, with GNU's extensions, in the syntax of package regexp.
type translator struct {
	rest    string
	dialect Dialect
	err     error
}

func (t *translator) fail(err error) {
	if t.err == nil {
		t.err = err
	}
	t.rest = ""
}

func (t *translator) next(operator string) bool {
	if t.dialect == Basic {
		operator = `\` + operator
	}
	return strings.HasPrefix(t.rest, operator)
}

// take consumes an operator, which the basic dialect writes with a backslash.
func (t *translator) take(operator string) bool {
	found := t.next(operator)
	if found {
		_, t.rest, _ = strings.Cut(t.rest, operator)
	}
	return found
}

// alternatives translates up to the end of the pattern, or of the group if depth is above zero.
func (t *translator) alternatives(depth int) string {
	if depth > maxDepth {
		t.fail(errTooLarge())
	}
	var out strings.Builder
	for first := true; t.rest != "" && (depth == 0 || !t.next(")")); {
		if t.take("|") {
			out.WriteByte('|')
			first = true
			continue
		}
		atom := t.atom(first, depth)
		if atom != "^" || t.dialect == Extended { // in the basic dialect, ^* is a star at the start of the line
			atom = t.repeated(atom)
		}
		out.WriteString(atom)
		first = false
	}
	return out.String()
}

func (t *translator) atom(first bool, depth int) string {
	if t.take("(") {
		inner := t.alternatives(depth + 1)
		if !t.take(")") {
			t.fail(syntaxError(`Unmatched ( or \(`))
		}
		return "(" + inner + ")"
	}
	if t.dialect == Basic && t.next(")") {
		t.fail(syntaxError(`Unmatched ) or \)`))
		return ""
	}
	r, size := utf8.DecodeRuneInString(t.rest)
	t.rest = t.rest[size:]
	switch {
	// In the basic dialect, ^ and $ are anchors only at the start and the end of an alternative.
	case r == '.', r == '^' && (t.dialect == Extended || first),
		r == '$' && (t.dialect == Extended || t.rest == "" || t.next(")") || t.next("|")):
		return string(r)
	case r == '[':
		return t.bracket()
	case r == '\\':
		return t.escape()
	}
	return regexp.QuoteMeta(string(r))
}

func (t *translator) escape() string {
	if t.rest == "" {
		t.fail(syntaxError("Trailing backslash"))
		return ""
	}
	r, size := utf8.DecodeRuneInString(t.rest)
	t.rest = t.rest[size:]
	switch {
	case strings.ContainsRune("bBwWsS", r):
		return `\` + string(r)
	case r == '<' || r == '>':
		// These are \b with a direction. That is the same unless the word side can be something else than a letter.
		after, _ := utf8.DecodeRuneInString(t.rest)
		if r == '<' && !unicode.IsLetter(after) && !unicode.IsDigit(after) && !strings.ContainsRune(`_[(\`, after) {
			t.fail(&unsupported.Error{What: `\< before punctuation`, Instead: `Use \b.`})
		}
		return `\b`
	case r >= '1' && r <= '9':
		t.fail(&unsupported.Error{What: `the back-reference \` + string(r), Instead: "Repeat the group's text."})
	}
	return regexp.QuoteMeta(string(r))
}

// repeated translates the repetition operators after an atom. POSIX lets them stack, as in a+?.
func (t *translator) repeated(atom string) string {
	for count := 0; ; count++ {
		var operator string
		switch {
		case strings.HasPrefix(t.rest, "*"):
			t.rest, operator = t.rest[1:], "*"
		case t.take("+"):
			operator = "+"
		case t.take("?"):
			operator = "?"
		case t.startsInterval() && t.take("{"):
			operator = t.interval()
		default:
			return atom
		}
		if count > maxDepth {
			t.fail(errTooLarge())
		}
		atom = "(?:" + atom + ")" + operator
	}
}

// startsInterval reports whether a brace starts {n,m}. If it does not, the extended dialect reads it as text.
func (t *translator) startsInterval() bool {
	text, _, closed := strings.Cut(strings.TrimPrefix(t.rest, "{"), "}")
	return t.dialect == Basic || closed && text != "" && text != "," && strings.Trim(text, "0123456789,") == ""
}

func (t *translator) interval() string {
	closing := "}"
	if t.dialect == Basic {
		closing = `\}`
	}
	text, rest, closed := strings.Cut(t.rest, closing)
	t.rest = rest
	low, high, ranged := strings.Cut(text, ",")
	least, err := strconv.Atoi("0" + low)
	most, err2 := strconv.Atoi("0" + high)
	if !closed || text == "" || errors.Join(err, err2) != nil || high != "" && most < least {
		t.fail(syntaxError(`Invalid content of \{\}`))
	}
	text = strconv.Itoa(least)
	if ranged {
		text += ","
	}
	if high != "" {
		text += strconv.Itoa(most)
	}
	return "{" + text + "}"
}

const classes = " alpha digit alnum upper lower space blank punct xdigit print graph cntrl "

// bracket translates the rest of […], in which a backslash is an ordinary character.
func (t *translator) bracket() string {
	var out strings.Builder
	out.WriteByte('[')
	if rest, negated := strings.CutPrefix(t.rest, "^"); negated {
		t.rest = rest
		out.WriteByte('^')
	}
	take := func() rune {
		r, size := utf8.DecodeRuneInString(t.rest)
		t.rest = t.rest[size:]
		out.WriteString(`\x{` + strconv.FormatInt(int64(r), 16) + "}")
		return r
	}
	for first := true; ; first = false {
		switch {
		case t.rest == "":
			t.fail(syntaxError("Unmatched [, [^, [:, [., or [="))
			return ""
		case t.rest[0] == ']' && !first: // In the first position, ] is one of the characters.
			t.rest = t.rest[1:]
			return out.String() + "]"
		case strings.HasPrefix(t.rest, "[:"):
			name, rest, closed := strings.Cut(t.rest[2:], ":]")
			t.rest = rest
			if !closed || !strings.Contains(classes, " "+name+" ") {
				t.fail(syntaxError("Invalid character class name"))
			}
			out.WriteString("[:" + name + ":]")
		case strings.HasPrefix(t.rest, "[=") || strings.HasPrefix(t.rest, "[."):
			t.fail(&unsupported.Error{What: "a collating element in a pattern", Instead: "List the characters."})
		default:
			if from := take(); len(t.rest) > 1 && t.rest[0] == '-' && t.rest[1] != ']' {
				t.rest = t.rest[1:]
				out.WriteByte('-')
				if take() < from {
					t.fail(syntaxError("Invalid range end"))
				}
			}
		}
	}
}
