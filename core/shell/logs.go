package shell

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// journalctl, and the logs command of kubectl, docker and crictl.

const (
	allLines     = -1 // as a tail
	selectorTail = 10 // the default tail when pods are chosen with a selector
)

// logFilter selects the end of a log.
type logFilter struct {
	tail   int      // negative: all lines
	within sim.Time // before now; 0: any time
}

func (f logFilter) apply(lines []etcdlog.Line, now sim.Time) []etcdlog.Line {
	for f.within > 0 && len(lines) > 0 && lines[0].At < now-f.within {
		lines = lines[1:]
	}
	if f.tail >= 0 {
		lines = lines[max(len(lines)-f.tail, 0):]
	}
	return lines
}

// setTail and setSince report whether they understand the value.
func (f *logFilter) setTail(value string) bool {
	n, err := strconv.Atoi(value)
	f.tail = n
	if value == "all" {
		f.tail = allLines
	}
	return err == nil || value == "all"
}

// setSince reads 5m, -5min or "5 minutes ago".
func (f *logFilter) setSince(value string) (ok bool) {
	value = strings.ReplaceAll(strings.TrimSuffix(strings.TrimPrefix(value, "-"), " ago"), " ", "")
	unit := strings.TrimLeft(value, "0123456789.")
	if value == "today" || value == "yesterday" || strings.HasPrefix(unit, "d") {
		return true
	}
	f.within, ok = interval(value[:min(len(value)-len(unit)+1, len(value))])
	return ok
}

func (c *carrier) noteFollow() {
	c.addNote(msg.New("The log is printed once instead of being followed. To watch it grow, open the Logs view"))
}

func (c *carrier) journalctl(args []string, s streams) bool {
	filter, unit, format, pattern, reverse := logFilter{tail: allLines}, "", "short", "", false
	for _, a := range arguments(args, "-u --unit -t --identifier -n --lines -S --since -o --output -g --grep") {
		switch {
		case a.is("-u --unit -t --identifier"):
			unit = strings.TrimSpace(unit + " " + a.value)
		case a.is("-n --lines") && filter.setTail(a.value), a.is("-S --since") && filter.setSince(a.value):
		case a.is("-o --output") && slices.Contains([]string{"cat", "short", "short-iso"}, a.value):
			format = a.value
		case a.is("-g --grep") && !strings.ContainsAny(a.value, `|[(*\^$`):
			pattern = strings.ToLower(a.value)
		case a.is("-r --reverse"):
			reverse = true
		case a.is("-f --follow"):
			c.noteFollow()
		case !a.is("--no-pager -x -e -b --boot -l --full -a -q --utc"):
			return c.refuseFlag("journalctl", a)
		}
	}
	member, h, ended := c.unitMember(cmp.Or(unit, "etcd"))
	if !ended {
		return false
	}
	if name := strings.TrimSuffix(cmp.Or(unit, "etcd"), ".service"); c.hasMachines() {
		member = 0
		if name == "etcd" || name == "kubelet" {
			service := c.askUnit("status", name)
			if service == nil {
				return c.abandoned != 0
			}
			if service.Member == 0 {
				c.printKubeletLog(service, pattern, filter, reverse, s)
				return true
			}
			member = service.Member
		}
	}
	if member == 0 {
		c.refuse(&unsupported.Error{What: "the unit " + unit, Instead: "Use: journalctl -u etcd"})
		return true
	}
	a := c.ask(probe.Question{Topic: probe.Logs, Member: member})
	if a == nil {
		return false
	}
	lines := filter.apply(slices.DeleteFunc(slices.Clone(a.Lines), func(l etcdlog.Line) bool {
		return pattern != "" && !strings.Contains(strings.ToLower(l.String()), pattern)
	}), a.Now)
	c.status = 0
	if len(lines) == 0 && format != "cat" {
		s.out.WriteString("-- No entries --\n")
	} else if reverse {
		slices.Reverse(lines)
	}
	for _, l := range lines {
		stamp := Date("%b %d %T", l.At)
		if format == "short-iso" {
			stamp = Date("%FT%T+00:00", l.At)
		}
		if format != "cat" {
			fmt.Fprintf(s.out, "%s %s etcd[%s]: ", strings.TrimSpace(stamp), h.name(member), processID(l))
		}
		s.out.WriteString(c.bounded(l.String()) + "\n")
	}
	return true
}

// logsQuery is what the flags of a runtime's logs command ask for.
type logsQuery struct {
	logFilter
	container
	selector                 string
	previous, stamps, prefix bool
}

