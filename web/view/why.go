package view

import (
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
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

// why explains what is selected; nil if nothing is, or it is nothing that exists now.
func why(run *run.Run, lens Lens) *wire.Why {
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
		c.Text = append(c.Text, messageSentence(r.Packet))
	}
	if t := explain(r); t != "" {
		c.Text = append(c.Text, t)
	}
	cite(c, r.Rule)
	cite(c, storeRules(r)...)
	if r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent && r.Member.Raft.Kind == raft.ElectionTimedOut {
		cite(c, rule.RandomizedTimeout) // why this member, and why now
	}
	if len(c.Causes) == 0 && r.Kind == journal.AtMember && r.Member.Kind != etcd.Started {
		c.Text = append(c.Text, "Nothing in this run led to it: it comes from the start, or from the member's own clock.")
	}
	return c
}

func recordTitle(r *journal.Record) string {
	where := r.Where.String()
	if r.Where == 0 {
		where = ""
	}
	return strings.TrimSpace(strings.TrimSpace(where+" "+r.Verb()) + " " + detail(r))
}

// explain says what a record means, where its own words do not.
func explain(r *journal.Record) string {
	if r.Kind == journal.Lost && r.Rule == rule.LinkCut {
		return "The network does not carry it: " + r.Text + "."
	}
	switch r.Kind {
	case journal.Commanded:
		return "It is a command: nothing in the cluster led to it."
	case journal.Ineffective:
		return "It changed nothing: " + r.Text + "."
	case journal.AtClient:
		return clientMeaning(r.Client)
	case journal.AtMember:
	default:
		return ""
	}
	switch r.Member.Kind {
	case etcd.RaftEvent:
		return raftMeaning(&r.Member.Raft)
	case etcd.SyncStarted:
		return "The entries are in the log file but not safe: until the fsync is done a crash would lose them, so nothing " +
			"that promises them is sent."
	case etcd.SyncDone:
		return "What was written is now safe from a crash; what had to wait for it goes out."
	case etcd.AwaitsLeader:
		return "The member knows no leader, so it cannot propose. The request waits here until one is found or it runs " +
			"out of time."
	case etcd.Applied:
		return "Every member applies this entry at this place, so all stores go through the same states."
	case etcd.Expired:
		return "The member stops waiting. Whether the write happens is open: its entry may still be in somebody's log."
	case etcd.Crashed:
		if etcd.WasRemoved(r.Member.Text) {
			return "The others know that this member was removed, and refuse it. etcd's log adds: data-dir used by this " +
				"member must be removed."
		}
		return "Memory is gone; what was synced is not. The operating system closes the connections of clients that waited."
	case etcd.HashesDiffer:
		return "The leader has compared hashes of what should be the same everywhere. It raises the alarm CORRUPT; while " +
			"that is active nobody writes. The member " +
			"that differs has to be removed and added again: clearing the alarm does not repair it."
	case etcd.HashesCompared:
		return "Members that have applied the same writes have the same hash, at the same revision and the same compaction."
	case etcd.NotStarted:
		return "The process looked at its directory, its flags and the other members, and ended with this error. Nothing " +
			"was changed."
	case etcd.WatchEvent:
		return watchMeaning[r.Member.Watch.Kind]
	case etcd.ReadConfirmed:
		return "A quorum still follows this leader, so nothing newer can have been committed elsewhere when the read began."
	}
	return meaning[r.Member.Kind]
}

func whyMessage(run *run.Run, id uint64) *wire.Why {
	w := run.World()
	for _, fl := range w.InFlight() {
		if fl.ID != id {
			continue
		}
		c := packetCard(run, fl.Packet)
		if fl.Due < 0 {
			c.Text = append(c.Text, "It is held until you deliver or drop it.")
			c.Actions = append(c.Actions, wire.Button{Label: "Deliver", Command: fmt.Sprintf("deliver m%d", id)})
		} else {
			addFact(c, "arrives in", "%s", text.Span(fl.Due-w.Now()))
			c.Actions = append(c.Actions,
				wire.Button{Label: "Deliver now", Command: fmt.Sprintf("deliver m%d", id)},
				wire.Button{Label: "Delay 50 ms", Command: fmt.Sprintf("delay m%d 50ms", id)},
				wire.Button{Label: "Hold", Command: fmt.Sprintf("hold m%d", id)},
				wire.Button{Label: "Duplicate", Command: fmt.Sprintf("duplicate m%d", id)})
		}
		c.Actions = append(c.Actions, wire.Button{Label: "Drop", Command: fmt.Sprintf("drop m%d", id)})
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
		c.Text = append(c.Text, "It was lost: "+r.Text+".")
		cite(c, r.Rule)
	case journal.Received:
		c.Text = append(c.Text, fmt.Sprintf("It arrived at %s.", text.Clock(r.At)))
	}
	return c
}

