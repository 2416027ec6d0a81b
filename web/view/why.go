package view

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/lease"
	"github.com/etcdscope/etcdscope/core/monitor"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/narrate/why"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Why returns the card that explains what is selected, or nil if that is nothing, or does not exist now.
func Why(run *run.Run, lens Lens) *wire.Why {
	w, sel := run.World(), lens.Select
	var card *wire.Why
	switch sel.Of {
	case wire.SelectHost:
		card = whyHost(run, sel.Host)
	case wire.SelectEntry:
		card = whyEntry(w, sel.Host, raft.Index(sel.Number))
	case wire.SelectRecord:
		card = whyRecord(run, uint64(sel.Number))
	case wire.SelectMessage:
		card = whyMessage(run, uint64(sel.Number))
	case wire.SelectOperation:
		card = whyOperation(run, uint64(sel.Number))
	case wire.SelectKey:
		card = whyKey(w, sel.Key)
	case wire.SelectKeyVersion:
		card = whyVersion(run, lens)
	case wire.SelectWatch:
		card = whyWatch(w, sel)
	case wire.SelectLease:
		card = whyLease(w, lease.ID(sel.Number))
	}
	if card != nil {
		card.Subject = sel
		markSwitchedOff(w, card.Rules)
	}
	return card
}

func whyRecord(run *run.Run, seq uint64) *wire.Why {
	r := run.Record(seq)
	if r == nil {
		return nil
	}
	c := &wire.Why{Title: recordTitle(r), At: int64(r.At), Record: seq, Causes: causes(run, r.Cause)}
	if r.Packet != nil {
		addText(c, why.Message(r.Packet))
	}
	addText(c, why.Record(run.World(), r))
	cite(c, r.Rule)
	cite(c, storeRules(r)...)
	if r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent && r.Member.Raft.Kind == raft.ElectionTimedOut {
		cite(c, rule.RandomizedTimeout) // why this member, and why now
	}
	addText(c, why.Uncaused(r))
	return c
}

func whyMessage(run *run.Run, id uint64) *wire.Why {
	w := run.World()
	for _, fl := range w.InFlight() {
		if fl.ID != id {
			continue
		}
		c := packetCard(run, fl.Packet)
		if fl.Due < 0 {
			addText(c, why.Held(fl.Packet))
			c.Actions = append(c.Actions, wire.Button{Label: tr.T("Deliver"), Command: fmt.Sprintf("deliver m%d", id)})
		} else {
			addFact(c, tr.T("arrives in"), tr.Span(fl.Due-w.Now()))
			c.Actions = append(c.Actions,
				wire.Button{Label: tr.T("Deliver now"), Command: fmt.Sprintf("deliver m%d", id)},
				wire.Button{Label: tr.T("Delay 50 ms"), Command: fmt.Sprintf("delay m%d 50ms", id)},
				wire.Button{Label: tr.T("Hold"), Command: fmt.Sprintf("hold m%d", id)},
				wire.Button{Label: tr.T("Duplicate"), Command: fmt.Sprintf("duplicate m%d", id)})
		}
		c.Actions = append(c.Actions, wire.Button{Label: tr.T("Drop"), Command: fmt.Sprintf("drop m%d", id)})
		return c
	}
	return whyPastMessage(run, id)
}

// whyPastMessage explains a message that has arrived or was lost, if the journal still knows it.
func whyPastMessage(run *run.Run, id uint64) *wire.Why {
	r := run.Newest(fmt.Sprintf("m%d", id), func(r *journal.Record) bool { return r.Packet != nil && r.Packet.ID == id })
	if r == nil {
		return nil
	}
	c := packetCard(run, r.Packet)
	c.Record = r.Seq
	switch r.Kind {
	case journal.Lost:
		addText(c, why.Record(run.World(), r))
		cite(c, r.Rule)
	case journal.Received:
		addText(c, why.Arrived(r))
	}
	return c
}

