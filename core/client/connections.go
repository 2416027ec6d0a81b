package client

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/sim"
)

// All of a machine's connections to one member, whether simulated or real programs have made them.

// connsTo returns the simulated programs' connections that a member has accepted.
func (b *balancer) connsTo(member sim.Host) (ids []uint64) {
	for i := range b.channels {
		for _, k := range b.channels[i].conns {
			if k.to.Host == member && k.state != TransientFailure && k.incarnation != 0 {
				ids = append(ids, k.id)
			}
		}
	}
	return ids
}

// IsConnectedTo reports whether a simulated program has a connection to a member.
func (c *Client) IsConnectedTo(member sim.Host) bool { return len(c.connsTo(member)) > 0 }

// onGoAway keeps new calls and streams away from a process that is shutting down. Those that are open go on.
func (c *Client) onGoAway(member sim.Host, incarnation uint32) {
	for _, id := range c.connsTo(member) {
		if _, k := c.conn(id); k.incarnation == incarnation {
			k.draining = true
		}
	}
}

// WaitsAt reports whether a call or a keep-alive stream is open at a member.
func (c *Client) WaitsAt(member sim.Host) bool {
	isCall := func(op Operation) bool { return op.Endpoint == member && op.conn != 0 }
	return slices.ContainsFunc(c.open, isCall) || c.renewsAt(member)
}

func (c *Client) renewsAt(member sim.Host) bool {
	isSimulated := func(t Task) bool { return t.keep.on && c.Leads(t.keep.conn) == member }
	isReal := func(r renewal) bool { return r.link.Member == member }
	return slices.ContainsFunc(c.tasks, isSimulated) || slices.ContainsFunc(c.renewals, isReal)
}

// MemberInUse returns the member that has the client's newest watch, or else one of its keep-alive streams, or else
// its latest request. Streams come first because they stay on one member, whereas calls go to each in turn.
func (c *Client) MemberInUse() sim.Host {
	for _, list := range [...][]Watch{c.watches, c.hidden} {
		for i := range slices.Backward(list) {
			if w := &list[i]; !w.Ended && w.Stream != 0 {
				return w.Endpoint
			}
		}
	}
	for member := range sim.MaxMembers {
		if c.renewsAt(sim.Member(member + 1)) {
			return sim.Member(member + 1)
		}
	}
	if n := len(c.open); n > 0 && c.open[n-1].Endpoint != 0 {
		return c.open[n-1].Endpoint
	}
	return c.last
}

// Reset breaks the connections to a member, as a TCP reset does. The member goes on, and programs connect again.
func (c *Client) Reset(now sim.Time, member sim.Host, out *Output) {
	for _, id := range c.connsTo(member) {
		c.breakConn(now, id, api.ErrConnection, out)
	}
	c.resetLinks(now, member, out)
	c.settle(now, out)
}
