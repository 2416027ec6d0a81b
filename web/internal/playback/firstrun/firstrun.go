// Package firstrun holds the run that the home page opens with.
package firstrun

import (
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

// After returns the commands that follow the example's, and reports whether a run begins with those.
func After(tape []world.Timed) (rest []world.Timed, ok bool) {
	if len(tape) < len(commands) {
		return nil, false
	}
	for i, text := range commands {
		if tape[i].Command.String() != text {
			return nil, false
		}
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

// SetupEnd returns the time of the example's last command, or -1 if a run does not begin with the example.
func SetupEnd(tape []world.Timed) sim.Time {
	rest, ok := After(tape)
	if !ok {
		return -1
	}
	return tape[len(tape)-len(rest)-1].At
}
