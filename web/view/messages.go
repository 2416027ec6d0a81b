package view

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/pace"
	"github.com/etcdscope/etcdscope/web/wire"
)

// messagesMost is how many messages are drawn: more cannot be distinguished. The newest ones are left out, so that
// those drawn arrive.
const messagesMost = 40

// lostFor is how long a lost message stays visible, as a share of what a message takes: the median latency between
// members, times this.
const lostFor = 3

// glimpse is for how long a message has to be in sight to be worth drawing, in µs of wall time: a shorter one flickers.
const glimpse = 250_000

func messages(w *world.World, p *Pace) []wire.Message {
	var list []wire.Message
	for _, fl := range underway(w, p) {
		m := messageOnStage(w, fl.Packet)
		m.Due = int64(fl.Due)
		if fl.Due < 0 {
			m.Fate = wire.Held
		}
		m.Part = p.part(&m, fl.Due-fl.Sent)
		list = append(list, m)
	}
	return append(list, lost(w, p)...)
}

// underway returns the messages on their way that are drawn: those that are followed, then the oldest.
func underway(w *world.World, p *Pace) []world.Flight {
	all := w.InFlight()
	if len(all) <= messagesMost {
		return all
	}
	order.Stable(all, func(a, b world.Flight) int {
		rank := map[bool]int{true: 0, false: 1}
		return rank[p.hop(a.ID) != nil] - rank[p.hop(b.ID) != nil]
	})
	return all[:messagesMost]
}

// hop returns that of a message; nil if it is not followed.
func (p *Pace) hop(id uint64) *pace.Hop {
	for _, h := range p.Hops {
		if h.Packet == id {
			return h
		}
	}
	return nil
}

// part says what a message that takes so long is to who looks.
func (p *Pace) part(m *wire.Message, takes sim.Time) wire.Part {
	h := p.hop(m.ID)
	switch {
	case h != nil && h.Along:
		return wire.Along
	case h != nil:
		return wire.Followed
	case m.Fate == wire.Held:
		return wire.AnyPart
	case m.Fate == wire.Lost && m.Class != wire.ClassBeat && p.Rate*glimpse < int64(takes)*1_000_000:
		return wire.AnyPart
	case p.Rate > 0 && (int64(takes)*1_000_000/p.Rate < glimpse || len(p.Hops) > 0 && m.Class == wire.ClassBeat):
		return wire.TooBrief
	case len(p.Hops) > 0:
		return wire.Unrelated
	}
	return wire.AnyPart
}

// followed says how much of a client's load is.
func (p *Pace) followed(c *client.Client) string {
	if open := len(c.Open()); p.Load && len(p.Hops) > 0 && open > 1 {
		return tr.T("following 1 of %d requests", open)
	}
	return ""
}

// lost finds the messages that were lost just now.
func lost(w *world.World, p *Pace) []wire.Message {
	var list []wire.Message
	j := w.Journal()
	stays := lostFor * w.Preset().Peer[1].At
	for seq := j.Next() - 1; seq >= j.First() && len(list) < messagesMost/2; seq-- {
		r := j.At(seq)
		if r == nil || r.At < w.Now()-stays {
			break
		}
		if r.Kind == journal.Lost {
			m := messageOnStage(w, r.Packet)
			m.Fate, m.Due = wire.Lost, -1
			m.Part = p.part(&m, stays)
			list = append(list, m)
		}
	}
	return list
}

func messageOnStage(w *world.World, p *journal.Packet) wire.Message {
	m := message(p)
	if p.Response() != nil && w.Preset().Textbook {
		m.Label = clipMiddle(textbookAnswer(w, p.Response()), nameMost)
	}
	return m
}

func message(p *journal.Packet) wire.Message {
	m := wire.Message{
		ID: p.ID, From: p.From.String(), To: p.To.String(), Sent: int64(p.Sent),
		Text: messageSentence(p), Class: class(p), Negative: refuses(p),
	}
	m.Label, m.Short = name(p)
	if p.Raft() != nil {
		m.Term = uint64(p.Raft().Term)
	}
	return m
}

