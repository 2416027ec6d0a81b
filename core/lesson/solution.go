package lesson

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
)

// Tried reports whether a text is a command of the solution or of a variation.
func (f *File) Tried(text string) bool {
	return slices.ContainsFunc(commands(slices.Concat(f.Solution, slices.Concat(f.Vary...))), Matcher(text))
}

// Matcher returns a function that reports whether a command is the one in a text. The text may leave out "--client c1",
// and the "|| true" with which a script lets a line of a shell fail.
func Matcher(text string) func(script.Command) bool {
	list, _ := script.ParseScript(text) // what cannot be read is no command
	typed := commands(list)
	plain := func(c script.Command) string { return strings.Replace(c.String(), " --client c1", "", 1) }
	return func(c script.Command) bool {
		if line, is := c.(script.Shell); is {
			return strings.TrimSuffix(line.Text, " || true") == text
		}
		return len(typed) == 1 && plain(typed[0]) == plain(c)
	}
}

// Awaits reports whether the solution lets time pass after a command. People choose other flags, so it goes by the
// solution's commands that begin with most of the same words: the verb and the first argument at least.
func (f *File) Awaits(c script.Command) bool {
	words := strings.Fields(c.String())
	for n := len(words); n >= min(len(words), 2) && f.Golf == nil; n-- {
		found := false
		for i := range f.Solution {
			if other := f.words(i); len(other) >= n && slices.Equal(other[:n], words[:n]) {
				if f.words(i+1) != nil { // another command follows at once
					return false
				}
				found = true
			}
		}
		if found {
			return true
		}
	}
	return false
}

// words are those of the solution's i-th line; nil if that is no command, or there is none.
func (f *File) words(i int) []string {
	if i < len(f.Solution) {
		if do, is := f.Solution[i].(script.Do); is {
			return strings.Fields(do.Command.String())
		}
	}
	return nil
}
