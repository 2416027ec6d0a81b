package console

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Takes reports whether a command is for a client, and the flags that say which one and whom it asks.
func (c *Console) Takes(command script.Command) (f script.Flags, ok bool) {
	switch x := command.(type) {
	case script.Call:
		return x.Flags, true
	case script.Watch:
		return x.Flags, true
	case script.Health:
		return x.Flags, true
	case script.KeepAlive:
		return x.Flags, true
	case script.Lock:
		return x.Flags, true
	case script.Elect:
		return x.Flags, true
	case script.Unwatch:
		return script.Flags{Client: x.Client}, true
	case script.Progress:
		return script.Flags{Client: x.Client}, true
	case script.Interrupt:
		return script.Flags{Client: x.Client}, true
	case script.Kill:
		return script.Flags{Client: x.Client}, true
	case script.Register:
		return script.Flags{Client: x.Client}, true
	case script.Refused:
		f = x.Login
		f.Client = x.Client()
		return f, true
	case script.Shell:
		return script.Flags{Client: x.Client}, true
	case script.Password:
		return script.Flags{Client: x.Client}, true
	case script.Kubectl:
		return script.Flags{Client: x.Client}, true
	case script.InformerAdd:
		return script.Flags{Client: x.Client}, true
	case script.ControllerAdd:
		return script.Flags{Client: x.Client}, true
	case script.RequestsAdd:
		return script.Flags{Client: x.Client}, true
	case script.ToProgram:
		return script.Flags{Client: x.Client}, true
	case script.ServerAdd:
		return script.Flags{Client: script.Name(sim.Server(len(c.servers) + 1).String()), Endpoint: x.Endpoint,
			Endpoints: x.Etcd}, true
	}
	if name := script.ServerOf(command); name != "" {
		return script.Flags{Client: name}, true
	}
	_, f, ok = c.workloadFor(command)
	return f, ok
}

// Command carries out a command that the console Takes. An error says why it cannot, and changes nothing.
func (c *Console) Command(in In, g Given) (out Output, err error) {
	t := turn{c, in, &out}
	t.remark(g.Notes)
	if g.Endpoints == nil && worksPerEndpoint(g.Command) {
		g.Endpoints = []client.Endpoint{t.Client.Nearby()}
	}
	switch x := g.Command.(type) {
	case script.Call:
		t.call(x, &g)
	case script.Watch:
		err = t.watch(x, &g)
	case script.Health, script.KeepAlive, script.Lock, script.Elect, script.Register:
		f, _ := c.Takes(x)
		task, _ := taskOf(x)
		t.beginTask(t.begin(x, optionsOf(f)), f, g.Endpoints, task)
	case script.Unwatch:
		err = t.atWatches(x.ID, func(c *client.Client, now sim.Time, out *client.Output) { c.Unwatch(now, x.ID, out) })
	case script.Progress:
		err = t.atWatches(x.ID, func(c *client.Client, now sim.Time, out *client.Output) { c.Progress(now, x.ID, out) })
	case script.Interrupt:
		err = t.interrupt()
	case script.Kill:
		err = t.kill()
	case script.Refused:
		t.refuse(x, &g)
	case script.Shell:
		err = t.lines(x)
	case script.Password:
		err = t.typePassword(x)
	case script.Kubectl:
		t.kubectl(x)
	case script.InformerAdd:
		err = running{t}.addInformer(x)
	case script.ControllerAdd:
		err = running{t}.addController(x)
	case script.RequestsAdd:
		err = running{t}.addRequests(x)
	case script.ToProgram:
		err = running{t}.toPrograms(x)
	case script.ServerAdd:
		serving{t}.add(x, g.Endpoints)
	case script.Crash, script.Restart, script.Pause, script.Resume:
		err = serving{t}.command(x)
	default:
		err = t.startWorkload(&g)
	}
	return out, err
}