// refuses reports whether a message says no, or brings an error.
func refuses(p *journal.Packet) bool {
	switch x := p.Payload.(type) {
	case *kubeapi.Response:
		return x.Code >= 400
	case *kubeapi.Frame:
		return len(x.Events) > 0 && x.Events[len(x.Events)-1].Type == kubeapi.Error
	}
	if d := p.ServerMessage(); d != nil {
		return d.Err != "" || d.Message != nil && d.Message.CompactRevision != 0
	}
	return p.Raft() != nil && p.Raft().Reject || p.Response() != nil && p.Response().Err != ""
}

// class groups messages for colour and shape.
func class(p *journal.Packet) wire.Class {
	_, frame := p.Payload.(*kubeapi.Frame)
	switch {
	case p.ClientMessage() != nil || p.ServerMessage() != nil || frame:
		return wire.ClassWatch
	case p.Raft() == nil:
		return wire.ClassClient
	}
	switch p.Raft().Type {
	case raft.MsgApp, raft.MsgProp:
		return wire.ClassAppend
	case raft.MsgAppResp:
		return wire.ClassAck
	case raft.MsgVote, raft.MsgVoteResp, raft.MsgPreVote, raft.MsgPreVoteResp, raft.MsgTimeoutNow:
		return wire.ClassVote
	case raft.MsgHeartbeat, raft.MsgHeartbeatResp:
		return wire.ClassBeat
	case raft.MsgSnap:
		return wire.ClassSnapshot
	case raft.MsgReadIndex, raft.MsgReadIndexResp:
		return wire.ClassRead
	}
	return wire.ClassOther
}

// messageSentence puts a message into words.
func messageSentence(p *journal.Packet) string {
	from, to := p.From, p.To
	switch {
	case isKube(p):
		return kubeSentence(p).text()
	case p.Request() != nil:
		return tr.T("%v sends %v a request: %s.", from, to, readings.Call(p.Request().Call))
	case p.Response() != nil && p.Response().Err != "":
		return tr.T("%v responds to %v with an error: %s.", from, to, p.Response().Err)
	case p.ClientMessage() != nil:
		return clientMessageSentence(from, to, p.ClientMessage())
	case p.ServerMessage() != nil:
		return tr.T("%v notifies %v: %s.", from, to, serverMessageText(p.ServerMessage()))
	case p.Response() != nil:
		return tr.T("%v responds to %v at revision %d.", from, to, p.Response().Header.Revision)
	}
	return raftSentence(from, to, p.Raft())
}

// clientMessageSentence puts a client's message on a watch stream into words.
func clientMessageSentence(from, to sim.Host, u *etcd.ClientMessage) string {
	switch {
	case u.End:
		return tr.T("%v closes its watch stream to %v.", from, to)
	case u.Request == nil:
		return tr.T("%v sends %v a message on its watch stream.", from, to)
	case u.Request.Kind == watch.Progress:
		return tr.T("%v asks %v which revision its watches have reached.", from, to)
	case u.Request.Start == 0:
		return tr.T("%v asks %v for all future changes to %s.", from, to, rangeText(u.Request.Key, u.Request.End))
	}
	return tr.T("%v asks %v for all changes to %s, starting at revision %d.", from, to,
		rangeText(u.Request.Key, u.Request.End), u.Request.Start)
}

// serverMessageText does so with a member's, without the full stop.
func serverMessageText(d *etcd.ServerMessage) string {
	m := d.Message
	switch {
	case d.Closed && d.Err == "":
		return tr.T("the stream is closed")
	case d.Closed:
		return tr.T("the stream is closed: %s", d.Err)
	case m == nil:
		return tr.T("no events")
	case m.Created:
		return tr.T("the watch is created at revision %d", m.Revision)
	case m.CompactRevision != 0:
		return tr.T("the watch is canceled because the history before revision %d has been compacted", m.CompactRevision)
	case m.Canceled && m.Reason == "":
		return tr.T("the watch is canceled")
	case m.Canceled:
		return tr.T("the watch is canceled: %s", m.Reason)
	case m.IsProgress():
		return tr.T("the watch is up to date at revision %d", m.Revision)
	case len(m.Events) == 1:
		e := m.Events[0]
		if e.Deleted {
			return tr.T("%s was deleted at revision %d", legible(e.KV.Key), e.Revision.Main)
		}
		return tr.T("%s = %s at revision %d", legible(e.KV.Key), clip(e.KV.Value), e.Revision.Main)
	}
	return tr.T("%s up to revision %d", countEvents(len(m.Events)),
		m.Events[len(m.Events)-1].Revision.Main)
}

