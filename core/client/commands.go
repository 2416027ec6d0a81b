package client

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
)

// commands are a client's tasks.
type commands struct {
	tasks []Task
	exits []uint64 // commands that have ended in this input; empty between two
}

func (c *commands) clone() commands { return commands{slices.Clone(c.tasks), c.exits} }

// Begin starts a task.
func (c *Client) Begin(now sim.Time, id uint64, command Command, out *Output) {
	c.tasks = append(c.tasks, Task{ID: id, Command: command})
	d := &step{&c.tasks[len(c.tasks)-1], c, now, out}
	switch command.Kind {
	case Survey, Health, Transfer, Disarm:
		surveyor{d}.begin()
	case KeepAlive:
		recipe{d}.keepAlive(command.Keep)
	case EnableAuth, DescribeUser:
		accounts{d}.begin()
	case Perf:
		perfCheck{d}.begin()
	case Register:
		service{d}.start()
	case Gateway:
		gateway{d}.begin()
	default:
		d.ask(Ask{Purpose: Purpose{Part: grant}, Call: api.LeaseGrant{TTL: command.TTL}, NoDeadline: true})
	}
	c.settle(now, out)
}

// Tasks returns what the client is at. It is not to be changed.
func (c *commands) Tasks() []Task { return c.tasks }

// Interrupt does what Ctrl-C does to a task, by its ID, or to all if it is 0. It reports whether there was one that it
// ends.
func (c *Client) Interrupt(now sim.Time, id uint64, out *Output) bool {
	any := false
	for i := range c.tasks {
		d := &step{&c.tasks[i], c, now, out}
		if (id == 0 || d.ID == id) && (!d.interrupted || d.Kind == Perf) {
			any = true
			d.interrupt()
		}
	}
	c.killCall(id)
	c.settle(now, out)
	return any
}

// Kill ends a task at once, as SIGKILL does: nothing is given back, so a lock is held until its lease expires.
func (c *Client) Kill(now sim.Time, id uint64, out *Output) {
	for i := range c.tasks {
		if d := (&step{&c.tasks[i], c, now, out}); d.ID == id && !d.done {
			d.die()
		}
	}
	c.killCall(id)
	c.settle(now, out)
}

// killCall ends a command that is a single call, such as put or txn.
func (c *Client) killCall(id uint64) {
	for i := range c.open {
		if p := c.open[i].Purpose; id != 0 && p.Task == id && p.Part == whole {
			c.exits = append(c.exits, id)
		}
	}
}

func (d *step) die() {
	d.report(Report{Killed: true, Done: true})
	d.cancel()
	if d.Kind == Gateway {
		gateway{d}.abandon()
	}
}

// interrupt cancels what waits. The recipes catch the signal once their session stands, and give back their key; all
// else dies.
func (d *step) interrupt() {
	if d.Kind == Perf {
		perfCheck{d}.interrupt()
		return
	}
	d.interrupted = true
	if d.Kind == Register {
		service{d}.interrupt()
		return
	}
	if d.Kind < Lock || d.Lease == 0 {
		d.die()
		return
	}
	switch {
	case d.Held && d.Exec: // the signal reached the command, too
		recipe{d}.executed("signal: interrupt", exitSignal)
	case d.Held:
		recipe{d}.release("", "")
	case d.Kind == Observe:
		d.report(Report{Done: true})
		d.cancel()
	default:
		d.cancel()
	}
}

// cancel ends the calls and the watches that a task waits for, and the task takes these ends.
func (d *step) cancel() {
	for i := 0; i < len(d.c.open); {
		op := &d.c.open[i]
		if p := op.Purpose; p.Task != d.ID || p.Part == keep || p.Part == login || p.Part == release {
			i++
			continue
		}
		d.c.cancelCall(i, d.now, d.out)
		i = 0
	}
	for i := range d.c.hidden {
		w := &d.c.hidden[i]
		if w.Purpose.Task == d.ID && !w.Ended {
			d.c.hangUp(w, d.out)
			if !d.done {
				recipe{d}.onWatchEnd(w, api.ErrCanceled)
			}
		}
	}
}

// onTaskCall takes the outcome of one of a task's calls.
func (c *Client) onTaskCall(now sim.Time, op *Operation, out *Output) {
	if op.Purpose.Part == login {
		c.onLogin(now, op, out)
		return
	}
	if op.Purpose.Part == learn {
		c.onMembers(now, op, out)
		return
	}
	t := c.task(op.Purpose)
	if t == nil {
		return
	}
	d := &step{t, c, now, out}
	if op.LoginFailed && (d.Kind != Health || op.Purpose.Part == getMembers) {
		d.failLogin(op)
		return
	}
	if d.Kind == Register {
		service{d}.onOutcome(op)
		return
	}
	switch op.Purpose.Part {
	case forGateway:
		gateway{d}.onOutcome(op)
	case account:
		accounts{d}.onOutcome(op)
	case getMembers, askOne, getAlarms, clearAlarm, findLeader, move:
		surveyor{d}.onOutcome(op)
	case grant:
		recipe{d}.onGrant(op)
	case keep:
		recipe{d}.onKeepAlive(op)
	case look:
		recipe{d}.onLeader(op)
	case free, clean, hurry, drop, shrink:
		perfCheck{d}.onOutcome(op)
	default:
		recipe{d}.onOutcome(op)
	}
}

// onTaskWatch takes what a task's watch received, or its end.
func (c *Client) onTaskWatch(now sim.Time, w *Watch, m *etcd.ServerMessage, out *Output) {
	t := c.task(w.Purpose)
	if t == nil {
		return
	}
	d := &step{t, c, now, out}
	if d.Kind == Gateway {
		gateway{d}.onWatch(w, m)
		return
	}
	if w.Ended {
		recipe{d}.onWatchEnd(w, w.Err)
		return
	}
	for _, e := range m.Message.Events {
		if w.Ended {
			return // it knows what it wanted to know
		}
		recipe{d}.onChange(w, m, e)
	}
}

// task returns the task that something belongs to; nil if it is over, or the call was a whole command.
func (c *commands) task(p Purpose) *Task {
	for i := range c.tasks {
		if t := &c.tasks[i]; p.Part != whole && t.ID == p.Task && !t.done {
			return t
		}
	}
	return nil
}

// wakeTasks looks after the leases of sessions.
func (c *Client) wakeTasks(now sim.Time, out *Output) {
	for i := range c.tasks {
		if d := (&step{&c.tasks[i], c, now, out}); !d.done {
			recipe{d}.wake()
			service{d}.wake()
		}
	}
}
