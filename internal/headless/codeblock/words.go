package codeblock

import (
	"slices"
	"strings"
)

// A tolerant scanner for shell text. The simulator's shell stops at the first thing that it does not simulate, whereas
// a tutorial's command has to be delimited and recognized even if it cannot be run.

// Word is a word of a command.
type Word struct {
	Start, End int    // in the command's text
	Text       string // without its quotes; nothing is expanded
}

// Words are a simple command, such as one stage of a pipeline.
type Words []Word

// Split returns the simple commands in a text, without those in substitutions and here-documents.
func Split(text string) []Words { return scan(text).commands }

// IsText reports whether a position in a command is inside quotes, a substitution or a here-document.
func IsText(command string, at int) bool {
	s := scan(command[:at])
	inDocument := len(s.delimiters) > 0 && strings.Contains(command[strings.LastIndex(command[:at], "<<"):at], "\n")
	return s.quoting || inDocument
}

// launchers run the rest of their line.
var launchers = []string{"sudo", "-E", "env", "exec", "nohup", "time"}

// Bare returns a command without the variables and launchers before its program.
func (ws Words) Bare() Words {
	for len(ws) > 0 && (slices.Contains(launchers, ws[0].Text) || isAssignment(ws[0].Text)) {
		ws = ws[1:]
	}
	return ws
}

// Program returns the name of a command's program, without its directory.
func (ws Words) Program() string { return base(ws.Bare().At(0)) }

// At returns the text of a word, or "" if there are fewer.
func (ws Words) At(i int) string {
	if i < 0 || i >= len(ws) {
		return ""
	}
	return ws[i].Text
}

// Index returns the position of the first word that is one of the texts, or -1.
func (ws Words) Index(texts ...string) int {
	return slices.IndexFunc(ws, func(w Word) bool { return slices.Contains(texts, w.Text) })
}

// Has reports whether any word is one of the texts.
func (ws Words) Has(texts ...string) bool { return ws.Index(texts...) >= 0 }

// From returns the words from a program's name on, which may follow ssh or docker exec. It is nil without that program.
func (ws Words) From(program string) Words {
	for i, w := range slices.Backward(ws) {
		if base(w.Text) == program {
			return ws[i:]
		}
	}
	return nil
}

// Flag returns the value of a flag, written with an equals sign or as the next word.
func (ws Words) Flag(name string) string {
	for i, w := range ws {
		if w.Text == name {
			return ws.At(i + 1)
		}
		if value, found := strings.CutPrefix(w.Text, name+"="); found {
			return value
		}
	}
	return ""
}