// call lets the client make a call, or begin the task that the command is.
func (t turn) call(c script.Call, g *Given) {
	to := g.Endpoints
	o := ctl.OptionsOf(c)
	o.Member = g.Member
	id := t.begin(c, o)
	c.Call = g.Call
	if task, ok := taskOf(c); ok {
		t.beginTask(id, c.Flags, to, task)
		return
	}
	if problem := t.cannotSave(c); problem != "" {
		t.print(id, Printed{text: &script.Refusal{Stderr: "Error: " + problem + "\n", Exit: ctl.ExitInterrupted}, Done: true})
		return
	}
	if c.Timeout < 0 {
		t.print(id, Printed{text: timedOut(c), Done: true})
		return
	}
	a := client.Ask{Purpose: client.Purpose{Task: id}, Call: c.Call, Endpoints: to,
		Options: client.Options(c.Connection), NoDeadline: api.RowOf(c.Call).NoDeadline && c.Timeout == 0}
	if c.Timeout != 0 {
		a.Deadline = t.Now + c.Timeout
	}
	if len(c.Warnings()) > 0 {
		t.warn(id, a)
		return
	}
	t.ask(a)
}

// worksPerEndpoint reports whether etcdctl goes through a command's endpoints one by one. Given none, it has only
// 127.0.0.1:2379, so such a command reaches one member. The others get every member, as an application's client does.
func worksPerEndpoint(c script.Command) bool {
	switch c := c.(type) {
	case script.Health:
		return !c.Cluster
	case script.Call:
		switch c.Call.(type) {
		case api.Snapshot, api.Status, api.HashKV, api.Defragment, api.MoveLeader:
			return !c.Cluster
		}
	}
	return false
}

// timedOut is what a command prints that has no time: it gives up before it has asked (context.WithTimeout).
func timedOut(c script.Call) *script.Refusal {
	out, err, exit := ctl.PrintError(c.Call, api.ErrDeadline, ctl.OptionsOf(c))
	return &script.Refusal{Stdout: out, Stderr: err, Exit: exit}
}

// taskOf returns the task that a command is, if it is more than one call.
func taskOf(c script.Command) (client.Command, bool) {
	switch c := c.(type) {
	case script.Health:
		return client.Command{Kind: client.Health, Cluster: c.Cluster, Timeout: c.Timeout}, true
	case script.KeepAlive:
		return client.Command{Kind: client.KeepAlive, Keep: c.ID}, true
	case script.Lock:
		return client.Command{Kind: client.Lock, Name: c.Name, TTL: c.TTL, Exec: len(c.Exec) > 0}, true
	case script.Register:
		return client.Command{Kind: client.Register, Name: c.Key, Proposal: c.Value, TTL: c.TTL, Again: c.Again}, true
	case script.Elect:
		if c.Listen {
			return client.Command{Kind: client.Observe, Name: c.Name, TTL: client.SessionTTL}, true
		}
		return client.Command{Kind: client.Campaign, Name: c.Name, Proposal: c.Proposal, TTL: client.SessionTTL}, true
	case script.Call:
		switch call := c.Call.(type) {
		case api.Status, api.HashKV, api.Defragment:
			return client.Command{Kind: client.Survey, Call: c.Call, Cluster: c.Cluster, Timeout: c.Timeout}, true
		case api.Auth:
			if c.Detail {
				return client.Command{Kind: client.DescribeUser, Call: call, FirstRoleOnly: c.Format == script.Table}, true
			}
			return client.Command{Kind: client.EnableAuth, Call: call, Timeout: c.Timeout}, call.Op == api.AuthEnable
		case api.MoveLeader:
			return client.Command{Kind: client.Transfer, Call: c.Call, Timeout: c.Timeout}, true
		case api.Alarm:
			return client.Command{Kind: client.Disarm, Timeout: c.Timeout}, call.Action == api.AlarmDeactivate
		}
	}
	return client.Command{}, false
}

func (t turn) beginTask(id uint64, f script.Flags, to []client.Endpoint, task client.Command) {
	task.Endpoints, task.Options = to, client.Options(f.Connection)
	t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.Begin(now, id, task, out) }))
}

