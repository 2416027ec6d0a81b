package view

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/core/world"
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
		m := message(fl.Packet)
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
	slices.SortStableFunc(all, func(a, b world.Flight) int {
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
		return fmt.Sprintf("1 of %d requests followed", open)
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
			m := message(r.Packet)
			m.Fate, m.Due = wire.Lost, -1
			m.Part = p.part(&m, stays)
			list = append(list, m)
		}
	}
	return list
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
		return fmt.Sprintf("%v asks %v: %s.", from, to, etcd.CallText(p.Request().Call))
	case p.Response() != nil && p.Response().Err != "":
		return fmt.Sprintf("%v answers %v with an error: %s.", from, to, p.Response().Err)
	case p.ClientMessage() != nil:
		return fmt.Sprintf("%v to %v: %s", from, to, clientMessageSentence(p.ClientMessage()))
	case p.ServerMessage() != nil:
		return fmt.Sprintf("%v to %v: %s.", from, to, serverMessageText(p.ServerMessage()))
	case p.Response() != nil:
		return fmt.Sprintf("%v answers %v at revision %d.", from, to, p.Response().Header.Revision)
	}
	return fmt.Sprintf("%v to %v: %s", from, to, raftSentence(p.Raft()))
}

// clientMessageSentence puts a client's message on a watch stream into words.
func clientMessageSentence(u *etcd.ClientMessage) string {
	switch {
	case u.End:
		return "I am done watching."
	case u.Request == nil:
		return "about my watches."
	case u.Request.Kind == watch.Progress:
		return "up to which revision have I received everything?"
	case u.Request.Start == 0:
		return "send me every change of " + rangeText(u.Request.Key, u.Request.End) + " from now on."
	}
	return fmt.Sprintf("send me every change of %s from revision %d on.", rangeText(u.Request.Key, u.Request.End),
		u.Request.Start)
}

// serverMessageText does so with a member's, without the full stop.
func serverMessageText(d *etcd.ServerMessage) string {
	m := d.Message
	switch {
	case d.Closed && d.Err == "":
		return "the stream is closed"
	case d.Closed:
		return "the stream is closed: " + d.Err
	case m == nil:
		return "nothing"
	case m.Created:
		return fmt.Sprintf("you are watching; the store is at revision %d", m.Revision)
	case m.CompactRevision != 0:
		return fmt.Sprintf("your watch is canceled: everything before revision %d is compacted", m.CompactRevision)
	case m.Canceled && m.Reason == "":
		return "your watch is canceled"
	case m.Canceled:
		return "your watch is canceled: " + m.Reason
	case m.IsProgress():
		return fmt.Sprintf("you have received everything up to revision %d", m.Revision)
	case len(m.Events) == 1:
		e := m.Events[0]
		if e.Deleted {
			return fmt.Sprintf("%s was deleted at revision %d", legible(e.KV.Key), e.Revision.Main)
		}
		return fmt.Sprintf("%s = %s at revision %d", legible(e.KV.Key), clip(e.KV.Value), e.Revision.Main)
	}
	return fmt.Sprintf("%s up to revision %d", api.Count(len(m.Events), "change"),
		m.Events[len(m.Events)-1].Revision.Main)
}

func raftSentence(m *raft.Message) string {
	switch m.Type {
	case raft.MsgApp:
		if len(m.Entries) == 0 {
			return fmt.Sprintf("everything up to entry %d is committed. No new entries.", m.Commit)
		}
		return fmt.Sprintf("append %s behind entry %d of term %d; up to %d is committed.", api.Count(len(m.Entries), "entry"),
			m.Index, m.LogTerm, m.Commit)
	case raft.MsgAppResp:
		if m.Reject {
			return fmt.Sprintf("no: I do not have entry %d as you say. Our logs may agree at %d.", m.Index, m.RejectHint)
		}
		if m.Index == 0 {
			return fmt.Sprintf("my term is %d, which is later than yours.", m.Term)
		}
		return fmt.Sprintf("I hold everything up to entry %d on disk.", m.Index)
	case raft.MsgVote:
		return fmt.Sprintf("vote for me in term %d? My log ends at entry %d of term %d.", m.Term, m.Index, m.LogTerm)
	case raft.MsgPreVote:
		return fmt.Sprintf("would you vote for me in term %d? My log ends at entry %d of term %d.", m.Term, m.Index,
			m.LogTerm)
	case raft.MsgVoteResp, raft.MsgPreVoteResp:
		if m.Reject {
			return fmt.Sprintf("no, not in term %d.", m.Term)
		}
		return fmt.Sprintf("yes, in term %d.", m.Term)
	case raft.MsgHeartbeat:
		return fmt.Sprintf("I lead term %d; up to entry %d is committed.", m.Term, m.Commit)
	case raft.MsgHeartbeatResp:
		return "I hear you."
	case raft.MsgProp:
		return "a client's proposal, for you who lead."
	case raft.MsgReadIndex:
		return "up to which entry must I have applied to serve a read?"
	case raft.MsgReadIndexResp:
		return fmt.Sprintf("serve the read once you have applied entry %d.", m.Index)
	}
	return m.String()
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
