package messages

import "strings"

// pattern is a message or printf format. Matching never backtracks, so it takes linear time on any input.
type pattern struct {
	head    string // the text before the first verb
	parts   []part
	literal int // the number of bytes that are not verbs
	meaning *Meaning
}

// part is a verb and the text that follows it.
type part struct {
	verb byte
	text string
}

// compile splits a format at its verbs. A percent sign before a space is text, as in "80% of".
func compile(format string, meaning *Meaning) pattern {
	p := pattern{meaning: meaning}
	text := &p.head
	if strings.HasPrefix(format, "%s ") || strings.HasPrefix(format, "%s'") { // The subject is always a member ID.
		format = "%x" + format[len("%s"):]
	}
	for {
		before, after, found := strings.Cut(format, "%")
		*text += before
		p.literal += len(before)
		if !found {
			return p
		}
		format = strings.TrimLeft(after, "+#.0123456789")
		if format == "" || format[0] == ' ' || format[0] == '%' {
			*text += "%"
			format = strings.TrimPrefix(format, "%")
			continue
		}
		p.parts = append(p.parts, part{verb: format[0]})
		text, format = &p.parts[len(p.parts)-1].text, format[1:]
	}
}

// matches reports whether the pattern can print s.
func (p *pattern) matches(s string) bool {
	s, ok := strings.CutPrefix(s, p.head)
	for i := 0; ok && i < len(p.parts); i++ {
		var value string
		switch next := p.parts[i]; {
		case !next.canStart(s):
			return false
		case i < len(p.parts)-1:
			value, s, ok = strings.Cut(s, next.text)
		default:
			value, ok = strings.CutSuffix(s, next.text)
			s = ""
		}
		ok = ok && p.parts[i].canPrint(value)
	}
	return ok && s == ""
}

// begins returns how many of the pattern's literal bytes s has, if s is the beginning of something that the pattern can
// print. Otherwise it returns 0.
func (p *pattern) begins(s string) int {
	if strings.HasPrefix(p.head, s) {
		return len(s)
	}
	s, ok := strings.CutPrefix(s, p.head)
	n := len(p.head)
	for i := 0; ok && i < len(p.parts) && p.parts[i].canStart(s); i++ {
		next := p.parts[i]
		value, rest, found := strings.Cut(s, next.text)
		if !found || next.text == "" {
			return next.cut(s, n)
		}
		s, n, ok = rest, n+len(next.text), next.canPrint(value)
	}
	if !ok || s != "" {
		return 0
	}
	return n
}

// cut adds to n the literal bytes in s, which ends within the part. It returns 0 if s cannot begin the part.
func (p part) cut(s string, n int) int {
	end := max(0, len(s)-len(p.text))
	for end < len(s) && (s[end] != p.text[0] || !strings.HasPrefix(p.text, s[end:])) {
		end++
	}
	// Without the text that follows it, a string of several words is more likely to be another sentence than a value.
	if !p.canPrint(s[:end]) || p.verb == 's' && len(s)-end < cutLiteralMin && strings.Contains(s[:end], " ") {
		return 0
	}
	return n + len(s) - end
}

// canStart reports whether s can start with a value of the part's verb. It saves searching s for the part's text.
func (p part) canStart(s string) bool { return p.canPrint(s[:min(len(s), 1)]) }

// canPrint reports whether the part's verb can print a value.
func (p part) canPrint(value string) bool {
	switch p.verb {
	case 'd':
		return isNumber(value, false)
	case 'x':
		return isNumber(value, true)
	case 'q':
		return value != "" && (value[0] == '"' || value[0] == '[')
	}
	return true
}

// isNumber reports whether s is a decimal number, or a hexadecimal one that may be padded with spaces.
func isNumber(s string, hex bool) bool {
	for _, c := range []byte(s) {
		if digit := '0' <= c && c <= '9' || c == '-' || hex && ('a' <= c && c <= 'f' || c == ' '); !digit {
			return false
		}
	}
	return s != ""
}