// watch lets the client begin a watch.
func (t turn) watch(c script.Watch, g *Given) error {
	if c.Fragment && c.Watchers > 1 {
		return msg.Errorf("--fragment and --watchers cannot be combined. Leave one of them out")
	}
	p := client.Purpose{Task: t.begin(c, optionsOf(c.Flags))}
	t.ask(client.Ask{Purpose: p, Watchers: c.Watchers, Endpoints: g.Endpoints, Options: client.Options(c.Connection),
		Watch: &watch.Request{
			Key: c.Key, End: c.End, Start: c.Rev, PrevKV: c.PrevKV, ProgressNotify: c.ProgressNotify,
			NoPut: c.NoPut, NoDelete: c.NoDelete, Fragment: c.Fragment,
		}})
	return nil
}

// atWatches lets the client do something to a watch, 0: to all, if it has any that has not ended.
func (t turn) atWatches(id int64, do Act) error {
	for _, x := range t.Client.Watches() {
		if !x.Ended && !x.Purpose.External && (id == 0 || id == x.ID) {
			t.step(do)
			return nil
		}
	}
	return msg.Errorf("%v has no such watch", t.host())
}

// unwatch ends the watches of a process; 0: of none.
func (t turn) unwatch(process uint64) {
	for _, x := range t.Client.Watches() {
		if !x.Ended && process != 0 && x.Purpose.Task == process {
			id := x.ID
			t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.Unwatch(now, id, out) }))
		}
	}
}

// interrupt is Ctrl-C at all that the client does.
func (t turn) interrupt() error {
	waiting := slices.DeleteFunc(t.unconfirmed(), t.inBackground)
	var tasks []uint64
	for _, task := range t.Client.Tasks() {
		if !t.inBackground(task.ID) {
			tasks = append(tasks, task.ID)
		}
	}
	shells := t.interruptShells()
	kubectl := t.interruptKubectl(0)
	others := t.interruptForeground(slices.Concat(tasks, waiting))
	if len(tasks)+len(waiting) == 0 && !shells && !kubectl && !others {
		return msg.Errorf("%v has no lock, election or keep-alive to interrupt", t.host())
	}
	for _, id := range waiting {
		t.print(id, Printed{text: &script.Refusal{Exit: exitKilled}, Done: true})
	}
	if len(tasks) == len(t.Client.Tasks()) {
		tasks = []uint64{0} // all at once
	}
	for _, id := range tasks {
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.Interrupt(now, id, out) }))
	}
	return nil
}

// kill ends the commands with which a client keeps a lease alive, and gives them no chance to clean up.
func (t turn) kill() error {
	const exitSIGKILL = 137

	var sessions []uint64
	for _, task := range t.Client.Tasks() {
		if task.UsesLease() {
			sessions = append(sessions, task.ID)
		}
	}
	if sessions == nil {
		return msg.Errorf("%v has no lock, election, registration or keep-alive to kill", t.host())
	}

	for _, id := range sessions {
		t.stopExec(id)
		t.print(id, Printed{text: &script.Refusal{Exit: exitSIGKILL}, Done: true})
		t.endProcess(id, true)
	}
	return nil
}

// interruptForeground ends a terminal's calls and watches, except those of the given processes. It reports whether
// there were any.
func (t turn) interruptForeground(except []uint64) (found bool) {
	for _, p := range slices.Clone(t.processes) {
		if t.inBackground(p.id) || slices.Contains(except, p.id) {
			continue
		}
		isItsWatch := func(x client.Watch) bool { return !x.Ended && x.Purpose.Task == p.id }
		if t.callsAlone(p.id) || slices.ContainsFunc(t.Client.Watches(), isItsWatch) {
			t.print(p.id, Printed{text: &script.Refusal{Exit: exitKilled}, Done: true})
			t.endProcess(p.id, true)
			found = true
		}
	}
	return found
}
