package console

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Wake goes on with what waited for an instant.
func (c *Console) Wake(in In, w Wake) (out Output) {
	t := turn{c, in, &out}
	switch w.Kind {
	case wakeConfirm:
		t.confirmed(w.Owner)
	case wakeServer:
		serving{t}.due(w.Owner)
	case wakeProgram:
		running{t}.take(w.Owner, Arrival{})
	case wakeJob:
		t.jobDue(w.Ref)
	default:
		t.workloadDue(w)
	}
	return out
}

// Event takes what happened at a client.
func (c *Console) Event(in In, e *client.Event) (out Output) {
	t := turn{c, in, &out}
	if t.host().IsServer() {
		serving{t}.onEvent(e)
		return out
	}
	if process := cmp.Or(e.Operation.Purpose.Task, e.Watch.Purpose.Task, e.Task); process != 0 && t.isCurl(process) {
		t.curlEvent(process, e)
		return out
	}
	switch e.Kind {
	case client.Returned:
		t.returned(&e.Operation)
		t.warnOfRejection(&e.Operation)
		if p := e.Operation.Purpose; p.Task != 0 && p.Part == 0 {
			t.print(p.Task, Printed{Operation: &e.Operation, Done: true})
		}
	case client.WatchReceived, client.WatchEnded:
		if p := e.Watch.Purpose; p.Task != 0 && p.Part == 0 {
			t.watched(p.Task, e)
		}
	}
	return out
}

// Arrived takes what has come over the network for a program that runs at a host.
func (c *Console) Arrived(in In, a Arrival) (out Output) {
	t := turn{c, in, &out}
	if t.host().IsServer() {
		serving{t}.arrived(a)
	} else {
		running{t}.arrived(a)
	}
	return out
}

// Reported takes the report of a client's task.
func (c *Console) Reported(in In, r *client.Report) (out Output) {
	t := turn{c, in, &out}
	switch {
	case t.isCurl(r.Task):
		t.curlReport(r)
	case r.Environ != nil:
		t.locked(r)
	case r.Load != client.LoadAsBefore:
		t.loadReported(r)
	default:
		t.print(r.Task, Printed{report: r, Done: r.Done})
	}
	return out
}

// Utility prints what etcdutl has come to.
func (c *Console) Utility(in In, command script.Command, f script.Flags, r Result) (out Output) {
	t := turn{c, in, &out}
	if note := r.Note.Or(""); note.String() != "" {
		t.remark([]msg.Text{note})
	}
	t.print(t.begin(command, optionsOf(f)), r.printed())
	return out
}
