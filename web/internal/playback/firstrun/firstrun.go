// Package firstrun holds the commands that the home page gives before the visitor has done anything: those of the
// simulator's example, and those of the first screen.
package firstrun

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// text leaves c1 to the visitor, and ends just before a write.
const text = `run until leader
run 300ms
put replicas 3 --client c2
run 20ms
put canary on --client c2
run 20ms
del canary --client c2
run 20ms
watch image --client c3
load 1/s --update image --client c2
run 3600ms
`

// Statements set up the run.
var Statements, _ = script.ParseScript(text) // A test runs it.

// commands are the texts of the example's commands. They are compared with a run's several times in every frame.
var commands = func() (texts []string) {
	for _, s := range Statements {
		if do, is := s.(script.Do); is {
			texts = append(texts, do.Command.String())
		}
	}
	return texts
}()

// FirstScreen are the commands that put something in the first screen's logs.
var FirstScreen = []string{
	"put replicas 1 --client c1 --endpoint n1",
	"put replicas 2 --client c1 --endpoint n1",
}

func beginsWith(tape []world.Timed, texts []string) bool {
	isWorded := func(t world.Timed, text string) bool { return t.Command.String() == text }
	return len(tape) >= len(texts) && slices.EqualFunc(tape[:len(texts)], texts, isWorded)
}

// After returns the commands that follow the example's, and reports whether a run begins with those.
func After(tape []world.Timed) (rest []world.Timed, ok bool) {
	if !beginsWith(tape, commands) {
		return nil, false
	}
	return tape[len(commands):], true
}

// Is reports whether a run has the example's commands and no others.
func Is(tape []world.Timed) bool {
	if len(tape) != len(commands) {
		return false
	}
	_, ok := After(tape)
	return ok
}

// SetupEnd returns the time of the last command that the page has given, or -1 if a run does not begin with those.
func SetupEnd(tape []world.Timed) sim.Time {
	for _, setup := range [][]string{commands, FirstScreen} {
		if beginsWith(tape, setup) {
			return tape[len(setup)-1].At
		}
	}
	return -1
}
