package console

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// process is an etcdctl that has not exited.
type process struct {
	id      uint64 // the number of its command
	client  sim.Host
	machine sim.Host // the member's machine that it runs on, or 0 for the client's
	command script.Command
	options ctl.Options
	later   *client.Ask // what it will ask when nobody has interrupted it
	warned  int         // how many of its warnings have been printed
	environ []string    // NAME=VALUE: what it sees, for a command that it carries out; never written in place

	// Of a watch with a command: what has come and is not done with; replaced, never written in place.
	changes []*client.Event
	at      int // of the first of them, how many changes the command was carried out for
}

// begin gives a command its number. It is a process until it has printed that it is Done.
func (t turn) begin(c script.Command, o ctl.Options) uint64 {
	t.commands++
	o.Version = t.Version
	p := process{id: t.commands, client: t.host(), machine: t.Machine, command: c, options: o}
	if len(script.ExecOf(c)) > 0 {
		p.environ = t.shells.vars[t.host().Number()].Environment()
	}
	t.processes = append(t.processes[:len(t.processes):len(t.processes)], p)
	return p.id
}

// optionsOf returns how a command prints that is no call.
func optionsOf(f script.Flags) ctl.Options { return ctl.OptionsOf(script.Call{Flags: f}) }

// process returns a process; nil if it has exited. It is not to be changed once its input is over.
func (c *Console) process(id uint64) *process {
	for i := range c.processes {
		if c.processes[i].id == id {
			return &c.processes[i]
		}
	}
	return nil
}

// MachineOf returns the member's machine on which a command runs, by its number, or 0 if it runs on the client's.
func (c *Console) MachineOf(id uint64) sim.Host {
	if p := c.process(id); p != nil {
		return p.machine
	}
	return 0
}

// replace keeps what has changed of one.
func (c *Console) replace(p process) {
	list := append([]process(nil), c.processes...)
	for i := range list {
		if list[i].id == p.id {
			list[i] = p
		}
	}
	c.processes = list
}

// remove forgets a process: what it prints from now on is nobody's.
func (c *Console) remove(id uint64) {
	for i, p := range c.processes {
		if p.id == id {
			c.processes = append(c.processes[:i:i], c.processes[i+1:]...)
			return
		}
	}
}

// Runs reports whether a command, by its number, has yet to exit.
func (c *Console) Runs(task uint64) bool { return c.process(task) != nil }
