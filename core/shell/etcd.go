package shell

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/launch"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The etcd program.

// settling is how long etcd stays in the foreground after it has started. By then, a member that was removed, or has
// lost its log, has usually heard so from its peers and exited.
const settling = 250 * sim.Millisecond

// hasMachines reports whether the run has the hosts setting.
func (c *carrier) hasMachines() bool { return c.context.Home != "" }

func (c *carrier) etcd(m meant, env Vars, s streams) (ended bool) {
	ended = true
	readFile := func(name string) (text string, found bool) {
		text, found, ended = c.readFile(name)
		return text, found
	}
	options, exit := launch.Read(m.argv[1:], slices.Concat(c.vars, m.env, env).Environment(), readFile, c.version)
	switch {
	case !ended || c.abandoned != 0:
		return ended
	case exit != nil:
		return c.exitEtcd(exit, s)
	case m.within > 0 && c.hasMachines():
		c.refuse(timeoutAround("etcd"))
		return true
	case !c.hasMachines():
		return c.restartMember(options, s)
	}
	return c.launchEtcd(options, s)
}

func (c *carrier) exitEtcd(exit *launch.Exit, s streams) (ended bool) {
	switch {
	case exit.Refusal != nil:
		c.refuse(exit.Refusal)
	case exit.Code == 0:
		s.out.WriteString(exit.Stdout)
		c.status = 0
	default:
		if !exit.Advice.IsZero() {
			c.addNote(exit.Advice)
		}
		c.complain(&s, exit.Code, strings.Join(exit.Lines(), "\n"))
	}
	return true
}

// launchEtcd starts a process. In the background, the job lasts as long as the process. In the foreground, the prompt
// comes back, because a tutorial's next step is always to open another terminal.
func (c *carrier) launchEtcd(options *launch.Options, s streams) (ended bool) {
	a := c.ask(probe.Question{Topic: probe.Launch, Options: options, Path: c.absolute(options.DataDir()),
		From: c.absolute("."), PID: c.context.Job})
	if a == nil {
		return false
	}
	if a.Exit != nil {
		return c.exitEtcd(a.Exit, s)
	}
	for _, note := range slices.Concat(a.Notes, options.Notes(true)) {
		c.addNote(note)
	}

	// The log would flood the console, which has the Logs view beside it. It is printed only into a file or a pipe.
	follow := probe.Question{Topic: probe.Follow, Member: a.Member, PID: a.Processes[0].PID, Line: a.Line,
		WithLog: s.err != c.terminal && s.err != c.screen}
	if c.context.Job != 0 {
		return c.call(&Wanted{Question: &follow, Follows: true}, s)
	}

	if !c.call(&Wanted{Sleep: settling}, s) {
		return false
	}
	state := c.ask(follow)
	if state == nil {
		return false
	}
	s.err.WriteString(state.Output)
	c.status = state.Processes[0].Exit
	if state.Processes[0].Running {
		c.addNote(msg.New("etcd keeps running, as if in a terminal of its own, and its log is in the Logs view. "+
			"To stop it, run: %s", "kill "+strconv.Itoa(follow.PID)))
	}
	return true
}
