package shell

import (
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// ends are the characters that end a word which no quote holds together.
const ends = " \t\n|&;<>()"

// word reads one word.
func (r *reader) word() word {
	r.typography()
	return r.until(ends)
}

// until reads a word up to one of the characters that end it.
func (r *reader) until(ends string) word {
	var w word
	for r.rest() != "" && r.err == nil && strings.IndexByte(ends, r.text[r.pos]) < 0 {
		switch start := r.pos; r.text[start] {
		case '\'':
			w = append(w, r.single())
			r.quotes = append(r.quotes, r.since(start))
		case '"':
			w = append(w, r.double()...)
			r.quotes = append(r.quotes, r.since(start))
		case '\\':
			w = append(w, r.escaped())
		case '$', '`':
			w = append(w, r.dollar(false))
		default:
			r.pos++
			for r.pos < len(r.text) && strings.IndexByte(ends+"'\"\\$`", r.text[r.pos]) < 0 {
				r.pos++
			}
			w = w.plus(r.text[start:r.pos])
		}
	}
	return w
}

// plus adds bare characters to a word.
func (w word) plus(s string) word {
	if n := len(w) - 1; n >= 0 && w[n].kind == literal && !w[n].quoted {
		w[n].text += s
		return w
	}
	return append(w, part{text: s})
}

func (r *reader) escaped() part {
	if r.pos+1 == len(r.text) {
		r.unfinished(r.pos, "The line ends with a backslash. Add the rest of the command.")
		return part{}
	}
	_, n := utf8.DecodeRuneInString(r.text[r.pos+1:])
	p := part{quoted: true, text: r.text[r.pos+1 : r.pos+1+n]}
	r.pos += 1 + n
	return p
}

func (r *reader) single() part {
	n := strings.IndexByte(r.text[r.pos+1:], '\'')
	if n < 0 {
		r.unclosed(r.pos, "'", "'")
		return part{}
	}
	p := part{quoted: true, text: r.text[r.pos+1 : r.pos+1+n]}
	r.pos += n + 2
	return p
}

// double reads "…". An empty one is a part, too: it makes a word.
func (r *reader) double() word {
	open := r.pos
	r.pos++
	w := r.inside('"')
	if r.err == nil && r.pos == len(r.text) {
		r.unclosed(open, `"`, `"`)
	}
	r.pos = min(r.pos+1, len(r.text))
	return w
}

// inside reads what double quotes hold, up to the closing one; or all that is left, of a here-document (close is 0).
func (r *reader) inside(closing byte) word {
	w := word{{quoted: true}}
	add := func(s string) {
		if n := len(w) - 1; w[n].kind == literal {
			w[n].text += s
			return
		}
		w = append(w, part{quoted: true, text: s})
	}
	for r.pos < len(r.text) && (closing == 0 || r.text[r.pos] != closing) {
		switch c := r.text[r.pos]; {
		case c == '\\' && r.pos+1 < len(r.text) && r.text[r.pos+1] == '\n':
			r.pos += 2
		case c == '\\' && r.pos+1 < len(r.text) &&
			(strings.IndexByte("$`\\", r.text[r.pos+1]) >= 0 || (closing != 0 && r.text[r.pos+1] == closing)):
			add(r.text[r.pos+1 : r.pos+2])
			r.pos += 2
		case c == '$' || c == '`':
			w = append(w, r.dollar(true))
		default:
			start := r.pos
			r.pos++
			for r.pos < len(r.text) && r.text[r.pos] != closing && strings.IndexByte("\\$`", r.text[r.pos]) < 0 {
				r.pos++
			}
			add(r.text[start:r.pos])
		}
	}
	return w
}

// dollar reads what begins with $ or with `.
func (r *reader) dollar(quoted bool) part {
	start := r.pos
	p := r.expansion(quoted)
	p.source = r.text[start:r.pos]
	if p.kind == output {
		r.quotes = append(r.quotes, r.since(start))
	}
	return p
}

func (r *reader) expansion(quoted bool) part {
	start, rest := r.pos, r.text[r.pos+1:]
	switch {
	case r.text[r.pos] == '`':
		return r.backquoted(quoted)
	case strings.HasPrefix(rest, "(("):
		return r.sum(quoted)
	case strings.HasPrefix(rest, "("):
		r.pos += 2
		p := part{kind: output, quoted: quoted, items: r.list(")")}
		if r.err == nil && r.pos == len(r.text) {
			r.unclosed(start, "$(", ")")
		}
		r.pos = min(r.pos+1, len(r.text))
		return p
	case strings.HasPrefix(rest, "{"):
		return r.braced(quoted)
	case strings.HasPrefix(rest, "'") && !quoted:
		return r.ansi()
	case strings.HasPrefix(rest, "["):
		r.refuse(start, msg.Raw("$[…]"), msg.Mark("Use $((…)), or put the text in single quotes."))
	}
	r.pos++
	n := 0
	for n < len(rest) && isName(rest[:n+1]) {
		n++
	}
	if n == 0 && rest != "" && (rest[0] == '?' || rest[0] == '!') {
		n = 1
	}
	if n == 0 && rest != "" && strings.IndexByte("@*#$-0123456789", rest[0]) >= 0 {
		r.refuse(start, msg.Raw("$"+rest[:1]), msg.Mark("Use a named variable, or put the text in single quotes."))
	}
	if n == 0 {
		return part{quoted: quoted, text: "$"}
	}
	r.pos += n
	return part{kind: variable, quoted: quoted, text: rest[:n]}
}

// backquoted reads `…`. Inside, a backslash takes away the meaning of $, ` and itself.
func (r *reader) backquoted(quoted bool) part {
	start := r.pos
	var b strings.Builder
	for r.pos++; r.pos < len(r.text) && r.text[r.pos] != '`'; r.pos++ {
		if r.text[r.pos] == '\\' && r.pos+1 < len(r.text) &&
			(strings.IndexByte("$`\\", r.text[r.pos+1]) >= 0 || (quoted && r.text[r.pos+1] == '"')) {
			r.pos++
		}
		b.WriteByte(r.text[r.pos])
	}
	if r.pos == len(r.text) {
		r.unclosed(start, "`", "`")
		return part{}
	}
	inner := &reader{text: b.String(), depth: r.depth, commands: r.commands, offset: r.offset + start + 1}
	p := part{kind: output, quoted: quoted, items: inner.list("")}
	if inner.err == nil && inner.pos < len(inner.text) {
		inner.fail(inner.pos, "Unexpected %q. If it is text, quote it.", inner.text[inner.pos:inner.pos+1])
	}
	r.notes = append(r.notes, inner.notes...)
	r.adopt(inner, start)
	r.pos = min(r.pos+1, len(r.text))
	return p
}

// braced reads ${name} and ${name:-word} with its relatives.
func (r *reader) braced(quoted bool) part {
	start := r.pos
	r.pos += 2
	length := r.text[r.pos:]
	length = length[:len(length)-len(strings.TrimPrefix(length, "#"))]
	r.pos += len(length)
	n := 0
	for r.pos+n < len(r.text) && isName(r.text[r.pos:r.pos+n+1]) {
		n++
	}
	p := part{kind: variable, quoted: quoted, text: r.text[r.pos : r.pos+n], trim: length}
	r.pos += n
	if rest := r.text[r.pos:]; n > 0 && length == "" && rest != "" && (rest[0] == '%' || rest[0] == '#') {
		r.pos += 1
		if rest[1:] != "" && rest[1] == rest[0] {
			r.pos += 1
		}
		mark := rest[:len(rest)-len(r.text[r.pos:])]
		pattern, ok := r.until("}").fixed()
		if p.trim = mark + pattern; !ok || strings.ContainsAny(pattern, "[?\\") {
			r.refuse(start, msg.New("this pattern in ${…}"), msg.Mark("Use only text and *."))
		}
		if pattern == "" {
			p.trim = ""
		}
	}
	for _, op := range []string{":-", ":+", ":?", "-", "+", "?"} {
		if n > 0 && p.trim == "" && strings.HasPrefix(r.text[r.pos:], op) {
			p.op = op
			r.pos += len(op)
			p.other = r.otherwise(quoted)
			break
		}
	}
	switch {
	case r.err != nil:
	case r.pos == len(r.text):
		r.unclosed(start, "${", "}")
	case n == 0 || r.text[r.pos] != '}':
		r.refuse(start, msg.New("this form of ${…}"),
			msg.Mark("Use ${name}, ${name:-default}, ${name%text*} or ${name#*text}, or pipe the value through sed."))
		r.pos = start + len("$")
		r.skipBalanced('{', '}')
		p.op = unknownOperator
	default:
		r.pos++
	}
	return p
}

// trimmed takes off a value what a pattern of text and * matches: # at its beginning, % at its end, as little as it
// can, or as much if the mark stands twice. # alone gives the length.
func trimmed(value, trim string) string {
	switch {
	case trim == "":
		return value
	case trim == "#":
		return strconv.Itoa(utf8.RuneCountInString(value))
	}
	pattern, most := trim[1:], trim[1] == trim[0]
	if most {
		pattern = pattern[1:]
	}
	if trim[0] == '%' {
		return reversed(begun(reversed(value), strings.Split(reversed(pattern), "*"), most))
	}
	return begun(value, strings.Split(pattern, "*"), most)
}

// begun takes pieces with anything between them off the beginning of a text, if it begins so.
func begun(text string, pieces []string, most bool) string {
	rest, ok := strings.CutPrefix(text, pieces[0])
	for i := 1; i < len(pieces) && ok; i++ {
		n := strings.Index(rest, pieces[i])
		if most && i == len(pieces)-1 {
			n = strings.LastIndex(rest, pieces[i])
		}
		if ok = n >= 0; ok {
			rest = rest[n+len(pieces[i]):]
		}
	}
	if !ok {
		return text
	}
	return rest
}

// reversed turns a text's bytes round.
func reversed(text string) string {
	b := []byte(text)
	slices.Reverse(b)
	return string(b)
}

// otherwise reads the word of ${name:-word}.
func (r *reader) otherwise(quoted bool) word {
	if quoted {
		return r.inside('}')
	}
	return r.until("}")
}

// sum reads $((…)).
func (r *reader) sum(quoted bool) part {
	start := r.pos
	n, depth := 3, 2
	for ; r.pos+n < len(r.text) && depth > 0; n++ {
		switch r.text[r.pos+n] {
		case '(':
			depth++
		case ')':
			depth--
		}
	}
	n -= 2
	if depth > 0 {
		r.unclosed(start, "$((", "))")
		return part{}
	}
	p := part{kind: sum, quoted: quoted, text: r.text[r.pos+3 : r.pos+n]}
	trial := p.text
	if strings.Contains(trial, "$(") || strings.Contains(trial, "${") || strings.Contains(trial, "`") {
		inner := &reader{text: trial, depth: r.depth, commands: r.commands}
		p.other, trial = inner.inside(0), ""
		r.adopt(inner, start)
		for _, x := range p.other {
			if x.kind != literal {
				x.text = "1"
			}
			trial += x.text
		}
	}
	if _, problem := evaluate(trial, func(string) string { return "1" }); problem != "" && problem != divided {
		r.refuse(start, msg.Raw("$(("+p.text+"))"), msg.Mark("Use whole numbers, variables, parentheses and + - * / %."))
	}
	r.pos = min(r.pos+n+2, len(r.text))
	return p
}

// ansi reads $'…', in which a backslash means what it means in C. POSIX has it since 2024.
func (r *reader) ansi() part {
	start := r.pos
	p := part{quoted: true}
	for r.pos += 2; r.pos < len(r.text) && r.text[r.pos] != '\''; {
		if r.text[r.pos] != '\\' {
			p.text += r.text[r.pos : r.pos+1]
			r.pos++
			continue
		}
		s, n := script.Unescape(r.text[r.pos+1:])
		if n == 0 {
			r.object(r.pos, "Unknown escape sequence. Use one of: %s.", `\n, \t, \\, \', \x7f, \001, \u00e9`)
		}
		p.text += s
		r.pos = min(r.pos+1+n, len(r.text))
	}
	if r.err == nil && r.pos == len(r.text) {
		r.unclosed(start, "$'", "'")
	}
	r.pos = min(r.pos+1, len(r.text))
	return p
}

func signum(n int) int { return min(n, 1) }

// document is a here-document whose text is still to come.
type document struct {
	at           int
	end          string
	quoted, tabs bool // its text is taken as it is; tabs in front of its lines go
	body         *word
}

// document notes that the lines behind this one are the text of a redirection, up to the end word, which stands in the
// source as given.
func (r *reader) document(end word, source string, at int, tabs bool) *word {
	text, ok := end.fixed()
	if !ok {
		r.object(at, "A here-document's delimiter cannot be a variable. Use a word such as EOF.")
	}
	body := new(word)
	r.docs = append(r.docs, document{at, text, strings.ContainsAny(source, `'"\`), tabs, body})
	return body
}

// documents reads the texts of the here-documents that the line before has named.
func (r *reader) documents() {
	for len(r.docs) > 0 && r.err == nil {
		d, start := r.docs[0], r.pos
		var b strings.Builder
		for closed := false; !closed; {
			if r.pos == len(r.text) {
				r.unfinished(d.at, "The here-document is not closed. End it with a line that has only %s.", d.end)
				r.quotes = append(r.quotes, r.since(start))
				return
			}
			line, _, _ := strings.Cut(r.text[r.pos:], "\n")
			r.pos = min(r.pos+len(line)+1, len(r.text))
			if d.tabs {
				line = strings.TrimLeft(line, "\t")
			}
			if closed = line == d.end; !closed {
				b.WriteString(line + "\n")
			}
		}
		r.quotes = append(r.quotes, r.since(start))
		*d.body = word{{quoted: true, text: b.String()}}
		if !d.quoted {
			inner := &reader{text: b.String(), depth: r.depth, commands: r.commands}
			*d.body = inner.inside(0)
			r.adopt(inner, d.at)
		}
		r.docs = r.docs[1:]
	}
}