func packetCard(run *run.Run, p *journal.Packet) *wire.Why {
	title, _ := name(p)
	c := &wire.Why{Title: tr.T("%v to %v: %s", p.From, p.To, title), Text: []string{why.Message(p).String()},
		At: int64(p.Sent), Record: p.Record}
	if r := run.Record(p.Record); r != nil {
		c.Causes = causes(run, r.Cause)
	}
	addFact(c, tr.T("message"), fmt.Sprintf("m%d", p.ID))
	if p.Raft() != nil {
		addFact(c, tr.T("type"), p.Raft().Type.String())
		addFact(c, tr.T("term"), fmt.Sprint(p.Raft().Term))
		cite(c, messageRules(p.Raft())...)
	}
	cite(c, streamRules(p)...)
	cite(c, kubeRules(p)...)
	return c
}

func messageRules(m *raft.Message) []rule.ID {
	switch m.Type {
	case raft.MsgApp:
		if len(m.Entries) == 0 {
			return []rule.ID{rule.QuorumCommits}
		}
		return []rule.ID{rule.LeaderSendsWhileItSyncs, rule.LogMatchingCheck}
	case raft.MsgAppResp:
		if m.Reject {
			return []rule.ID{rule.LogMatchingCheck, rule.ConflictHint}
		}
		if m.Index == 0 {
			return []rule.ID{rule.TermStepDown}
		}
		return []rule.ID{rule.SyncBeforeAck}
	case raft.MsgHeartbeat, raft.MsgHeartbeatResp:
		return []rule.ID{rule.HeartbeatsKeepLeadership}
	case raft.MsgPreVote, raft.MsgPreVoteResp:
		return []rule.ID{rule.PreVote}
	case raft.MsgVote:
		return []rule.ID{rule.ElectionTimeout, rule.ElectionRestriction}
	case raft.MsgVoteResp:
		return []rule.ID{rule.OneVotePerTerm}
	case raft.MsgProp:
		return []rule.ID{rule.FollowerForwards}
	case raft.MsgReadIndex, raft.MsgReadIndexResp:
		return []rule.ID{rule.ReadIndexQuorum}
	}
	return nil
}

func whyHost(run *run.Run, h sim.Host) *wire.Why {
	w := run.World()
	if h.IsClient() {
		if h.Number() > len(w.Clients()) {
			return nil
		}
		return whyClient(w, h)
	}
	if h.IsServer() {
		return whyServer(w, h)
	}
	if !h.IsMember() || h.Number() > len(w.Members()) {
		return nil
	}
	m := w.Members()[h.Number()-1]
	v := member(w, h, m)
	now := status.Of(w)
	c := &wire.Why{Title: why.MemberTitle(w, now, h).String(), At: -1}
	if t := lastTurningPoint(run, h); t != nil {
		addText(c, why.TurningPoint(t, recordTitle(t)))
		if t.Member.Kind == etcd.RaftEvent && t.Member.Raft.Kind == raft.BecameLeader {
			addText(c, why.Elected(run, t))
		}
		cite(c, t.Rule)
	}
	addText(c, why.Member(w, now, h, &v))
	identityFacts(c, w, h, m)
	memberFacts(c, m, &v)
	if v.Role == wire.RoleLeader {
		peerFacts(c, w, m)
	}
	c.Actions = memberActions(&v)
	return c
}

// lastTurningPoint finds the last record that made a member what it is.
func lastTurningPoint(run *run.Run, h sim.Host) *journal.Record {
	return run.Newest(h.String(),
		func(r *journal.Record) bool { return r.Where == h && r.Kind == journal.AtMember && turns(&r.Member) })
}

func turns(e *etcd.Event) bool {
	switch e.Kind {
	case etcd.Started, etcd.Crashed, etcd.Paused, etcd.Resumed:
		return true
	case etcd.RaftEvent:
		switch e.Raft.Kind {
		case raft.BecameCandidate, raft.BecameFollower, raft.BecameLeader, raft.BecamePreCandidate, raft.SteppedDown,
			raft.LeaderFound:
			return true
		}
	}
	return false
}

