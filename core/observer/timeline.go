package observer

import (
	"github.com/etcdscope/etcdscope/core/check"
	"github.com/etcdscope/etcdscope/core/chunk"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Timeline is what is worth showing of the whole run, however long it is: it is kept when the journal's records are
// not.
type Timeline struct {
	spans chunk.List[Span] // those that are over
	open  Span             // the one that goes on: who leads now
	marks chunk.List[Mark]
	// instants at which writes were acknowledged, so far apart that there are at most writesMost
	writes chunk.List[sim.Time]
	apart  sim.Time

	availability chunk.List[Availability]
}

// writesMost is how many instants of writes are kept: more than are ever drawn.
const writesMost = 1 << 14

// Span is a stretch of time under one leader, or under none (Leader 0).
type Span struct {
	From, To sim.Time
	Term     raft.Term
	Leader   sim.Host
}

// Mark is an instant worth jumping to.
type Mark struct {
	At   sim.Time
	Kind mark.Kind
	Text string
	Seq  uint64

	text msg.Frozen // Text for translation, unless it is a command
}

// Message is Text for translation.
func (m *Mark) Message() msg.Text { return m.text.Or(m.Text) }

func (t *Timeline) mark(at sim.Time, kind mark.Kind, text msg.Text, seq uint64) {
	t.marks.Append(Mark{at, kind, text.String(), seq, text.Freeze()})
}

// Marks returns the instants worth jumping to, Writes those at which writes were acknowledged, as far as they can be
// drawn.
func (t *Timeline) Marks() *chunk.List[Mark]      { return &t.marks }
func (t *Timeline) Writes() *chunk.List[sim.Time] { return &t.writes }

// Spans returns who led when, the span that goes on included.
func (t *Timeline) Spans(now sim.Time) []Span {
	spans := make([]Span, 0, t.spans.Len()+1)
	for i := range t.spans.Len() {
		spans = append(spans, t.spans.At(i))
	}
	last := t.open
	last.To = now
	return append(spans, last)
}

// Leader returns the member that won the latest election, or 0 if it has since crashed or stepped down.
func (t *Timeline) Leader() sim.Host { return t.open.Leader }

// Leaderless returns for how long nobody has led; if somebody leads, for how long nobody had before.
func (t *Timeline) Leaderless(now sim.Time) sim.Time {
	if t.open.Leader == 0 {
		return now - t.open.From
	}
	if n := t.spans.Len(); n > 0 && t.spans.Ref(n-1).Leader == 0 {
		return t.open.From - t.spans.Ref(n-1).From
	}
	return 0
}

func (t *Timeline) clone() Timeline {
	c := *t
	c.spans, c.marks, c.writes = t.spans.Clone(), t.marks.Clone(), t.writes.Clone()
	c.availability = t.availability.Clone()
	return c
}

// begin ends the span that goes on and opens the next.
func (t *Timeline) begin(now sim.Time, term raft.Term, leader sim.Host) {
	t.open.To = now
	if t.open.To > t.open.From {
		t.spans.Append(t.open)
	}
	t.open = Span{From: now, Term: term, Leader: leader}
}

// event records who leads after an event at a member.
func (t *Timeline) event(now sim.Time, h sim.Host, e *etcd.Event, seq uint64) {
	switch {
	case e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.BecameLeader && e.Raft.Term >= t.open.Term:
		t.begin(now, e.Raft.Term, h)
		t.mark(now, mark.Election, msg.New("%v elected in term %d", h, e.Raft.Term), seq)
	case t.open.Leader == h && changesLeader(e) && e.Raft.Kind != raft.BecameLeader:
		t.begin(now, t.open.Term, 0)
	}
}

// fault marks what ends a part of the judging.
func (t *Timeline) fault(at *Moment, text msg.Text) { t.mark(at.Now, mark.Fault, text, at.Next) }

func (t *Timeline) violated(at *Moment, v *check.Violation) {
	t.mark(at.Now, mark.Violation, msg.New("%v: %v", v.Rule, v.Explanation()), at.Next)
}

// Commanded is shown each command that has been carried out, with the number of its record. It marks those that a
// person will want to find again.
func (o *Observer) Commanded(now sim.Time, c script.Command, seq uint64) {
	kind := mark.Command
	switch c.(type) {
	case script.Disk, script.Drift, script.Latency, script.Drop, script.Delay, script.Duplicate, script.Deliver,
		script.Hold, script.Described, script.Wipe, script.Corrupt, script.SnapshotRestore, script.SwitchRule,
		script.ExpireCert, script.Kill, script.Reset, script.DropNext, script.AutoCompact, script.ExpireTokens:
		kind = mark.Fault
	case script.Crash:
		kind = mark.Crash
	case script.Restart:
		kind = mark.Restart
	case script.Pause:
		kind = mark.Pause
	case script.Resume:
		kind = mark.Resume
	case script.Split, script.Cut:
		kind = mark.Split
	case script.Heal, script.Mend:
		kind = mark.Heal
	}
	o.timeline.marks.Append(Mark{At: now, Kind: kind, Text: c.String(), Seq: seq})
}

// returned records the instants of writes, at most one a millisecond: more cannot be drawn. When there are too many,
// all lie twice as far apart.
func (t *Timeline) returned(now sim.Time, op *client.Operation) {
	if op.Outcome != client.Acknowledged || !op.Request.Changes() {
		return
	}
	t.apart = max(t.apart, sim.Millisecond)
	if t.wrote(now); t.writes.Len() < writesMost {
		return
	}
	all := t.writes.Clone()
	t.writes, t.apart = chunk.List[sim.Time]{}, 2*t.apart
	for i := range all.Len() {
		t.wrote(all.At(i))
	}
}

func (t *Timeline) wrote(at sim.Time) {
	if n := t.writes.Len(); n == 0 || at >= t.writes.At(n-1)+t.apart {
		t.writes.Append(at)
	}
}
