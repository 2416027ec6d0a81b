package shell

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/posixre"
	"github.com/etcdscope/etcdscope/core/text"
)

// sedPlain are the letters of sed's flags without a value.
const sedPlain = "nErs"

const sedLong = "--quiet=n --silent=n --regexp-extended=E --expression=e"

// sed carries out its commands s, d, p and q on each line, with the addresses that they have: 's/a/b/g', '/^$/d',
// '2,3!d', -n '$p'.
func sed(args []string, in string) result {
	f := parseFlags(args, sedPlain, "e", sedLong)
	files := 1
	if f.has('e') {
		files = 0
	}
	if r, bad := f.refused("sed", files); bad {
		return r
	}
	prog, err := f.sedProgram()
	switch {
	case err != nil:
		return failure("sed", 1, err)
	case len(prog) == 0:
		return misused("sed")
	}
	var b strings.Builder
	lines := split(in)
	for i, line := range lines {
		s := sedLine{text: line, number: i + 1, last: i == len(lines)-1, out: &b}
		for k := range prog {
			if prog[k].concerns(&s) {
				prog[k].carry(&s)
			}
			if len(s.text)+b.Len() > outputMost {
				return result{refusal: tooMuchText()}
			}
			if s.deleted || s.quits {
				break
			}
		}
		if !s.deleted && !f.has('n') {
			s.print()
		}
		if s.printed && s.last && !s.quits && !strings.HasSuffix(in, "\n") { // a line without an end stays one
			text := strings.TrimSuffix(b.String(), "\n")
			b.Reset()
			b.WriteString(text)
		}
		if s.quits {
			break
		}
	}
	for k := range prog {
		for _, a := range append(prog[k].at, sedAddress{pattern: prog[k].pattern}) {
			if a.pattern != nil && a.pattern.Err() != nil {
				return failure("sed", 1, a.pattern.Err())
			}
		}
	}
	return result{out: b.String()}
}

// sedLine is a line, and what its commands have made of it.
type sedLine struct {
	text                    string
	number                  int
	last                    bool
	deleted, quits, printed bool
	out                     *strings.Builder
}

func (s *sedLine) print() {
	s.printed = true
	s.out.WriteString(s.text + "\n")
}

// sedAddress is a line's number, the last line, or all that match a pattern.
type sedAddress struct {
	number  int
	last    bool
	pattern *posixre.Pattern
}

func (a *sedAddress) is(s *sedLine) bool {
	if a.pattern != nil {
		return a.pattern.Matches(s.text)
	}
	return a.last && s.last || a.number == s.number
}

// sedCommand is a command with its addresses: none, one, or the first and the last of a range.
type sedCommand struct {
	at     []sedAddress
	not    bool
	within bool // a range has begun and has not ended
	verb   byte

	// of s:
	pattern     *posixre.Pattern
	replacement string
	nth         int // the first match that is replaced
	all, prints bool
}

func (c *sedCommand) concerns(s *sedLine) bool {
	in := len(c.at) == 0
	switch {
	case len(c.at) == 1:
		in = c.at[0].is(s)
	case c.within:
		in = true
		c.within = !c.at[1].is(s)
	case len(c.at) == 2 && c.at[0].is(s):
		in = true
		c.within = c.at[1].pattern != nil || c.at[1].last && !s.last || c.at[1].number > s.number
	}
	return in != c.not
}

func (c *sedCommand) carry(s *sedLine) {
	switch c.verb {
	case 'd':
		s.deleted = true
	case 'p':
		s.print()
	case 'q':
		s.quits = true
	case 's':
		if text, ok := c.replaced(s.text); ok {
			if s.text = text; c.prints {
				s.print()
			}
		}
	}
}

// replaced puts the replacement in place of the matches that are meant. An empty match does not count where another
// has just ended.
func (c *sedCommand) replaced(line string) (text string, ok bool) {
	var b strings.Builder
	copied, ended, n := 0, -1, 0
	for from := 0; from <= len(line); {
		groups := c.pattern.Find(line, from)
		if groups == nil || b.Len() > outputMost {
			break
		}
		lo, hi := groups[0], groups[1]
		if from = hi; lo == hi {
			from++
		}
		if lo == hi && lo == ended {
			continue
		}
		ended = hi
		if n++; n < c.nth {
			continue
		}
		b.WriteString(line[copied:lo])
		c.replace(&b, line, groups)
		if copied, ok = hi, true; !c.all {
			break
		}
	}
	return b.String() + line[copied:], ok
}

// replace writes what a match becomes.
func (c *sedCommand) replace(b *strings.Builder, line string, groups []int) {
	group := func(n int) string { return line[max(groups[2*n], 0):max(groups[2*n+1], 0)] }
	for i := 0; i < len(c.replacement) && b.Len() <= outputMost; i++ {
		r := c.replacement[i]
		if r == '\\' && i+1 < len(c.replacement) {
			i++
			switch r = c.replacement[i]; {
			case r >= '0' && r <= '9':
				b.WriteString(group(int(r - '0')))
				continue
			case r == 'n':
				r = '\n'
			case r == 't':
				r = '\t'
			}
		} else if r == '&' {
			b.WriteString(group(0))
			continue
		}
		b.WriteByte(r)
	}
}

