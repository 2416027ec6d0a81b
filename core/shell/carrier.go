package shell

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/version"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// outputMost bounds what one item can make of text: a substitution in a substitution can double it.
const outputMost = 16 << 20

// carrier carries out one item, from its beginning, with the answers that have come.
type carrier struct {
	vars    Vars
	mode    Mode
	status  int // the exit code of what was carried out last
	quits   bool
	fails   bool // it quits because a command failed: set -e
	spared  bool // the last failure was an answer, as that of a is in a && b: it ends nothing
	tests   int  // conditions that it is within
	loops   int  // that it is within
	rounds  int  // of loops, so far
	leaving leaving
	found   map[string]meant
	answers []Answer
	used    int // of them
	want    *Wanted
	err     *strings.Builder
	notes   []msg.Text
	made    int // bytes of output
	nested  int // texts that sh -c carries out within each other
	taken   int // substitutions whose output was taken: the last gives an assignment its exit code

	options   Options
	version   version.Etcd
	terminal  *strings.Builder // standard error before any redirection
	abandoned int              // the exit code of a refusal or a failed expansion that is ending the current pipeline
	member    int              // on whose machine or in whose container commands run; 0 if none
	pod       *kubeadm.Pod     // in whose container they run, under hosts=
	subshells int              // that it is within, counting the commands of a pipeline
	limit     meant            // of a timeout around sh -c

	context probe.Context
	screen  *strings.Builder // standard output before any redirection
	typed   string           // the whole text that the item is part of
	edit    *Edit

	failures []Failure

	outputs      []outputFile // that are open
	openings     map[outputID]int
	outputStates map[outputID]outputState

	children []probe.Job // that the current subshell has started
	starting *Session    // the job that want asks to start

	sourced     int // how many of the nested texts run in the current shell
	aliasDepth  int
	expansions  int // of aliases and scripts, so far
	deviceBytes int // read so far
}

// input is what a command can read.
type input struct {
	text  string
	given bool // there is something to read from, other than a terminal
	open  bool // more will come

	rest *string // of a loop and a group: what nobody has read yet of the text
}

// take returns the text, and leaves nothing for the next command of a loop or a group.
func (in input) take() string {
	if in.rest != nil {
		*in.rest = ""
	}
	return in.text
}

// item carries out an and-or list. It reports whether it has ended; its exit code is then the status.
func (c *carrier) item(it *item, in input, out *strings.Builder) bool {
	for i := range it.pipes {
		if i > 0 && it.or[i-1] == (c.status == 0) {
			continue
		}
		tested := signum(len(it.pipes) - 1 - i)
		if it.pipes[i].not {
			tested = 1
		}
		c.tests += tested
		c.abandoned = 0
		ended := c.pipeline(&it.pipes[i], in, out)
		c.tests -= tested
		if !ended {
			return false
		}
		if c.spared = (c.spared || tested > 0) && c.abandoned == 0; c.quits || c.leaving != stays {
			break
		}
	}
	if c.mode == Stops && c.status != 0 && !c.spared && c.tests == 0 && !c.quits && c.leaving == stays {
		c.quits, c.fails = true, true
	}
	return true
}

// items carries out what a group, a substitution or sh -c holds: like a shell it goes on behind what fails.
func (c *carrier) items(list []item, in input, out *strings.Builder) bool {
	for i := range list {
		if !c.innerItem(&list[i], in, out) {
			return false
		}
		if c.leaves() {
			break
		}
	}
	return true
}

// apart returns what brings back all that a shell of its own must not change here.
func (c *carrier) apart() (back func()) {
	vars, mode, options, tests := c.vars, c.mode, c.options, c.tests
	children := c.children
	c.children = nil
	c.subshells++
	return func() {
		c.subshells--
		c.children = children
		c.vars, c.mode, c.options, c.tests = vars, mode, options, tests
		c.quits, c.fails, c.spared, c.leaving = false, false, false, stays
	}
}

