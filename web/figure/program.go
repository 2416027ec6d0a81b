package figure

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// program is a figure's script, divided into its parts. The commands are still text: they can contain variables.
type program struct {
	setup     section
	buttons   []section // and steps
	checks    []section
	variables []variable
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

// variable is a slider or a choice.
type variable struct {
	slider          bool
	name, label     string
	values, names   []string // the names are what the reader sees
	initial, chosen int
}

// The limits on what a script declares.
const (
	valuesMost   = 100
	controlsMost = 20
)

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
			v, ok := parseVariable(rest)
			if v.slider = word == "slider"; !ok || p.variable(v.name) != nil {
				return nil, l.mistake(tr.T("Give it a name of its own, a label and 2 to %d values, as in: %s", valuesMost,
					word+" $members Members: 1 [3] 5"))
			}
			p.variables = append(p.variables, v)
		default:
			if isCheck(word, rest) {
				p.checks = append(p.checks, section{line: l, kind: word, label: rest})
				current = &p.checks[len(p.checks)-1]
			} else {
				current.lines = append(current.lines, l)
			}
		}
		if len(p.buttons)+len(p.variables) > controlsMost {
			return nil, l.mistake(tr.T("A figure can have at most %d controls.", controlsMost))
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

// parseVariable reads "$name Label: 1 [3] 5", "$name Label: 1..9" or "$name Label: ok, [slow 5 as Five times slower]".
func parseVariable(text string) (v variable, ok bool) {
	name, rest := firstWord(text)
	colon := strings.LastIndex(rest, ": ")
	if colon < 1 || len(name) < 2 || name[0] != '$' || nameLength(name[1:]) != len(name)-1 {
		return v, false
	}
	v.name, v.label = name[1:], strings.TrimSpace(rest[:colon])
	words := strings.Fields(rest[colon+1:])
	if strings.Contains(rest[colon:], ", ") {
		words = strings.Split(strings.Join(words, " "), ", ")
	}
	for _, word := range words {
		if len(word) > 2 && word[0] == '[' && word[len(word)-1] == ']' {
			word = word[1 : len(word)-1]
			if v.initial = slices.Index(v.values, word); v.initial >= 0 { // it is in a range
				continue
			}
			v.initial = len(v.values)
		}
		low, high, _ := strings.Cut(word, "..")
		from, err := strconv.Atoi(low)
		to, err2 := strconv.Atoi(high)
		if err != nil || err2 != nil {
			v.values = append(v.values, word)
			continue
		}
		for ; from <= to && len(v.values) <= valuesMost; from++ {
			v.values = append(v.values, strconv.Itoa(from))
		}
	}
	for i, value := range v.values {
		value, name, _ := strings.Cut(value, " as ")
		v.values[i], v.names = value, append(v.names, cmp.Or(name, value))
	}
	v.chosen = v.initial
	return v, len(v.values) >= 2 && len(v.values) <= valuesMost && v.initial < len(v.values)
}

// nameLength returns the length of the variable name that a text begins with.
func nameLength(text string) int {
	return len(text) - len(strings.TrimLeftFunc(text, func(r rune) bool {
		return r == '_' || 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9'
	}))
}

func (p *program) variable(name string) *variable {
	for i := range p.variables {
		if p.variables[i].name == name {
			return &p.variables[i]
		}
	}
	return nil
}

// expand replaces $name and ${name} with the values of the sliders and choices. Other names are left to the shell.
func (p *program) expand(text string) string {
	parts := strings.Split(text, "$")
	for i := 1; i < len(parts); i++ {
		name, rest := parts[i][:nameLength(parts[i])], parts[i][nameLength(parts[i]):]
		if inner, braced := strings.CutPrefix(parts[i], "{"); braced && strings.Contains(inner, "}") {
			name, rest, _ = strings.Cut(inner, "}")
		}
		if v := p.variable(name); v != nil {
			parts[i] = v.values[v.chosen] + rest
		} else {
			parts[i] = "$" + parts[i]
		}
	}
	return strings.Join(parts, "")
}

// expandedSetup is the text that the run depends on.
func (p *program) expandedSetup() (text string) {
	for _, l := range p.setup.lines {
		text += p.expand(l.text) + "\n"
	}
	return text
}

// atInitialValues reports whether the script's expect lines apply.
func (p *program) atInitialValues() bool {
	return !slices.ContainsFunc(p.variables, func(v variable) bool { return v.chosen != v.initial })
}
