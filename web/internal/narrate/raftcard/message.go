package raftcard

import (
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Obstacle says why a message would not reach its receiver's Raft now, if it would not.
func Obstacle(w *world.World, p *journal.Packet) say.Sentence {
	receiver := w.Members()[p.To.Number()-1]
	switch {
	case w.Network().Cut(p.From, p.To):
		return say.That(claim.Lacks(p.From, claim.Reaches).For(int64(p.To)), "Messages from %s to %s are blocked.", p.From,
			p.To)
	case !receiver.Up():
		return say.That(claim.Lacks(p.To, claim.Up), "%v is down.", p.To)
	case receiver.Paused():
		return waitsFor(p.To)
	}
	return say.Quote(claim.CardTurnedAway{Record: p.Record}, receiver.Mistakes(p.Peer()))
}

// Loss explains the record of a lost message. For a fault, that holds only a command or the name of a network rule.
func Loss(r *journal.Record) say.Sentence {
	p := r.Packet
	lost := claim.Recorded{Seq: r.Seq, Kind: journal.Lost, Text: r.Text}
	switch r.Rule {
	case rule.MessageFault:
		lost.Text = "drop"
		return say.That(lost, "The message was dropped on its way.")
	case p.CutRule():
		lost.Hosts = append(lost.Hosts, p.From, p.To)
		return say.That(lost, "The message could not get through from %s to %s.", p.From, p.To)
	}
	return say.That(lost, "The message was lost: %s.", tr.Of(r.Reason()))
}

// Meaning puts the fields of the most common messages into the sender's words.
func Meaning(p *journal.Packet) say.Sentence {
	m, s := p.Raft(), claims{claim.CardStep{Record: p.Record}}
	inTerm := s.is(sent(claim.Term), int64(m.Term))
	index, entries := s.is(sent(claim.CardIndex), int64(m.Index)), sent(claim.CardEntries)
	switch {
	case m.Type == raft.MsgVote:
		return say.That(claim.All{s.isA(raft.MsgVote), inTerm}, "“Vote for me in term %d.”", m.Term)
	case m.Type == raft.MsgVoteResp && m.Reject:
		return say.That(claim.All{s.isA(raft.MsgVoteResp), s.rejects(), inTerm}, "“You do not have my vote in term %d.”",
			m.Term)
	case m.Type == raft.MsgVoteResp:
		return say.That(claim.All{s.isA(raft.MsgVoteResp), s.accepts(), inTerm}, "“You have my vote in term %d.”", m.Term)
	case m.Type == raft.MsgApp && len(m.Entries) == 0:
		return say.That(claim.All{s.isA(raft.MsgApp), s.is(entries, 0), s.is(sent(claim.Commit), int64(m.Commit))},
			"“My log is committed through entry %d.”", m.Commit)
	case m.Type == raft.MsgApp && m.Index > 0:
		appends := claim.All{s.isA(raft.MsgApp), s.compares(entries, ">", number(0)), index,
			s.is(sent(claim.CardLogTerm), int64(m.LogTerm))}
		return say.That(appends, "“If your entry %d is from term %d, append this after it.”", m.Index, m.LogTerm)
	case m.Type == raft.MsgAppResp && !m.Reject && m.Index > 0:
		return say.That(claim.All{s.isA(raft.MsgAppResp), s.accepts(), index}, "“My log matches yours through entry %d.”",
			m.Index)
	}
	return say.Sentence{}
}

// Difference says how a message differs from the paper's, whatever its receiver makes of it.
func Difference(p *journal.Packet) say.Sentence {
	m, s := p.Raft(), claims{claim.CardStep{Record: p.Record}}
	switch {
	case m.Type == raft.MsgPreVote || m.Type == raft.MsgPreVoteResp:
		return say.That(claim.Any{s.isA(raft.MsgPreVote), s.isA(raft.MsgPreVoteResp)},
			"Pre-vote is not in the paper. etcd asks whether it could win before it starts a new term.")
	case m.Type == raft.MsgHeartbeat || m.Type == raft.MsgHeartbeatResp:
		return say.That(claim.Any{s.isA(raft.MsgHeartbeat), s.isA(raft.MsgHeartbeatResp)},
			"The paper's heartbeat is an empty AppendEntries. etcd's is a separate message with no log check.")
	case m.Type == raft.MsgProp:
		return say.That(s.isA(raft.MsgProp),
			"In the paper, a follower redirects the client. etcd forwards the write to the leader.")
	case m.Type == raft.MsgSnap:
		return say.That(s.isA(raft.MsgSnap),
			"The paper sends a saved snapshot in chunks. etcd streams its database as it is now.")
	case m.Type == raft.MsgAppResp && m.Reject:
		return say.That(claim.All{s.isA(raft.MsgAppResp), s.rejects(), s.is(sent(claim.CardHint), int64(m.RejectHint))},
			"The paper backs up one entry at a time. etcd's reply adds that nothing after index %d can match.", m.RejectHint)
	case m.Type == raft.MsgApp && len(m.Entries) > 0 && m.Entries[0].Type != raft.EntryNormal:
		return say.That(s.is(sent(claim.CardConfigures), 1),
			"In the paper, a configuration takes effect when it is appended. etcd waits until it is applied.")
	}
	return say.Sentence{}
}
