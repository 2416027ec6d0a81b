package figure

import (
	"cmp"
	"strings"
	"unicode"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// program is a figure's script, divided into its parts. The commands are still text: they can contain variables.
type program struct {
	setup     section
	buttons   []section // and steps
	checks    []section
	variables controls.Set
	cache     statementCache
	started   string // the setup that the current run began with
	packed    string // the script as a link, once that has been needed
}

// section is a heading such as "button Crash the leader", and the lines below it.
type section struct {
	line
	kind, label string
	lines       []line // without its directions
	source      *walkthrough.Section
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

func decode(text string) (string, error) {
	text, err := script.Decode(text)
	if err != nil || len(text) > script.ScriptBytesMax {
		return "", &Mistake{Text: tr.T("A figure's script must be text of at most %d bytes.", script.ScriptBytesMax)}
	}
	return text, nil
}

func parse(text string) (*program, error) {
	text, err := decode(text)
	if err != nil {
		return nil, err
	}
	if err := joined(text); err != nil {
		return nil, err
	}
	return newProgram(walkthrough.Parse(text))
}

func newProgram(d *walkthrough.Document) (*program, error) {
	p := &program{}
	for _, source := range d.Sections {
		if err := p.add(source); err != nil {
			return nil, err
		}
	}
	return p, nil
}

// add adds a section, even if it has a mistake, and returns the first.
func (p *program) add(source *walkthrough.Section) (err error) {
	heading := source.Heading
	s := section{line: lineOf(heading), kind: string(heading.Kind), label: heading.Value(), source: source}
	for _, l := range source.Lines {
		if l.Kind != walkthrough.Slider && !l.Kind.IsDirection() {
			s.lines = append(s.lines, lineOf(l))
		}
	}

	switch heading.Kind {
	case walkthrough.Step, walkthrough.Button:
		p.buttons = append(p.buttons, s)
		err = p.verifyCount(s.line)
		if s.label == "" {
			err = s.mistake(tr.T("A button needs a label, as in: %s", s.kind+" Crash the leader"))
		}
	case walkthrough.Check:
		p.checks = append(p.checks, s)
	default:
		p.setup = s
	}
	for _, l := range source.Find(walkthrough.Slider) {
		err = cmp.Or(err, p.addVariable(lineOf(l)))
	}
	return err
}

func (p *program) addVariable(l line) error {
	if err := p.variables.Add(l.text); err != nil {
		return l.mistake(tr.Error(err))
	}
	return p.verifyCount(l)
}

func (p *program) verifyCount(latest line) error {
	if len(p.buttons)+len(p.variables) > controls.Most {
		return latest.mistake(tr.T("A figure can have at most %d controls.", controls.Most))
	}
	return nil
}

// linesOf numbers the lines of some commands.
func linesOf(text string) (lines []line) {
	for i, s := range walkthrough.Split(text) {
		lines = append(lines, line{i + 1, s})
	}
	return lines
}

// expandedSetup is the text that the run depends on.
func (p *program) expandedSetup() (text string) {
	for _, l := range p.setup.lines {
		text += p.variables.Expand(l.text) + "\n"
	}
	return text
}