func base(path string) string {
	return strings.TrimSuffix(path[strings.LastIndexAny(path, `/\`)+1:], ".exe")
}

func isAssignment(word string) bool {
	name, _, found := strings.Cut(word, "=")
	isForeign := func(r rune) bool {
		return r != '_' && (r < '0' || r > '9') && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z')
	}
	return found && name != "" && name[0] > '9' && !strings.ContainsFunc(name, isForeign)
}

type scanner struct {
	text string
	pos  int

	commands []Words
	current  Words
	end      int // of the last thing that is neither a comment nor white space

	closers    []string // of the groups, loops and ifs that are open
	delimiters []string // of the here-documents that are open
	quoting    bool     // a quote or a substitution is open
	dangling   bool     // the text ends with a backslash, a pipe or &&
}

// unfinished reports whether the command continues on another line.
func (s *scanner) unfinished() bool {
	return s.quoting || s.dangling || len(s.closers)+len(s.delimiters) > 0
}

func scan(text string) *scanner {
	s := &scanner{text: text}
	for s.pos < len(text) {
		rest := text[s.pos:]
		switch c := rest[0]; {
		case c == ' ' || c == '\t':
			s.pos++
		case rest == `\` || strings.HasPrefix(rest, "\\\n"):
			s.pos = min(s.pos+2, len(text))
			s.dangling = rest == `\`
		case c == '#':
			s.line()
		case c == '\n':
			s.pos++
			s.endCommand()
			s.documents()
		case strings.HasPrefix(rest, "<<") && !strings.HasPrefix(rest, "<<<"):
			s.openDocument()
		case strings.IndexByte(";|&()", c) >= 0 && !strings.HasPrefix(rest, "&>"):
			s.operator(c)
		default:
			s.add(s.word())
		}
	}
	s.endCommand()
	return s
}

// line returns the rest of the line, and stops before its end.
func (s *scanner) line() string {
	line, _, _ := strings.Cut(s.text[s.pos:], "\n")
	s.pos += len(line)
	return line
}

func (s *scanner) endCommand() {
	if len(s.current) > 0 {
		s.commands = append(s.commands, s.current)
	}
	s.current = nil
}

func (s *scanner) operator(c byte) {
	s.endCommand()
	s.dangling = c == '|' || c == '&' && strings.HasSuffix(s.text[:s.pos], "&")
	s.pos++
	s.end = s.pos
	switch c {
	case '(':
		s.closers = append(s.closers, ")")
	case ')':
		s.close(")")
	}
}

func (s *scanner) close(closer string) {
	if last := len(s.closers) - 1; last >= 0 && s.closers[last] == closer {
		s.closers = s.closers[:last]
	}
}

var closerOf = map[string]string{"for": "done", "while": "done", "until": "done", "if": "fi", "case": "esac", "{": "}"}

// add appends a word to the current command, unless it is a keyword.
func (s *scanner) add(w Word) {
	s.end = w.End
	keyword := ""
	if len(s.current) == 0 {
		keyword = s.text[w.Start:w.End]
	}
	switch keyword {
	case "do", "then", "else", "elif", "!":
	case "done", "fi", "esac", "}":
		s.close(keyword)
	case "while", "until", "if", "{":
		s.closers = append(s.closers, closerOf[keyword])
	case "function":
	case "for", "case":
		s.closers = append(s.closers, closerOf[keyword])
		s.current = Words{w}
	default:
		s.current = append(s.current, w)
	}
}

func (s *scanner) openDocument() {
	rest := strings.TrimLeft(s.text[s.pos+len("<<"):], "- \t")
	s.pos = len(s.text) - len(rest)
	delimiter := s.word()
	s.delimiters = append(s.delimiters, delimiter.Text)
	s.end = delimiter.End
}

func (s *scanner) documents() {
	for len(s.delimiters) > 0 && s.pos < len(s.text) {
		if strings.TrimSpace(s.line()) == s.delimiters[0] {
			s.delimiters = s.delimiters[1:]
		}
		s.end = s.pos
		s.pos = min(s.pos+1, len(s.text))
	}
}

func (s *scanner) word() Word {
	w := Word{Start: s.pos}
	var text strings.Builder
	s.dangling = false
	for s.pos < len(s.text) {
		rest := s.text[s.pos:]
		c := rest[0]
		redirects := c == '&' && (strings.HasSuffix(text.String(), ">") || strings.HasPrefix(rest, "&>"))
		opensDocument := strings.HasPrefix(rest, "<<") && !strings.HasPrefix(rest, "<<<")
		switch {
		case strings.IndexByte(" \t\n;|&()", c) >= 0 && !redirects, rest == `\`, opensDocument:
			w.End, w.Text = s.pos, text.String()
			return w
		case strings.HasPrefix(rest, "<<<"):
			text.WriteString("<<<")
			s.pos += len("<<<")
		case c == '\\':
			text.WriteString(strings.TrimSuffix(rest[1:2], "\n"))
			s.pos += 2
		case c == '\'' || c == '"':
			text.WriteString(strings.TrimSuffix(s.enclosed(1, c)[1:], string(c)))
		case c == '`':
			text.WriteString(s.enclosed(1, c))
		case strings.HasPrefix(rest, "$("), strings.HasPrefix(rest, "<("):
			text.WriteString(s.enclosed(2, ')'))
		default:
			text.WriteByte(c)
			s.pos++
		}
	}
	w.End, w.Text = s.pos, text.String()
	return w
}

// enclosed returns a quoted text or a substitution, with its opening and closing marks.
func (s *scanner) enclosed(opening int, closing byte) string {
	start := s.pos
	closers := []byte{closing}
	for s.pos += opening; len(closers) > 0 && s.pos < len(s.text); s.pos++ {
		c, innermost := s.text[s.pos], closers[len(closers)-1]
		switch {
		case c == innermost:
			closers = closers[:len(closers)-1]
		case innermost == '\'':
		case c == '\\' && s.pos+1 < len(s.text):
			s.pos++
		case c == '(' && (innermost == ')' || s.text[s.pos-1] == '$'):
			closers = append(closers, ')')
		case innermost == ')' && (c == '\'' || c == '"'):
			closers = append(closers, c)
		}
	}
	s.quoting = len(closers) > 0
	return s.text[start:s.pos]
}
