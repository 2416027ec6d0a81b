package figure

import (
	"regexp"
	"strings"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/curve"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Directions are the lines that say how to show a section: its view, its question, its highlights and its notes.

func lineOf(l walkthrough.Line) line { return line{l.Number, l.Text} }

// verifyDirections finds the mistakes in a section's directions.
func (p *program) verifyDirections(s *section) error {
	isSetup := s.kind == ""
	for _, l := range s.source.Lines {
		if !l.Kind.IsDirection() {
			continue
		}
		if problem := p.problemWith(l, isSetup); problem != "" {
			return lineOf(l).mistake(problem)
		}
	}
	return verifyQuestion(s.source)
}

func (p *program) problemWith(l walkthrough.Line, isSetup bool) string {
	value := p.variables.Expand(l.Value())
	switch l.Kind {
	case walkthrough.Speed:
		if _, valid := parseSpeed(l.Value()); !valid {
			return tr.T("A speed is a number from 0.0001 to 100000, such as 0.1 for slow motion.")
		}
		fallthrough
	case walkthrough.Title, walkthrough.Controls:
		return when(!isSetup, tr.T("Move this line above the first step."))
	case walkthrough.View:
		v, _, err := findView(value)
		if err != nil {
			return err.Error()
		}
		return when(!isSetup && v != nil && v.ID == curve.View.ID, tr.T("Only the first view can be a curve."))
	case walkthrough.Note:
		return ""
	}

	noValue := func(script.Fact) (string, bool) { return "", false }
	if _, err := fillIn(value, noValue); err != nil {
		return tr.Error(err)
	}
	return ""
}

// turnTo changes the view for a section, and keeps the figure's height so that its buttons stay in place.
func (f *Figure) turnTo(view string) error {
	if view == "" || view == f.view {
		return nil
	}
	heights := f.tallest
	err := f.show(view)
	f.tallest = heights
	return err
}

// changesView reports whether any step has a view of its own.
func (p *program) changesView() bool {
	for _, s := range p.buttons {
		if s.source.Value(walkthrough.View) != "" {
			return true
		}
	}
	return false
}

// textsOf returns a section's lines of one kind, with the values of the moment that is shown.
func (f *Figure) textsOf(s *section, kind walkthrough.Kind) (texts []string) {
	for _, value := range s.source.Values(kind) {
		texts = append(texts, f.withValues(value))
	}
	return texts
}

// withValues fills in a direction. It leaves one with a mistake as it is, because verifyDirections reports those.
func (f *Figure) withValues(text string) string {
	filled, _ := fillIn(f.program.variables.Expand(text), f.play.Run.Fact)
	return filled
}

// factOrCode matches code in backticks, and braces that may name a fact. Other braces, such as JSON's, are text.
var factOrCode = regexp.MustCompile("`[^`]*`?|" + `\{\s*[A-Za-z][\w.-]*(?:[\s|][^}]*)?\}`)

// fillIn replaces each {FACT} in a text. After an error, it leaves that one as it is.
func fillIn(text string, get fact.Lookup) (filled string, err error) {
	filled = factOrCode.ReplaceAllStringFunc(text, func(match string) string {
		value, failure := fact.FillInWith(match, get, tr.Number)
		if err == nil {
			err = failure
		}
		return value
	})
	return filled, err
}

// withoutCode removes what is between backticks.
func withoutCode(text string) (prose string) {
	for i, part := range strings.Split(text, "`") {
		if i%2 == 0 {
			prose += part + " "
		}
	}
	return prose
}
