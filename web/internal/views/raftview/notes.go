package raftview

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/raft/tracker"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// note says how a message differs from the paper's, whatever its receiver makes of it.
func note(m *raft.Message) string {
	switch {
	case m.Type == raft.MsgPreVote || m.Type == raft.MsgPreVoteResp:
		return tr.T("Pre-vote is not in the paper. etcd asks whether it could win before it starts a new term.")
	case isHeartbeat(m.Type):
		return tr.T("The paper's heartbeat is an empty AppendEntries. etcd's is a separate message with no log check.")
	case m.Type == raft.MsgProp:
		return tr.T("In the paper, a follower redirects the client. etcd forwards the write to the leader.")
	case m.Type == raft.MsgSnap:
		return tr.T("The paper sends a saved snapshot in chunks. etcd streams its database as it is now.")
	case m.Type == raft.MsgAppResp && m.Reject:
		return tr.T("The paper backs up one entry at a time. etcd's reply adds that nothing after index %d can match.",
			m.RejectHint)
	case m.Type != raft.MsgApp || len(m.Entries) == 0:
		return ""
	case kindOf(&m.Entries[0]) == Configuration:
		return tr.T("In the paper, a configuration takes effect when it is appended. etcd waits until it is applied.")
	}
	return ""
}

// noteOptimism explains a nextIndex that has moved past entries that the follower has not acknowledged.
func (m *Model) noteOptimism() {
	x := m.Message
	if x == nil || x.Note != "" || x.From != m.Leader && x.To != m.Leader {
		return
	}
	for i := range m.Rows {
		if row := &m.Rows[i]; m.isAbout(i) && row.Flow == tracker.Replicate.String() && row.Next > row.Match+1 {
			x.Note = tr.T("etcd advances nextIndex as soon as it sends an entry. The paper waits for the reply.")
		}
	}
}
