package client

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
)

// A real program balances, retries and times out by itself. For its requests, a Client is only the machine's end of a
// TCP connection. They are still Operations and Watches, so that the checkers and the views treat them like any other.

// Link names a real program's connections to one process of a member.
type Link struct {
	Member      sim.Host
	Incarnation uint32

	// Local says that the member's Lock or Election service makes the calls for the program. They are the client's
	// operations like any other, but do not cross the network.
	Local bool
}

// The bits that mark the numbers of such connections, which belong to no channel.
const (
	externalConn = 1 << 63
	localConn    = 1 << 62
)

// IsLocal reports whether a connection is that of a Link that is Local.
func IsLocal(conn uint64) bool { return conn&localConn != 0 }

// IsExternal reports whether a connection is a real program's.
func IsExternal(conn uint64) bool { return conn&externalConn != 0 }

func (l Link) conn() uint64 {
	return externalConn | rng.Bit(l.Local)*localConn | uint64(l.Incarnation)<<8 | uint64(l.Member)
}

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
		Purpose:  Purpose{Ref: ref, External: true, Local: to.Local},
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

// renewal is a real program's open keep-alive stream. Each keep-alive on it is a call of its own.
type renewal struct {
	ref  uint64
	link Link
}

// OpenRenewal notes that a real program has opened a keep-alive stream.
func (c *Client) OpenRenewal(ref uint64, to Link) {
	c.renewals = append(slices.Clip(c.renewals), renewal{ref, to})
}

// closeRenewals reports whether it has closed any.
func (c *Client) closeRenewals(is func(renewal) bool) bool {
	if !slices.ContainsFunc(c.renewals, is) {
		return false
	}
	c.renewals = slices.DeleteFunc(slices.Clone(c.renewals), is)
	return true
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
		return c.closeRenewals(func(r renewal) bool { return r.ref == ref })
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
	c.closeRenewals(func(r renewal) bool { return r.link.endedBy(process) })
}

// resetLinks fails what real programs have open at a member that goes on running, and so has to be told. Local calls
// are left alone: the service cancels them itself when it notices.
func (c *Client) resetLinks(now sim.Time, member sim.Host, out *Output) {
	for i := 0; i < len(c.open); {
		op := &c.open[i]
		if !op.Purpose.External || op.Purpose.Local || op.Endpoint != member {
			i++
			continue
		}
		op.Err = api.ErrConnection
		op.abandon()
		c.finish(i, now, rule.None, out)
	}

	for _, s := range c.external {
		if s.link.Member == member && !s.link.Local && !s.ended {
			c.endStream(s, api.ErrConnection, out)
			s.send(&etcd.ClientMessage{End: true}, out)
			out.Deliveries = append(out.Deliveries, Delivery{Ref: s.ref, Err: api.ErrConnection})
		}
	}
	c.closeRenewals(func(r renewal) bool { return r.link.Member == member })
}

// ReceivesLocally reports whether a member's response, or its message on a stream, is for a Link that is Local.
func (c *Client) ReceivesLocally(p sim.Payload) bool {
	switch p := p.(type) {
	case *etcd.Response:
		return IsLocal(c.Over(p.ID))
	case *etcd.ServerMessage:
		s := c.streamByID(p.Stream)
		return s != nil && s.link.Local
	}
	return false
}
