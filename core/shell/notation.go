package shell

import (
	"cmp"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// What people paste beside a command: the prompt of a terminal, the mark of a difference, what a word processor made of
// it.

// notation takes off a text what is no part of its commands, and says what it was. Positions in a line stay what they
// were: what goes becomes spaces.
func notation(text string) (clean string, notes []msg.Text) {
	if rest, ok := strings.CutPrefix(text, "\ufeff"); ok {
		text = rest
		notes = append(notes, msg.New("The leading byte order mark was ignored"))
	}
	text = strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(strings.TrimSuffix(text, "\r"))
	var b strings.Builder
	joined, prompted, marked := false, false, false
	var delimiter string // of the here-document that the line is in
	for line := range strings.Lines(text) {
		if delimiter != "" && !joined {
			b.WriteString(line)
			if strings.Trim(line, "\t\n") == delimiter {
				delimiter = ""
			}
			continue
		}
		delimiter = cmp.Or(delimiter, documentDelimiter(line, text))
		n := 0
		switch {
		case joined && prompted && strings.HasPrefix(line, "> "): // a terminal's second prompt
			n = 2
		case !joined:
			n = prompt(line)
			prompted = n > 0
			if n == 0 && difference(line) {
				n, marked = 1, true
			}
		}
		b.WriteString(strings.Repeat(" ", utf8.RuneCountInString(line[:n])) + line[n:])
		joined = strings.HasSuffix(line, "\\\n")
	}
	if clean = b.String(); clean != text && !marked {
		notes = append(notes, msg.New("The leading shell prompt was ignored"))
	}
	if marked {
		notes = append(notes, msg.New("The leading + or - from a diff was ignored"))
	}
	return clean, notes
}

// documentDelimiter returns the word that ends the here-document which a line of a text begins, if it begins one.
func documentDelimiter(line, text string) string {
	at := strings.LastIndex(line, "<<")
	if at < 0 || strings.HasSuffix(line[:at], "<") {
		return ""
	}
	r := reader{text: strings.TrimLeft(line[at+len("<<"):], "- ")}
	delimiter, _ := r.until(ends).fixed()
	if !strings.Contains(text, "\n"+delimiter) && !strings.Contains(text, "\t"+delimiter) {
		return ""
	}
	return delimiter
}

// strange refuses bytes that no text has. A shell would take them; a value can be written as $'\x00'.
func (r *reader) strange() {
	for i, c := range r.text {
		if c == utf8.RuneError && !strings.HasPrefix(r.text[i:], "\ufffd") {
			r.fail(i, "This byte is not valid UTF-8. Remove it, or write it as $'\\x%s'.", fmt.Sprintf("%02x", r.text[i]))
		} else if c == 0x7f || (c < ' ' && c != '\t' && c != '\n') {
			r.fail(i, "This is a control character. Remove it, or write it as $'\\x%s'.", fmt.Sprintf("%02x", c))
		}
	}
}

// promptMost is how long a prompt with a name in it can be.
const promptMost = 60

// prompt returns how long the prompt is that a line begins with; 0 if it has none.
func prompt(line string) int {
	trimmed := strings.TrimLeft(line, " \t")
	indent := len(line) - len(trimmed)
	for _, p := range []string{"$ ", "% ", "❯ ", "➜ ", "PS> "} {
		if strings.HasPrefix(trimmed, p) {
			return indent + len(p)
		}
	}
	for _, mark := range []string{"$ ", "# ", "% "} {
		head, _, ok := strings.Cut(trimmed, mark)
		if ok && head != "" && len(head) <= promptMost && isPrompt(head) {
			return indent + len(head) + len(mark)
		}
	}
	return 0
}

// isPrompt reports whether what stands in front of a $ or # looks like a prompt: root@host:~, [root@host ~], bash-5.1,
// sh-4.2, / .
func isPrompt(head string) bool {
	if strings.ContainsAny(head, "'\"=;|&<>\\`$#") {
		return false
	}
	words := strings.Fields(head)
	if len(words) == 0 {
		return false
	}
	first := words[0]
	shell := strings.HasPrefix(first, "bash-") || strings.HasPrefix(first, "sh-")
	return strings.Contains(first, "@") && len(words) <= 2 ||
		(len(words) == 1 && (shell || (first == "/" && strings.HasSuffix(head, " "))))
}

// difference reports whether a line comes out of a difference between two files: a + or - touches a command of etcdctl.
func difference(line string) bool {
	if line == "" || (line[0] != '+' && line[0] != '-') {
		return false
	}
	return strings.HasPrefix(line[1:], "ETCDCTL_") || strings.HasPrefix(line[1:], "etcdctl ") ||
		strings.HasPrefix(line[1:], "etcdutl ")
}

// typed are the characters that word processors and web pages make of what was typed.
var typed = [...]struct{ is, meant string }{
	{"\u2013", "--"}, {"\u2014", "--"}, {"\u2012", "--"}, {"\u2010", "-"}, {"\u2011", "-"}, {"\u2212", "-"},
	{"\u201c", `"`}, {"\u201d", `"`}, {"\u201e", `"`}, {"\u2018", "'"}, {"\u2019", "'"},
	{"\u00a0", " "}, {"\u202f", " "}, {"\u2007", " "},
	{"\u200b", ""}, {"\ufeff", ""},
}

// typography refuses a word that begins with such a character, or holds one where a quote or a space was meant. Inside
// quotes all of them are text.
func (r *reader) typography() {
	rest := r.rest()
	n := strings.IndexAny(rest, ends+`'"\`+"`$")
	if n < 0 {
		n = len(rest)
	}
	bare := rest[:n]
	for i, c := range bare {
		for _, t := range typed {
			if string(c) != t.is || (i > 0 && !misplaced(bare[:i], t.is)) {
				continue
			}
			switch t.meant {
			case "":
				r.object(r.pos+i, "This is an invisible character, %U. Delete it, or quote the word to keep it.", c)
			case " ":
				r.object(r.pos+i, "This is a non-breaking space. Retype it as an ordinary space, or quote the word to keep it.")
			default:
				r.object(r.pos+i, "%s is a typographic character, probably from a word processor. Retype it as %s, or quote the "+
					"word to keep it.", script.Word(t.is), t.meant)
			}
			return
		}
	}
}

// misplaced reports whether such a character, which stands behind others, was meant as syntax: a space, or the quote of
// a flag's value.
func misplaced(before, is string) bool {
	switch is {
	case "\u00a0", "\u202f", "\u2007", "\u200b", "\ufeff":
		return true
	case "\u201c", "\u201d", "\u201e", "\u2018":
		return strings.HasSuffix(before, "=")
	case "\u2013", "\u2014", "\u2012":
		return before == "-"
	}
	return false
}
