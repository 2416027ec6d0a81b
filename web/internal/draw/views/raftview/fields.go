package raftview

import (
	"cmp"
	"fmt"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/web/internal/narrate/raftcard"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// requestOf maps each reply to its request.
var requestOf = map[raft.MessageType]raft.MessageType{raft.MsgAppResp: raft.MsgApp, raft.MsgVoteResp: raft.MsgVote,
	raft.MsgPreVoteResp: raft.MsgPreVote, raft.MsgHeartbeatResp: raft.MsgHeartbeat,
	raft.MsgReadIndexResp: raft.MsgReadIndex}

var paperNames = map[raft.MessageType]string{raft.MsgApp: "AppendEntries", raft.MsgVote: "RequestVote",
	raft.MsgSnap: "InstallSnapshot", raft.MsgProp: "Proposal"}

func paperName(t raft.MessageType) string {
	if request, isReply := requestOf[t]; isReply {
		return tr.T("%s reply", paperName(request))
	}
	return cmp.Or(paperNames[t], t.String())
}

func field(name string, value any) Field { return Field{name, fmt.Sprint(value)} }

func fieldsOf(m *raft.Message) []Field {
	term := field("term", m.Term)
	switch m.Type {
	case raft.MsgApp:
		return []Field{term, field("prevLogIndex", m.Index), field("prevLogTerm", m.LogTerm),
			field("entries", indexesOf(m.Entries)), field("leaderCommit", m.Commit)}
	case raft.MsgAppResp:
		if m.Reject {
			return []Field{term, field("success", false), field("index", m.Index), field("hintIndex", m.RejectHint),
				field("hintTerm", m.LogTerm)}
		}
		if m.Index == 0 { // It acknowledges nothing, and only tells an old leader the term.
			return []Field{term}
		}
		return []Field{term, field("success", true), field("matchIndex", m.Index)}
	case raft.MsgVote, raft.MsgPreVote:
		return []Field{term, field("candidateId", nameOf(m.From)), field("lastLogIndex", m.Index),
			field("lastLogTerm", m.LogTerm)}
	case raft.MsgVoteResp, raft.MsgPreVoteResp:
		return []Field{term, field("voteGranted", !m.Reject)}
	case raft.MsgHeartbeat:
		return []Field{term, field("leaderId", nameOf(m.From)), field("leaderCommit", m.Commit)}
	case raft.MsgSnap:
		return []Field{term, field("lastIncludedIndex", m.Snapshot.Index), field("lastIncludedTerm", m.Snapshot.Term)}
	case raft.MsgProp:
		return []Field{field("commands", len(m.Entries))}
	case raft.MsgReadIndex:
		return nil
	case raft.MsgReadIndexResp:
		return []Field{term, field("readIndex", m.Index)}
	default:
		return []Field{term}
	}
}

// indexesOf writes entries by their indexes. The sign keeps them from being read as terms, which the cells show.
func indexesOf(entries []raft.Entry) string {
	if len(entries) == 0 {
		return "[]"
	}
	return "[#" + raftcard.Span{First: entries[0].Index, Last: entries[len(entries)-1].Index}.String() + "]"
}
