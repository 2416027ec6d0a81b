package shell

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/kubeadm"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// ps, pgrep, pidof, pkill and killall. They know etcd and the control plane's static pods.

// processNameBytes is how much of a program's name Linux keeps.
const processNameBytes = 15

func commandLine(p probe.Process) string {
	return strings.Join(append([]string{p.Program}, p.Args...), " ")
}

// running returns the machine's processes.
func (c *carrier) running() (list []probe.Process, ended bool) {
	a := c.ask(probe.Question{Topic: probe.Processes})
	if a == nil {
		return nil, false
	}
	return slices.DeleteFunc(slices.Clone(a.Processes), func(p probe.Process) bool { return !p.Running }), true
}

// listProcesses is ps. It prints a dash for what the simulator does not know.
func (c *carrier) listProcesses(args []string, s streams) (ended bool) {
	head, row := "USER       PID %CPU %MEM VSZ RSS TTY STAT START TIME COMMAND\n",
		"root     %5d    -    -   -   - ?   -    %s    - %s\n"
	switch style := strings.NewReplacer("-", "", "w", "").Replace(strings.Join(args, "")); {
	case !c.hasMachines():
		c.refuse(&unsupported.Error{What: "ps in a run without the hosts setting", Instead: "Use: pgrep -x etcd"})
		return true
	case style == "ef" || style == "eaf":
		head, row = "UID        PID PPID C STIME TTY TIME CMD\n", "root     %5d    - - %s ?      - %s\n"
	case style != "aux" && style != "axu":
		c.refuse(&unsupported.Error{What: "this form of ps", Instead: "Use ps aux or ps -ef."})
		return true
	}

	list, ended := c.running()
	if !ended {
		return false
	}
	c.addNote(msg.New("ps lists only etcd and the control plane's pods"))
	s.out.WriteString(head)
	for _, p := range list {
		fmt.Fprintf(s.out, row, p.PID, strings.TrimSpace(Date("%H:%M", p.Since)), commandLine(p))
	}
	c.status = 0
	return true
}

// processQuery is a command line of pgrep, pidof, pkill or killall.
type processQuery struct {
	program, pattern string
	signal           string // "" if it only lists
	flags            string // the letters of pgrep's flags
}

func (q *processQuery) has(letters string) bool { return strings.ContainsAny(q.flags, letters) }

func parseProcessQuery(program string, args []string) (q processQuery, bad *argument) {
	q.program = program
	if strings.Contains(program, "kill") {
		name, rest := killArguments(args)
		q.signal = "TERM"
		if signal, found := probe.FindSignal(name); found {
			q.signal = signal.Name
			args = rest
		}
	}
	if i := slices.Index(args, "--"); i >= 0 {
		q.pattern = strings.Join(args[i+1:], " ")
		args = args[:i]
	}

	for _, a := range arguments(args, "") {
		switch {
		case a.flag == "":
			q.pattern = strings.TrimSpace(q.pattern + " " + a.value)
		case a.is("--list-full"):
			q.flags += "a"
		case a.is("--exact"):
			q.flags += "x"
		case a.is("-a -x -l --list-name -c --count -f --full -n -o -s"):
			q.flags += strings.TrimLeft(a.flag, "-")[:1]
		default:
			return q, &a
		}
	}
	return q, nil
}

// filter returns the processes that match, oldest first.
func (q *processQuery) filter(list []probe.Process) []probe.Process {
	pattern := q.pattern
	if q.has("x") {
		pattern = "^(" + pattern + ")$"
	}
	expression, err := regexp.Compile(pattern)
	list = slices.DeleteFunc(list, func(p probe.Process) bool {
		switch {
		case err != nil || q.pattern == "":
			return true
		case q.program == "pidof" || q.program == "killall":
			return p.Program != q.pattern
		case q.has("f"):
			return !expression.MatchString(commandLine(p))
		}
		return !expression.MatchString(p.Program[:min(len(p.Program), processNameBytes)])
	})

	order.Stable(list, func(a, b probe.Process) int { return cmp.Compare(a.Since, b.Since) })
	switch {
	case len(list) > 0 && q.has("o"):
		return list[:1]
	case len(list) > 0 && q.has("ns"):
		return list[len(list)-1:]
	}
	return list
}

// knowsProgram reports whether finding no process for a pattern means that there is none.
func (c *carrier) knowsProgram(pattern string) bool {
	words := strings.FieldsFunc(pattern, func(r rune) bool { return strings.ContainsRune("^$.* ", r) })
	for component := range kubeadm.Components {
		matches, _ := regexp.MatchString(pattern, component.String()+" --") // A bad pattern matches nothing.
		if c.hasMachines() && (matches || slices.Contains(words, component.String())) {
			return true
		}
	}
	return slices.Equal(words, []string{"etcd"})
}

func (c *carrier) pgrep(program string, args []string, s streams) (ended bool) {
	q, bad := parseProcessQuery(program, args)
	if bad != nil {
		return c.refuseFlag(program, *bad)
	}
	list, ended := c.running()
	if !ended {
		return false
	}
	list = q.filter(list)
	if len(list) == 0 && !c.knowsProgram(q.pattern) {
		c.refuse(&unsupported.Error{What: strings.TrimSpace(program + " " + q.pattern), Instead: "Use: pgrep -x etcd"})
		return true
	}

	if q.signal == "" || q.has("c") {
		s.out.WriteString(q.format(list))
	}
	for _, p := range list {
		if q.signal != "" && !c.signalProcess(p.PID, q.signal, s) {
			return false
		}
	}
	c.status = 1 - signum(len(list))
	if len(list) == 0 && program == "killall" {
		c.complain(&s, 1, q.pattern+": no process found")
	}
	return true
}

func (q *processQuery) format(list []probe.Process) string {
	var lines []string
	for _, p := range list {
		line := strconv.Itoa(p.PID)
		if q.has("a") {
			line += " " + commandLine(p)
		} else if q.has("l") {
			line += " " + p.Program
		}
		lines = append(lines, line)
	}

	switch {
	case q.has("c"):
		return strconv.Itoa(len(list)) + "\n"
	case lines == nil:
		return ""
	case q.program == "pidof":
		slices.Reverse(lines)
		return strings.Join(lines, " ") + "\n"
	}
	return strings.Join(lines, "\n") + "\n"
}
