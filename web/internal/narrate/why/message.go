package why

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// claimer claims that something has some fields.
type claimer func(fields ...claim.WhyField) claim.Claim

func carries(p *journal.Packet, goType string) claimer {
	return func(fields ...claim.WhyField) claim.Claim {
		return claim.WhyMessage{Record: p.Record, From: p.From, To: p.To, Type: goType, Fields: fields}
	}
}

// Message says what a message says. It runs for every message in every frame, so each sentence has just one claim.
func Message(p *journal.Packet) say.Sentence {
	if p.Raft() != nil {
		return raftMessage(p, p.Raft())
	}
	from, to := p.From, p.To
	switch x := p.Payload.(type) {
	case *etcd.Request:
		return say.That(carries(p, "etcd.Request")(field("ID", x.ID)), "%v sends %v a request: %s.", from, to,
			readings.Call(x.Call))
	case *etcd.Refusal:
		return say.That(carries(p, "etcd.Refusal")(), "%v was not running, so the request that %v passed on to it fails.",
			from, to)
	case *etcd.Response:
		has := carries(p, "etcd.Response")
		if x.Err != "" {
			return say.That(has(field("Err", x.Err)), "%v responds to %v with an error: %s.", from, to, x.Err)
		}
		return say.That(has(field("Err", ""), field("Header.Revision", x.Header.Revision)),
			"%v responds to %v at revision %d.", from, to, x.Header.Revision)
	case *etcd.ClientMessage:
		return watchRequest(p, x)
	case *etcd.ServerMessage:
		return streamMessage(p, x)
	}
	return kubeMessage(p)
}

// unworded is the label of a message that has no sentence of its own.
func unworded(p *journal.Packet) say.Sentence {
	sent := claim.WhyRecord{Seq: p.Record, Fields: []claim.WhyField{field("Packet.ID", p.ID)}}
	return say.Quote(sent, p.From.String()+" → "+p.To.String()+": "+p.Label())
}

func watchRequest(p *journal.Packet, x *etcd.ClientMessage) say.Sentence {
	has, r := carries(p, "etcd.ClientMessage"), x.Request
	switch {
	case x.End:
		return say.That(has(field("End", true)), "%v closes its watch stream to %v.", p.From, p.To)
	case r != nil && r.Kind == watch.Progress:
		return say.That(has(field("Request.Kind", watch.Progress)), "%v asks %v which revision its watches have reached.",
			p.From, p.To)
	case r == nil || r.Kind != watch.Create:
		return unworded(p)
	}

	creates := has(field("Request.Kind", watch.Create), field("Request.Key", r.Key), field("Request.Start", r.Start))
	if r.Start == 0 {
		return say.That(creates, "%v asks %v for all future changes to %s.", p.From, p.To, readings.Range(r.Key, r.End))
	}
	return say.That(creates, "%v asks %v for all changes to %s, starting at revision %d.", p.From, p.To,
		readings.Range(r.Key, r.End), r.Start)
}

// streamMessage words a member's message on a watch stream.
func streamMessage(p *journal.Packet, x *etcd.ServerMessage) say.Sentence {
	has := carries(p, "etcd.ServerMessage")
	var news say.Sentence
	switch {
	case x.Closed && x.Err != "":
		news = say.That(has(field("Closed", true), field("Err", x.Err)), "the stream is closed: %s", x.Err)
	case x.Closed || x.Message == nil:
		return unworded(p)
	default:
		news = watchNews(has, x.Message)
	}
	return say.That(has(), "%v notifies %v: %s.", p.From, p.To, news)
}

// Notification is a clause about what a client's watch has received.
func Notification(r *client.Received) say.Sentence {
	has := func(fields ...claim.WhyField) claim.Claim {
		return claim.WhyNotified{Client: r.Client, At: r.At, Fields: fields}
	}
	return watchNews(has, r.Message)
}

func watchNews(has claimer, m *watch.Message) say.Sentence {
	revision, count := field("Message.Revision", m.Revision), field("Message.Events.len", len(m.Events))
	switch {
	case m.CompactRevision != 0:
		return say.That(has(field("Message.CompactRevision", m.CompactRevision)),
			"the watch is canceled because the history before revision %d has been compacted", m.CompactRevision)
	case m.Canceled: // A watch that is denied is created and canceled in one message.
		canceled := has(field("Message.Canceled", true), field("Message.Reason", m.Reason))
		return say.That(canceled, "the watch is canceled").And(parenthesis(canceled, m.Reason))
	case m.Created:
		return say.That(has(field("Message.Created", true), revision), "the watch is created at revision %d", m.Revision)
	case len(m.Events) == 0:
		return say.That(has(count, revision), "the watch is up to date at revision %d", m.Revision)
	}

	e := m.Events[len(m.Events)-1]
	last := has(count, field("Message.Events.-1.Revision.Main", e.Revision.Main),
		field("Message.Events.-1.KV.Key", e.KV.Key), field("Message.Events.-1.Deleted", e.Deleted))
	switch {
	case len(m.Events) > 1:
		return say.That(last, "%d events up to revision %d", len(m.Events), e.Revision.Main)
	case e.Deleted:
		return say.That(last, "%s was deleted at revision %d", readings.Legible(e.KV.Key), e.Revision.Main)
	}
	return say.That(last, "%s = %s at revision %d", readings.Legible(e.KV.Key), readings.Excerpt(e.KV.Value),
		e.Revision.Main)
}

func parenthesis(c claim.Claim, text string) say.Sentence {
	if text == "" {
		return say.Sentence{}
	}
	return say.Quote(c, "("+text+")")
}