func (c *carrier) apartIf(subshell bool) (back func()) {
	if subshell {
		return c.apart()
	}
	return func() {}
}

// pipeline carries out commands, each with the output of the one before it. One that still waits lets what it has
// printed so far through.
func (c *carrier) pipeline(p *pipeline, in input, out *strings.Builder) bool {
	ended, failed := true, 0
	for i := range p.commands {
		last := i == len(p.commands)-1
		var o strings.Builder
		sink := &o
		if last {
			sink = out
		}
		back := c.apartIf(len(p.commands) > 1)
		done := c.command(&p.commands[i], in, sink, i > 0)
		ended = ended && done
		back()
		if c.abandoned != 0 {
			c.status = c.abandoned
			if !last { // filters keep what they have printed, and never see the end of their input
				c.drain(p.commands[i+1:], o.String(), out)
			}
			return ended
		}
		if c.status != 0 {
			failed = c.status
		}
		in = input{text: o.String(), given: true, open: !ended}
	}
	if c.options.Pipefail {
		c.status = failed
	}
	if ended && p.not {
		c.status = 1 - signum(c.status)
	}
	return ended
}

// drain passes the output of an abandoned command down the rest of its pipeline, without starting any other command.
func (c *carrier) drain(rest []command, text string, out *strings.Builder) {
	if text != "" {
		d := *c
		d.outputs = nil
		d.abandoned, d.answers, d.used, d.terminal = 0, nil, 0, &strings.Builder{}
		d.pipeline(&pipeline{commands: rest}, input{text: text, given: true, open: true}, out)
	}
}

// command carries out a simple command or a group.
func (c *carrier) command(cmd *command, in input, out *strings.Builder, piped bool) bool {
	if c.isEditing() {
		c.noteSkippedByEditor()
		return true
	}
	if c.isAliased(cmd) {
		return c.runAlias(cmd, in, out)
	}
	s := streams{in: in, out: out, err: c.err}
	targets, ended := c.targets(cmd)
	if !ended || c.abandoned != 0 {
		return ended
	}
	if cmd.group != nil || cmd.flow != nil {
		return c.redirected(cmd, targets, s, func(s streams) bool { return c.compound(cmd, s) })
	}
	c.spared = false
	if cmd.raw != "" {
		return c.call(&Wanted{Line: cmd.raw}, s)
	}
	before := c.taken
	argv, ended := c.fields(cmd.words)
	if !ended || c.abandoned != 0 {
		return ended
	}
	var env Vars
	for _, a := range cmd.assigns {
		value, ended := c.value(a.value)
		switch {
		case !ended || c.abandoned != 0:
			return ended
		case len(argv) > 0:
			env = env.With(Var{a.name, value, true})
		default:
			c.vars = c.vars.With(Var{a.name, value, c.options.exportsAll})
		}
	}
	if len(argv) == 0 && c.taken == before { // no substitution gives an exit code
		c.status = 0
	}
	return c.redirected(cmd, targets, s, func(s streams) bool { return len(argv) == 0 || c.run(argv, env, s, piped) })
}

// compound carries out a group, a loop or an if.
func (c *carrier) compound(cmd *command, s streams) (ended bool) {
	if s.in.open {
		return false
	}
	if s.in.rest == nil && s.in.given {
		s.in.rest = &s.in.text
	}
	outer, back := c.err, c.apartIf(cmd.subshell)
	c.err = s.err
	if cmd.flow != nil {
		ended = c.flow(cmd.flow, s.in, s.out)
	} else {
		ended = c.items(cmd.group, s.in, s.out)
	}
	c.err = outer
	back()
	return ended
}

// streams are what a command reads from and prints to.
type streams struct {
	in       input
	out, err *strings.Builder
}

// complain prints a mistake and sets the exit code. It returns false, for those who are asked whether all is well.
func (c *carrier) complain(s *streams, exit int, text string) bool {
	s.err.WriteString(text + "\n")
	c.status = exit
	return false
}
