package realtime

import (
	"context"
	"time"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Conn is where a request comes from: a link, and the process of its member that has accepted the connection.
type Conn struct {
	Link
	Incarnation uint32
}

// Refusal is the error for a request that never reached its member, because it is malformed or not simulated.
type Refusal struct{ Reason error }

func (r *Refusal) Error() string { return r.Reason.Error() }
func (r *Refusal) Unwrap() error { return r.Reason }

// Call sends a request and waits for its outcome, which may be an error of etcd's. The caller sets the RPC's method,
// message and metadata. The error is a *Refusal, ErrStopped or the context's.
func (c *Cluster) Call(ctx context.Context, from Conn, rpc script.RPC) (client.Delivery, error) {
	if err := ctx.Err(); err != nil {
		return client.Delivery{}, err
	}
	c.address(&rpc, from)
	if deadline, has := ctx.Deadline(); has {
		rpc.Timeout = min(max(sim.Time(time.Until(deadline).Microseconds()), 1), script.TimeMax)
	}

	var refusal error // is set before the answer is sent
	answer := make(chan client.Delivery, 1)
	c.post(func() {
		if !c.reaches(from) {
			answer <- client.Delivery{Err: api.ErrConnection}
			return
		}
		c.calls[rpc.ID] = answer
		if err := c.do(rpc); err != nil {
			delete(c.calls, rpc.ID)
			refusal = &Refusal{err}
			answer <- client.Delivery{}
		}
	})

	select {
	case d := <-answer:
		return d, refusal
	case <-c.stopped:
		return client.Delivery{}, ErrStopped
	case <-ctx.Done():
		c.post(func() { _ = c.do(about(rpc, script.RPCCancel)) }) // It may have ended meanwhile.
		return client.Delivery{}, ctx.Err()
	}
}

// OpenRenewal notes that a keep-alive stream is open until the function that it returns is called. A member that is
// shutting down waits for it.
func (c *Cluster) OpenRenewal(from Conn) (end func()) {
	rpc := script.RPC{Method: script.RPCRenew}
	c.address(&rpc, from)
	c.post(func() {
		if c.reaches(from) {
			_ = c.do(rpc)
		}
	})
	return func() {
		c.post(func() { _ = c.do(about(rpc, script.RPCCancel)) }) // The member may have closed it.
	}
}

// Held notes that something between a program and its member cannot get through for now.
func (c *Cluster) Held(from Conn) {
	rpc := script.RPC{Method: script.RPCHeld}
	c.address(&rpc, from)
	c.post(func() { _ = c.do(rpc) })
}

func (c *Cluster) address(rpc *script.RPC, from Conn) {
	rpc.Client = script.ClientName(from.Client)
	rpc.Member = script.MemberName(from.Member)
	rpc.ID = c.ids.Add(1)
}

// about returns an RPC that acts on the call or the stream that another has begun.
func about(begun script.RPC, method string) script.RPC {
	return script.RPC{Client: begun.Client, Member: begun.Member, ID: begun.ID, Method: method}
}

// reaches reports whether the process that has accepted a connection still runs.
func (c *Cluster) reaches(from Conn) bool {
	m := c.world.Members()[from.Member-1]
	return m.Up() && m.Incarnation() == from.Incarnation
}

// deliver is called by the world, in the middle of a turn.
func (c *Cluster) deliver(d client.Delivery) {
	if answer, waits := c.calls[d.Ref]; waits {
		delete(c.calls, d.Ref)
		answer <- d
	} else if s := c.streams[d.Ref]; s != nil {
		s.push(d)
	}
}
