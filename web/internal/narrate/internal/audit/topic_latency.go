package audit

import (
	"errors"
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
)

// eachEndedWrite calls a function with every write of a client that has an outcome.
func eachEndedWrite(w *world.World, visit func(*client.Operation)) {
	records(w, func(r *journal.Record) {
		hasEnded := r.Kind == journal.AtClient && r.Client.Kind == client.Returned
		if hasEnded && r.Where.IsClient() && r.Client.Operation.Request.Changes() {
			visit(&r.Client.Operation)
		}
	})
}

func writesEnded(m *moment, c claim.WritesEnded) error {
	failed, succeeded := 0, 0
	eachEndedWrite(m.World, func(op *client.Operation) {
		switch {
		case op.Return <= c.After:
		case op.Outcome == client.Acknowledged:
			succeeded++
		default:
			failed++
		}
	})
	return unless(succeeded == c.Succeeded && (c.Failed < 0 || failed == c.Failed), "%d writes failed and %d succeeded",
		failed, succeeded)
}

func writesOpen(m *moment, c claim.WritesOpen) error {
	var waitedFor sim.Set
	count := 0
	for _, caller := range m.Clients() {
		for _, op := range caller.Open() {
			if op.Request.Changes() && c.To&op.Endpoint.Bit() != 0 {
				waitedFor |= op.Endpoint.Bit()
				count++
			}
		}
	}
	return unless(count == c.Count && waitedFor == c.To, "%d writes wait for %b", count, waitedFor)
}

func writesUnanswered(m *moment, c claim.WritesUnanswered) error {
	const recently = 15 * sim.Second
	var silent sim.Set
	eachEndedWrite(m.World, func(op *client.Operation) {
		if op.Outcome == client.Indeterminate && op.Return > m.Now()-recently {
			silent |= op.Endpoint.Bit()
		}
	})
	return unless(c.To&^silent == 0, "only %b have left a write unanswered", silent)
}

// latencyPercentile allows for the width of a histogram's bucket, and for either way to round the rank.
func latencyPercentile(m *moment, c claim.Percentile) error {
	var took []sim.Time
	eachEndedWrite(m.World, func(op *client.Operation) {
		isInPeriod := c.From < op.Return && op.Return <= c.To
		if isInPeriod && op.Outcome == client.Acknowledged && (c.Via == 0 || op.Endpoint == c.Via) {
			took = append(took, op.Return-op.Call)
		}
	})
	if len(took) == 0 {
		return errors.New("no write succeeded in that period")
	}
	slices.Sort(took)
	low, high := took[(len(took)*c.Percent-1)/100], took[len(took)*c.Percent/100]
	return unless(low <= c.Took && c.Took <= high+high/8, "p%d of %d writes is %v to %v", c.Percent, len(took), low, high)
}

// commitOf returns the record in which a request's entry was first committed, or nil.
func commitOf(m *moment, request uint64) (commit *journal.Record) {
	op, err := operation(m.World, request)
	if err != nil {
		return nil
	}
	var index raft.Index
	if applied := applications(m.World, request); len(applied) > 0 {
		index = applied[0].Member.Index
	}
	records(m.World, func(r *journal.Record) {
		covers := r.Member.Raft.Index <= index && index <= r.Member.Raft.Last
		if commit == nil && r.At >= op.Call && isRaft(r, raft.EntriesCommitted) && covers {
			commit = r
		}
	})
	return commit
}

func reachedMilestone(m *moment, c claim.Reached) error {
	op, err := operation(m.World, c.Request)
	if err != nil {
		return err
	}
	at := sim.Time(-1)
	switch c.Milestone {
	case claim.ThisMoment:
		at = m.Now()
	case claim.WasCommitted:
		if commit := commitOf(m, c.Request); commit != nil {
			at = commit.At
		}
	case claim.LeftClient:
		records(m.World, func(r *journal.Record) {
			if at < 0 && r.Kind == journal.Sent && r.Packet.Request() != nil && r.Packet.Request().ID == c.Request {
				at = r.At
			}
		})
	}
	return unless(at == op.Call+c.After, "request %d %s after %v, not %v", c.Request, c.Milestone, at-op.Call, c.After)
}

func syncOutlastedCommit(m *moment, c claim.SyncOutlastedCommit) error {
	commit := commitOf(m, c.Request)
	if commit == nil {
		return fmt.Errorf("request %d is not committed", c.Request)
	}
	var started, done, applied uint64
	eventsAt(m.World, commit.Where, etcd.SyncStarted, func(r *journal.Record) {
		if r.Seq < commit.Seq {
			started = r.Seq
		}
	})
	eventsAt(m.World, commit.Where, etcd.SyncDone, func(r *journal.Record) {
		if done == 0 && r.Seq > started {
			done = r.Seq
		}
	})
	for _, r := range applications(m.World, c.Request) {
		if r.Where == commit.Where && applied == 0 {
			applied = r.Seq
		}
	}
	waited := done == 0 || done > commit.Seq && (applied == 0 || applied > done)
	return unless(waited, "%v did not wait for an fsync after record %d", commit.Where, commit.Seq)
}

func init() {
	register(writesEnded)
	register(writesOpen)
	register(writesUnanswered)
	register(latencyPercentile)
	register(reachedMilestone)
	register(syncOutlastedCommit)
	register(func(m *moment, c claim.SentTo) error {
		op, err := operation(m.World, c.Request)
		if err != nil {
			return err
		}
		return unless(op.Endpoint == c.Member, "request %d was sent to %v", c.Request, op.Endpoint)
	})
}
