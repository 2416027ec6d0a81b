package client

import (
	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/lockservice"
)

// gateway is a step of curl's request to the Lock or Election service. In etcd, the member makes the service's calls.
// Here they go over curl's connection, so that they are drawn and checked like any other.
type gateway struct{ *step }

func (d gateway) begin() {
	d.service = lockservice.Call{Request: d.Service}
	d.take(d.service.Begin())
}

func (d gateway) take(next lockservice.Step) {
	for i := range next.Responses {
		d.report(Report{Service: &next.Responses[i]})
	}
	switch {
	case next.IsDone():
		d.fail("", next.Err)
	case !next.Waits:
		d.ask(Ask{Purpose: Purpose{Part: forGateway}, Call: next.Call, Watch: next.Watch, Token: d.Token,
			NoDeadline: true, Once: true})
	}
}

func (d gateway) onOutcome(op *Operation) {
	if op.Err != "" {
		d.onError(op.Err)
	} else {
		d.take(d.service.Returned(op.Response.Reply))
	}
}

func (d gateway) onWatch(w *Watch, m *etcd.ServerMessage) {
	if w.Ended {
		d.onError(w.Err)
		return
	}
	next := d.service.Received(m.Header, m.Message)
	if !next.Waits {
		d.c.hangUp(w, d.out)
	}
	d.take(next)
}

func (d gateway) onError(err string) {
	if err != api.ErrConnection && err != api.ErrTimedOut {
		d.take(d.service.Failed(err))
		return
	}
	d.fail("", err)
	d.abandon()
}

// abandon takes the key back once curl has gone. It gives up before it would redial, because a member that has crashed
// takes nothing back after its restart.
func (d gateway) abandon() {
	if call := d.service.Abandoned(); call != nil {
		d.out.Asks = append(d.out.Asks, Ask{Purpose: Purpose{Task: d.ID}, Call: call, Endpoints: d.Endpoints, Once: true,
			Deadline: d.now + backoffFirst - sim.Millisecond})
	}
}