func raftSentence(from, to sim.Host, m *raft.Message) string {
	switch m.Type {
	case raft.MsgApp:
		n := len(m.Entries)
		if n == 0 {
			return tr.T("%v tells %v that the log is committed through entry %d.", from, to, m.Commit)
		}
		return tr.T("%v asks %v to append %s after entry %d of term %d. The commit index is %d.", from, to,
			say.Entries{First: m.Entries[0].Index, Last: m.Entries[n-1].Index}.String(), m.Index, m.LogTerm, m.Commit)
	case raft.MsgAppResp:
		if m.Reject {
			return tr.T("%v tells %v that its log does not match at entry %d, but may match at entry %d.", from, to, m.Index,
				m.RejectHint)
		}
		if m.Index == 0 {
			return tr.T("%v tells %v that there is a newer term, %d.", from, to, m.Term)
		}
		return tr.T("%v tells %v that it has the log through entry %d.", from, to, m.Index)
	case raft.MsgVote:
		return tr.T("%v asks %v for its vote in term %d. The candidate's log ends at entry %d of term %d.", from, to, m.Term,
			m.Index, m.LogTerm)
	case raft.MsgPreVote:
		return tr.T("%v asks whether %v would vote for it in term %d. The candidate's log ends at entry %d of term %d.", from,
			to, m.Term, m.Index, m.LogTerm)
	case raft.MsgVoteResp:
		if m.Reject {
			return tr.T("%v refuses to vote for %v in term %d.", from, to, m.Term)
		}
		return tr.T("%v votes for %v in term %d.", from, to, m.Term)
	case raft.MsgPreVoteResp:
		if m.Reject {
			return tr.T("%v would not vote for %v. Its own term is %d.", from, to, m.Term)
		}
		return tr.T("%v would vote for %v in term %d.", from, to, m.Term)
	case raft.MsgHeartbeat:
		return tr.T("%v tells %v that it is the leader for term %d. The commit index is %d.", from, to, m.Term, m.Commit)
	case raft.MsgHeartbeatResp:
		return tr.T("%v acknowledges a heartbeat from %v.", from, to)
	case raft.MsgProp:
		return tr.T("%v forwards a proposal to leader %v.", from, to)
	case raft.MsgReadIndex:
		return tr.T("%v asks leader %v for its commit index, in order to serve a read.", from, to)
	case raft.MsgReadIndexResp:
		return tr.T("%v tells %v to serve the read once it has applied entry %d.", from, to, m.Index)
	case raft.MsgSnap:
		return tr.T("%v sends %v a snapshot of its data as of entry %d.", from, to, m.Snapshot.Index)
	case raft.MsgTimeoutNow:
		return tr.T("%v tells %v to start an election right away and take over as leader.", from, to)
	}
	return tr.T("%v to %v: %s.", from, to, m.String())
}

// Moving returns the progress of each message that is drawn: what moves between two frames.
func Moving(w *world.World, p *Pace) []wire.MovingMessage {
	var list []wire.MovingMessage
	for _, fl := range underway(w, p) {
		list = append(list, wire.MovingMessage{ID: fl.ID, Progress: progress(fl, w.Now())})
	}
	for _, m := range lost(w, p) {
		list = append(list, wire.MovingMessage{ID: m.ID, Progress: 0.5})
	}
	return list
}

// progress is the share of its way that a message has come. A held message waits in the middle.
func progress(fl world.Flight, now sim.Time) float32 {
	if fl.Due < 0 {
		return 0.5
	}
	if fl.Due <= fl.Sent {
		return 1
	}
	return min(max(float32(now-fl.Sent)/float32(fl.Due-fl.Sent), 0), 1)
}
