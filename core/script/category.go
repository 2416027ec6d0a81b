package script

import (
	"slices"
	"strings"
)

// CategoryOf returns the category of the command that a line begins with, or "" if the language has no such command.
func CategoryOf(line string) Category {
	words := strings.Fields(line)
	i := slices.IndexFunc(verbs[:], func(v Verb) bool {
		first, _, _ := strings.Cut(v.Name, " ")
		return len(words) > 0 && first == words[0]
	})
	if i < 0 {
		return ""
	}
	return verbs[i].Category
}
