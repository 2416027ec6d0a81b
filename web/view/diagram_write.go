package view

import (
	"cmp"
	"slices"
	"sort"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Write is the messages and disk writes of one put.
type Write struct {
	wire.Diagram
	Entry   raft.Index // 0: it has none
	Settled bool       // every member that was sent the entry has acknowledged it
}

// writeTracer picks one write's records from the journal.
type writeTracer struct {
	*diagram
	op        *client.Operation
	entry     raft.Index
	committed bool
	members   [sim.Hosts]struct {
		appends             int
		acked, told         bool
		lastSync            uint64   // its record
		arrived             sim.Time // of the first message that it has not acted on; 0: none
		busyFrom, busyUntil sim.Time // its latest unbroken series of fsyncs for other entries
	}
}

// DiagramOfWrite follows a put that has succeeded or failed. It returns nil if the journal no longer has all of it.
func DiagramOfWrite(r *run.Run, op *client.Operation, chosen wire.Selection) *Write {
	end := op.Return
	if op.Err == "" {
		end += 5 * sim.Second // for a slow follower
	}
	w := r.Head()
	if j := w.Journal(); j.At(max(j.First(), 1)).At >= op.Call {
		w = r.World()
	}
	j := w.Journal()
	first := max(j.First(), 1)
	from := first + uint64(sort.Search(int(j.Next()-first), func(i int) bool {
		return j.At(first+uint64(i)).At >= op.Call
	}))
	t := writeTracer{diagram: newDiagram(w, j), op: op, entry: readings.EntryOf(w, op.Request.ID, from)}
	if from == first || w.Now() < op.Return {
		return nil
	}
	t.chosen, t.End = chosen, int64(r.Head().Now())
	t.states(from)
	for seq := from; seq < j.Next() && j.At(seq).At <= end; seq++ {
		t.consider(j.At(seq))
	}
	if len(t.Arrows) == 0 { // The client has never connected.
		return nil
	}
	t.assume(w)
	t.order()
	t.bundle()
	write := &Write{*t.Diagram, t.entry, true}
	for _, m := range t.members {
		write.Settled = write.Settled && (m.appends == 0 || m.acked)
	}
	return write
}

func (t *writeTracer) consider(r *journal.Record) {
	e, m := &r.Member, &t.members[r.Where]
	covered := e.Index != 0 && e.Index <= t.entry && t.entry <= e.Last
	switch {
	case r.Kind == journal.Sent:
		if label, belongs := t.partOf(r.Packet); belongs {
			t.takeStep(r)
			a := &t.Arrows[len(t.Arrows)-1]
			a.Label, a.Short = cmp.Or(label, a.Label), cmp.Or(label, a.Short)
		}
	case r.Packet != nil:
		if _, belongs := t.sent[r.Packet.ID]; belongs && r.Kind == journal.Received {
			m.arrived = cmp.Or(m.arrived, r.At)
		}
		t.take(r)
	case r.Kind == journal.AtClient && r.Client.Kind == client.Returned && t.op.Response == nil &&
		r.Client.Operation.Request.ID == t.op.Request.ID:
		t.takeSign(r, tr.T("gives up"))
	case r.Kind != journal.AtMember:
	case e.Kind == etcd.AwaitsLeader && e.Request == t.op.Request.ID:
		t.takeSign(r, tr.T("waits for a leader"))
		t.Signs[len(t.Signs)-1].Tone = wire.Bad
	case e.Kind == etcd.SyncStarted && covered:
		t.takeStep(r)
	case e.Kind == etcd.SyncStarted && r.At != m.busyUntil:
		m.busyFrom = r.At
	case e.Kind == etcd.SyncDone && !covered:
		m.busyUntil, m.lastSync = r.At, r.Seq
	case e.Kind == etcd.RaftEvent && e.Raft.Kind == raft.EntriesCommitted && !t.committed && t.entry != 0 &&
		e.Raft.Last >= t.entry:
		t.committed, m.arrived = true, r.At
		t.takeSign(r, tr.T("committed"))
	case r.At <= t.op.Return:
		become(t.lane(r.Where), r)
	}
}

func (t *writeTracer) takeSign(r *journal.Record, label string) {
	sign := signOf(r)
	sign.Text, sign.Title, sign.Chosen = label, tr.Clock(r.At)+" · "+recordTitle(r), sign.Select == t.chosen
	t.Signs = append(t.Signs, sign)
}

// takeStep adds a message or an fsync, and the time that it had to wait for the disk to finish other entries.
func (t *writeTracer) takeStep(r *journal.Record) {
	m := &t.members[r.Where]
	if from := max(m.arrived, m.busyFrom); m.busyUntil == r.At && from < r.At {
		t.Signs = append(t.Signs, wire.Sign{At: int64(from), Until: int64(r.At), Where: r.Where.String(), Waits: true,
			Title:  tr.T("%v is still writing other entries to its disk.", r.Where),
			Select: wire.Selection{Of: wire.SelectRecord, Number: int64(m.lastSync)}})
	}
	m.arrived, m.busyFrom = 0, r.At
	t.take(r)
}

// partOf reports whether a packet is a step of the write. It relabels those that can cover other writes too.
func (t *writeTracer) partOf(p *journal.Packet) (label string, belongs bool) {
	id, from, to := t.op.Request.ID, &t.members[p.From], &t.members[p.To]
	switch m := p.Raft(); {
	case p.Request() != nil:
		return "", p.Request().ID == id
	case p.Response() != nil && p.Response().Err == "":
		return "OK", p.Response().ID == id
	case p.Response() != nil:
		return "", p.Response().ID == id
	case p.ServerMessage() != nil && p.ServerMessage().Message != nil && t.op.Err == "":
		for _, e := range p.ServerMessage().Message.Events {
			if e.KV.ModRevision == t.op.Response.Header.Revision {
				return "", true
			}
		}
	case m == nil:
	case m.Type == raft.MsgPreVote || m.Type == raft.MsgVote: // The first few show why a write finds no leader.
		return "", t.op.Err != "" && p.From == t.op.Endpoint && len(t.Arrows) > 0 &&
			(len(t.Arrows) < 6 || t.Arrows[len(t.Arrows)-1].Sent == int64(p.Sent))
	case m.Type == raft.MsgProp && !t.committed:
		return tr.T("forward"), slices.ContainsFunc(m.Entries, func(e raft.Entry) bool {
			request, _, err := readings.DecodeEntry(&e)
			return err == nil && request == id
		})
	case m.Type == raft.MsgApp && m.Index < t.entry && t.entry <= m.Index+raft.Index(len(m.Entries)) && !to.acked &&
		to.appends < 2:
		to.appends, to.told = to.appends+1, m.Commit >= t.entry
		return tr.T("append"), true
	case m.Type == raft.MsgAppResp && !m.Reject && m.Index >= t.entry && from.appends > 0 && !from.acked:
		from.acked = true
		return tr.T("ack"), true
	case (m.Type == raft.MsgApp || m.Type == raft.MsgHeartbeat) && m.Commit >= t.entry && to.appends > 0 && !to.told:
		to.told = true
		return tr.T("commit"), true
	}
	return "", false
}
