package shell

import (
	"slices"
	"strings"
)

// Failure is a call of etcdctl or etcdutl that did not do its work. A pipe, a redirection or || can hide that from
// whoever only sees a line's output and exit code.
type Failure struct {
	Argv []string
	Err  string // what it wrote to standard error, wherever that went
	Exit int    // 0 if it printed its help instead, as etcdctl does for a subcommand that it lacks
}

// maxFailures keeps a loop that retries from collecting them without end.
const maxFailures = 32

// AddFailures returns a list with more failures, as far as there is room. It never changes the list that it is given.
func AddFailures(list []Failure, more ...Failure) []Failure {
	room := max(maxFailures-len(list), 0)
	return append(slices.Clip(list), more[:min(room, len(more))]...)
}

// isHelp recognizes etcdctl's help, in the layout of 3.6 or of 3.7.
func (a Answer) isHelp() bool {
	isIndented := strings.HasPrefix(a.Out, "NAME:\n") && strings.Contains(a.Out, "\nUSAGE:\n")
	return isIndented || strings.Contains(a.Out, "\n\nUsage:\n  etcdctl ")
}

// recordFailure takes note of a command that has failed, unless the shell itself has asked for it.
func (c *carrier) recordFailure(w *Wanted, a Answer) {
	if w.Argv != nil && !w.healthCheck && a.Ended && (a.Exit != 0 || a.isHelp()) {
		c.failures = AddFailures(c.failures, Failure{Argv: w.Argv, Err: a.Err, Exit: a.Exit})
	}
}
