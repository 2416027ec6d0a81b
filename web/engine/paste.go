package engine

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/lazy"
	"github.com/etcdscope/etcdscope/internal/headless/codeblock"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// printedID matches the ID of a lease or a member.
var printedID = lazy.Regexp(`\b[0-9a-f]{15,16}\b`)

// paste runs the commands in a block that was copied from a tutorial, and reports whether the text is such a block.
func (e *Engine) paste(text string) bool {
	if len(text) > codeblock.MaxBytes {
		return false
	}
	block := codeblock.Read(text)
	if block.Plain || len(block.Commands) == 0 || e.shellUnderstands(text, block) {
		return false
	}

	if block.Ignored > 0 {
		e.printf(wire.LineNote, "%s", tr.N(block.Ignored, "%d line looked like output, and was ignored.",
			"%d lines looked like output, and were ignored.", block.Ignored))
	}
	commands := slices.DeleteFunc(block.Commands, func(c codeblock.Command) bool { return c.Aside })
	cleaned := codeblock.Join(commands)
	for _, c := range commands {
		if id := printedID().FindString(strings.Join(c.Output, "\n")); id != "" && strings.Contains(cleaned, id) {
			e.say(wire.LineNote, "%s is an ID from the author's run. Use the one that this run prints instead.", id)
		}
	}
	isTyped := func(c codeblock.Command) bool { return c.Typed }
	if forSimulator(cleaned) || slices.ContainsFunc(commands, isTyped) {
		e.inputLines(cleaned, true)
	} else {
		e.printf(wire.LineTyped, "%s", cleaned)
		e.shell(cleaned, true)
	}
	return true
}

// shellUnderstands reports whether a text can run as it is. The shell knows the aliases and functions of this run, so
// without prompts it is the better judge of what is a command.
func (e *Engine) shellUnderstands(text string, block codeblock.Block) bool {
	if block.Prompted && (block.Ignored > 0 || strings.HasPrefix(text, "#")) {
		return false
	}
	if !slices.ContainsFunc(block.Commands, func(c codeblock.Command) bool { return !c.Aside }) {
		return true
	}
	w := e.run.World()
	_, err := shell.Line(w.Aliases().Resolve(text), w.Console().Vars(sim.Client(1)))
	return err == nil
}