func packetCard(run *run.Run, p *journal.Packet) *wire.Why {
	title, _ := name(p)
	c := &wire.Why{Title: fmt.Sprintf("%v to %v: %s", p.From, p.To, title), Text: []string{messageSentence(p)},
		At: int64(p.Sent), Record: p.Record}
	if r := run.Record(p.Record); r != nil {
		c.Causes = causes(run, r.Cause)
	}
	addFact(c, "message", "m%d", p.ID)
	if p.Raft() != nil {
		addFact(c, "type", "%v", p.Raft().Type)
		addFact(c, "term", "%d", p.Raft().Term)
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
	c := &wire.Why{Title: memberTitle(&v), At: -1}
	if t := lastTurningPoint(run, h); t != nil {
		c.Text = append(c.Text, fmt.Sprintf("At %s it %s %s.", text.Clock(t.At), t.Verb(), t.Detail()))
		if t.Member.Kind == etcd.RaftEvent && t.Member.Raft.Kind == raft.BecameLeader {
			c.Text = append(c.Text, whyElected(run, t)...)
		}
		cite(c, t.Rule)
	}
	c.Text = append(c.Text, memberText(w, m, &v)...)
	identityFacts(c, w, h, m)
	memberFacts(c, m, &v)
	if v.Role == wire.RoleLeader {
		peerFacts(c, w, m)
	}
	c.Actions = memberActions(&v)
	return c
}

// whyElected says how a member came to win an election; nothing if its own wait was not the reason, or is not known any
// more.
func whyElected(run *run.Run, won *journal.Record) []string {
	for seq := won.Cause; seq != 0; {
		r := run.Record(seq)
		if r == nil {
			return nil
		}
		if e := &r.Member.Raft; r.Where == won.Where && r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent &&
			e.Kind == raft.ElectionTimedOut {
			text := "It started the election when its timeout expired, after " +
				text.Span(run.World().Preset().Tick*sim.Time(e.Index)) +
				" without a heartbeat. Timeouts are randomized, so two members rarely start at the same time."
			if _, of := quorum(run.World()); of > 1 {
				text += " A quorum voted for it because its log was at least as up to date as theirs."
			}
			return []string{text}
		}
		seq = r.Cause
	}
	return nil
}

func memberTitle(v *wire.Member) string {
	switch {
	case !v.Up:
		return v.Name + " is down"
	case v.Paused:
		return v.Name + " is paused"
	case v.Believes:
		return fmt.Sprintf("%s believes it leads term %d, which is over", v.Name, v.Term)
	case v.Role == wire.RoleLeader:
		return fmt.Sprintf("%s leads term %d", v.Name, v.Term)
	case v.Role == wire.RoleFollower && v.Leader != "":
		return fmt.Sprintf("%s follows %s in term %d", v.Name, v.Leader, v.Term)
	case v.Role == wire.RoleFollower:
		return fmt.Sprintf("%s waits for a leader in term %d", v.Name, v.Term)
	}
	return fmt.Sprintf("%s is %s in term %d", v.Name, v.Role, v.Term)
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

func memberText(w *world.World, m *etcd.Member, v *wire.Member) []string {
	switch {
	case !v.Up:
		return []string{"Its memory is gone. Its disk holds the term, the vote and the log that were synced; it will " +
			"start from them."}
	case v.Paused:
		return []string{"The process handles nothing. The clock goes on: when it is resumed it finds all that arrived " +
			"meanwhile."}
	case v.Believes:
		return []string{"It has not heard of the newer leader. It cannot commit anything, because it reaches no quorum, " +
			"and steps down when its quorum check fails."}
	case v.Role == wire.RoleLeader:
		need, of := quorum(w)
		return []string{fmt.Sprintf("It takes the writes, and commits an entry when %d of %d members hold it on disk.", need,
			of)}
	case v.Timer.Timeout > 0 && v.Role == wire.RoleFollower:
		return []string{fmt.Sprintf("If it hears nothing from a leader for %s more, it asks whether it could win an "+
			"election.", text.Span(sim.Time(v.Timer.Timeout-v.Timer.Elapsed)))}
	}
	return nil
}

// identityFacts adds whose directory a machine has: its name may have belonged to others before.
func identityFacts(c *wire.Why, w *world.World, h sim.Host, m *etcd.Member) {
	if m.Directory().Empty() {
		addFact(c, "directory", "%s, empty", w.Directory(h))
		return
	}
	addFact(c, "member ID", "%x (%v)", m.EtcdID(), m.ID())
	addFact(c, "cluster ID", "%x", m.ClusterID())
	addFact(c, "directory", "%s", w.Directory(h))
}

func memberFacts(c *wire.Why, m *etcd.Member, v *wire.Member) {
	last, _ := m.Directory().WAL().Synced()
	if v.Up {
		addFact(c, "term", "%d", v.Term)
		if v.Vote != "" {
			addFact(c, "voted for", "%s", v.Vote)
		}
		addFact(c, "log", "%s, %d on disk", api.Count(int64(v.Last), "entry"), last)
		addFact(c, "committed", "%d", v.Commit)
		addFact(c, "applied", "%d", v.Applied)
		addFact(c, "revision", "%d", v.Revision)
		addFact(c, "disk", "%s", v.Disk.Text)
		addFact(c, "database", "%s, %s in use", text.Size(m.Store().Size()), text.Size(m.Store().SizeInUse()))
		if n := m.Hub().Counts(); n.Watchers > 0 {
			addFact(c, "watchers", "%d, %d behind", n.Watchers, n.Slow)
		}
	} else {
		addFact(c, "on disk", "%s", api.Count(int(last), "entry"))
	}
}

// peerFacts is what a leader knows of the others.
func peerFacts(c *wire.Why, w *world.World, m *etcd.Member) {
	for i := range w.Members() {
		p, ok := m.Node().ProgressOf(w.Members()[i].ID())
		if !ok || w.Members()[i] == m {
			continue
		}
		active := ""
		if !p.RecentActive {
			active = ", silent"
		}
		addFact(c, sim.Member(i+1).String(), "%v, match %d, next %d, %d in flight%s", p.State, p.Match, p.Next,
			p.Inflights.Count(), active)
	}
}

func memberActions(v *wire.Member) []wire.Button {
	if !v.Up {
		return []wire.Button{{Label: "Restart", Command: "restart " + v.Name}}
	}
	actions := []wire.Button{{Label: "Crash", Command: "crash " + v.Name}}
	if v.Paused {
		return append(actions, wire.Button{Label: "Resume", Command: "resume " + v.Name})
	}
	actions = append(actions, wire.Button{Label: "Freeze", Command: "pause " + v.Name})
	if v.Role != wire.RoleLeader {
		actions = append(actions, wire.Button{Label: "Time out now", Command: "timeout " + v.Name})
	}
	return actions
}

// patience says how long a client waits for an answer.
func patience(op *client.Operation) string {
	most, ok := op.Patience()
	if !ok {
		return " It has no deadline: it waits for as long as the connection holds."
	}
	if !op.Request.Changes() {
		return fmt.Sprintf(" It gives up %s after it asked.", text.Span(most))
	}
	return fmt.Sprintf(" It gives up %s after it asked; then it does not know whether a write happened.", text.Span(most))
}

func whyClient(w *world.World, h sim.Host) *wire.Why {
	v := clientOf(w, w.Clients()[h.Number()-1])
	c := &wire.Why{Title: v.Name + " talks to " + v.Endpoint, At: -1}
	if programsText(w, h, c) {
		return c
	}
	if v.Since >= 0 {
		c.Text = append(c.Text, v.Activity+": "+v.Note+"."+patience(&w.Clients()[h.Number()-1].Open()[0]))
		cite(c, rule.ClientTimeout)
	} else if v.Note != "" {
		c.Text = append(c.Text, v.Activity+": "+v.Note+".")
		if op := lastReturned(w, h); op != nil && op.Asked() == v.Activity {
			if since, ok := safeSince(w, op); ok {
				c.Text = append(c.Text, "Safe since "+text.Clock(since)+", "+whenSafe)
			}
		}
	} else {
		c.Text = append(c.Text, "It has not asked anything yet.")
	}
	if l := load(w, h); l != "" {
		addFact(c, "steady load", "%s", l)
		c.Actions = append(c.Actions, wire.Button{Label: "End the load", Command: "load off --client " + v.Name})
	}
	return c
}

func whyEntry(w *world.World, h sim.Host, i raft.Index) *wire.Why {
	if h.Number() > len(w.Members()) {
		return nil
	}
	m := w.Members()[h.Number()-1]
	e, ok := entryAt(m, i)
	if !ok {
		return nil
	}
	does, _ := entryWords(&e)
	c := &wire.Why{Title: fmt.Sprintf("Entry %d of term %d %s", i, e.Term, does), At: -1}
	holders := holding(w, e)
	need, of := quorum(w)
	switch state := entryState(w, m, &e); {
	case state >= wire.Committed:
		c.Text = append(c.Text, fmt.Sprintf("It is committed: %d of %d members have it on disk, and %d are a majority. No "+
			"later leader can be without it.", len(holders), of, need))
		cite(c, rule.QuorumCommits, rule.LeaderCompleteness)
	case len(holders) >= need:
		c.Text = append(c.Text, fmt.Sprintf("A majority, %s, has it on disk, but %v has not heard yet that it is committed.",
			strings.Join(holders, ", "), h))
		cite(c, rule.QuorumCommits)
	default:
		c.Text = append(c.Text, fmt.Sprintf("It is not committed: %s. A majority is %d of %d. Until then a leader that "+
			"lacks it can replace it.", have(holders), need, of))
		cite(c, rule.QuorumCommits, rule.FollowerTruncates)
	}
	addFact(c, "on disk at", "%s", orNobody(holders))
	if id, _, err := api.Decode(e.Data); err == nil && e.Type == raft.EntryNormal && !etcd.OwnID(id) {
		addFact(c, "request", "%d", id)
	}
	if len(e.Data) == 0 {
		cite(c, rule.LeaderAppendsNoop)
	}
	return c
}

// have says who has something on disk: "only n3 has it on disk".
func have(holders []string) string {
	switch len(holders) {
	case 0:
		return "nobody has it on disk yet"
	case 1:
		return "only " + holders[0] + " has it on disk"
	}
	return strings.Join(holders, ", ") + " have it on disk"
}

func orNobody(names []string) string {
	if len(names) == 0 {
		return "nobody"
	}
	return strings.Join(names, ", ")
}

// holding names the members that hold this very entry on disk.
func holding(w *world.World, e raft.Entry) []string {
	var names []string
	for i, m := range w.Members() {
		if x, ok := m.Directory().WAL().EntryAt(e.Index); ok && x.Term == e.Term {
			names = append(names, sim.Member(i+1).String())
		}
	}
	return names
}

func whyKey(w *world.World, key string) *wire.Why {
	c := &wire.Why{Title: key, At: -1}
	for i, m := range w.Members() {
		name := sim.Member(i + 1).String()
		if !m.Up() {
			addFact(c, name, "down")
			continue
		}
		kv, found, err := m.Store().Get(key, 0)
		if err != nil || !found {
			addFact(c, name, "no such key at revision %d", m.Store().Revision())
			continue
		}
		addFact(c, name, "%s · version %d, created at %d, modified at %d", legible(kv.Value), kv.Version, kv.CreateRevision,
			kv.ModRevision)
	}
	if m, _ := storeOf(w, wire.Selection{}); m != nil {
		if g := generations(m.Store(), key); g != "" {
			c.Text = append(c.Text, "Its generations, by revision (a † deletes it): "+g)
			cite(c, rule.RevisionPerWrite, rule.TombstoneEndsGeneration)
		}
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
	c := &wire.Why{Title: fmt.Sprintf("%s: %s", o.Asked(), o.Outcome), At: int64(r.At), Record: r.Seq,
		Causes: causes(run, r.Cause)}
	c.Text = append(c.Text, outcomeText(o))
	if since, ok := safeSince(run.World(), o); ok {
		c.Text = append(c.Text, "Safe since "+text.Clock(since)+", "+whenSafe+" No crash can lose it from then on.")
	}
	addFact(c, "client", "%v", o.Request.Client)
	addFact(c, "member", "%s", endpoint(o.Endpoint))
	addFact(c, "asked at", "%s", text.Clock(o.Call))
	if o.Outcome != client.Waiting {
		addFact(c, "took", "%s", text.Span(o.Return-o.Call))
	}
	latency := run.World().Observer().Monitor().Latency()
	if b, ok := latency.Breakdown(id, o.Return); ok && o.Outcome == client.Acknowledged {
		c.Stages = stages(func(s monitor.Stage) sim.Time { return sim.Time(b.Stages[s]) })
	}
	cite(c, r.Rule)
	return c
}

func outcomeText(o *client.Operation) string {
	switch o.Outcome {
	case client.Acknowledged:
		return "The client received: " + o.Result() + "."
	case client.Failed:
		return "The client received: " + o.Result() + ". It certainly did not happen."
	case client.Indeterminate:
		if !o.Request.Changes() {
			return "The client received: " + o.Result() + ". It was only a question: it may ask again."
		}
		return "The client received: " + o.Result() + ". Whether the write happened, now or later, it cannot know."
	}
	return "The client has no answer yet."
}
