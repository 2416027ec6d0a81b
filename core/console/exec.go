package console

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/internal/filler"
	"github.com/etcdscope/etcdscope/core/internal/probe"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Commands that etcdctl itself carries out: that of lock NAME COMMAND … while it has the lock, that of watch KEY --
// COMMAND … for each change (lock_command.go, watch_command.go, printWatchCh). Here they are lines of the console, and
// see the variables that etcdctl itself saw when it began. Those win over what a lock sets, and not over what a watch
// sets.

// locked begins the command of a lock.
func (t turn) locked(r *client.Report) {
	if p := t.process(r.Task); p != nil {
		t.execute(p, slices.Concat(r.Environ, p.environ))
	}
}

// watched takes what a watch has received. While its command runs nothing more is printed.
func (t turn) watched(id uint64, e *client.Event) {
	p := t.process(id)
	switch {
	case p == nil:
	case len(script.ExecOf(p.command)) == 0, e.Kind == client.WatchEnded && e.Text == "":
		t.stopExec(id)
		t.print(id, Printed{event: e, Done: e.Kind == client.WatchEnded})
	default:
		now := *p
		now.changes = append(p.changes[:len(p.changes):len(p.changes)], e)
		t.replace(now)
		if len(now.changes) == 1 {
			t.nextExec(id)
		}
	}
}

// nextExec prints what a watch has received, and carries out its command for the next change.
func (t turn) nextExec(id uint64) {
	for p := t.process(id); p != nil && len(p.changes) > 0; p = t.process(id) {
		e := p.changes[0]
		if p.at == 0 {
			t.print(id, Printed{event: e, Done: e.Kind == client.WatchEnded})
			if p = t.process(id); p == nil {
				return
			}
		}
		now := *p
		if e.Message == nil || p.at == len(e.Message.Events) {
			now.changes, now.at = p.changes[1:], 0
			t.replace(now)
			continue
		}
		c := e.Message.Events[p.at]
		kind := "PUT"
		if c.Deleted {
			kind = "DELETE"
		}
		now.at++
		t.replace(now)
		t.execute(&now, append(slices.Clone(now.environ),
			"ETCD_WATCH_REVISION="+strconv.FormatInt(e.Header.Revision, 10), "ETCD_WATCH_EVENT_TYPE="+strconv.Quote(kind),
			"ETCD_WATCH_KEY="+strconv.Quote(c.KV.Key), "ETCD_WATCH_VALUE="+strconv.Quote(filler.Expand(c.KV.Value))))
		return
	}
}

// execute begins the command of a process, in a turn of its own. It sees env, where the last of a name stands.
func (t turn) execute(p *process, env []string) {
	context := probe.Context{Home: t.Home}
	if p.machine != 0 {
		context.Machine = p.machine.Number()
	}
	s, failure := shell.Exec(t.viaShell(script.ExecOf(p.command), env, context.Machine), env)
	s.Context = context
	t.commands++
	j := job{id: p.id, number: t.commands, host: t.host(), exec: true, failure: failure, session: s, cause: t.Cause}
	j.command.Client = script.ClientName(j.host.Number())
	t.shells.put(j)
	t.wakeAt(t.Now, &j)
}

// inherited returns what a program passes on to a command that it runs: its environment and its working directory.
func (t turn) inherited(env []string, dir string) []string {
	if dir == "" || dir == t.Home {
		return env
	}
	return append(slices.Clip(env), "PWD="+dir)
}

// viaShell hands a command to a shell if it names a script that exists.
func (t turn) viaShell(argv, env []string, machine int) []string {
	if t.Cluster == nil || !strings.Contains(argv[0], "/") {
		return argv
	}
	dir := t.Home
	for _, e := range env {
		if value, is := strings.CutPrefix(e, "PWD="); is {
			dir = value
		}
	}
	full := script.AbsolutePath(dir, argv[0])
	if !slices.Contains(t.machine(&probe.Question{Topic: probe.Files, Member: machine, Path: full}).Files, full) {
		return argv
	}
	return []string{"sh", "-c", script.Word(full)}
}

// executed goes on when such a command has ended: the lock is given back, the watch ends if it has failed.
func (t turn) executed(j *job) {
	p := t.process(j.id)
	if p == nil {
		return
	}
	why, exit := j.failure, j.session.Status
	if exit != 0 {
		why = "exit status " + strconv.Itoa(exit)
	}
	if _, locks := p.command.(script.Lock); locks {
		id := j.id
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.OnExecuted(now, id, why, exit, out) }))
		return
	}
	if why == "" {
		t.nextExec(j.id)
		return
	}
	text := fmt.Sprintf("command %q error (%s)\n", script.ExecOf(p.command), why)
	t.print(j.id, Printed{text: &script.Refusal{Stderr: text, Exit: 1}, Done: true})
	t.unwatch(j.id)
}

// stopExec ends what a process carries out.
func (t turn) stopExec(id uint64) {
	for _, j := range t.shells.jobs {
		if j.exec && j.id == id {
			t.shells.remove(j.number)
			t.remove(j.waits)
		}
	}
}
