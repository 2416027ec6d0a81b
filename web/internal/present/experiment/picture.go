package experiment

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/commentary"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/internal/ui/firstscreen"
	"github.com/etcdscope/etcdscope/web/wire"
)

// membersOf reads the members. Their logs point out the writes that were discarded since an instant.
func membersOf(w *world.World, since sim.Time) (list []firstscreen.Member) {
	newest := int64(0)
	for _, m := range w.Members() {
		if m.Up() {
			newest = max(newest, m.Store().Revision())
		}
	}

	logs := logsOf(w, since)
	for i, h := range hosts() {
		m := member(w, h)
		shown := firstscreen.Member{Name: h.String(), Role: roleOf(w, h), Side: sideOf(w, h), Log: logs[i],
			Click: firstscreen.Button{Press: Crash + " " + h.String(), Label: tr.T("Crash %v", h)}}
		shown.Alone = shown.Side != "" && commentary.Reached(w, h).Len() < commentary.Majority
		if !m.Up() {
			shown.Click = firstscreen.Button{Press: Restart + " " + h.String(), Label: tr.T("Restart %v", h)}
		} else if kv, found, _ := m.Store().Get(key, 0); found {
			shown.Value = key + " = " + kv.Value
			shown.Stale = m.Store().Revision() < newest && h == isolated(w) // Any other is about to catch up.
		}
		if commentary.Leads(m) && m != w.Leader() {
			shown.Note = tr.T("still thinks that it leads")
		}
		list = append(list, shown)
	}
	return list
}

func roleOf(w *world.World, h sim.Host) firstscreen.Role {
	switch m := member(w, h); {
	case isStarting(w, h):
		return firstscreen.Starting
	case !m.Up():
		return firstscreen.Down
	case commentary.Leads(m):
		return firstscreen.Leader
	case m.Node().Role() == raft.Follower:
		return firstscreen.Follower
	}
	return firstscreen.Candidate
}

// sideOf counts the running members on a member's side of a partition, if it is the first of them.
func sideOf(w *world.World, h sim.Host) string {
	side := commentary.Reached(w, h)
	switch {
	case isolated(w) == 0 || side == 0 || side.All()[0] != h:
		return ""
	case side.Len() < commentary.Majority:
		return tr.T("alone: 1 of 3")
	}
	return tr.T("majority: 2 of 3")
}

// clientsOf reads the clients' writes since an instant. The teammate is there only when the experiment needs one.
func clientsOf(w *world.World, since sim.Time) (list []firstscreen.Client) {
	if isolated(w) != 0 { // The writes of a partition stay in sight until it is healed.
		since = min(since, splitAt(w))
	}
	for _, h := range []sim.Host{commentary.Visitor, teammate} {
		shown := firstscreen.Client{Name: h.String(), Title: tr.T("You"), Outcome: tr.T("idle")}
		if h == teammate {
			shown.Title = tr.T("Teammate")
		}

		r := commentary.Write{Client: h}.Request(w)
		if r != nil && (r.Operation.Call >= since || r.Operation.Outcome == client.Waiting) {
			describe(&shown, w, &r.Operation)
		}
		if h == commentary.Visitor || shown.Command != "" || isolated(w) != 0 {
			list = append(list, shown)
		}
	}
	return list
}

func describe(shown *firstscreen.Client, w *world.World, op *client.Operation) {
	shown.Command = nameOf(op.Request)
	switch {
	case op.Outcome == client.Acknowledged:
		shown.Outcome, shown.Tone = "OK", wire.Good
	case op.Outcome == client.Waiting:
		shown.Outcome = tr.T("waiting")
	case story.HasTimedOut(op):
		shown.Outcome, shown.Tone = tr.T("timed out"), wire.Bad
	default:
		shown.Outcome, shown.Tone = tr.T("error"), wire.Bad
	}

	for _, open := range w.Clients()[op.Request.Client.Number()-1].Open() {
		if open.Request == op.Request && open.Endpoint != 0 {
			shown.Endpoint = open.Endpoint.String()
		}
	}
}

// nameOf names a write, as in "replicas=3".
func nameOf(r *etcd.Request) string {
	put, _ := story.OnlyPut(r.Call)
	return put.Key + "=" + put.Value
}

func messagesOf(w *world.World, packets []*journal.Packet) (list []firstscreen.Message) {
	for _, p := range packets {
		isLost := readings.Blocked(w, p.From, p.To) || p.To.IsMember() && !member(w, p.To).Up()
		list = append(list, firstscreen.Message{From: p.From.String(), To: p.To.String(), Label: labelOf(p), Lost: isLost})
	}
	return list
}

// labelOf names the kinds of message that the commentary is about.
func labelOf(p *journal.Packet) string {
	switch {
	case p.Request() != nil:
		return nameOf(p.Request())
	case p.Raft() == nil:
		return "OK"
	case len(p.Raft().Entries) > 0:
		entries := p.Raft().Entries
		return writeIn(&entries[len(entries)-1])
	case p.Raft().Type == raft.MsgVoteResp:
		return tr.T("yes")
	}
	return tr.T("vote for me")
}
