package view

import (
	"cmp"
	"fmt"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/watch"
)

// nameMost is how many characters the whole name of a message has at most.
const nameMost = 28

// name is what a message is called on the stage: its whole name, and a short one that equal messages share.
func name(p *journal.Packet) (whole, short string) {
	switch {
	case p.Request() != nil:
		whole, short = asks(p.Request().Call), api.RowOf(p.Request().Call).Name
		if p.From.IsMember() {
			whole, short = "passed on: "+whole, "passed on"
		}
	case p.Response() != nil:
		whole, short = answerName(p.Response())
	case p.ClientMessage() != nil:
		whole, short = clientMessageName(p.ClientMessage())
	case p.ServerMessage() != nil:
		whole, short = serverMessageName(p.ServerMessage())
	case p.Raft() != nil:
		whole, short = raftName(p.Raft())
	case p.Refused():
		whole, short = "nobody there: "+p.Label(), "nobody there"
	default:
		whole, short = kubeName(p)
	}
	return clipMiddle(whole, nameMost), short
}

// clipMiddle shortens a text so that its beginning and its end stay: keys differ at the end.
func clipMiddle(s string, most int) string {
	r := []rune(s)
	if len(r) <= most {
		return s
	}
	end := (most - 1) / 3
	return string(r[:most-1-end]) + "…" + string(r[len(r)-end:])
}

// asks is a call without what it writes: "put /pods/pod1".
func asks(c api.Call) string {
	if put, ok := c.(api.Put); ok {
		return "put " + put.Key
	}
	return etcd.CallText(c)
}

func answerName(r *etcd.Response) (whole, short string) {
	if r.Err != "" {
		return "refused: " + r.Err, "refused"
	}
	what := "OK"
	if b, ok := r.Body.(api.RangeReply); ok {
		switch {
		case b.Count == 0:
			what = "no such key"
		case b.Count == 1 && len(b.KVs) == 1:
			what = cmp.Or(api.Shorten(b.KVs[0].Value), `""`)
		default:
			what = api.Count(b.Count, "key")
		}
	}
	return fmt.Sprintf("%s, revision %d", what, r.Header.Revision), "OK"
}

// clientMessageName names a client's message on a watch stream, serverMessageName a member's.
func clientMessageName(m *etcd.ClientMessage) (whole, short string) {
	switch {
	case m.End:
		return "stop watching", "stop"
	case m.Request == nil:
		return "about a watch", "watch"
	case m.Request.Kind == watch.Progress:
		return "send me your progress", "progress?"
	}
	return "watch " + rangeText(m.Request.Key, m.Request.End), "watch"
}

func serverMessageName(d *etcd.ServerMessage) (whole, short string) {
	m := d.Message
	switch {
	case d.Closed || m == nil:
		return "the stream is closed", "closed"
	case m.Created:
		return "you are watching", "watching"
	case m.Canceled:
		return "your watch is canceled", "canceled"
	case m.IsProgress():
		return fmt.Sprintf("progress: revision %d", m.Revision), "progress"
	case len(m.Events) == 1 && m.Events[0].Deleted:
		return "deleted: " + m.Events[0].KV.Key, "change"
	case len(m.Events) == 1:
		return "changed: " + m.Events[0].KV.Key, "change"
	}
	return api.Count(len(m.Events), "change"), "changes"
}

func raftName(m *raft.Message) (whole, short string) {
	switch m.Type {
	case raft.MsgApp:
		return appendName(m)
	case raft.MsgAppResp:
		if m.Reject {
			return fmt.Sprintf("no, I lack entry %d", m.Index), "no"
		}
		if m.Index == 0 { // to a leader of an earlier term
			return fmt.Sprintf("my term is %d", m.Term), fmt.Sprintf("term %d", m.Term)
		}
		return fmt.Sprintf("has entry %d", m.Index), fmt.Sprintf("has %d", m.Index)
	case raft.MsgSnap:
		return fmt.Sprintf("snapshot up to entry %d", m.Snapshot.Index), "snapshot"
	case raft.MsgHeartbeat:
		if len(m.Context) > 0 {
			return "do I still lead?", "lead?"
		}
		return same("heartbeat")
	case raft.MsgHeartbeatResp:
		if len(m.Context) > 0 {
			return "yes, you lead", "yes"
		}
		return "heartbeat heard", "heard"
	case raft.MsgPreVote:
		return fmt.Sprintf("could I win term %d?", m.Term), "pre-vote"
	case raft.MsgVote:
		return fmt.Sprintf("vote for me, term %d", m.Term), "vote?"
	case raft.MsgPreVoteResp:
		if m.Reject {
			return "no, you could not win", "no"
		}
		return "yes, you could win", "yes"
	case raft.MsgVoteResp:
		if m.Reject {
			return "no, not my vote", "no"
		}
		return "yes, you have my vote", "yes"
	case raft.MsgProp:
		if len(m.Entries) > 0 {
			return "passed on: " + entryText(&m.Entries[0]), "passed on"
		}
		return same("passed on")
	case raft.MsgReadIndex:
		return "read: how new must I be?", "read?"
	case raft.MsgReadIndexResp:
		return fmt.Sprintf("read from entry %d on", m.Index), fmt.Sprintf("read %d", m.Index)
	case raft.MsgTimeoutNow:
		return "take over from me", "take over"
	}
	return same(m.Type.String())
}

func same(s string) (whole, short string) { return s, s }

func appendName(m *raft.Message) (whole, short string) {
	switch n := len(m.Entries); n {
	case 0:
		return same(fmt.Sprintf("commit %d", m.Commit))
	case 1:
		short = fmt.Sprintf("append %d", m.Entries[0].Index)
		return short + ": " + entryText(&m.Entries[0]), short
	default:
		return same(fmt.Sprintf("append %d–%d", m.Entries[0].Index, m.Entries[n-1].Index))
	}
}

// entryText says what an entry asks for.
func entryText(e *raft.Entry) string {
	switch {
	case e.Type != raft.EntryNormal:
		return "members"
	case len(e.Data) == 0:
		return fmt.Sprintf("term %d begins", e.Term)
	}
	_, c, err := decodeEntry(e)
	if err != nil {
		return "unreadable"
	}
	return asks(c)
}
