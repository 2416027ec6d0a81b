package shell

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Starting and stopping a member's process, with systemctl or with etcd's command line.

// unitMember returns the member that a systemd unit stands for: etcd for the machine's own, and at the console etcd-n2
// for n2. It returns 0 for any other unit.
func (c *carrier) unitMember(unit string) (member int, h Host, ended bool) {
	h, ended = c.host(Wanted{})
	unit = strings.TrimSuffix(strings.ReplaceAll(unit, "@", "-"), ".service")
	if unit == "etcd" || unit == "etcd-member" {
		return h.Member, h, ended
	}
	for n := 1; n <= len(h.Running); n++ {
		named := unit == "etcd-"+h.name(n) || unit == "etcd-"+string(script.MemberName(n))
		if named && cmp.Or(c.member, n) == n {
			member = n
		}
	}
	return member, h, ended
}

func (c *carrier) systemctl(args []string, s streams) bool {
	var words []string
	quiet, blocks := false, true
	for _, a := range arguments(args, "") {
		switch {
		case a.flag == "":
			words = append(words, a.value)
		case a.is("-q --quiet"):
			quiet = true
		case a.is("--no-block"):
			blocks = false
		case !a.is("--no-pager -l --full --system"):
			return c.refuseFlag("systemctl", a)
		}
	}
	if c.status = 0; len(words) == 1 && words[0] == "daemon-reload" {
		return true
	}
	member, h, ended := c.unitMember(strings.Join(words[min(1, len(words)):], " "))
	if !ended {
		return false
	}
	if member == 0 || !slices.Contains([]string{"start", "stop", "restart", "is-active"}, words[0]) {
		c.refuse(&unsupported.Error{What: strings.TrimSpace("systemctl " + strings.Join(words, " ")),
			Instead: "Use start, stop, restart or is-active with the unit etcd."})
		return true
	}
	switch verb, running := words[0], h.Running[member-1]; {
	case verb == "is-active":
		state := "active\n"
		if !running {
			state, c.status = "inactive\n", 3
		}
		if !quiet {
			s.out.WriteString(state)
		}
	case running && verb != "start" && !c.stopUnit(member, blocks || verb == "restart", s):
		return false
	case verb == "restart" || verb == "start" && !running:
		return c.startUnit(member, blocks, s)
	}
	return true
}

// stopUnit shuts a member down, and waits until its process has exited.
func (c *carrier) stopUnit(member int, waits bool, s streams) (ended bool) {
	ended = c.call(&Wanted{Line: "stop " + string(script.MemberName(member))}, s)
	for pause := 25 * sim.Millisecond; ended && waits; pause = min(pause+pause/2, sim.Second) {
		h, answered := c.host(Wanted{})
		if !answered || member > len(h.Running) || !h.Running[member-1] {
			return answered
		}
		ended = c.call(&Wanted{Sleep: pause}, s)
	}
	return ended
}

// startUnit starts a member from the directory that it has, even if that belongs to a member that has been replaced.
func (c *carrier) startUnit(member int, waits bool, s streams) bool {
	a := c.ask(probe.Question{Topic: probe.Start, Member: member})
	if a == nil {
		return false
	}
	command := "restart " + string(script.MemberName(member))
	if a.DataDir != "" {
		command += " --data-dir " + script.Word(a.DataDir)
	}
	if ended := c.call(&Wanted{Line: command}, s); !ended || !waits {
		return ended
	}
	failure, ended := c.startFailure(member, s)
	if failure != "" {
		c.complain(&s, 1, "Job for etcd.service failed because the control process exited with error code.\n"+
			`See "journalctl -xeu etcd.service" for details.`)
	}
	return ended
}

// startFailure returns the error with which a member that is starting exits, once it has. It does not wait for a member
// that is going to start.
func (c *carrier) startFailure(member int, s streams) (failure string, ended bool) {
	if c.status != 0 {
		return "", true
	}
	a := c.ask(probe.Question{Topic: probe.Start, Member: member})
	if a == nil || a.Failure == "" {
		return "", a != nil
	}
	if !c.call(&Wanted{Sleep: a.Timeout}, s) {
		return "", false
	}
	return a.Failure, true
}

// etcd starts the member that its flags describe. It returns at once, unless etcd exits instead of starting.
func (c *carrier) etcd(args []string, env Vars, s streams) bool {
	flags, failure, exit := etcdArguments(args, env, c.version)
	switch {
	case failure != "":
		c.complain(&s, exit, failure)
		return true
	case flags.Get("version") != "":
		s.out.WriteString("etcd Version: " + c.version.Traits().Release + "\n")
		c.status = 0
		return true
	case flags.Get("help")+flags.Get("h") != "":
		c.refuse(&unsupported.Error{What: "etcd --help", Instead: "Run: help restart"})
		return true
	}
	a := c.ask(probe.Question{Topic: probe.Machine, Name: flags.Get("name"),
		Address: flags.Get("initial-advertise-peer-urls"), Path: flags.Get("data-dir")})
	if a == nil || a.Member == 0 {
		return a != nil
	}
	if c.member != 0 && a.Member != c.member {
		c.refuse(&unsupported.Error{What: "starting the member of " + string(script.MemberName(a.Member)) +
			" on another machine", Instead: "Give each machine its own --name and --initial-advertise-peer-urls."})
		return true
	}
	if a.DataDir != "" {
		flags = flags.With("data-dir", a.DataDir)
	}
	if !c.call(&Wanted{Line: c.restartLine(a.Member, flags)}, s) {
		return false
	}
	failure, ended := c.startFailure(a.Member, s)
	if failure != "" {
		c.complain(&s, 1, "discovery failed: "+failure)
	}
	return ended
}

// restartLine returns the command that starts a member with etcd's flags, and notes which of them it leaves out.
func (c *carrier) restartLine(member int, flags script.EtcdFlags) string {
	command, ignored := "restart "+string(script.MemberName(member)), []string(nil)
	for name, value := range flags.All() {
		if dir, moved := c.vars.Get(workingDirectory); moved && name == "data-dir" {
			value = script.AbsolutePath(dir, value)
		}
		switch setting := script.EtcdFlag(name); {
		case c.version.UndefinedFlag(name) != "": // etcd only warns about a variable that it does not know
			ignored = append(ignored, "--"+name)
		case name == "force-new-cluster" || setting != nil && setting.Kind == script.Switch:
			command += " --" + name + "=" + value
		case setting != nil || name == "initial-cluster-state" || name == "initial-cluster":
			command += " --" + name + " " + script.Word(value)
		default:
			ignored = append(ignored, "--"+name)
		}
	}
	if c.addNote(msg.New("This runs: %s", command)); len(ignored) > 0 {
		c.addNote(msg.New("Ignored, because the simulator does not need it: %s", strings.Join(ignored, ", ")))
	}
	return command
}
