package figurescript

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/internal/steps"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Names in capitals are left out, because a caption may well mention $ETCDCTL_API.
var nameInCaption = regexp.MustCompile(`\$\{?([a-z_]\w*)`)

var quotedName = regexp.MustCompile(`"\$\{?([A-Za-z_]\w*)`)

// undefined returns a mistake for the first $name that no slider, choice or command defines. The shell would replace it
// with nothing.
func (p *Program) undefined(list []steps.Line, defined []string) error {
	for _, in := range list {
		used, _ := variablesOf(in)
		for _, name := range used {
			if !slices.Contains(defined, name) {
				return mistakeAt(in, p.notDefined(name))
			}
		}
	}
	return nil
}

// definedBy returns the shell variables that exist, or that some lines set.
func definedBy(list []steps.Line) []string {
	defined := []string{"HOME", "PWD"}
	for _, in := range list {
		_, set := variablesOf(in)
		defined = append(defined, set...)
	}
	return defined
}

func (p *Program) notDefined(name string) string {
	var names []string
	for _, v := range p.Variables {
		names = append(names, "$"+v.Name)
	}
	if len(names) > 0 {
		return tr.T("%s is not defined. The script's sliders and choices are: %s.", "$"+name, strings.Join(names, ", "))
	}
	return tr.T("%s is not defined. In a command, single quotes keep it as text. To define it, add a line such "+
		"as: slider %s Size: 1..9", "$"+name, "$"+name)
}

// blame rewords a mistake such as `expected a number, not "$sise"`, whose real cause is the name.
func (p *Program) blame(err error) error {
	if m := (*Mistake)(nil); errors.As(err, &m) {
		if name := quotedName.FindStringSubmatch(m.Text); name != nil && strings.Contains(m.Source, name[1]) {
			m.Text = p.notDefined(name[1])
		}
	}
	return err
}

func variablesOf(in steps.Line) (used, set []string) {
	if word, _ := walkthrough.FirstWord(in.Text); word == "say" {
		for _, match := range nameInCaption.FindAllStringSubmatch(withoutCode(in.Text), -1) {
			used = append(used, match[1])
		}
	}
	var text string
	switch s := in.Statement.(type) {
	case script.Do:
		if lines, is := s.Command.(script.Shell); is {
			text = lines.Text
		}
	case script.At: // No shell reads it, so the name would be taken as text.
		_, rest := walkthrough.FirstWord(in.Text)
		_, text = walkthrough.FirstWord(rest)
	}
	if program, err := shell.Read(text); text != "" && err == nil {
		return program.Variables()
	}
	return used, nil
}
