package shell

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
)

// hostname and pgrep.

// processID returns the PID of a member's nth start.
func processID(start uint32) string { return strconv.Itoa(1000 + int(start)) }

// hostname prints the name of the machine's member.
func (c *carrier) hostname(args []string, s streams) bool {
	for _, a := range arguments(args, "") {
		if !a.is("-s --short -f --fqdn") {
			return c.refuseFlag("hostname", a)
		}
	}
	h, ended := c.host(Wanted{})
	if c.status = 0; ended {
		s.out.WriteString(h.name(h.Member) + "\n")
	}
	return ended
}

// pgrep finds the machine's etcd process, which is the only one that it knows.
func (c *carrier) pgrep(program string, args []string, s streams) bool {
	pattern, suffix, counts := "", "", false
	for _, a := range arguments(args, "") {
		switch {
		case a.flag == "":
			pattern = strings.TrimSpace(pattern + " " + a.value)
		case a.is("-l --list-name -a --list-full"):
			suffix = " etcd"
		case a.is("-c --count"):
			counts = true
		case !a.is("-x --exact -f --full -n -o -s"):
			return c.refuseFlag(program, a)
		}
	}
	if strings.Trim(pattern, "^$") != "etcd" {
		c.refuse(&unsupported.Error{What: strings.TrimSpace(program + " " + pattern), Instead: "Use: pgrep -x etcd"})
		return true
	}
	h, ended := c.host(Wanted{Question: &probe.Question{Topic: probe.Logs, Member: c.member}})
	if !ended {
		return false
	}
	if c.status = 1; h.Answer != nil && h.Running[h.Member-1] {
		c.status = 0
	}
	if counts {
		s.out.WriteString(strconv.Itoa(1-c.status) + "\n")
	} else if c.status == 0 {
		s.out.WriteString(processID(h.Answer.Start) + suffix + "\n")
	}
	return true
}
