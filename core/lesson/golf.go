package lesson

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/script"
)

// anyVerb stands in a level of golf that allows every command.
const anyVerb = "any"

// freeVerbs only use the cluster: golf does not count them.
var freeVerbs = [...]string{"put", "get", "del", "txn", "watch", "unwatch", "load"}

// Score is how a level of golf has been played.
type Score struct {
	Faults    int    // commands that count
	Forbidden string // a verb that was used and is not allowed; "": none. The goal is not reached with one
}

func (s *Score) add(c script.Command, allowed []string) {
	verb, _, _ := strings.Cut(c.String(), " ")
	if slices.Contains(freeVerbs[:], verb) {
		return
	}
	if s.Faults++; allowed[0] != anyVerb && !slices.Contains(allowed, verb) {
		s.Forbidden = verb
	}
}

// Best returns how many faults the solution of a level of golf needs.
func (f *File) Best() int {
	var s Score
	for _, c := range commands(f.Solution) {
		s.add(c, f.Golf)
	}
	return s.Faults
}

func commands(list []script.Statement) (all []script.Command) {
	for _, s := range list {
		switch s := s.(type) {
		case script.Do:
			all = append(all, s.Command)
		case script.At:
			all = append(all, s.Command)
		}
	}
	return all
}
