// Package repair finds the commands that end a cluster's faults, as Repair all does on the page.
//
// Like that button, it neither frees space nor brings back a member that has lost its data. Both take a decision that
// is the user's.
package repair

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/console"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Commands returns what has to be done now, in order. It returns nothing if there is no fault.
func Commands(w *world.World) []script.Command {
	// The members come last, because one that starts needs its disk and its peers.
	return slices.Concat(network(w), hardware(w), kubernetes(w), members(w))
}

func name(h sim.Host) script.Name { return script.Name(h.String()) }

func network(w *world.World) (commands []script.Command) {
	isCut := func(r sim.Rule) bool { return r.Fate == sim.Drop }
	if slices.ContainsFunc(w.Network().Rules(), isCut) || w.AwaitsAnswer() {
		commands = append(commands, script.Heal{})
	}

	var hosts []sim.Host
	for _, c := range w.Callers() {
		hosts = append(hosts, c.Host)
	}
	for i := range w.Members() {
		hosts = append(hosts, sim.Member(i+1))
	}
	hasSlowPeers := false
	for _, from := range hosts {
		for _, to := range hosts {
			switch {
			case w.Network().Takes(from, to) == 0:
			case from.IsMember() && to.IsMember():
				hasSlowPeers = true
			default:
				commands = append(commands, script.Latency{From: name(from), To: name(to)})
			}
		}
	}
	if hasSlowPeers {
		commands = append(commands, script.Latency{From: script.All})
	}

	for _, f := range w.InFlight() {
		if f.Due < 0 { // It is held.
			commands = append(commands, script.Deliver{Message: f.ID})
		}
	}
	return commands
}

func hardware(w *world.World) (commands []script.Command) {
	for i, m := range w.Members() {
		h := sim.Member(i + 1)
		disk := m.Disk()
		if disk.Stalled || disk.Full || disk.Slow > 1 {
			commands = append(commands, script.Disk{Member: name(h), State: script.DiskOK})
		}
		if w.Drift(h) != 0 {
			commands = append(commands, script.Drift{Member: name(h)})
		}
	}
	return commands
}

// kubernetes repairs the simulated API servers and controllers.
func kubernetes(w *world.World) (commands []script.Command) {
	for i := range len(w.Callers()) - len(w.Clients()) {
		h := sim.Server(i + 1)
		server, isPaused := w.Console().Server(h)
		if !server.Running() {
			commands = append(commands, script.Restart{Member: name(h)})
		} else if isPaused {
			commands = append(commands, script.Resume{Member: name(h)})
		}
	}

	hasBadLink := func(c *console.Controller) bool { return c.Link != console.LinkOK }
	for _, c := range w.Clients() {
		if slices.ContainsFunc(w.Console().Controllers(c.Host), hasBadLink) {
			commands = append(commands, script.ToProgram{Of: "controller", Do: "mend", Client: name(c.Host)})
		}
	}
	return commands
}

// EndsFault reports whether a command only undoes a fault.
func EndsFault(c script.Command) bool {
	switch c := c.(type) {
	case script.Restart, script.Resume, script.Heal, script.Mend, script.Deliver:
		return true
	case script.Disk:
		return c.State == script.DiskOK
	case script.Drift:
		return c.Percent == 0
	case script.Latency:
		return c.Takes == 0
	}
	return false
}
