// Package posixre runs the patterns of grep, sed and awk on the standard library's regexp engine.
//
// It translates POSIX syntax, finds the leftmost-longest match, and counts the work, so that a search ends at the same
// point on every machine.
package posixre

import (
	"io"
	"regexp"
	"regexp/syntax"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// Dialect is the syntax of a pattern.
type Dialect uint8

// The dialects.
const (
	Basic    Dialect = iota
	Extended         // grep -E
	Fixed            // grep -F
)

// Options say how a pattern is read and where it may match.
type Options struct {
	Dialect    Dialect
	IgnoreCase bool
	Word       bool // no letter, digit or underscore touches the match
	Line       bool // the match is the whole line
}

const (
	maxDepth        = 16
	maxInstructions = 4000
	// Budget is the work that all searches with one pattern may do: a character read costs one unit with a short
	// pattern, and much more with a long one, which can be in many states at once.
	Budget = 1 << 25
	// shortLine is the length up to which a search is charged in advance, which lets regexp use its faster engines.
	shortLine = 256
	// costDivisor scales the square of a pattern's instruction count to the extra cost of a character.
	costDivisor = 512
)

func errTooLarge() error {
	return &unsupported.Error{What: "a pattern this large", Instead: "Use a shorter pattern or fewer repetitions."}
}

// Pattern is a compiled pattern with what is left of its budget.
type Pattern struct {
	// Group 1 is the match. A search that resumes starts one character early, so that ^ and \b see their context.
	first, resumed *regexp.Regexp
	cost, left     int
}

// Compile reads a pattern. Its error is an *unsupported.Error, or has the text that GNU grep would print.
func Compile(text string, o Options) (*Pattern, error) {
	source := regexp.QuoteMeta(text)
	if o.Dialect != Fixed {
		t := translator{rest: text, dialect: o.Dialect}
		source = t.alternatives(0)
		if t.err != nil {
			return nil, t.err
		}
	}
	flags, source := "(?s)", "("+source+")"
	if o.IgnoreCase {
		flags = "(?si)"
	}
	first, resumed := source, "."+source
	switch {
	case o.Line:
		first, resumed = "^"+source+"$", ".^"+source
	case o.Word:
		first, resumed = `(?:^|\W)`+source+`(?:\W|$)`, `\W`+source+`(?:\W|$)`
	}
	tree, err := syntax.Parse(flags+first, syntax.Perl)
	if err != nil {
		return nil, errTooLarge()
	}
	program, err := syntax.Compile(tree.Simplify())
	if err != nil || len(program.Inst) > maxInstructions {
		return nil, errTooLarge()
	}
	p := &Pattern{cost: 1 + len(program.Inst)*len(program.Inst)/costDivisor, left: Budget}
	p.first, err = regexp.Compile(flags + first)
	if err == nil {
		p.resumed, err = regexp.Compile(flags + resumed)
	}
	if err != nil {
		return nil, errTooLarge()
	}
	p.first.Longest()
	p.resumed.Longest()
	return p, nil
}

// Groups returns the number of parenthesized groups.
func (p *Pattern) Groups() int { return p.first.NumSubexp() - 1 }

// Err returns a refusal once the budget is spent. The results of Find are then incomplete and must be discarded.
func (p *Pattern) Err() error {
	if p.left >= 0 {
		return nil
	}
	return &unsupported.Error{What: "a search that takes this long", Instead: "Use a simpler pattern or less input."}
}

// Matches reports whether the pattern matches anywhere in the line.
func (p *Pattern) Matches(line string) bool { return p.Find(line, 0) != nil }

// Find returns the first match that starts at or after an offset, or nil. Elements 0 and 1 are its start and end, and
// elements 2n and 2n+1 are those of group n, or -1 if the group took no part.
func (p *Pattern) Find(line string, from int) []int {
	re, start := p.first, 0
	if from > 0 {
		for from < len(line) && !utf8.RuneStart(line[from]) {
			from++
		}
		_, size := utf8.DecodeLastRuneInString(line[:from])
		re, start = p.resumed, from-size
	}
	var match []int
	if rest := line[start:]; len(rest) > shortLine {
		match = re.FindReaderSubmatchIndex(&meter{p, rest})
	} else {
		p.left -= p.cost * len(rest)
		if p.left >= 0 {
			match = re.FindStringSubmatchIndex(rest)
		}
	}
	if match == nil || p.left < 0 {
		return nil
	}
	for i := range match {
		if match[i] >= 0 {
			match[i] += start
		}
	}
	return match[2:] // Group 0 includes the context around the match.
}

// meter charges for each character that the engine reads, and ends the text when the budget is spent.
type meter struct {
	p    *Pattern
	rest string
}

func (m *meter) ReadRune() (rune, int, error) {
	m.p.left -= m.p.cost
	if m.rest == "" || m.p.left < 0 {
		return 0, 0, io.EOF
	}
	r, size := utf8.DecodeRuneInString(m.rest)
	m.rest = m.rest[size:]
	return r, size, nil
}
