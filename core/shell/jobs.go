package shell

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Background jobs: &, $!, jobs, kill and wait. The console runs the jobs and keeps their table.

// A job gets a head start on the next command. On the next line it is long enough for a watch to be established, as it
// would be by the time a person had typed that line.
const (
	headStart     = sim.Microsecond
	lineHeadStart = 50 * sim.Millisecond
)

// child returns the session of a background job.
func (c *carrier) child(it item) *Session {
	it.background = false
	return &Session{Vars: c.vars, Options: c.options, Version: c.version, Context: c.context, member: c.member,
		prog: &Program{items: []item{it}}}
}

// startJob runs an item in the background.
func (c *carrier) startJob(it *item, lead sim.Time) (ended bool) {
	undecided := c.want == nil
	a := c.ask(probe.Question{Topic: probe.StartJob, Unlisted: c.inSubshell()})
	if a == nil {
		if undecided && c.want != nil {
			c.starting = c.child(*it)
		}
		return false
	}
	if a.Refusal != nil {
		c.refuse(a.Refusal)
		return true
	}
	c.children = slices.Concat(c.children, a.Jobs)
	if lead == 0 {
		c.status = 0
		return true
	}
	return c.call(&Wanted{Sleep: lead}, streams{out: c.err, err: c.err})
}

// innerItem runs an item of a loop, a group or a script. A job can inherit only the terminal.
func (c *carrier) innerItem(it *item, in input, out *strings.Builder) (ended bool) {
	switch {
	case !it.background:
	case c.context.HasJobs && (out == c.screen && c.err == c.terminal || it.redirectsFiles()):
		return c.startJob(it, headStart)
	default:
		c.addNote(msg.New("%s ran in the foreground, because the command around it takes its output", it.text))
	}
	return c.item(it, in, out)
}

func (c *carrier) inSubshell() bool { return c.subshells > 0 || c.context.Job != 0 }

// lastJob returns $!.
func (c *carrier) lastJob() (pid string, ended bool) {
	if n := len(c.children); n > 0 {
		return strconv.Itoa(c.children[n-1].PID), true
	}
	a := c.ask(probe.Question{Topic: probe.Jobs})
	if a == nil {
		return "", false
	}
	for _, j := range a.Jobs {
		if j.Number != 0 {
			pid = strconv.Itoa(j.PID)
		}
	}
	return pid, true
}

// listedJobs returns the jobs that the jobs command shows, oldest first.
func listedJobs(all []probe.Job) []probe.Job {
	return slices.DeleteFunc(slices.Clone(all), func(j probe.Job) bool { return j.Number == 0 || j.Reported })
}

// findJob returns the job that a PID or a spec such as %1 names.
func findJob(all []probe.Job, spec string) (job probe.Job, found bool) {
	name, isSpec := strings.CutPrefix(spec, "%")
	if isSpec {
		all = listedJobs(all)
	}
	for i, j := range slices.Backward(all) {
		switch {
		case !isSpec:
			found = name == strconv.Itoa(j.PID)
		case name == "%", name == "+":
			found = true
		case name == "-":
			found = i == max(len(all)-2, 0)
		default:
			found = name == strconv.Itoa(j.Number) || strings.HasPrefix(j.Text, name)
		}
		if found {
			return j, true
		}
	}
	return job, false
}

func (c *carrier) jobs(args []string, s streams) (ended bool) {
	f := parseFlags(args, "lpr", "", "")
	if f.bad != "" || len(f.rest) > 0 {
		c.refuse(&unsupported.Error{What: "this form of jobs", Instead: "Use: jobs [-l -p -r]"})
		return true
	}
	a := c.ask(probe.Question{Topic: probe.ReportJobs})
	if a == nil {
		return false
	}

	list := listedJobs(a.Jobs)
	for i, j := range list {
		mark := "+- "[min(len(list)-1-i, 2)]
		switch {
		case j.Done && (f.has('r') || f.has('p')):
		case f.has('p'):
			fmt.Fprintf(s.out, "%d\n", j.PID)
		case f.has('l'):
			fmt.Fprintf(s.out, "[%d]%c %d %s\n", j.Number, mark, j.PID, describeJob(j))
		default:
			fmt.Fprintf(s.out, "[%d]%c  %s\n", j.Number, mark, describeJob(j))
		}
	}
	c.status = 0
	return true
}

