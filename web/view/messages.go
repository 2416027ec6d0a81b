package view

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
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
		Text: why.Message(p).String(), Class: class(p), Negative: refuses(p),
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
