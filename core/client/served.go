package client

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
)

// What an API server asks of etcd has the Part Served, and a Ref by which the server knows it. Its watches are like
// those of tasks: no person has asked for them, and they are forgotten when they have ended.

// served returns the watch of an API server; nil if it has ended.
func (s *subscriptions) served(ref uint64) *Watch {
	for i := range s.hidden {
		if w := &s.hidden[i]; w.Purpose.Part == Served && w.Purpose.Ref == ref && !w.Ended {
			return w
		}
	}
	return nil
}

// ServedWatches returns the watches that an API server has on etcd.
func (c *Client) ServedWatches() (list []Watch) {
	for i := range c.hidden {
		w := &c.hidden[i]
		if w.Purpose.Part == Served && !w.Ended {
			list = append(list, *w)
		}
	}
	return list
}

// CancelServed ends a watch or a call that its API server wants no more.
func (c *Client) CancelServed(now sim.Time, ref uint64, out *Output) {
	if w := c.served(ref); w != nil {
		c.hangUp(w, out)
	}
	asked := func(op Operation) bool { return op.Purpose.Part == Served && op.Purpose.Ref == ref }
	if i := slices.IndexFunc(c.open, asked); i >= 0 {
		c.cancelCall(i, now, out)
	}
	c.settle(now, out)
}

// ProgressServed asks up to which revision a watch of an API server has received everything.
func (c *Client) ProgressServed(now sim.Time, ref uint64, out *Output) {
	if w := c.served(ref); w != nil {
		w.asks++
		c.askProgress(now, w, out)
	}
	c.settle(now, out)
}

// StopServer ends an API server's process with its connections. What it has asked for may still be done.
func (c *Client) StopServer(now sim.Time, out *Output) {
	for len(c.open) > 0 {
		c.cancelCall(0, now, out)
	}
	for i := range c.hidden {
		if w := &c.hidden[i]; !w.Ended {
			c.hangUp(w, out)
		}
	}
	clear(c.channels)
	c.channels = c.channels[:0]
	c.settle(now, out)
}
