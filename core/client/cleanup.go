package client

import "github.com/etcdscope/etcdscope/core/sim"

// settle looks after what an input may have left: processes that have ended, and the next wake.
func (c *Client) settle(now sim.Time, out *Output) {
	c.tidy(now, out)
	c.sweep()
	c.armConns(out)
}

// tidy drops the tasks that are over, and lets the processes end whose commands are: nothing of them is left.
func (c *Client) tidy(now sim.Time, out *Output) {
	kept := c.tasks[:0]
	for i := range c.tasks {
		if c.tasks[i].done {
			c.exits = append(c.exits, c.tasks[i].ID)
		} else {
			kept = append(kept, c.tasks[i])
		}
	}
	clear(c.tasks[len(kept):])
	c.tasks = kept
	for i := 0; i < len(c.exits); i++ {
		c.exit(now, c.exits[i], out)
	}
	c.exits = nil
}

// exit ends a process with its connections.
func (c *Client) exit(now sim.Time, id uint64, out *Output) {
	for i := 0; i < len(c.open); {
		if op := &c.open[i]; op.Purpose.Task == id {
			c.cancelCall(i, now, out)
		} else {
			i++
		}
	}
	for i := range c.hidden {
		if w := &c.hidden[i]; w.Purpose.Task == id && !w.Ended {
			c.hangUp(w, out)
		}
	}
	kept := c.channels[:0]
	for i := range c.channels {
		if c.channels[i].task != id {
			kept = append(kept, c.channels[i])
		}
	}
	clear(c.channels[len(kept):])
	c.channels = kept
}
