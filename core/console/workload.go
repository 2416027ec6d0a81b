package console

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/workload"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// workloadFor returns which of a client's workloads takes a command. All clients have the same.
func (c *Console) workloadFor(command script.Command) (i int, f script.Flags, ok bool) {
	for i, a := range c.workloads[0] {
		if f, ok := a.Takes(command); ok {
			return i, f, true
		}
	}
	return 0, f, false
}

// startWorkload gives a command to the workload that takes it.
func (t turn) startWorkload(g *Given) error {
	i, f, ok := t.workloadFor(g.Command)
	if !ok {
		return msg.Errorf("clients cannot run %q", g.Command)
	}
	out, err := t.Workloads(t.host())[i].Command(t.workloadIn(), g.Command, g.Endpoints)
	if err != nil {
		return err
	}
	if out.Begin != nil {
		t.beginTask(t.begin(g.Command, optionsOf(f)), f, g.Endpoints, *out.Begin)
	}
	t.carryOut(&out)
	return nil
}

func (t turn) workloadIn() workload.In {
	return workload.In{Now: t.Now, Seed: t.Seed, Client: t.host(), Request: t.Request, Task: t.commands + 1,
		Tasks: t.Console}
}

// workloadDue is an instant that a workload waited for.
func (t turn) workloadDue(w Wake) {
	t.out.Cause, t.Cause = w.Ref, w.Ref
	wake := workload.Wake{At: w.At, Kind: workload.WakeKind(w.Kind), Owner: w.Owner, Clock: w.Clock, Caused: w.Ref != 0}
	for _, a := range t.Workloads(t.host()) {
		out := a.Wake(t.workloadIn(), wake)
		t.carryOut(&out)
	}
}

// returned lets the workloads take the outcome of a call.
func (t turn) returned(op *client.Operation) {
	for _, a := range t.Workloads(t.host()) {
		out := a.Returned(t.workloadIn(), op)
		t.carryOut(&out)
	}
}

// loadReported gives them a task's report on its load.
func (t turn) loadReported(r *client.Report) {
	for _, a := range t.Workloads(t.host()) {
		out := a.Reported(t.workloadIn(), r)
		t.carryOut(&out)
	}
}

// carryOut puts down what a workload wants done.
func (t turn) carryOut(out *workload.Output) {
	for _, l := range out.Lines {
		t.step(Log(l))
	}
	if out.EndSync {
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.EndSync(now, out) }))
	}
	for _, w := range out.Wakes {
		t.step(&Wake{At: w.At, Client: t.host(), Kind: uint8(w.Kind), Owner: w.Owner, Clock: w.Clock, Caused: w.Caused})
	}
	if task := out.Loaded; task != 0 {
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.OnLoaded(now, task, out) }))
	}
	if out.Print != nil {
		t.print(out.Printed, Printed{text: out.Print, Done: true})
	}
	if out.Ask.Call != nil {
		t.ask(out.Ask)
	}
}