// identityFacts adds whose directory a machine has: its name may have belonged to others before.
func identityFacts(c *wire.Why, w *world.World, h sim.Host, m *etcd.Member) {
	if m.Directory().Empty() {
		addFact(c, tr.T("data directory"), tr.T("%s (empty)", w.Directory(h)))
		return
	}
	addFact(c, tr.T("member ID"), fmt.Sprintf("%x (%v)", m.EtcdID(), m.ID()))
	addFact(c, tr.T("cluster ID"), fmt.Sprintf("%x", m.ClusterID()))
	addFact(c, tr.T("data directory"), w.Directory(h))
}

func memberFacts(c *wire.Why, m *etcd.Member, v *wire.Member) {
	last, _ := m.Directory().WAL().Synced()
	if !v.Up {
		addFact(c, tr.T("log"), tr.N(last, "%d entry on disk", "%d entries on disk", last))
		return
	}
	addFact(c, tr.T("term"), fmt.Sprint(v.Term))
	if v.Vote != "" {
		addFact(c, tr.T("voted for"), v.Vote)
	}
	addFact(c, tr.T("log"), tr.N(v.Last, "%d entry, %d on disk", "%d entries, %d on disk", v.Last, last))
	addFact(c, tr.T("commit index"), fmt.Sprint(v.Commit))
	addFact(c, tr.T("applied index"), fmt.Sprint(v.Applied))
	addFact(c, tr.T("revision"), fmt.Sprint(v.Revision))
	addFact(c, tr.T("disk"), v.Disk.Text)
	addFact(c, tr.T("database"), tr.T("%s, %s in use", tr.Size(m.Store().Size()), tr.Size(m.Store().SizeInUse())))
	if n := m.Hub().Counts(); n.Watchers > 0 {
		addFact(c, tr.T("watchers"), tr.T("%d, of which %d behind", n.Watchers, n.Slow))
	}
}

// peerFacts is what a leader knows of the others.
func peerFacts(c *wire.Why, w *world.World, m *etcd.Member) {
	for i := range w.Members() {
		p, ok := m.Node().ProgressOf(w.Members()[i].ID())
		if !ok || w.Members()[i] == m {
			continue
		}
		progress := tr.T("%v, match %d, next %d, %d in flight", p.State, p.Match, p.Next, p.Inflights.Count())
		if !p.RecentActive {
			progress += ", " + tr.T("no recent response")
		}
		addFact(c, sim.Member(i+1).String(), progress)
	}
}

func memberActions(v *wire.Member) []wire.Button {
	if v.Unstarted {
		return nil
	}
	if !v.Up {
		return []wire.Button{{Label: tr.T("Restart"), Command: "restart " + v.Name}}
	}
	actions := []wire.Button{{Label: tr.T("Crash"), Command: "crash " + v.Name}}
	if v.Paused {
		return append(actions, wire.Button{Label: tr.T("Resume process"), Command: "resume " + v.Name})
	}
	actions = append(actions, wire.Button{Label: tr.T("Pause process"), Command: "pause " + v.Name})
	if v.Role != wire.RoleLeader {
		actions = append(actions, wire.Button{Label: tr.T("Start an election"), Command: "timeout " + v.Name})
	}
	return actions
}

func whyClient(w *world.World, h sim.Host) *wire.Why {
	caller := w.Clients()[h.Number()-1]
	v := clientOf(w, caller)
	c := &wire.Why{Title: why.ClientTitle(w, h).String(), At: -1}
	if programsText(w, h, c) {
		return c
	}

	last := lastReturned(w, h)
	switch {
	case len(caller.Open()) > 0:
		addText(c, why.Waiting(&caller.Open()[0]))
		cite(c, rule.ClientTimeout)
	case last != nil:
		addText(c, why.Finished(w, last))
	case v.Note == "" && isHistoryComplete(w):
		addText(c, why.Idle(h))
	}
	addFact(c, tr.T("endpoint"), v.Endpoint)
	if v.Note != "" {
		addFact(c, tr.T("activity"), v.Activity+": "+v.Note)
	}
	if l := load(w, h); l != "" {
		addFact(c, tr.T("load"), l)
		c.Actions = append(c.Actions, wire.Button{Label: tr.T("Stop the load"), Command: "load off --client " + v.Name})
	}
	return c
}

