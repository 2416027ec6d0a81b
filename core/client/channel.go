package client

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/sim"
)

// How gRPC connects (clientconn.go, resetTransportAndUnlock; backoff/backoff.go): an attempt has 20 s, or as long as
// the wait behind it if that is longer; it waits 1 s after the first that fails, then 1.6 times as long each time up
// to 2 min, a fifth more or less.
const (
	connectTimeout = 20 * sim.Second
	backoffFirst   = sim.Second
	backoffMost    = 120 * sim.Second
)

// channel returns the channel that a call or a watch goes over; if there is none yet, its endpoints are dialled.
func (b *balancer) channel(now sim.Time, a *Ask, out *Output) *channel {
	if a.channel != 0 {
		return b.byID(a.channel)
	}
	list, own := a.Endpoints, a.Endpoints == nil
	if own {
		list = b.endpoints
	}
	for i := range b.channels {
		if h := &b.channels[i]; h.task == a.Task && h.program == a.Program && h.own == own && h.every == a.AutoSync &&
			h.group == a.Group && h.options == a.Options && !h.over && (own || slices.Equal(h.given, list)) {
			return h
		}
	}
	b.dialled++
	h := channel{id: b.dialled, task: a.Task, program: a.Program, group: a.Group, own: own, given: list,
		every: a.AutoSync, options: a.Options, logins: logins{token: a.Token}}
	if h.every != 0 {
		h.syncs = now + h.every
	}
	for _, e := range list {
		h.conns = append(h.conns, conn{to: e})
	}
	b.channels = append(b.channels, h)
	last := &b.channels[len(b.channels)-1]
	for i := range last.conns { // gRPC begins anywhere; here with the one nearby
		b.dial(now, &last.conns[(i+b.Host.Number()-1)%len(last.conns)], out)
	}
	b.armConns(out)
	return last
}

// dial begins an attempt to connect.
func (b *balancer) dial(now sim.Time, k *conn, out *Output) {
	b.attempts++
	k.id, k.incarnation, k.state, k.wait = b.attempts, 0, Connecting, b.backoff(k.failures)
	k.until, k.draining = now+max(connectTimeout, k.wait), false
	out.signal(k, sim.Syn, b.Host)
}

func (b *balancer) backoff(failures int) sim.Time {
	if failures == 0 {
		return backoffFirst
	}
	wait := backoffFirst
	for ; failures > 0 && wait < backoffMost; failures-- {
		wait = wait * 16 / 10
	}
	return min(wait, backoffMost) * sim.Time(800+b.chance.Intn(401)) / 1000
}

// OnSignal takes what comes from an endpoint below the calls.
func (c *Client) OnSignal(now sim.Time, from sim.Host, s *sim.Signal, out *Output) {
	if s.Kind == sim.Closed {
		c.onClosed(now, from, s.Incarnation, out)
	} else if s.Kind == sim.GoAway {
		c.onGoAway(from, s.Incarnation)
	} else if h, k := c.conn(s.Conn); k != nil {
		switch {
		case s.Kind == sim.SynAck && k.state == Connecting:
			k.incarnation = s.Incarnation
			out.signal(k, sim.Preface, c.Host)
		case s.Kind == sim.Settings && k.state == Connecting:
			c.onConnected(now, h, k, out)
		case s.Kind == sim.Rst && k.state == Connecting:
			c.onUnreachable(now, h, k, refused, out)
		case s.Kind == sim.Pong:
			k.read = now
		}
	}
	c.settle(now, out)
}

// Why a connection could not be made.
const (
	refused = "connection refused"
	silent  = "no answer in time"
)

// onConnected lets all that waits for a ready connection go.
func (c *Client) onConnected(now sim.Time, h *channel, k *conn, out *Output) {
	if k.lost {
		out.Events = append(out.Events, Event{Kind: Reached, Endpoint: k.to.Host, Task: h.task})
	}
	k.state, k.failures, k.lost, k.read, k.seen, k.pinging = Ready, 0, false, now, now, false
	if idle, _ := h.keepalive(); idle > 0 {
		k.looks = now + idle
	}
	c.reshuffle(h)
	c.sendWaiting(now, h, out)
}

// sendWaiting sends the calls and opens the watches that wait on a channel.
func (c *Client) sendWaiting(now sim.Time, h *channel, out *Output) {
	id := h.id
	for i := range c.open {
		if op := &c.open[i]; op.channel == id && op.isWaiting() {
			c.send(now, op, out)
		}
	}
	for _, list := range [...][]Watch{c.watches, c.hidden} {
		for i := range list {
			if list[i].channel == id && list[i].waiting {
				c.openStream(now, &list[i], out)
			}
		}
	}
}

// onUnreachable ends an attempt that has failed.
func (b *balancer) onUnreachable(now sim.Time, h *channel, k *conn, why string, out *Output) {
	k.state, k.until, k.lost = TransientFailure, now+k.wait, true
	k.failures++
	h.noteFailure(why)
	out.Events = append(out.Events, Event{Kind: Unreachable, Endpoint: k.to.Host, Task: h.task, Until: k.until, Text: why})
	b.reshuffle(h)
}

// onClosed ends the connections to a process that has ended.
func (c *Client) onClosed(now sim.Time, from sim.Host, incarnation uint32, out *Output) {
	var list []uint64
	for i := range c.channels {
		for _, k := range c.channels[i].conns {
			if k.to.Host == from && k.state != TransientFailure && k.incarnation != 0 && k.incarnation <= incarnation {
				list = append(list, k.id)
			}
		}
	}
	for _, id := range list {
		c.breakConn(now, id, api.ErrConnection, out)
	}
	c.closeLink(now, Link{Member: from, Incarnation: incarnation}, out)
}

// OnBroken takes the news that a connection is of no use any more.
func (c *Client) OnBroken(now sim.Time, id uint64, why string, out *Output) {
	c.breakConn(now, id, why, out)
	c.settle(now, out)
}

// breakConn ends a connection, dials its endpoint again, and ends what went over it with an error.
func (c *Client) breakConn(now sim.Time, id uint64, why string, out *Output) {
	h, k := c.conn(id)
	switch {
	case k == nil:
		return
	case k.state == Connecting:
		c.onUnreachable(now, h, k, why, out)
		return
	default:
		out.Events = append(out.Events, Event{Kind: Unreachable, Endpoint: k.to.Host, Task: h.task, Until: now, Text: why})
		c.eachStream(id, func(w *Watch) { c.closeStream(w, out) })
		if k.lost = true; k.leaving {
			c.abandon(k)
		} else {
			c.dial(now, k, out)
		}
	}
	c.reshuffle(h)
	for i := 0; i < len(c.open); {
		if op := &c.open[i]; op.conn != id || c.onAttempt(now, i, &etcd.Response{Err: why, Executed: true}, out) {
			i++
		}
	}
	c.eachStream(id, func(w *Watch) { c.resume(now, w, why, out) })
}

// eachStream does something with each watch whose stream goes over a connection.
func (s *subscriptions) eachStream(id uint64, do func(*Watch)) {
	for _, list := range [...][]Watch{s.watches, s.hidden} {
		for i := range list {
			if list[i].conn == id && list[i].Stream != 0 {
				do(&list[i])
			}
		}
	}
}
