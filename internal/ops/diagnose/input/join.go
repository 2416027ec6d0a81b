package input

import "strings"

// One record can take several lines: a terminal wraps it, or the program itself prints it that way.

// piecesMax is the most lines that one record can take.
const piecesMax = 200

// rejoin passes a line on, unless it may be a piece of a JSON line that a terminal has wrapped. Pieces are held back
// until they add up to a whole object. If they never do, the line was cut short, and they are read one by one.
func (r *Reader) rejoin(l Line) {
	if len(r.pieces) > 0 && (len(r.pieces) == piecesMax || !mayContinue(l.Text)) {
		r.release()
	}
	if len(r.pieces) == 0 && (r.depth > 0 || !mayBeWrapped(l.Text)) {
		r.line(l)
		return
	}
	r.pieces = append(r.pieces, l)
	if !strings.HasSuffix(strings.TrimSpace(l.Text), "}") {
		return
	}
	whole := r.pieces[0]
	for _, piece := range r.pieces[1:] {
		whole.Text += piece.Text
	}
	if nesting(whole.Text[strings.Index(whole.Text, `{"`):]) == 0 {
		r.pieces = r.pieces[:0]
		r.line(whole)
	}
}

func (r *Reader) release() {
	for _, piece := range r.pieces {
		r.line(piece)
	}
	r.pieces = r.pieces[:0]
}

func mayBeWrapped(s string) bool {
	const widest = 1000 // A container runtime splits longer lines, and marks the pieces with P.
	return len(s) < widest && !strings.HasSuffix(strings.TrimRight(s, " `"), "}") &&
		(strings.Contains(s, `{"level":`) || strings.HasPrefix(s, `{"log":`)) && !strings.Contains(s, " P {")
}

func mayContinue(s string) bool {
	_, _, isDated := dated(s)
	return s != "" && !isDated && !strings.Contains(s, `{"level":`) && !hasPrefix(s, `{"log":`, "```")
}

// spanning is an error that a Kubernetes component has printed on several lines.
type spanning struct {
	first Line
	text  string
	count int
	end   string // how its last line starts
}

// opensSpan returns how the last line of a multi-line error starts, or "" if s is not the first line of one.
func opensSpan(s string) (end string) {
	switch {
	case strings.HasSuffix(s, "failed to connect to {"): // gRPC
		return "}"
	case strings.HasSuffix(s, "=<"): // klog
		return ">"
	}
	return ""
}

// extend takes a line that belongs to a multi-line error, and reports whether it does. The content has no wrapper.
func (r *Reader) extend(l Line, content string) bool {
	s := &r.span
	if s.count > 0 && (s.count == piecesMax || isKlog(content) || strings.HasPrefix(content, `{"level"`)) {
		r.endSpan() // It was cut off.
	}
	if s.count == 0 {
		end := opensSpan(content)
		if end != "" {
			*s = spanning{l, content, 1, end}
		}
		return end != ""
	}
	s.text, s.first.Text, s.count = s.text+" "+content, s.first.Text+" "+content, s.count+1
	if strings.HasPrefix(content, s.end) {
		r.endSpan()
	}
	return true
}

// endSpan reads a multi-line error as one line.
func (r *Reader) endSpan() {
	s := r.span
	r.span = spanning{}
	if s.count == 0 {
		return
	}
	e := &Entry{Line: s.first, At: r.entry.At, Origin: r.entry.Origin}
	e.plain(s.text)
	if r.OnEntry(e) {
		r.Counts.Messages += s.count
		return
	}
	r.Counts.Unknown += s.count
	if len(r.Unknown) < examples {
		r.Unknown = append(r.Unknown, s.first.Quote())
	}
}
