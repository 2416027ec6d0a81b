// Package console is where commands are typed: at the clients of a run.
//
// It knows which processes of etcdctl have not exited, what the clients' shells carry out, which loads the clients
// make, and all that was printed. It also has the programs of Kubernetes: API servers, and what talks to them. What a
// command is made of comes from other rooms: core/shell reads lines, core/client carries out those of etcdctl's
// commands that are several calls, core/ctl writes what etcdctl prints, core/workload makes loads, core/kube is an API
// server.
//
// A Console is a machine. Its inputs (In, and what has come: a command, an instant that it waited for, an event at a
// client) return an Output: what is to be done, in this order. It calls nobody.
//
// Reading order: console.go, contract.go and input.go, command.go (commands), process.go and printed.go (etcdctl),
// confirm.go (deletions that wait), job.go and shell.go (lines), exec.go (commands that etcdctl itself carries out),
// workload.go (loads), apiserver.go, program.go (what talks to API servers), kubectl.go, informer.go, requests.go;
// inspect.go is for those who look.
package console

import (
	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
)

// Console is what was typed at the clients of a run, and what comes of it.
type Console struct {
	commands  uint64              // how many have been given: the number of the newest
	processes []process           // of etcdctl, those that have not exited; replaced, never written in place
	printed   chunk.List[Printed] // what they printed
	shells    shells
	workloads [][]workload.Actor // of each client
	servers   []*apiServer       // those of Kubernetes
	explained []uint64           // see explainValues; replaced, never written in place
	programs  programs           // what talks to them
}

// New returns the console of a run in which nothing has been typed.
func New(clients int) Console {
	c := Console{workloads: make([][]workload.Actor, clients)}
	for i := range c.workloads {
		c.workloads[i] = workload.New()
	}
	return c
}

// Clone returns an independent copy.
func (c *Console) Clone() Console {
	d := *c
	d.printed = c.printed.Clone()
	d.workloads = make([][]workload.Actor, len(c.workloads))
	for i, list := range c.workloads {
		d.workloads[i] = sim.CloneAll(list)
	}
	d.servers, d.programs.list = sim.CloneAll(c.servers), sim.CloneAll(c.programs.list)
	return d
}

// Commands returns how many commands of etcdctl have been given: the number of the newest.
func (c *Console) Commands() uint64 { return c.commands }

// Printed returns what was printed, oldest first. It is for looking.
func (c *Console) Printed() *chunk.List[Printed] { return &c.printed }

// Workloads returns what works beside a client. It is for looking.
func (c *Console) Workloads(h sim.Host) []workload.Actor { return c.workloads[h.Number()-1] }

// Vars returns the variables of a client's shell.
func (c *Console) Vars(h sim.Host) shell.Vars { return c.shells.vars[h.Number()] }

// ShellRuns reports whether the lines of a command, by its number, are being carried out: all of them, or what they
// began in the background.
func (c *Console) ShellRuns(id uint64) (lines, background bool) {
	_, lines = c.shells.find(id)
	return lines, c.shells.background(id)
}

// ShellExit returns the exit code with which the lines of a command have ended, by its number, and the line that it is
// of; 0 if it is not known any more.
func (c *Console) ShellExit(id uint64) (exit, line int) {
	for i := c.printed.Len() - 1; i >= c.printed.First(); i-- {
		if p := c.printed.Ref(i); p.ID == id && p.Done && p.shell != nil {
			return p.shell.exit, p.shell.line
		}
	}
	return 0, 0
}

// Fold goes on with a digest of what the console carries out. What was printed is only looked at, and left out.
func (c *Console) Fold(h uint64) uint64 {
	for i := range c.processes {
		h = c.processes[i].fold(h)
	}
	for _, list := range c.workloads {
		h = sim.FoldAll(h, list)
	}
	h = sim.FoldAll(sim.FoldAll(h, c.servers), c.programs.list)
	return c.shells.fold(rng.Fold(h, c.commands, uint64(c.programs.last)))
}

func (p *process) fold(h uint64) uint64 {
	h = rng.Fold(h, p.id, uint64(p.client), rng.Name(p.command.String()), rng.Bit(p.later != nil), uint64(len(p.changes)),
		uint64(p.at), uint64(p.warned))
	if p.machine != 0 {
		h = rng.Fold(h, uint64(p.machine))
	}
	for _, e := range p.environ {
		h = rng.Fold(h, rng.Name(e))
	}
	return h
}
