package lesson

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/executor"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/steps"
)

// Performance is a step that is being run.
type Performance struct {
	Given []Given

	taking *Taking
	run    executor.Run
	runner *steps.Runner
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
	return &Performance{taking: t, run: r, runner: steps.New(r, s.lines())}
}

// lines compiles a step. No command plays out by itself, because a lesson says with run lines when time passes.
func (s *Scene) lines() []steps.Line {
	lines := steps.Of(s.Script)
	written := s.Commands
	for i, statement := range s.Script {
		if _, isCommand := statement.(script.Do); isCommand && len(written) > 0 {
			lines[i].Text = written[0]
			written = written[1:]
		}
	}
	return lines
}

// Continue goes on for some turns, while the lesson watches. It reports whether the step has ended.
func (p *Performance) Continue(turns int) (ended bool) {
	for ; turns > 0; turns-- {
		ended = p.runner.Continue(1)
		p.taking.Watch(p.run)
		if !ended {
			continue
		}
		if p.runner.Left() == 0 {
			return true
		}
		if g := p.runner.Next(); g != nil {
			p.Given = append(p.Given, Given(*g))
		}
	}
	return false
}

// Checks returns what has come of the step's expectations.
func (p *Performance) Checks() []executor.Check { return p.runner.Checks() }

// Output returns the lines that a command has printed so far, without the JSON warnings of etcd's client library.
func (p *Performance) Output(g Given) (lines []string) {
	for printed := range steps.Given(g).Output(p.run.World()) {
		stdout, stderr, _ := printed.Text()
		for line := range strings.Lines(stdout + stderr) {
			line = strings.TrimRight(line, "\n ")
			if line != "" && !strings.HasPrefix(line, `{"level":`) {
				lines = append(lines, line)
			}
		}
	}
	return lines
}

// Outcome reports whether a command has ended, and whether it has failed. An error counts even after "|| true".
func (p *Performance) Outcome(g Given) (ended, failed bool) {
	for printed := range steps.Given(g).Output(p.run.World()) {
		_, stderr, exit := printed.Text()
		line, _ := printed.Command.(script.Shell)
		ended = ended || printed.Done
		failed = failed || exit != 0 || stderr != "" && strings.HasSuffix(line.Text, " || true")
	}
	return ended, failed
}
