package client

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Outcome is what a client knows of an operation.
type Outcome uint8

// The outcomes.
const (
	Waiting Outcome = iota
	Acknowledged
	Failed
	Indeterminate

	Outcomes = iota // how many there are
)

// String returns the outcome as it is shown.
func (o Outcome) String() string {
	return [...]string{"waiting", "acknowledged", "failed", "indeterminate"}[o]
}

// Operation is one request with what became of it.
type Operation struct {
	Request     *etcd.Request
	Endpoint    sim.Host // the member that it was last sent to; 0: it has not been sent
	Call        sim.Time
	Return      sim.Time // while Waiting: the deadline
	Outcome     Outcome
	Response    *etcd.Response // the answer; nil: none came
	Err         string         // what the user sees if there is no good answer
	Attempts    int            // how often it was sent again after an answer
	After       int            // how many operations of all clients had an outcome when it began
	Purpose     Purpose
	once        bool     // it is not repeated, whatever it is
	mayHaveRun  bool     // an earlier attempt may have been carried out
	LoginFailed bool     // Err is that of its process's first login, so it was never sent
	logins      uint32   // how many its channel must have completed before it is sent
	again       sim.Time // when it is tried again; 0: it is not waiting for that
	only        sim.Host // the member that it can go to, if there is just one
	channel     uint64   // that it goes over
	conn        uint64   // that it is on its way over; 0: none
	stream      uint64   // the connection that it went over last, or is to go over if that is still ready; 0: any
	rejection   *rejection
}

// Target returns the member that the operation was last sent to or, if it was never sent, the only one that it could go
// to. It returns 0 if there is neither.
func (o *Operation) Target() sim.Host { return cmp.Or(o.Endpoint, o.only) }

// Reported returns the outcome to show to people. Outcome calls an unanswered inquiry such as a member list
// indeterminate, and is part of a run's digest; to a person, that request simply failed.
func (o *Operation) Reported() Outcome {
	if o.Outcome == Indeterminate && api.Inquires(o.Request.Call) {
		return Failed
	}
	return o.Outcome
}

// isWaiting reports whether an operation waits for a ready connection.
func (o *Operation) isWaiting() bool { return o.conn == 0 && o.again == 0 }

// Patience returns how long the client waits for an answer; ok is false if it waits for as long as the connection
// holds.
func (o *Operation) Patience() (span sim.Time, ok bool) { return o.Return - o.Call, o.Return != never }

// abandon gives an operation the outcome that it has when nobody waits for it any more.
func (o *Operation) abandon() {
	o.Outcome = Failed
	if (o.mayHaveRun || o.conn != 0) && !o.Request.Reads() {
		o.Outcome = Indeterminate
	}
}

// cancelCall ends an open operation whose caller has lost interest.
func (c *Client) cancelCall(i int, now sim.Time, out *Output) {
	c.open[i].Err = api.ErrCanceled
	c.open[i].abandon()
	c.finish(i, now, rule.None, out)
}

// cancelAtMember tells the member that is working on an operation, if any, that nobody waits for it anymore.
func (c *Client) cancelAtMember(op *Operation, out *Output) {
	if op.conn == 0 {
		return
	}
	if _, k := c.conn(op.conn); k != nil {
		s := &sim.Signal{Kind: sim.Cancel, Client: c.Host, Conn: k.id, Incarnation: k.incarnation, Request: op.Request.ID}
		out.Send(orderStreams, sim.Send{To: k.to.Host, Conn: k.id, Incarnation: k.incarnation, Signal: s})
	}
}

func (c *Client) finish(i int, now sim.Time, why rule.ID, out *Output) {
	op := c.open[i]
	op.Return = now
	c.recordCall(&op)
	if op.Purpose.External {
		c.deliver(&op, out)
	} else {
		c.cancelAtMember(&op, out)
	}
	if op.again != 0 {
		c.retries--
	}
	if i == 0 { // the most frequent case, and there may be thousands behind it
		c.open = c.open[1:]
	} else {
		c.open = append(c.open[:i], c.open[i+1:]...)
	}
	out.Events = append(out.Events, Event{Kind: Returned, Rule: why, Operation: op})
	if op.Purpose.Task != 0 && op.Purpose.Part == whole {
		c.exits = append(c.exits, op.Purpose.Task)
		c.onMemberList(&op)
	}
	c.onTaskCall(now, &op, out)
}
