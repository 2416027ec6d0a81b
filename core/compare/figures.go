package compare

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// counts are taken from the records as they come: the journal keeps only the newest.
type counts struct {
	read                    uint64
	sent, lost, ineffective int64
	overwritten             int64    // entries of logs, at all members
	waited, longest         sim.Time // all requests that were acknowledged, and one
}

func (s *Side) count() {
	j := s.Run.Head().Journal()
	for s.read = max(s.read, j.First(), 1); s.read < j.Next(); s.read++ {
		switch r := j.At(s.read); r.Kind {
		case journal.Sent:
			s.sent++
		case journal.Lost:
			s.lost++
		case journal.Ineffective:
			s.ineffective++
		case journal.AtMember:
			s.overwritten += r.Overwritten()
		case journal.AtClient:
			if op := &r.Client.Operation; r.Client.Kind == client.Returned && op.Outcome == client.Acknowledged {
				s.longest = max(s.longest, op.Return-op.Call)
				s.waited += op.Return - op.Call
			}
		}
	}
}

// Figure is one thing that a side has come to.
type Figure struct {
	Name   string
	Value  int64
	Span   bool // the value is µs, and 0 if there was nothing to measure; else it counts
	Better int  // +1: more is better; -1: less is
}

// Figures returns what a side has come to; all sides have the same figures in the same order.
func (s *Side) Figures() []Figure {
	w := s.Run.Head()
	var leaderless, failover, elections int64
	for _, span := range w.Observer().Timeline().Spans(w.Now()) {
		if span.Leader == 0 {
			leaderless += int64(span.To - span.From)
			if elections > 0 {
				failover = max(failover, int64(span.To-span.From))
			}
		} else {
			elections++
		}
	}
	outcomes := w.Observer().Reported()
	return []Figure{
		{msg.Mark("Failures tolerated"), int64(s.Config.Members-1) / 2, false, +1},
		{msg.Mark("Time without a leader"), leaderless, true, -1},
		{msg.Mark("Longest failover"), failover, true, -1},
		{msg.Mark("Leaders elected"), elections, false, -1},
		{msg.Mark("Requests succeeded"), int64(outcomes[client.Acknowledged]), false, +1},
		{msg.Mark("Requests failed"), int64(outcomes[client.Failed]), false, -1},
		{msg.Mark("Outcome unknown"), int64(outcomes[client.Indeterminate]), false, -1},
		{msg.Mark("Mean latency"), int64(s.waited) / int64(max(outcomes[client.Acknowledged], 1)), true, -1},
		{msg.Mark("Max latency"), int64(s.longest), true, -1},
		{msg.Mark("Messages sent"), s.sent, false, -1},
		{msg.Mark("Messages lost"), s.lost, false, -1},
		{msg.Mark("Log entries overwritten"), s.overwritten, false, -1},
		{msg.Mark("Commands with no effect"), s.ineffective, false, -1},
		{msg.Mark("Rules violated"), int64(rng.Bit(w.Broken() != nil)), false, -1},
	}
}
