package lessons

import (
	"maps"
	"slices"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/script"
)

// direct takes a directed lesson as the page does, and reads each text's facts at the moment when it is shown.
func (p *player) direct() *lesson.Taking {
	l, t := p.lesson, lesson.Take(p.lesson.File)
	p.quote(func(text *lesson.Prose) string { return text.Observe + text.Question })
	for i := range l.Steps {
		p.perform(t.Perform(p.run, i))
		p.quote(func(text *lesson.Prose) string { return text.Results[i] })
	}
	p.quote(func(text *lesson.Prose) string { return text.Explain })
	for _, m := range l.Meters {
		if _, err := fact.FillIn(m.Value, p.run.Fact); err != nil {
			l.fault(l.Path, script.Pos{Line: 1, Col: 1}, "the meter %q quotes something that is not a fact: %v", m.Label, err)
		}
	}
	return t
}

func (p *player) perform(step *lesson.Performance) {
	for ended := false; !ended; p.noteRules() {
		ended = step.Continue(portion)
	}
	for _, c := range step.Checks() {
		if !c.Holds {
			p.lesson.fault(p.lesson.Path, c.Pos, "%s: %s", c.Text, c.Seen)
		}
	}
}

// quote checks that the facts in a text have a value now.
func (p *player) quote(pick func(*lesson.Prose) string) {
	for _, path := range slices.Sorted(maps.Keys(p.lesson.Prose)) {
		at := script.Pos{Line: 1, Col: 1}
		_, err := fact.FillIn(pick(p.lesson.Prose[path]), func(f script.Fact) (string, bool) {
			value, known := p.run.Fact(f)
			if !known {
				p.lesson.fault(path, at, "the text quotes {%v}, which has no value at that moment", f)
			}
			return value, known
		})
		if err != nil {
			p.lesson.fault(path, at, "a text quotes something that is not a fact: %v", err)
		}
	}
}

// What fits on a phone without scrolling, in characters. Translations may be a fifth longer.
const (
	questionMost = 240 // with the text before it
	optionMost   = 80
	stepMost     = 150
	resultMost   = 230
	realMost     = 280

	translationDivisor = 5 // of a limit, for the extra length of a translation
)

// checkDirectedProse demands that a directed lesson or a drill has all its texts, and that they fit on the page.
func (l *Lesson) checkDirectedProse(p *lesson.Prose, english bool, say func(format string, args ...any)) {
	if !p.Fits(l.File) {
		say("there must be one text for each option, check and note, and a step and a result for each step")
	}
	var challenge []string
	if l.Challenge != nil {
		challenge = slices.Concat([]string{p.Challenge, p.Solved}, p.Notes, p.Hints)
		if len(p.Hints) == 0 {
			say("a challenge needs a hint")
		}
	}
	for _, c := range [...]struct {
		name  string
		texts []string
		most  int
	}{
		{"title", []string{p.Title}, titleMost}, {"question", []string{p.Observe + p.Question}, questionMost},
		{"option", p.Options, optionMost}, {"step", p.Steps, stepMost}, {"result", p.Results, resultMost},
		{"explanation", []string{p.Explain}, explainMost}, {"section real", []string{p.Real}, realMost},
		{"text of the challenge", challenge, resultMost},
	} {
		if !english {
			c.most += c.most / translationDivisor
		}
		for _, text := range c.texts {
			if n := len([]rune(text)); n == 0 || n > c.most {
				say("a %s has %d characters, but must have 1 to %d: %.40s", c.name, n, c.most, text)
			}
		}
	}
}
