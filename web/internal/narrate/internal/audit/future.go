package audit

import (
	"fmt"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// fork returns a world in which nothing more is done than has been done so far.
func (m *moment) fork() *world.World {
	w := m.Clone()
	w.Follow(w.Commanded())
	return w
}

// electionTimeout is the longest of the members' election timeouts, before it is randomized.
func electionTimeout(w *world.World) (longest sim.Time) {
	for _, m := range w.Members() {
		longest = max(longest, m.Config().Tick*sim.Time(m.Config().ElectionTicks))
	}
	return longest
}

func pass(w *world.World, span sim.Time) { w.Advance(w.Now()+span, math.MaxInt32) }

// do gives a command, and waits for the requests that it sends or the member that it starts.
func do(w *world.World, line string) error {
	const patience = 3 * sim.Minute
	c, err := script.Parse(line)
	if err != nil {
		return err
	}
	before := w.Requests()
	if err := w.Do(c); err != nil {
		return fmt.Errorf("%s: %w", line, err)
	}

	isOpen := func(c *client.Client) bool {
		return slices.ContainsFunc(c.Open(), func(op client.Operation) bool {
			return op.Request.ID > before && op.Purpose.Task != 0 && !op.Purpose.Routine()
		})
	}
	isStarting := func() bool {
		restart, isRestart := c.(script.Restart)
		h, err := w.Host(restart.Member)
		if !isRestart || err != nil || !h.IsMember() {
			return false
		}
		_, starting := w.Starting(h)
		return starting
	}
	limit := w.Now() + patience
	for w.Now() < limit && w.Broken() == nil && (slices.ContainsFunc(w.Clients(), isOpen) || isStarting()) {
		pass(w, sim.Millisecond)
	}
	return nil
}

// looks is how often a claim is evaluated while time passes.
const looks = 16

func init() {
	register(func(m *moment, c claim.After) error {
		return m.once(fmt.Sprintf("%#v", c), func() error { return m.comesTrue(c) })
	})
}

// wasInterrupted reports whether an election has cost a compaction its answer, from a record on. A person would send it
// again.
func wasInterrupted(w *world.World, from uint64) bool {
	isElected, isLost := false, false
	records(w, func(r *journal.Record) {
		isElected = isElected || r.Seq >= from && isRaft(r, raft.BecameLeader)
		if isElected && isOfKind(r, client.Returned) {
			_, compacts := r.Client.Operation.Request.Call.(api.Compaction)
			isLost = isLost || compacts && r.Client.Operation.Outcome == client.Indeterminate
		}
	})
	return isLost
}

func (m *moment) comesTrue(c claim.After) error {
	w := m.fork()
	for _, line := range c.Do {
		if err := do(w, line); err != nil {
			return err
		}
	}
	hasLostRequest := wasInterrupted(w, m.Journal().Next())

	if c.AtEnd {
		pass(w, c.Within)
	}
	err := m.auditor.momentOf(w).check(c.Claim)
	for i := 0; err != nil && !c.AtEnd && c.Within > 0 && i < looks; i++ {
		pass(w, c.Within/looks)
		err = m.auditor.momentOf(w).check(c.Claim)
	}
	// A run whose rules were switched off can stop at any moment. That refutes no forecast.
	if err == nil || w.Broken() != nil {
		return nil
	}
	if hasLostRequest {
		return errUndecidable
	}
	return fmt.Errorf("%v after %q: %w", c.Within, c.Do, err)
}
