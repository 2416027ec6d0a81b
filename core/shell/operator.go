package shell

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// The programs with which an operator looks at a member's machine, and how they read their arguments.

func isOperatorProgram(name string) bool {
	return slices.Contains(strings.Fields("curl du etcd journalctl killall pkill ps service ss systemctl"), name) ||
		isCertificateTool(name)
}

// operate runs one of them, or the logs command of a container runtime.
func (c *carrier) operate(m meant, env Vars, s streams) bool {
	if isCertificateTool(base(m.argv[0])) {
		return c.certificateTool(base(m.argv[0]), m.argv[1:], s)
	}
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
		return c.etcd(m, env, s)
	case "service": // service UNIT VERB
		args = slices.Clone(args)
		slices.Reverse(args)
		return c.systemctl(args, s)
	case "find":
		return c.findFiles(args, s)
	case "ss":
		return c.listSockets(args, s)
	case "ps":
		return c.listProcesses(args, s)
	case "pkill", "killall":
		return c.pgrep(base(m.argv[0]), args, s)
	case "crictl stop":
		return c.stopContainers(args, s)
	default:
		return c.containerLogs(m.argv[0], args, s)
	}
}

// ask puts a question to the world. It returns nil while there is no answer.
func (c *carrier) ask(q probe.Question) *probe.Answer {
	q.Member = cmp.Or(q.Member, c.member)
	h, ended := c.host(Wanted{Question: &q})
	if ended && h.Answer == nil {
		c.refuse(outsideARun())
		return &probe.Answer{Refused: true}
	}
	return h.Answer
}

func outsideARun() *unsupported.Error {
	return &unsupported.Error{What: "looking at a machine outside a run", Instead: "Start a run first."}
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
	given := strings.TrimSpace(a.flag + " " + a.value)
	c.refuse(&unsupported.Error{What: program + " " + given, Instead: "Leave it out."})
	return true
}
