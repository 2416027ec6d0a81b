package lessons

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// slowBy is how late a slow learner gives each command while the run plays: longer than any election of a preset takes.
// So what has to be done at once needs a stop.
const slowBy = 5 * sim.Second

// checkLearners takes a lesson as people do, from the world behind its start: slowly, and by the letter of its hints.
// Both must come to what the solution has come to.
func (l *Lesson) checkLearners(start *world.World, solved *lesson.Taking) {
	try := func(path, who string, late sim.Time, list []script.Statement) {
		p := l.playOn(start.Clone(), map[rule.ID]bool{})
		p.late = late
		if got := outcome(p.take(list)); got != outcome(solved) {
			l.fault(path, script.Pos{Line: 1, Col: 1}, "a student who %s %s, but the solution %s", who, got, outcome(solved))
		}
	}
	if l.Golf != nil || l.Directed() { // The hints of golf give only a part away, and steps can be taken in only one way.
		return
	}
	try(l.Path, "is slow", slowBy, l.Solution)
	tried := []int{len(l.Solution)}
	for _, path := range slices.Sorted(maps.Keys(l.Prose)) {
		list, missing := asHinted(l.Solution, l.Prose[path].Hints)
		if missing != nil {
			l.fault(path, script.Pos{Line: 1, Col: 1}, "no hint mentions `%v`", missing)
		} else if !slices.Contains(tried, len(list)) {
			tried = append(tried, len(list))
			try(path, "waits only where the hints say so", 0, list)
		}
	}
}

func outcome(t *lesson.Taking) string {
	if !t.Done() {
		return "does not reach the goal"
	}
	return fmt.Sprintf("reaches %d stops and proves %q", t.Stops(), proved(t))
}

// joining is how many words between two commands of hints, such as "Then type", cannot yet say what to wait for.
const joining = 2

// asHinted returns a solution without the waits between commands that its hints name in a row. missing is the first
// command that they do not name. One that is given again need not be named again.
func asHinted(solution []script.Statement, hints []string) (list []script.Statement, missing script.Command) {
	parts := strings.Split(strings.Join(hints, " "), "`") // words, a command, words …
	next, typed := 1, 0                                   // in parts, and behind the last command in list
	for _, s := range solution {
		do, is := s.(script.Do)
		if !is {
			list = append(list, s)
			continue
		}
		i := named(parts, next, do.Command)
		if i < 0 && named(parts, 1, do.Command) < 0 {
			return nil, do.Command
		}
		if i == next && typed > 0 && len(strings.Fields(strings.Trim(parts[i-1], " ,.:"))) <= joining {
			list = list[:typed]
		}
		list, next = append(list, s), max(next, i+2)
		typed = len(list)
	}
	return list, nil
}

// named returns where a command stands among the parts of hints, from one on; -1: nowhere.
func named(parts []string, from int, c script.Command) int {
	for i := from; i < len(parts); i += 2 {
		if lesson.Matcher(parts[i])(c) {
			return i
		}
	}
	return -1
}