func raftMessage(p *journal.Packet, m *raft.Message) say.Sentence {
	from, to := p.From, p.To
	is := func(kind raft.MessageType, fields ...claim.WhyField) claim.Claim {
		return carries(p, "raft.Message")(append(fields, field("Type", kind))...)
	}
	switch m.Type {
	case raft.MsgHeartbeat: // Its commit index is left out: that is not the leader's, but as much as the follower has.
		return say.That(is(raft.MsgHeartbeat, field("Term", m.Term)), "%v tells %v that it is the leader for term %d.",
			from, to, m.Term)
	case raft.MsgHeartbeatResp:
		return say.That(is(raft.MsgHeartbeatResp), "%v acknowledges a heartbeat from %v.", from, to)
	case raft.MsgApp, raft.MsgAppResp:
		return appendMessage(p, m)
	case raft.MsgVote, raft.MsgPreVote, raft.MsgVoteResp, raft.MsgPreVoteResp:
		return voteMessage(p, m)
	case raft.MsgProp:
		return say.That(is(raft.MsgProp), "%v forwards a proposal to %v, which it takes for the leader.", from, to)
	case raft.MsgReadIndex:
		return say.That(is(raft.MsgReadIndex), "%v asks %v for its commit index, in order to serve a read.", from, to)
	case raft.MsgReadIndexResp:
		return say.That(is(raft.MsgReadIndexResp, field("Index", m.Index)),
			"%v tells %v to serve the read once it has applied entry %d.", from, to, m.Index)
	case raft.MsgSnap:
		return say.That(is(raft.MsgSnap, field("Snapshot.Index", m.Snapshot.Index)),
			"%v sends %v a snapshot of its data as of entry %d.", from, to, m.Snapshot.Index)
	case raft.MsgTimeoutNow:
		return say.That(is(raft.MsgTimeoutNow), "%v tells %v to start an election right away and take over as leader.", from,
			to)
	}
	return unworded(p)
}

func appendMessage(p *journal.Packet, m *raft.Message) say.Sentence {
	from, to, has := p.From, p.To, carries(p, "raft.Message")
	request, response := field("Type", raft.MsgApp), field("Type", raft.MsgAppResp)
	index := field("Index", m.Index)
	switch {
	case m.Type == raft.MsgApp && len(m.Entries) == 0:
		return say.That(has(request, field("Entries.len", 0), field("Commit", m.Commit)),
			"%v tells %v that the log is committed through entry %d.", from, to, m.Commit)
	case m.Type == raft.MsgApp:
		entries := say.Entries{First: m.Entries[0].Index, Last: m.Entries[len(m.Entries)-1].Index}
		appends := has(request, field("Entries.0.Index", entries.First), field("Entries.-1.Index", entries.Last), index,
			field("LogTerm", m.LogTerm), field("Commit", m.Commit))
		return say.That(appends, "%v asks %v to append %s after entry %d of term %d. The commit index is %d.", from, to,
			entries, m.Index, m.LogTerm, m.Commit)
	case m.Reject:
		rejects := has(response, field("Reject", true), index, field("RejectHint", m.RejectHint))
		if m.RejectHint == m.Index || m.RejectHint == 0 {
			return say.That(rejects, "%v tells %v that its log does not match at entry %d.", from, to, m.Index)
		}
		return say.That(rejects, "%v tells %v that its log does not match at entry %d, but may match at entry %d.", from, to,
			m.Index, m.RejectHint)
	case m.Index == 0:
		return say.That(has(response, field("Index", 0), field("Term", m.Term)), "%v tells %v that it is in term %d.", from,
			to, m.Term)
	}
	return say.That(has(response, field("Reject", false), index), "%v tells %v that it has the log through entry %d.",
		from,
		to, m.Index)
}

func voteMessage(p *journal.Packet, m *raft.Message) say.Sentence {
	from, to, has := p.From, p.To, carries(p, "raft.Message")
	term := field("Term", m.Term)
	asks := func(kind raft.MessageType) claim.Claim {
		return has(field("Type", kind), term, field("Index", m.Index), field("LogTerm", m.LogTerm))
	}
	answers := func(kind raft.MessageType, rejects bool) claim.Claim {
		return has(field("Type", kind), term, field("Reject", rejects))
	}
	switch {
	case m.Type == raft.MsgVote:
		return say.That(asks(raft.MsgVote), "%v asks %v for its vote in term %d. The candidate's log ends at entry %d of "+
			"term %d.", from, to, m.Term, m.Index, m.LogTerm)
	case m.Type == raft.MsgPreVote:
		return say.That(asks(raft.MsgPreVote), "%v asks whether %v would vote for it in term %d. The candidate's log ends "+
			"at entry %d of term %d.", from, to, m.Term, m.Index, m.LogTerm)
	case m.Type == raft.MsgVoteResp && m.Reject:
		return say.That(answers(raft.MsgVoteResp, true), "%v refuses to vote for %v in term %d.", from, to, m.Term)
	case m.Type == raft.MsgVoteResp:
		return say.That(answers(raft.MsgVoteResp, false), "%v votes for %v in term %d.", from, to, m.Term)
	case m.Reject:
		return say.That(answers(raft.MsgPreVoteResp, true), "%v would not vote for %v. Its own term is %d.", from, to, m.Term)
	}
	return say.That(answers(raft.MsgPreVoteResp, false), "%v would vote for %v in term %d.", from, to, m.Term)
}

// Held is about a message that the user keeps back.
func Held(p *journal.Packet) say.Sentence {
	return say.That(claim.WhyHeld{Message: p.ID}, "It is on hold until you deliver or drop it.")
}

// Arrived is about the record of a message's arrival.
func Arrived(r *journal.Record) say.Sentence {
	return say.That(recordHas(r, field("Kind", journal.Received), field("At", r.At)), "It arrived at %s.", say.Clock(r.At))
}
