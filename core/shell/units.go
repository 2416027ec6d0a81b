package shell

import (
	"fmt"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/etcdlog"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// systemctl and journalctl under hosts=, where a unit exists only if its file does.

// The exit codes of systemctl.
const (
	exitInactive  = 3
	exitNoUnit    = 4
	exitNotLoaded = 5
)

// electionPatience is how long systemctl waits for etcd to be ready. The real one goes on waiting, while the operator
// starts the next member in another terminal.
const electionPatience = 3 * sim.Second

// askUnit has systemd carry out a verb. It returns nil while there is no answer, or after a refusal.
func (c *carrier) askUnit(verb, name string) *probe.Unit {
	a := c.ask(probe.Question{Topic: probe.Systemctl, Name: name, Text: verb})
	if a == nil {
		return nil
	}
	if a.Refusal != nil {
		c.refuse(a.Refusal)
		return nil
	}
	return &a.Unit
}

// controlUnit runs systemctl with its verb and operands.
func (c *carrier) controlUnit(words []string, now bool, s streams) (ended bool) {
	verb, name, _ := strings.Cut(strings.TrimSuffix(strings.Join(words, " "), ".service"), " ")
	if verb == "daemon-reload" {
		return c.askUnit(verb, "etcd") != nil || c.abandoned != 0
	}
	if !isUnit(name) || !slices.Contains(strings.Fields("start stop restart status is-active enable disable"), verb) {
		c.refuse(&unsupported.Error{What: strings.TrimSpace("systemctl " + strings.Join(words, " ")),
			Instead: "Use start, stop, restart, status, is-active, enable or disable with the unit etcd or kubelet."})
		return true
	}

	unit := &probe.Unit{}
	if name == "etcd" || name == "kubelet" {
		unit = c.askUnit("status", name)
	}
	switch {
	case unit == nil:
		return c.abandoned != 0
	case unit.Path == "":
		c.missingUnit(verb, name, s)
		return true
	case verb == "status" || verb == "is-active":
		c.printUnit(verb, name, unit, s)
		return true
	case unit.Changed:
		fmt.Fprintf(s.err, "Warning: The unit file, source configuration file or drop-ins of %s.service changed on disk. "+
			"Run 'systemctl daemon-reload' to reload units.\n", name)
	}

	stops := verb == "stop" || verb == "restart" || verb == "disable" && now
	if stops && !c.stopService(name, s) {
		return false
	}
	starts := verb == "start" || verb == "restart" || verb == "enable" && now
	return !starts || c.startService(name, s)
}

// isUnit reports whether the simulator knows if a machine has a unit. The control plane's programs never have one.
func isUnit(name string) bool {
	return slices.Contains(strings.Fields("etcd kubelet kube-apiserver kube-controller-manager kube-scheduler"), name)
}

func (c *carrier) missingUnit(verb, name string, s streams) {
	unit := name + ".service"
	switch verb {
	case "is-active":
		s.out.WriteString("inactive\n")
		c.status = exitNoUnit
	case "status":
		c.complain(&s, exitNoUnit, "Unit "+unit+" could not be found.")
	case "enable", "disable":
		c.complain(&s, 1, "Failed to "+verb+" unit: Unit file "+unit+" does not exist.")
	case "stop":
		c.complain(&s, exitNotLoaded, "Failed to stop "+unit+": Unit "+unit+" not loaded.")
	default:
		c.complain(&s, exitNotLoaded, "Failed to "+verb+" "+unit+": Unit "+unit+" not found.")
	}
}

func (c *carrier) printUnit(verb, name string, unit *probe.Unit, s streams) {
	state, detail := unit.State, ""
	switch {
	case unit.Unready:
		state, detail = "activating", " (start)"
	case state == "activating":
		detail = " (auto-restart)"
	case state == "active":
		detail = " (running)"
	case state == "inactive":
		detail = " (dead)"
	}
	if verb == "status" {
		fmt.Fprintf(s.out, "● %s.service\n     Loaded: loaded (%s)\n     Active: %s\n", name, unit.Path, state+detail)
	} else {
		s.out.WriteString(state + "\n")
	}
	if state != "active" {
		c.status = exitInactive
	}
}

func (c *carrier) stopService(name string, s streams) (ended bool) {
	unit := c.askUnit("stop", name)
	for unit != nil && unit.State == "active" {
		if !c.call(&Wanted{Sleep: dying}, s) {
			return false
		}
		unit = c.askUnit("status", name)
	}
	return unit != nil
}

func (c *carrier) startService(name string, s streams) (ended bool) {
	unit := c.askUnit("start", name)
	if unit == nil || !c.call(&Wanted{Sleep: settling}, s) {
		return c.abandoned != 0
	}
	for _, note := range unit.Notes {
		c.addNote(note)
	}
	unit = c.askUnit("status", name)
	for waited := settling; unit != nil && unit.Unready && waited < electionPatience; waited += settling {
		if !c.call(&Wanted{Sleep: settling}, s) {
			return false
		}
		unit = c.askUnit("status", name)
	}
	switch {
	case unit == nil:
	case unit.Unready:
		c.addNote(msg.New("With Type=notify, a real systemctl would wait until the member has a quorum"))
	case unit.State == "active":
	case unit.Notifies:
		c.complain(&s, 1, jobFailed)
	default:
		c.addNote(msg.New("etcd has already exited. To see why, run: journalctl -u etcd"))
	}
	return unit != nil
}

// printKubeletLog prints the kubelet's lines about static pods. For a unit that has not run, there are none.
func (c *carrier) printKubeletLog(unit *probe.Unit, pattern string, filter logFilter, reverse bool, s streams) {
	lines := slices.DeleteFunc(slices.Clone(unit.Log), func(l etcdlog.Line) bool {
		return !strings.Contains(strings.ToLower(l.Message), pattern)
	})
	lines = filter.apply(lines, unit.Now)
	if reverse {
		slices.Reverse(lines)
	}
	if len(lines) == 0 {
		s.out.WriteString("-- No entries --\n")
	}
	for _, l := range lines {
		s.out.WriteString(strings.TrimSpace(Date("%b %d %T", l.At)) + " " + l.Message + "\n")
	}
	c.status = 0
}
