package client

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A real program balances, retries and times out by itself. For its requests, a Client is only the machine's end of a
// TCP connection. They are still Operations and Watches, so that the checkers and the views treat them like any other.

// Link names a real program's connections to one process of a member.
type Link struct {
	Member      sim.Host
	Incarnation uint32
}

// externalConn marks the numbers of such connections, which belong to no channel.
const externalConn = 1 << 63

// IsExternal reports whether a connection is a real program's.
func IsExternal(conn uint64) bool { return conn&externalConn != 0 }

func (l Link) conn() uint64 { return externalConn | uint64(l.Incarnation)<<8 | uint64(l.Member) }

func linkOf(conn uint64) Link { return Link{Member: sim.Host(conn), Incarnation: uint32(conn >> 8)} }

// endedBy reports whether the end of a process is also that of this link.
func (l Link) endedBy(process Link) bool {
	return l.Member == process.Member && l.Incarnation <= process.Incarnation
}

func (l Link) send(payload sim.Payload, out *Output) {
	out.Send(orderRequests, sim.Send{To: l.Member, Conn: l.conn(), Incarnation: l.Incarnation, Payload: payload})
}

// Delivery is what reaches a real program: the end of a call, or the next message of a watch stream.
type Delivery struct {
	Ref     uint64 // the program's number for the call or the stream
	Call    api.Call
	Reply   api.Reply
	Message *etcd.ServerMessage // of a stream, unless it has ended
	Err     string
}

// Forward sends a real program's request. After is as in an Ask.
func (c *Client) Forward(now sim.Time, ref uint64, req *etcd.Request, to Link, after int, out *Output) {
	op := Operation{
		Request:  req,
		Endpoint: to.Member,
		Call:     now,
		Return:   never,
		After:    after,
		Purpose:  Purpose{Ref: ref, External: true},
		once:     true,
		conn:     to.conn(),
	}
	if _, renews := req.Call.(api.LeaseKeepAlive); renews {
		op.Purpose.Part = keep
	}

	c.last = to.Member
	c.open = append(c.open, op)
	out.Events = append(out.Events, Event{Kind: Called, Operation: op})
	to.send(req, out)
}

// CancelExternal ends a call or a stream that its program has given up. It reports whether there was one.
func (c *Client) CancelExternal(now sim.Time, ref uint64, out *Output) bool {
	if s := c.externalStream(ref); s != nil {
		c.endStream(s, "", out)
		s.send(&etcd.ClientMessage{End: true}, out)
		return true
	}

	i := slices.IndexFunc(c.open, func(op Operation) bool { return op.Purpose.External && op.Purpose.Ref == ref })
	if i < 0 {
		return false
	}
	op := &c.open[i]
	op.Err = api.ErrCanceled
	if deadline := op.Request.Deadline; deadline != 0 && now+deadlineSlack >= deadline {
		op.Err = api.ErrDeadline
	}
	op.abandon()
	c.finish(i, now, rule.None, out)
	return true
}

// deadlineSlack is how much sooner a program's deadline may pass than the copy of it that came with the request.
const deadlineSlack = 20 * sim.Millisecond

// deliver passes the outcome of a call on to its program, and tells the member if it is still working on it.
func (c *Client) deliver(op *Operation, out *Output) {
	d := Delivery{Ref: op.Purpose.Ref, Call: op.Request.Call, Err: op.Err}
	if op.Response != nil {
		d.Reply = op.Response.Reply
	}
	out.Deliveries = append(out.Deliveries, d)

	if op.conn != 0 {
		to := linkOf(op.conn)
		s := &sim.Signal{Kind: sim.Cancel, Client: c.Host, Conn: op.conn, Incarnation: to.Incarnation,
			Request: op.Request.ID}
		out.Send(orderStreams, sim.Send{To: to.Member, Conn: op.conn, Incarnation: to.Incarnation, Signal: s})
	}
}

// closeLink fails what real programs have open at a process that has ended.
func (c *Client) closeLink(now sim.Time, process Link, out *Output) {
	for i := 0; i < len(c.open); {
		if conn := c.open[i].conn; IsExternal(conn) && linkOf(conn).endedBy(process) {
			c.onAttempt(now, i, &etcd.Response{Err: api.ErrConnection, Executed: true}, out)
		} else {
			i++
		}
	}

	for _, s := range slices.Clone(c.external) {
		if s.link.endedBy(process) {
			c.failStream(s, api.ErrConnection, out)
		}
	}
}
