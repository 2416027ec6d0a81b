package journal

import (
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Phrase describes the record for the list of events: a verb of a word or two, then "|", then the rest.
func (r *Record) Phrase() msg.Text {
	switch p := r.Packet; r.Kind {
	case Commanded:
		return msg.New("command|%v", r.Command)
	case Ineffective:
		return msg.New("no effect|%v: %v", r.Command, r.Reason())
	case Sent:
		return msg.New("sent|%s to %v (m%d)", p.Label(), p.To, p.ID)
	case Received:
		return msg.New("received|%s from %v (m%d)", p.Label(), p.From, p.ID)
	case Lost:
		return msg.New("lost|%s from %v to %v (m%d): %v", p.Label(), p.From, p.To, p.ID, r.Reason())
	case Held:
		return msg.New("held|%s from %v to %v (m%d)", p.Label(), p.From, p.To, p.ID)
	case Violated:
		return msg.New("rule violated|%v: %v", r.Rule, r.Reason())
	case AtClient:
		return r.Client.Phrase()
	}
	return r.Member.Phrase()
}

// Verb names what happened in a word or two, Detail gives the rest. Together they are a line of the event list: "n3",
// "applied", "entry 11: revision 7". Both are plain text.
func (r *Record) Verb() string { return r.Phrase().Verb() }

// Detail returns what follows the Verb.
func (r *Record) Detail() string { return r.Phrase().Detail() }

// Because returns the record with a Text that can be translated.
func (r Record) Because(reason msg.Text) Record {
	r.Text, r.reason = reason.String(), reason.Freeze()
	return r
}

// Reason is Text for translation.
func (r *Record) Reason() msg.Text { return r.reason.Or(r.Text) }

// Label names a packet in a few characters, for transcripts: "append 11–12", "ack 11", "put".
func (p *Packet) Label() string { return p.Payload.Label() }

// Routine reports whether a record is of what goes on all the time: heartbeats, and a leader's bookkeeping.
func (r *Record) Routine() bool {
	switch r.Kind {
	case Sent, Received, Lost:
		m := r.Packet.Raft()
		return m != nil && (m.Type == raft.MsgHeartbeat || m.Type == raft.MsgHeartbeatResp)
	case AtMember:
		e := &r.Member
		return e.Kind == etcd.BackendCommit ||
			e.Kind == etcd.RaftEvent && (e.Raft.Kind == raft.Acknowledged || e.Raft.Kind == raft.ProgressChanged)
	}
	return false
}
