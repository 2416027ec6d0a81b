package console

import (
	"math"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/ctl"
	"github.com/etcdscope/etcdscope/core/internal/gateway"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/shell"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A request of curl to the JSON gateway is an ordinary call or watch of the client, without what etcd's Go client adds:
// retries, deadlines, keepalive pings and a limit on the request's size.

// beginRPC starts the process that a job waits for. Its command is the job's own, which is how isCurl knows it.
func (t turn) beginRPC(j job, want *shell.Wanted) {
	machine, _ := want.Member.Member()
	t.Machine = sim.Member(machine)
	j.waits = t.begin(j.command, ctl.Options{})
	if want.Within > 0 {
		j.until = t.Now + want.Within
		j.kills = false
		t.wakeAt(j.until, &j)
	}
	t.shells.put(j)

	rpc := want.RPC
	endpoints := []client.Endpoint{{Host: sim.Member(rpc.Member)}}
	options := client.Options{MaxSend: math.MaxInt32, KeepaliveTime: -1, RequireLeader: rpc.RequireLeader}
	if rpc.Service.Method != 0 {
		command := client.Command{Kind: client.Gateway, Service: rpc.Service, Token: rpc.Token, Endpoints: endpoints,
			Options: options}
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) { c.Begin(now, j.waits, command, out) }))
		return
	}
	if rpc.Call == nil && rpc.Watch == nil {
		return
	}
	t.ask(client.Ask{
		Purpose:    client.Purpose{Task: j.waits},
		Call:       rpc.Call,
		Watch:      rpc.Watch,
		Endpoints:  endpoints,
		Options:    options,
		Token:      rpc.Token,
		NoDeadline: true,
		Once:       true,
	})
	for range rpc.Progress {
		t.step(Act(func(c *client.Client, now sim.Time, out *client.Output) {
			watches := c.Watches()
			c.Progress(now, watches[len(watches)-1].ID, out)
		}))
	}
}

func (t turn) isCurl(process uint64) bool {
	p := t.process(process)
	if p == nil {
		return false
	}
	_, is := p.command.(script.Shell)
	return is
}

// curlEvent gives curl what has happened to its request.
func (t turn) curlEvent(process uint64, e *client.Event) {
	switch {
	case e.Kind == client.Unreachable && e.Until > t.Now: // the member went away while curl was connecting
		t.failRPC(process, api.ErrConnection)
		t.endProcess(process, true)
	case e.Operation.Purpose.Part != 0, e.Watch.Hidden(): // A service's own calls are not curl's business.
	case e.Kind == client.Returned && e.Operation.Err != "":
		t.failRPC(process, e.Operation.Err)
	case e.Kind == client.Returned:
		t.printJSON(process, Printed{Operation: &e.Operation, Done: true})
	case e.Message != nil: // the stream stays open even if this cancels the watch
		t.printJSON(process, Printed{event: e})
	case e.Kind == client.WatchEnded && e.Text == "":
		t.print(process, Printed{event: e, Done: true})
	case e.Kind == client.WatchEnded:
		t.failRPC(process, e.Text)
	}
}

// curlReport gives curl a response of the Lock or Election service, or the end of its request.
func (t turn) curlReport(r *client.Report) {
	switch {
	case r.Service != nil:
		t.print(r.Task, Printed{text: &script.Refusal{Stdout: gateway.ServiceReply(r.Service)}})
	case r.Err != "":
		t.failRPC(r.Task, r.Err)
	default:
		t.print(r.Task, Printed{text: &script.Refusal{}, Done: true})
	}
}

func (t turn) failRPC(process uint64, text string) {
	t.print(process, Printed{text: &script.Refusal{Stderr: text, Exit: ctl.ExitError}, Done: true})
}

func (t turn) printJSON(process uint64, p Printed) {
	size := 0
	p.values(func(key, value string) { size += len(key) + len(value) })

	p.text = &script.Refusal{}
	switch {
	case ctl.TooLargeToPrint(size):
		p.text.Stderr = unsupported.Text("printing a response this large", `Read less, with "limit" or "keys_only".`)
		p.text.Exit = unsupported.Exit
	case p.event != nil:
		p.text.Stdout = gateway.Line(gateway.WatchReply(p.event.Header, p.event.Message))
	default:
		p.text.Stdout = gateway.Reply(p.Operation.Request.Call, p.Operation.Response.Reply)
	}
	t.print(process, p)
}
