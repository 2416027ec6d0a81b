package view

import (
	"cmp"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// nameMost is how many characters the whole name of a message has at most.
const nameMost = 28

// name is what a message is called on the stage: its whole name, and a short one that equal messages share.
func name(p *journal.Packet) (whole, short string) {
	switch {
	case p.Request() != nil:
		whole, short = asks(p.Request().Call), api.RowOf(p.Request().Call).Name
		if p.From.IsMember() {
			whole, short = tr.T("forward %s", whole), tr.T("forward")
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
		whole, short = same(tr.T("connection refused"))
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
		return "put " + membernames.Verbatim(put.Key)
	}
	return readings.Call(c)
}

func answerName(r *etcd.Response) (whole, short string) {
	if r.Err != "" {
		return tr.T("error: %s", r.Err), tr.T("error")
	}
	return tr.T("%s, revision %d", answered(r), r.Header.Revision), "OK"
}

// answered says what a successful response holds.
func answered(r *etcd.Response) string {
	reply, isRead := r.Body.(api.RangeReply)
	if isRead {
		return found(reply)
	}
	return "OK"
}

// found says what a read has found.
func found(b api.RangeReply) string {
	switch {
	case b.Count == 0:
		return tr.T("not found")
	case b.Count == 1 && len(b.KVs) == 1:
		return cmp.Or(readings.Returned(b.KVs[0].Value), `""`)
	}
	return tr.N(b.Count, "%d key", "%d keys", b.Count)
}

// clientMessageName names a client's message on a watch stream, serverMessageName a member's.
func clientMessageName(m *etcd.ClientMessage) (whole, short string) {
	switch {
	case m.End:
		return tr.T("cancel watch"), tr.T("cancel")
	case m.Request == nil:
		return same("watch")
	case m.Request.Kind == watch.Progress:
		return tr.T("request progress"), tr.T("progress?")
	}
	return "watch " + readings.Range(m.Request.Key, m.Request.End), "watch"
}

func serverMessageName(d *etcd.ServerMessage) (whole, short string) {
	m := d.Message
	switch {
	case d.Closed || m == nil:
		return tr.T("stream closed"), tr.T("closed")
	case m.Created:
		return tr.T("watch created"), tr.T("created")
	case m.Canceled:
		return tr.T("watch canceled"), tr.T("canceled")
	case m.IsProgress():
		return tr.T("progress: revision %d", m.Revision), tr.T("progress")
	case len(m.Events) == 1 && m.Events[0].Deleted:
		return "DELETE " + membernames.Verbatim(m.Events[0].KV.Key), tr.T("event")
	case len(m.Events) == 1:
		return "PUT " + membernames.Verbatim(m.Events[0].KV.Key), tr.T("event")
	}
	return countEvents(len(m.Events)), tr.T("events")
}

func countEvents(n int) string { return tr.N(n, "%d event", "%d events", n) }

func raftName(m *raft.Message) (whole, short string) {
	switch m.Type {
	case raft.MsgApp:
		return appendName(m)
	case raft.MsgAppResp:
		if m.Reject {
			return tr.T("reject %d", m.Index), tr.T("reject")
		}
		if m.Index == 0 { // to a leader of an earlier term
			return tr.T("newer term %d", m.Term), tr.T("term %d", m.Term)
		}
		return same(tr.T("ack %d", m.Index))
	case raft.MsgSnap:
		return tr.T("snapshot at %d", m.Snapshot.Index), tr.T("snapshot")
	case raft.MsgHeartbeat:
		if len(m.Context) > 0 {
			return tr.T("still leader?"), tr.T("leader?")
		}
		return same(tr.T("heartbeat"))
	case raft.MsgHeartbeatResp:
		if len(m.Context) > 0 {
			return tr.T("yes, still leader"), tr.T("yes")
		}
		return tr.T("heartbeat ack"), tr.T("ack")
	case raft.MsgPreVote:
		return tr.T("pre-vote? term %d", m.Term), tr.T("pre-vote?")
	case raft.MsgVote:
		return tr.T("vote? term %d", m.Term), tr.T("vote?")
	case raft.MsgPreVoteResp:
		if m.Reject {
			return tr.T("pre-vote denied"), tr.T("no")
		}
		return tr.T("pre-vote granted"), tr.T("yes")
	case raft.MsgVoteResp:
		if m.Reject {
			return tr.T("vote denied"), tr.T("no")
		}
		return tr.T("vote granted"), tr.T("yes")
	case raft.MsgProp:
		if len(m.Entries) > 0 {
			return tr.T("forward %s", entryText(&m.Entries[0])), tr.T("forward")
		}
		return same(tr.T("forward"))
	case raft.MsgReadIndex:
		return same(tr.T("read index?"))
	case raft.MsgReadIndexResp:
		return tr.T("read index %d", m.Index), tr.T("index %d", m.Index)
	case raft.MsgTimeoutNow:
		return tr.T("take over as leader"), tr.T("take over")
	}
	return same(m.Type.String())
}

func same(s string) (whole, short string) { return s, s }

func appendName(m *raft.Message) (whole, short string) {
	switch n := len(m.Entries); n {
	case 0:
		return same(tr.T("commit %d", m.Commit))
	case 1:
		return same(tr.T("append %d", m.Entries[0].Index))
	default:
		return same(tr.T("append %d–%d", m.Entries[0].Index, m.Entries[n-1].Index))
	}
}

// entryText says what an entry asks for.
func entryText(e *raft.Entry) string {
	switch {
	case e.Type != raft.EntryNormal:
		return tr.T("membership")
	case len(e.Data) == 0:
		return tr.T("new term")
	}
	_, c, err := readings.DecodeEntry(e)
	if err != nil {
		return tr.T("unreadable")
	}
	return asks(c)
}
