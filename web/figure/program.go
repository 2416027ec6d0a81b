package figure

import (
	"strings"
	"unicode"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// program is a figure's script, divided into its parts. The commands are still text: they can contain variables.
type program struct {
	setup     section
	buttons   []section // and steps
	checks    []section
	variables controls.Set
	started   string // the setup that the current run began with
}

// section is a heading such as "button Crash the leader", and the lines below it.
type section struct {
	line
	kind, label string
	lines       []line
}

type line struct {
	number int // from 1
	text   string
}

func (l line) mistake(text string) *Mistake {
	source, _, _ := strings.Cut(strings.TrimSpace(l.text), "\n")
	source = strings.Map(func(r rune) rune { // A terminal would obey control characters.
		if unicode.IsControl(r) && r != '\t' {
			return unicode.ReplacementChar
		}
		return r
	}, source)
	return &Mistake{Line: l.number, Source: source, Text: text}
}

func parse(text string) (*program, error) {
	text, err := script.Decode(text)
	if err != nil || len(text) > script.ScriptBytesMax {
		return nil, &Mistake{Text: tr.T("A figure's script must be text of at most %d bytes.", script.ScriptBytesMax)}
	}
	if err := joined(text); err != nil {
		return nil, err
	}
	return parseLines(linesOf(text))
}

func parseLines(lines []line) (*program, error) {
	p := &program{}
	current := &p.setup
	for _, l := range lines {
		switch word, rest := firstWord(l.text); word {
		case "button", "step":
			if rest == "" {
				return nil, l.mistake(tr.T("A button needs a label, as in: %s", word+" Crash the leader"))
			}
			p.buttons = append(p.buttons, section{line: l, kind: word, label: rest})
			current = &p.buttons[len(p.buttons)-1]
		case "slider", "choice":
			if err := p.variables.Add(l.text); err != nil {
				return nil, l.mistake(tr.Error(err))
			}
		default:
			if isCheck(word, rest) {
				p.checks = append(p.checks, section{line: l, kind: word, label: rest})
				current = &p.checks[len(p.checks)-1]
			} else {
				current.lines = append(current.lines, l)
			}
		}
		if len(p.buttons)+len(p.variables) > controls.Most {
			return nil, l.mistake(tr.T("A figure can have at most %d controls.", controls.Most))
		}
	}
	return p, nil
}

// isCheck tells a check section from etcdctl's "check perf".
func isCheck(word, rest string) bool { return word == "check" && (rest == "" || rest[0] == '$') }

// linesOf numbers the lines from the first that is not blank, and removes the indentation that they share.
func linesOf(text string) (lines []line) {
	indent := -1
	for _, s := range strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n") {
		if n := len(s) - len(strings.TrimLeft(s, " \t")); n < len(s) && (indent < 0 || n < indent) {
			indent = n
		}
		if indent >= 0 {
			lines = append(lines, line{len(lines) + 1, s})
		}
	}
	for i, l := range lines {
		lines[i].text = l.text[min(indent, len(l.text)):]
	}
	return lines
}

func firstWord(text string) (word, rest string) {
	word, rest, _ = strings.Cut(strings.TrimSpace(strings.ReplaceAll(text, "\t", " ")), " ")
	return word, strings.TrimSpace(rest)
}

// expandedSetup is the text that the run depends on.
func (p *program) expandedSetup() (text string) {
	for _, l := range p.setup.lines {
		text += p.variables.Expand(l.text) + "\n"
	}
	return text
}
