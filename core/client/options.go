package client

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/pb"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
)

// Options are the settings of a process's etcd client. A zero field means the program's default.
type Options struct {
	MaxSend, MaxRecv int      // the largest request and response, in bytes
	DialTimeout      sim.Time // negative: none
	KeepaliveTime    sim.Time // negative: no keepalive pings
	KeepaliveTimeout sim.Time
	RequireLeader    bool   // a member without a leader rejects every request
	User, Password   string // it logs in if it has both
}

func (o Options) fold(h uint64) uint64 {
	if o == (Options{}) {
		return h
	}
	if o.hasPassword() {
		h = rng.Fold(h, rng.Name(o.User), rng.Name(o.Password))
	}
	h = rng.Optional(h, 0, rng.Bit(o.RequireLeader))
	return rng.Fold(h, uint64(o.MaxSend), uint64(o.MaxRecv), uint64(o.DialTimeout), uint64(o.KeepaliveTime),
		uint64(o.KeepaliveTimeout))
}

func (o Options) sendLimit() int { return cmp.Or(o.MaxSend, api.DefaultSendLimit) }

// firstKeepAlive is how long a session waits for the answer to its first keep-alive (client/v3/lease.go, NewLease).
func (o Options) firstKeepAlive() sim.Time {
	switch {
	case o.DialTimeout < 0:
		return 5 * sim.Second
	case o.DialTimeout > 0:
		return o.DialTimeout + sim.Second
	}
	return firstReply
}

// keepalive returns the channel's keepalive settings.
func (h *channel) keepalive() (time, timeout sim.Time) {
	usual := keepalives[h.program]
	return cmp.Or(h.options.KeepaliveTime, usual.time), cmp.Or(h.options.KeepaliveTimeout, usual.timeout)
}

// marshalTime is how long the client takes to find that a request is too large. Without it, a load that sends its next
// request as soon as one fails would never let time pass.
const marshalTime = sim.Millisecond

// tooLargeToSend reports whether an operation exceeds its channel's send limit, and if so makes it fail shortly. gRPC
// checks that once it has a connection, and sends nothing.
func (h *channel) tooLargeToSend(now sim.Time, op *Operation, out *Output) bool {
	size, over := api.Exceeds(op.Request.Call, h.options.sendLimit())
	if over && op.Err == "" {
		op.Err, op.Return = api.SendError(size, h.options.sendLimit()), min(op.Return, now+marshalTime)
		out.wake(op.Return)
	}
	return over
}

// received returns a response as the caller gets it: an error if it exceeds the channel's receive limit. The member has
// carried the request out all the same.
func (h *channel) received(op *Operation, resp *etcd.Response) *etcd.Response {
	if h == nil || h.options.MaxRecv == 0 || resp.Err != "" {
		return resp
	}
	sizes := []int{api.ReplySize(op.Request.Call, resp.Reply)}
	if r, ok := op.Request.Call.(api.Range); ok && r.Stream {
		sizes = api.StreamChunks(r, resp.Reply, etcd.DefaultMaxRequestBytes)
	}
	for _, size := range sizes {
		if size > h.options.MaxRecv {
			return &etcd.Response{ID: resp.ID, Err: api.ReceiveError(size, h.options.MaxRecv), Executed: true}
		}
	}
	return resp
}

// watchSendError returns the error for a watch request that exceeds the channel's send limit, or "".
func (h *channel) watchSendError(r *watch.Request) string {
	n := pb.TextSize(r.Key) + pb.TextSize(r.End) + pb.NumberSize(uint64(r.Start))
	for _, set := range [...]bool{r.PrevKV, r.ProgressNotify, r.Fragment} {
		n += pb.NumberSize(rng.Bit(set))
	}
	if filters := int(rng.Bit(r.NoPut) + rng.Bit(r.NoDelete)); filters > 0 {
		n += pb.NestedSize(filters)
	}
	if size := pb.NestedSize(n); size > h.options.sendLimit() {
		return api.SendError(size, h.options.sendLimit())
	}
	return ""
}

// watchReceiveError returns the error for a watch response that exceeds the channel's receive limit, or "".
func (h *channel) watchReceiveError(d *etcd.ServerMessage) string {
	if h == nil || h.options.MaxRecv == 0 || d.Message == nil {
		return ""
	}
	size := d.Message.Size(watch.Header{ClusterID: d.Header.ClusterID, MemberID: d.Header.MemberID,
		Term: d.Header.RaftTerm})
	if size > h.options.MaxRecv {
		return api.ReceiveError(size, h.options.MaxRecv)
	}
	return ""
}