func (c *carrier) containerLogs(runtime string, args []string, s streams) bool {
	q := logsQuery{logFilter: logFilter{tail: allLines}, container: container{runtime: runtime}}
	tailGiven := false
	for _, a := range arguments(args, "-n --namespace -c --container --tail --since -l --selector --kubeconfig") {
		switch {
		case a.flag == "" && q.name == "":
			q.name = a.value
		case a.flag == "" || a.is("-c --container"):
			q.inner = a.value
		case a.is("-n --namespace") && runtime == "kubectl":
			q.namespace = a.value
		case a.is("--tail -n") && q.setTail(a.value):
			tailGiven = true
		case a.is("--since") && q.setSince(a.value):
		case a.is("-l --selector"):
			q.selector = a.value
		case a.is("-p --previous"):
			q.previous = a.value != "false"
		case a.is("-t --timestamps"):
			q.stamps = a.value != "false"
		case a.is("--prefix"):
			q.prefix = a.value != "false"
		case a.is("-f --follow"):
			c.noteFollow()
		case !a.is("--kubeconfig --all-containers"):
			return c.refuseFlag(runtime+" logs", a)
		}
	}
	h, ended := c.host(Wanted{})
	if !ended {
		return false
	}
	if q.selector != "" && !tailGiven {
		q.tail = selectorTail
	}
	if c.hasMachines() {
		return c.printPodLogs(&q, &h, s)
	}
	members := c.logSources(&q, &h, s)
	for _, member := range members {
		if !c.printLog(&q, probe.Process{Member: member, Program: "etcd", Running: h.Running[member-1]}, &h, s) {
			return false
		}
	}
	return true
}

// logSources returns the members whose logs are asked for, or complains.
func (c *carrier) logSources(q *logsQuery, h *Host, s streams) (members []int) {
	c.status = 0
	if strings.HasSuffix(q.selector, "=etcd") && !strings.Contains(q.selector, "!") {
		if !slices.Contains([]string{"", "kube-system", "openshift-etcd"}, q.namespace) {
			s.err.WriteString("No resources found in " + q.namespace + " namespace.\n")
			return nil
		}
		for n := range h.Running {
			members = append(members, n+1)
		}
		return members
	}
	if q.runtime == "docker" && q.name == "" {
		c.refuse(&unsupported.Error{What: "the log of all containers", Instead: "Name one, as in: docker logs n1"})
		return nil
	}
	member, exact := q.memberFor(h)
	if q.selector != "" || q.foreign(exact, h) || q.inner != "etcd" && strings.HasPrefix(q.inner, "etcd") {
		c.refuse(&unsupported.Error{What: "the log of " + strings.TrimSpace(cmp.Or(q.selector, q.name)+" "+q.inner),
			Instead: "Only etcd's pods have logs, as in: kubectl logs -n kube-system etcd-n1"})
		return nil
	}
	stopped := *h // a container that has exited still has its log
	stopped.Running = slices.Repeat([]bool{true}, len(h.Running))
	if failure := q.unreachable(member, &stopped); failure != "" {
		c.complain(&s, 1, failure)
		return nil
	}
	if !exact {
		c.addNote(msg.New("Using the container of %s for %s", h.name(member), q.name))
	}
	return []int{member}
}

// printLog prints the log of a pod's newest container, or of the one before it.
func (c *carrier) printLog(q *logsQuery, p probe.Process, h *Host, s streams) bool {
	a := c.ask(probe.Question{Topic: probe.Logs, Member: p.Member, Name: p.Program})
	if a == nil {
		return false
	}
	pod, start := p.Program+"-"+h.name(p.Member), a.Start
	// If the container has exited, the newest log is already the previous one.
	if q.previous && p.Running {
		start--
		if start == 0 {
			c.complain(&s, 1, `Error from server (BadRequest): previous terminated container "`+p.Program+`" in pod "`+pod+
				`" not found`)
			return true
		}
	}
	lines := slices.DeleteFunc(slices.Clone(a.Lines), func(l etcdlog.Line) bool {
		return l.Incarnation != start && q.runtime != "docker" // docker restarts the same container
	})
	for _, l := range q.apply(lines, a.Now) {
		if q.prefix {
			s.out.WriteString("[pod/" + pod + "/" + p.Program + "] ")
		}
		if q.stamps {
			s.out.WriteString(strings.TrimSuffix(etcdlog.Timestamp(l.At), "Z") + "000Z ")
		}
		s.out.WriteString(c.bounded(l.String()) + "\n")
	}
	return true
}
