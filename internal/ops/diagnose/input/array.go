package input

import "strings"

// array is a JSON array of records that is being read. It can be as long as any log, and its line breaks can be
// anywhere, so each element is passed on as soon as it ends.
type array struct {
	open     bool
	depth    int // of the brackets within the current element
	inString bool
	escaped  bool

	element []byte // without the white space between its tokens
	first   Line   // of the element
	lines   int    // that have not been counted yet
	counter *int   // of the last element's kind
}

// arrayStart returns what follows the bracket if a line opens an array of records.
func (r *Reader) arrayStart(s string) (rest string, ok bool) {
	s = strings.TrimSpace(s)
	if member := strings.TrimLeft(s, "{ "); hasPrefix(member, `"logs":`, `"events":`, `"entries":`, `"hits":`) {
		_, s, _ = strings.Cut(member, ":")
	} else if r.depth > 0 || len(r.pieces) > 0 {
		return "", false
	}
	rest, ok = strings.CutPrefix(strings.TrimSpace(s), "[")
	start := strings.TrimSpace(rest)
	isEtcdctl := hasPrefix(start, `{"Endpoint":`, `{"endpoint":`)
	return rest, ok && !isEtcdctl && (start == "" || start == "{" || hasPrefix(start, `{"`, `{ "`))
}

// take reads a line of the file, which may belong to an array.
func (r *Reader) take(l Line) {
	a, content := &r.array, strings.TrimSpace(l.Text)
	if a.open && (a.inString || !continuesJSON(content) || a.depth > 0 && strings.HasPrefix(content, `{"level"`)) {
		r.endArray() // It was cut off.
	}
	if !a.open {
		rest, opens := r.arrayStart(content)
		if !opens {
			r.rejoin(l)
			return
		}
		r.endValue()
		r.endBlock()
		*a = array{open: true, counter: &r.Counts.Unknown}
		l.Text = rest
	}
	if content != "" {
		a.lines++
	}
	r.scanArray(l)
}

// continuesJSON reports whether a line can be in the middle of a JSON value.
func continuesJSON(content string) bool {
	_, _, isDated := dated(content)
	return content == "" || !isDated && strings.ContainsAny(content[:1], `"{}[],-0123456789tfn`)
}

// scanArray reads the next part of an array, if one is open.
func (r *Reader) scanArray(l Line) {
	a := &r.array
	for i := 0; i < len(l.Text) && a.open; i++ {
		switch c := l.Text[i]; {
		case !a.inString && (c == ' ' || c == '\t' || c == ',' && a.depth == 0):
		case len(a.element) == 0 && c != '{' && c != '"':
			l.Text = strings.TrimLeft(l.Text[i:], "]}, \t")
			if l.Text == "" {
				r.endArray()
				return
			}
			a.lines = max(a.lines-1, 0) // The rest counts as this line.
			r.endArray()
			r.rejoin(l)
		default:
			if len(a.element) == 0 {
				a.first = l
			}
			a.add(c)
			if a.depth == 0 && !a.inString {
				r.endElement()
			}
		}
	}
}

func (a *array) add(c byte) {
	if len(a.element) < lineMax {
		a.element = append(a.element, c)
	}
	switch {
	case a.escaped:
		a.escaped = false
	case c == '"':
		a.inString = !a.inString
	case a.inString:
		a.escaped = c == '\\'
	case c == '{' || c == '[':
		a.depth++
	case c == '}' || c == ']':
		a.depth--
	}
}

// endElement reads an element like a line of its own. It counts as the lines that it took, and at least as one.
func (r *Reader) endElement() {
	a := &r.array
	l := a.first
	l.Text = r.secrets.Line(strings.TrimSpace(unquote(string(a.element))))
	a.counter = r.classify(l, l.Text)
	if a.counter == nil {
		a.counter = r.otherKind(l.Text, []Line{l.Quote()})
	}
	*a.counter += max(a.lines, 1)
	a.element, a.lines = a.element[:0], 0
}

func (r *Reader) endArray() {
	if len(r.array.element) > 0 {
		r.endElement()
	}
	if r.array.open {
		*r.array.counter += r.array.lines
	}
	r.array = array{}
}