func describeJob(j probe.Job) string {
	state := "Done"
	switch signal, found := probe.FindSignal(strconv.Itoa(j.Exit - probe.ExitSignaled)); {
	case !j.Done:
		state = "Running"
		j.Text += " &"
	case found && signal.Death != "":
		state = signal.Death
	case j.Exit != 0:
		state = "Exit " + strconv.Itoa(j.Exit)
	}
	return fmt.Sprintf("%-24s%s", state, j.Text)
}

// killArguments splits the arguments of kill into the signal and its targets.
func killArguments(args []string) (signal string, targets []string) {
	switch {
	case len(args) > 1 && (args[0] == "-s" || args[0] == "-n"):
		return args[1], args[2:]
	case len(args) > 0 && strings.HasPrefix(args[0], "-"):
		return args[0][1:], args[1:]
	}
	return "TERM", args
}

func (c *carrier) kill(args []string, s streams) (ended bool) {
	name, targets := killArguments(args)
	signal, found := probe.FindSignal(name)
	if !found {
		c.refuse(&unsupported.Error{What: "kill -" + name, Instead: "Use -TERM, -INT or -KILL."})
		return true
	}
	if len(targets) == 0 {
		c.complain(&s, exitUsage,
			"kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]")
		return true
	}

	exit := 1
	for _, target := range targets {
		if ended := c.killOne(target, signal.Name, s); !ended || c.abandoned != 0 {
			return ended
		}
		exit = min(exit, c.status) // bash succeeds if any signal was sent
	}
	c.status = exit
	return true
}

func (c *carrier) killOne(target, signal string, s streams) (ended bool) {
	a := c.ask(probe.Question{Topic: probe.Jobs})
	if a == nil {
		return false
	}
	c.status = 0
	pid, err := strconv.Atoi(target)
	switch job, found := findJob(a.Jobs, target); {
	case found && job.Done:
		c.complain(&s, 1, "sh: kill: ("+strconv.Itoa(job.PID)+") - No such process")
	case found && signal == "0":
	case found:
		if isEtcd, ended := c.signalServer(job.PID, signal, s); isEtcd || !ended {
			return ended
		}
		sent := c.request(probe.Question{Topic: probe.SignalJob, PID: job.PID, Name: signal})
		return sent && (c.abandoned != 0 || c.call(&Wanted{Sleep: headStart}, s))
	case strings.HasPrefix(target, "%"):
		c.complain(&s, 1, "sh: kill: "+target+": no such job")
	case err != nil || pid <= 1:
		c.refuse(killingByName(target))
	default:
		return c.signalProcess(pid, signal, s)
	}
	return true
}

func killingByName(target string) *unsupported.Error {
	return &unsupported.Error{What: "kill " + target,
		Instead: "Name a PID or a job, as in: kill %1. To stop a member, run: crash n1"}
}

func (c *carrier) wait(targets []string, s streams) (ended bool) {
	if len(targets) == 0 {
		return c.waitForAll(s)
	}
	a := c.ask(probe.Question{Topic: probe.Jobs})
	if a == nil {
		return false
	}
	for _, target := range targets {
		switch job, found := findJob(a.Jobs, target); {
		case strings.HasPrefix(target, "-"):
			return c.refuseFlag("wait", argument{flag: target})
		case !found && strings.HasPrefix(target, "%"):
			c.complain(&s, exitUnknown, "sh: wait: "+target+": no such job")
		case !found || !c.isParentOf(job):
			c.complain(&s, exitUnknown, "sh: wait: pid "+target+" is not a child of this shell")
		case !c.waitFor(job, s):
			return false
		}
	}
	return true
}

func (c *carrier) isParentOf(job probe.Job) bool {
	if !c.inSubshell() {
		return job.Number != 0
	}
	return slices.ContainsFunc(c.children, func(j probe.Job) bool { return j.PID == job.PID })
}

func (c *carrier) waitFor(job probe.Job, s streams) (ended bool) {
	return c.call(&Wanted{Wait: true, Question: &probe.Question{PID: job.PID}}, s)
}

func (c *carrier) waitForAll(s streams) (ended bool) {
	if !c.inSubshell() {
		return c.call(&Wanted{Wait: true}, s)
	}
	for _, job := range c.children {
		if !c.waitFor(job, s) {
			return false
		}
	}
	c.status = 0
	return true
}
