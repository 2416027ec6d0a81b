package engine

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// scriptWord returns the description of a word that only a walkthrough's script has, or nil.
func scriptWord(name string) *walkthrough.Word {
	for i := range walkthrough.Words {
		if walkthrough.Words[i].Name == name {
			return &walkthrough.Words[i]
		}
	}
	return nil
}

func (e *Engine) listScriptWords() {
	var names []string
	for _, word := range walkthrough.Words {
		names = append(names, word.Name)
	}
	e.say(wire.LinePage, "walkthroughs: %s", strings.Join(names, " · "))
}

// explainScriptWord prints the help for such a word, and reports whether it is one. The last line has the given kind.
func (e *Engine) explainScriptWord(name string, kind wire.LineKind) bool {
	word := scriptWord(name)
	if word == nil {
		return false
	}
	e.printf(wire.LinePage, "%s", tr.Lookup(word.Help))
	e.printf(wire.LinePage, "  %s", word.Example)
	e.say(kind, "%q works in a walkthrough, not in the console. To make one, open the editor at /editor/.", name)
	return true
}
