package shell

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// The programs with which an operator looks at a member's machine and runs its process.

func isOperatorProgram(name string) bool {
	return slices.Contains([]string{"curl", "du", "journalctl", "systemctl", "etcd"}, name)
}

// operate runs one of them, or the logs command of a container runtime.
func (c *carrier) operate(m meant, env Vars, s streams) bool {
	switch args := m.argv[1:]; base(m.argv[0]) {
	case "curl":
		return c.curl(m, s)
	case "du":
		return c.du(args, s)
	case "journalctl":
		return c.journalctl(args, s)
	case "systemctl":
		return c.systemctl(args, s)
	case "etcd":
		return c.etcd(args, slices.Concat(c.vars, m.env, env), s)
	default:
		return c.containerLogs(m.argv[0], args, s)
	}
}

// ask puts a question to the world. It returns nil while there is no answer.
func (c *carrier) ask(q probe.Question) *probe.Answer {
	q.Member = cmp.Or(q.Member, c.member)
	h, ended := c.host(Wanted{Question: &q})
	if ended && h.Answer == nil {
		c.refuse(&unsupported.Error{What: "looking at a machine outside a run", Instead: "Start a run first."})
		return &probe.Answer{Refused: true}
	}
	return h.Answer
}

// argument is a flag with its value, or a word that is no flag.
type argument struct{ flag, value string }

// arguments splits a command line the way getopt does. valued lists the flags that take a value.
func arguments(args []string, valued string) (list []argument) {
	takes := func(flag string) bool { return slices.Contains(strings.Fields(valued), flag) }
	for len(args) > 0 {
		arg := args[0]
		args = args[1:]
		flag, value, glued := strings.Cut(arg, "=")
		switch {
		case len(arg) < 2 || arg[0] != '-':
			flag, value = "", arg
		case arg[1] != '-' && !takes(flag): // -sSf, -n20
			for flag, value = arg[:2], arg[2:]; !takes(flag) && value != "" && value[0] != '='; {
				list = append(list, argument{flag: flag})
				flag, value = "-"+value[:1], value[1:]
			}
			glued = value != ""
		}
		if takes(flag) && !glued && len(args) > 0 {
			value, args = args[0], args[1:]
		}
		list = append(list, argument{flag, value})
	}
	return list
}

func (a argument) is(flags string) bool { return slices.Contains(strings.Fields(flags), a.flag) }

// refuseFlag refuses a flag that a program has, but the simulator does not.
func (c *carrier) refuseFlag(program string, a argument) bool {
	c.refuse(&unsupported.Error{What: strings.TrimSpace(program + " " + a.flag + " " + a.value), Instead: "Leave it out."})
	return true
}

// unitMember returns the member that a systemd unit stands for: etcd-n2 for n2, and etcd for the machine's own.
func (c *carrier) unitMember(unit string) (member int, h Host, ended bool) {
	h, ended = c.host(Wanted{})
	unit = strings.TrimSuffix(strings.ReplaceAll(unit, "@", "-"), ".service")
	if n, exact := memberOf(unit, &h); exact && n <= len(h.Running) {
		return n, h, ended
	}
	return cmp.Or(c.member, h.Member), h, ended
}

func (c *carrier) systemctl(args []string, s streams) bool {
	words := slices.DeleteFunc(slices.Clone(args), func(arg string) bool { return strings.HasPrefix(arg, "-") })
	if c.status = 0; len(words) == 1 && words[0] == "daemon-reload" {
		return true
	}
	if len(words) != 2 || !strings.HasPrefix(words[1], "etcd") ||
		!slices.Contains([]string{"start", "stop", "restart", "is-active"}, words[0]) {
		c.refuse(&unsupported.Error{What: "systemctl " + strings.Join(words, " "),
			Instead: "Use start, stop, restart or is-active with the unit etcd."})
		return true
	}
	member, h, ended := c.unitMember(words[1])
	if !ended || member == 0 {
		return ended
	}
	name, running := string(script.MemberName(member)), h.Running[member-1]
	switch verb := words[0]; {
	case verb == "is-active" && running:
		s.out.WriteString("active\n")
	case verb == "is-active":
		s.out.WriteString("inactive\n")
		c.status = 3
	case running && verb != "start" && !c.call(&Wanted{Line: "crash " + name}, s):
		return false
	case verb == "restart" || verb == "start" && !running:
		return c.call(&Wanted{Line: "restart " + name}, s)
	}
	return true
}

// etcd starts the member that its flags describe, and returns at once.
func (c *carrier) etcd(args []string, env Vars, s streams) bool {
	for _, arg := range args {
		name, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		if undefined := c.version.UndefinedFlag(name); undefined != "" && arg[0] == '-' {
			c.complain(&s, 2, undefined)
			return true
		}
	}
	flags := etcdArguments(args, env)
	if flags.Get("version") != "" {
		s.out.WriteString("etcd Version: " + c.version.Traits().Release + "\n")
		c.status = 0
		return true
	}
	a := c.ask(probe.Question{Topic: probe.Machine, Name: flags.Get("name"),
		Address: flags.Get("initial-advertise-peer-urls"), Path: flags.Get("data-dir")})
	if a == nil || a.Member == 0 {
		return a != nil
	}
	if a.DataDir != "" {
		flags = flags.With("data-dir", a.DataDir)
	}
	command, ignored := "restart "+string(script.MemberName(a.Member)), []string(nil)
	for name, value := range flags.All() {
		if name == "data-dir" && !strings.HasPrefix(value, "/") {
			if dir, moved := c.vars.Get(workingDirectory); moved {
				value = script.AbsolutePath(dir, value)
			}
		}
		switch setting := script.EtcdFlag(name); {
		case c.version.UndefinedFlag(name) != "": // etcd only warns about a variable that it does not know
			ignored = append(ignored, "--"+name)
		case name == "force-new-cluster" || setting != nil && setting.Kind == script.Switch:
			command += " --" + name + "=" + value
		case setting != nil || name == "initial-cluster-state":
			command += " --" + name + " " + script.Word(value)
		default:
			ignored = append(ignored, "--"+name)
		}
	}
	if c.addNote(msg.New("This runs: %s", command)); len(ignored) > 0 {
		c.addNote(msg.New("Ignored, because the simulator does not need it: %s", strings.Join(ignored, ", ")))
	}
	return c.call(&Wanted{Line: command}, s)
}

// etcdArguments returns etcd's flags from its environment and its command line.
func etcdArguments(args []string, env Vars) (flags script.EtcdFlags) {
	set := func(name, value string) {
		if value != "" && !strings.Contains(name+value, "\n") {
			flags = flags.With(name, value)
		}
	}
	for _, v := range env {
		if name, ok := strings.CutPrefix(v.Name, "ETCD_"); ok && v.Exported {
			set(strings.ToLower(strings.ReplaceAll(name, "_", "-")), v.Value)
		}
	}
	for i := 0; i < len(args); i++ {
		name, value, glued := strings.Cut(strings.TrimLeft(args[i], "-"), "=")
		if !glued && i+1 < len(args) && !strings.HasPrefix(args[i+1], "--") {
			i++
			value = args[i]
		}
		set(name, cmp.Or(value, "true"))
	}
	return flags
}
