package lesson

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Performance is a step that is being run.
type Performance struct {
	Given []Given

	taking   *Taking
	step     *Scene
	run      executor.Run
	executor *executor.Executor
	rest     []script.Statement
}

// Given is a command that a step has given.
type Given struct {
	At      sim.Time
	Text    string
	ID      uint64 // in the console; 0: it prints nothing
	Printed int    // the position in the console's output at that time
	Refused string // why it could not be carried out; "" if it was
}

// Perform begins a step, counted from 0.
func (t *Taking) Perform(r executor.Run, step int) *Performance {
	return t.perform(r, &t.file.Steps[step])
}

func (t *Taking) perform(r executor.Run, s *Scene) *Performance {
	return &Performance{taking: t, step: s, run: r, executor: executor.New(r), rest: s.Script}
}

// Continue goes on for some turns, while the lesson watches. It reports whether the step has ended.
func (p *Performance) Continue(turns int) (ended bool) {
	for ; turns > 0; turns-- {
		ended = p.executor.Continue(1)
		p.taking.Watch(p.run)
		if !ended {
			continue
		}
		if len(p.rest) == 0 {
			return true
		}
		c := p.run.World().Console()
		g := Given{At: p.run.World().Now(), ID: c.Commands() + 1, Printed: c.Printed().Len()}
		given := len(p.run.World().Commanded())
		p.executor.Begin(p.rest[0])
		if _, is := p.rest[0].(script.Do); is {
			g.Text = p.step.Commands[len(p.Given)]
			if p.run.World().Console().Commands() < g.ID {
				g.ID = 0
			}
			if checks := p.Checks(); len(p.run.World().Commanded()) == given && len(checks) > 0 {
				g.Refused = checks[len(checks)-1].Seen
			}
			p.Given = append(p.Given, g)
		}
		p.rest = p.rest[1:]
	}
	return false
}

// Checks returns what has come of the step's expectations.
func (p *Performance) Checks() []executor.Check { return p.executor.Checks() }

// Output returns the lines that a command has printed so far, without the JSON warnings of etcd's client library.
func (p *Performance) Output(g Given) (lines []string) {
	all := p.run.World().Console().Printed()
	for i := max(g.Printed, all.First()); g.ID != 0 && i < all.Len(); i++ {
		if printed := all.Ref(i); printed.ID == g.ID {
			stdout, stderr, _ := printed.Text()
			for line := range strings.Lines(stdout + stderr) {
				line = strings.TrimRight(line, "\n ")
				if line != "" && !strings.HasPrefix(line, `{"level":`) {
					lines = append(lines, line)
				}
			}
		}
	}
	return lines
}

// Outcome reports whether a command has ended, and whether it has failed. An error counts even after "|| true".
func (p *Performance) Outcome(g Given) (ended, failed bool) {
	all := p.run.World().Console().Printed()
	for i := max(g.Printed, all.First()); g.ID != 0 && i < all.Len(); i++ {
		if printed := all.Ref(i); printed.ID == g.ID {
			_, stderr, exit := printed.Text()
			line, _ := printed.Command.(script.Shell)
			ended = ended || printed.Done
			failed = failed || exit != 0 || stderr != "" && strings.HasSuffix(line.Text, " || true")
		}
	}
	return ended, failed
}
