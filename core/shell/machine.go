package shell

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// processID returns the PID of the process that wrote a line.
func processID(l etcdlog.Line) string { return strconv.Itoa(cmp.Or(l.PID, 1000+int(l.Incarnation))) }

// hostname prints the machine's name or IP address.
func (c *carrier) hostname(args []string, s streams) bool {
	machine := c.ask(probe.Question{Topic: probe.Processes})
	if machine == nil {
		return false
	}
	answer := machine.Hostname
	for _, a := range arguments(args, "") {
		switch {
		case a.is("-i -I") && machine.IP == "":
			c.refuse(&unsupported.Error{What: "hostname " + a.flag + " on a machine without an IP address",
				Instead: "Replace the command with an address of your choice, such as 10.0.1.1."})
		case a.is("-i -I"):
			answer = machine.IP
		case a.flag == "":
			c.refuse(&unsupported.Error{What: "renaming a machine", Instead: absent("hostnamectl").Instead})
		case !a.is("-s --short -f --fqdn"):
			return c.refuseFlag("hostname", a)
		}
	}
	if c.abandoned == 0 {
		if answer == "localhost" || answer == "ip-"+strings.ReplaceAll(machine.IP, ".", "-") {
			c.addNote(msg.New("This machine has no name of its own. If your tutorial expects one, " +
				"write it in place of $(hostname)"))
		}
		s.out.WriteString(answer + "\n")
		c.status = 0
	}
	return true
}