// isHistoryComplete reports whether lastReturned finds every client that has sent a request. Those to an API server are
// not in the history.
func isHistoryComplete(w *world.World) bool {
	return w.Observer().History().Len() <= returnedReach && len(w.Callers()) == len(w.Clients())
}

func whyEntry(w *world.World, h sim.Host, i raft.Index) *wire.Why {
	if h.Number() > len(w.Members()) {
		return nil
	}
	m := w.Members()[h.Number()-1]
	e, ok := readings.EntryAt(m, i)
	if !ok {
		return nil
	}
	entry := why.EntryOf(w, status.Of(w), h, &e)
	c := &wire.Why{Title: entry.Title(entryWords(&e)).String(), At: -1}
	addText(c, entry.Fate())
	cite(c, rule.QuorumCommits)
	switch {
	case entry.Committed:
		cite(c, rule.LeaderCompleteness)
	case !entry.HasQuorum():
		cite(c, rule.FollowerTruncates)
	}

	var holders []string
	for _, holder := range entry.OnDisk.All() {
		holders = append(holders, holder.String())
	}
	addFact(c, tr.T("on disk at"), cmp.Or(strings.Join(holders, ", "), tr.T("none")))
	if id, _, err := api.Decode(e.Data); err == nil && e.Type == raft.EntryNormal && !etcd.OwnID(id) {
		addFact(c, tr.T("request"), fmt.Sprint(id))
	}
	if len(e.Data) == 0 {
		cite(c, rule.LeaderAppendsNoop)
	}
	return c
}

func whyKey(w *world.World, key string) *wire.Why {
	c := &wire.Why{Title: readings.Legible(key), At: -1}
	for i, m := range w.Members() {
		name := sim.Member(i + 1).String()
		if !w.Appeared(sim.Member(i + 1)) {
			continue
		}
		if !m.Up() {
			addFact(c, name, tr.T("down"))
			continue
		}
		kv, found, err := m.Store().Get(key, 0)
		if err != nil || !found {
			addFact(c, name, tr.T("not found at revision %d", m.Store().Revision()))
			continue
		}
		addFact(c, name, tr.T("%s · version %d, created at revision %d, modified at %d", readings.Legible(kv.Value),
			kv.Version,
			kv.CreateRevision, kv.ModRevision))
	}
	if m, h := storeOf(w, wire.Selection{}); m != nil {
		addText(c, why.History(w, h, key))
	}
	if len(c.Text) > 0 {
		cite(c, rule.RevisionPerWrite, rule.TombstoneEndsGeneration)
	}
	return c
}

func whyOperation(run *run.Run, id uint64) *wire.Why {
	r := run.Newest(fmt.Sprintf("o%d", id), func(r *journal.Record) bool {
		return r.Kind == journal.AtClient && r.Client.Operation.Request != nil && r.Client.Operation.Request.ID == id
	})
	if r == nil {
		return nil
	}
	o := &r.Client.Operation
	c := &wire.Why{Title: why.OperationTitle(o, outcomes[o.Reported()].Text()).String(), At: int64(r.At), Record: r.Seq,
		Causes: causes(run, r.Cause)}
	addText(c, why.Outcome(run.World(), o))
	addFact(c, tr.T("client"), o.Request.Client.String())
	addFact(c, tr.T("member"), endpoint(o.Endpoint))
	addFact(c, tr.T("sent at"), tr.Clock(o.Call))
	if o.Outcome != client.Waiting {
		addFact(c, tr.T("latency"), tr.Span(o.Return-o.Call))
	}
	latency := run.World().Observer().Monitor().Latency()
	if b, ok := latency.Breakdown(id, o.Return); ok && o.Outcome == client.Acknowledged {
		c.Stages = stages(func(s monitor.Stage) sim.Time { return sim.Time(b.Stages[s]) })
	}
	cite(c, r.Rule)
	return c
}
