package figure

import (
	"errors"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// instruction is one line of a section, or several if a command continues.
type instruction struct {
	line
	statement  script.Statement // nil for the lines that only figures have: start cold, clear, say and record
	background bool             // the next line does not wait for it
}

// compile reads the lines of a section. Each is a statement of its own, so that one that fails does not stop the rest.
func (p *program) compile(lines []line, names script.Aliases) (list []instruction, err error) {
	for i := 0; i < len(lines); i++ {
		in := instruction{line: line{lines[i].number, strings.TrimSpace(p.variables.Expand(lines[i].text))}}
		word, rest := walkthrough.FirstWord(in.text)
		switch {
		case word == "" || word[0] == '#':
			continue
		case in.text == "clear" || word == "record" || word == "say" || word == "start" && rest == "cold":
			list = append(list, in)
			continue
		case word == "config" && (len(list) > 0 || len(p.setup.lines) == 0 || &lines[0] != &p.setup.lines[0]):
			return nil, in.mistake(tr.T("The config line must be the first line of the script."))
		}
		for i+1 < len(lines) && walkthrough.Continues(in.text) {
			i++
			in.text += "\n" + p.variables.Expand(lines[i].text)
		}
		if text, found := strings.CutSuffix(in.text, "&"); found && !strings.HasSuffix(text, `\`) {
			in.background = true
			if word != "etcdctl" && word != "kubectl" && script.CategoryOf(word) != "" { // a shell sees to its own
				in.text = strings.TrimSpace(text)
			}
		}
		statements, err := p.cache.parse(in.text, names)
		if mistake := (*script.Error)(nil); errors.As(err, &mistake) {
			in.number += max(mistake.Line-1, 0)
			return nil, in.mistake(tr.Of(mistake.Problem()))
		} else if err != nil {
			return nil, in.mistake(tr.Error(err))
		}
		for _, in.statement = range statements {
			if settings, is := in.statement.(script.Config); is {
				names = script.AliasesOf(settings)
			}
			list = append(list, in)
		}
	}
	for i := range len(list) - 1 { // The author says how long to wait.
		switch list[i+1].statement.(type) {
		case script.Run, script.RunUntil:
			list[i].background = true
		}
	}
	return list, nil
}

// verify finds the mistakes in the rest of a script, so that they show before anyone presses a button.
func (p *program) verify(setup []instruction, names script.Aliases) error {
	if err := p.verifyDirections(&p.setup); err != nil {
		return err
	}
	for _, b := range p.buttons {
		if err := p.verifyDirections(&b); err != nil {
			return err
		}
		list, err := p.compile(b.lines, names)
		if err != nil {
			return p.blame(err)
		}
		setup = slices.Concat(setup, list)
	}
	return p.undefined(setup, definedBy(setup))
}
