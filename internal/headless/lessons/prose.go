package lessons

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/script"
)

// What the page has room for, in characters.
const (
	titleMost   = 72
	textMost    = 330
	explainMost = 360 // about sixty words
	hintsMost   = 4
)

// checkProse demands that there is a text for everything that a lesson shows.
func (l *Lesson) checkProse() {
	for _, path := range slices.Sorted(maps.Keys(l.Prose)) {
		p := l.Prose[path]
		say := func(format string, args ...any) { l.fault(path, script.Pos{Line: 1, Col: 1}, format, args...) }
		if l.Directed() || l.Drill != nil {
			for _, p := range l.narrations(p) {
				l.checkDirectedProse(p, filepath.Base(filepath.Dir(path)) == "en", say)
			}
			continue
		}
		for _, c := range [...]struct{ name, text string }{{"title", p.Title}, {"observe", p.Observe},
			{"question", p.Question}, {"act", p.Act}, {"explain", p.Explain}, {"source", p.Source}, {"vary", p.Vary}} {
			if c.text == "" && (l.Golf == nil || c.name != "question" && c.name != "vary") {
				say("the section %s is missing", c.name)
			}
		}
		for _, c := range [...]struct {
			name           string
			n, least, most int
		}{
			{"options", len(p.Options), len(l.Options), len(l.Options)},
			{"stops", len(p.Stops), len(l.Stops), len(l.Stops)},
			{"hints", len(p.Hints), 2, hintsMost},
			{"characters in the title", len([]rune(p.Title)), 1, titleMost},
			{"characters in the explanation", len([]rune(p.Explain)), 1, explainMost},
		} {
			if c.least == c.most && c.n != c.least {
				say("there are %d %s, but there must be %d", c.n, c.name, c.least)
			} else if c.n < c.least || c.n > c.most {
				say("there are %d %s, but there must be %d to %d", c.n, c.name, c.least, c.most)
			}
		}
		for _, text := range texts(p) {
			if n := len([]rune(text)); n == 0 || n > textMost {
				say("a section has %d characters, but must have 1 to %d: %.40s", n, textMost, text)
			}
			for i, code := range strings.Split(text, "`") {
				if _, err := script.Parse(code); i%2 == 1 && err != nil && isCommand(code) {
					say("`%s` is not a valid command: %v", code, err)
				}
			}
		}
	}
}

// isCommand reports whether a text begins as a command does, and goes on.
func isCommand(code string) bool {
	return slices.ContainsFunc(script.Verbs(), func(v script.Verb) bool { return strings.HasPrefix(code, v.Name+" ") })
}

// texts are those that come in lists.
func texts(p *lesson.Prose) []string {
	single := slices.DeleteFunc([]string{p.Observe, p.Question, p.Act, p.Vary}, func(s string) bool { return s == "" })
	return slices.Concat(single, p.Options, p.Stops, p.Hints)
}