// sedProgram reads the commands, which stand in the first argument or behind -e.
func (f *flags) sedProgram() (prog []sedCommand, err error) {
	var text string
	for i, letter := range []byte(f.set) {
		if letter == 'e' {
			text += f.values[i] + "\n"
		}
	}
	if text == "" && len(f.rest) > 0 {
		text = f.rest[0]
	}
	r := sedReader{rest: text}
	if f.has('E') || f.has('r') {
		r.dialect = posixre.Extended
	}
	for r.rest = strings.TrimLeft(r.rest, "; \t\n"); r.rest != ""; r.rest = strings.TrimLeft(r.rest, "; \t\n") {
		prog = append(prog, r.command())
		if r.rest = strings.TrimLeft(r.rest, " \t"); r.bad || r.rest != "" && r.rest[0] != ';' && r.rest[0] != '\n' {
			return nil, r.err
		}
	}
	return prog, r.err
}

// sedReader reads commands.
type sedReader struct {
	rest    string
	dialect posixre.Dialect
	bad     bool  // there is more of it than there is here
	err     error // what is wrong with a pattern
}

// next takes a byte; 0 at the end.
func (r *sedReader) next() (b byte) {
	if r.rest != "" {
		b, r.rest = r.rest[0], r.rest[1:]
	}
	return b
}

func (r *sedReader) command() (c sedCommand) {
	for len(c.at) < 2 {
		a, ok := r.address()
		if !ok {
			break
		}
		c.at = append(c.at, a)
		var more bool
		if r.rest, more = strings.CutPrefix(r.rest, ","); !more {
			break
		}
	}
	r.rest = strings.TrimLeft(r.rest, " ")
	r.rest, c.not = strings.CutPrefix(r.rest, "!")
	switch c.verb = r.next(); c.verb {
	case 'd', 'p':
	case 'q':
		if len(c.at) == 2 {
			r.bad, r.err = true, errors.New("command only uses one address")
		}
	case 's':
		r.substitution(&c)
	default:
		r.bad = true
	}
	return c
}

func (r *sedReader) address() (a sedAddress, ok bool) {
	number, rest := text.Digits(r.rest)
	switch {
	case number != "":
		a.number, _ = strconv.Atoi(number)
		r.rest = rest
	case strings.HasPrefix(r.rest, "$"):
		a.last = true
		r.next()
	case strings.HasPrefix(r.rest, "/"):
		r.next()
		a.pattern = r.compile(r.until('/'), false)
	default:
		return a, false
	}
	return a, true
}

// until reads up to a mark, which a backslash makes a text.
func (r *sedReader) until(mark byte) string {
	var b strings.Builder
	for i := 0; i < len(r.rest); i++ {
		switch {
		case r.rest[i] == mark:
			r.rest = r.rest[i+1:]
			return b.String()
		case r.rest[i] == '\\' && i+1 < len(r.rest):
			if i++; r.rest[i] != mark {
				b.WriteByte('\\')
			}
		}
		b.WriteByte(r.rest[i])
	}
	r.bad, r.rest = true, ""
	return ""
}

func (r *sedReader) compile(text string, fold bool) *posixre.Pattern {
	text = strings.NewReplacer(`\\`, `\\`, `\t`, "\t", `\n`, "\n", `\r`, "\r").Replace(text)
	p, err := posixre.Compile(text, posixre.Options{Dialect: r.dialect, IgnoreCase: fold})
	r.bad, r.err = r.bad || err != nil || text == "", cmp.Or(r.err, err)
	return p
}

// substitution reads what stands behind an s.
func (r *sedReader) substitution(c *sedCommand) {
	mark := r.next()
	if r.bad = mark == 0 || mark == '\\' || mark == '\n'; r.bad {
		return
	}
	pattern := r.until(mark)
	c.replacement = r.until(mark)
	number, rest := text.Digits(r.rest)
	c.nth, _ = strconv.Atoi(number)
	flags := rest[:len(rest)-len(strings.TrimLeft(rest, "gpIi"))]
	r.rest = rest[len(flags):]
	c.all, c.prints = strings.Contains(flags, "g"), strings.Contains(flags, "p")
	c.pattern = r.compile(pattern, strings.ContainsAny(flags, "Ii"))
	for i := 0; i+1 < len(c.replacement) && c.pattern != nil; i++ {
		if c.replacement[i] != '\\' {
			continue
		}
		if i++; c.replacement[i] >= '1' && int(c.replacement[i]-'0') > c.pattern.Groups() && c.replacement[i] <= '9' {
			r.bad, r.err = true, errors.New("invalid reference \\"+c.replacement[i:i+1]+" on `s' command's RHS")
		}
		r.bad = r.bad || strings.Contains("ULEuladfoxvcr", c.replacement[i:i+1]) // GNU's case conversions and codes
	}
}
