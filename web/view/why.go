package view

import (
	"cmp"
	"fmt"
	"slices"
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
	"github.com/etcdscope/etcdscope/web/internal/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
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
		c.Text = append(c.Text, messageSentence(r.Packet))
	}
	if t := explain(run.World(), r); t != "" {
		c.Text = append(c.Text, assuming(run.World(), t, premises(r)...))
	}
	cite(c, r.Rule)
	cite(c, storeRules(r)...)
	if r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent && r.Member.Raft.Kind == raft.ElectionTimedOut {
		cite(c, rule.RandomizedTimeout) // why this member, and why now
	}
	if len(c.Causes) == 0 && r.Kind == journal.AtMember && r.Member.Kind != etcd.Started {
		c.Text = append(c.Text, tr.T("No earlier event caused this. It comes from startup or from the member's own timer."))
	}
	return c
}

// explain says what a record means, where its own words do not.
func explain(w *world.World, r *journal.Record) string {
	if r.Kind == journal.Lost && r.Rule == rule.LinkCut {
		return tr.T("The network dropped it: %s.", reason(r))
	}
	switch r.Kind {
	case journal.Commanded:
		if text := cmdtext.ByProgram(r.Command); text != "" {
			return text + "."
		}
		return tr.T("This is a command, so nothing in the cluster caused it.")
	case journal.Ineffective:
		return tr.T("It had no effect: %s.", reason(r))
	case journal.AtClient:
		return clientMeaning(r.Client)
	case journal.AtMember:
	default:
		return ""
	}
	switch r.Member.Kind {
	case etcd.RaftEvent:
		return raftMeaning(w, &r.Member.Raft)
	case etcd.SyncStarted:
		return tr.T("The entries are in the write-ahead log (WAL), but a crash could lose them until fsync completes. The " +
			"member does not acknowledge them before then.")
	case etcd.SyncDone:
		return tr.T("The data now survives a crash, so the member sends the messages that were waiting for it.")
	case etcd.AwaitsLeader:
		return tr.T("The member cannot propose anything without a leader. The request waits until there is one, or until " +
			"it times out.")
	case etcd.Applied:
		return tr.T("Every member applies the same entries in the same order, so their stores stay identical.")
	case etcd.Withdrawn:
		return tr.T("The write never reached Raft, so it will not be applied. The client cannot know that, because it saw " +
			"only a timeout.")
	case etcd.Expired, etcd.Abandoned:
		return tr.T("The request timed out, and its outcome is unknown: the entry may be in a member's log and could still " +
			"be committed.")
	case etcd.Crashed:
		if etcd.WasRemoved(r.Member.Text) {
			return tr.T("This member was removed from the cluster, so the others reject it. Its data directory has to be " +
				"deleted before it can be added again.")
		}
		return tr.T("The member loses its memory but keeps everything it had synced to disk. The operating system closes " +
			"its clients' connections.")
	case etcd.HashesDiffer:
		return tr.T("The leader compared hashes that should be identical on every member. It raises the CORRUPT alarm, " +
			"which blocks reads and writes. Disarming the alarm repairs nothing: remove the corrupt member and add it again.")
	case etcd.HashesCompared:
		return tr.T("Members that applied the same writes have the same hash, given the same revision and compaction point.")
	case etcd.NotStarted:
		return tr.T("etcd checked its data directory, flags and peers, then exited with this error. Nothing was changed.")
	case etcd.WatchEvent:
		return tr.Lookup(watchMeaning[r.Member.Watch.Kind])
	case etcd.ReadConfirmed:
		return tr.T("A quorum confirmed that the leader is still current, so no newer write could have been committed when " +
			"the read started.")
	}
	return tr.Lookup(meaning[r.Member.Kind])
}

func whyMessage(run *run.Run, id uint64) *wire.Why {
	w := run.World()
	for _, fl := range w.InFlight() {
		if fl.ID != id {
			continue
		}
		c := packetCard(run, fl.Packet)
		if fl.Due < 0 {
			c.Text = append(c.Text, tr.T("It is on hold until you deliver or drop it."))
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
		c.Text = append(c.Text, tr.T("It was lost: %s.", reason(r)))
		cite(c, r.Rule)
	case journal.Received:
		c.Text = append(c.Text, tr.T("It arrived at %s.", tr.Clock(r.At)))
	}
	return c
}

func packetCard(run *run.Run, p *journal.Packet) *wire.Why {
	title, _ := name(p)
	c := &wire.Why{Title: tr.T("%v to %v: %s", p.From, p.To, title), Text: []string{messageSentence(p)},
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
	c := &wire.Why{Title: memberTitle(&v), At: -1}
	if t := lastTurningPoint(run, h); t != nil {
		c.Text = append(c.Text, tr.T("At %s, %s.", tr.Clock(t.At), recordTitle(t)))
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
			why := tr.T("It started the election when its timeout expired, after %s without a heartbeat. Timeouts are "+
				"randomized, so two members rarely start at the same time.",
				tr.Span(run.World().Members()[r.Where.Number()-1].Config().Tick*sim.Time(e.Index)))
			if _, of := quorum(run.World()); of > 1 && lapsed(run.World(), rule.ElectionRestriction) == rule.None {
				why += " " + tr.T("A quorum voted for it because its log was at least as up to date as theirs.")
			}
			return []string{why}
		}
		seq = r.Cause
	}
	return nil
}

func memberTitle(v *wire.Member) string {
	switch {
	case v.Unstarted:
		return v.Name + ": " + tr.T("not started")
	case !v.Up:
		return tr.T("%v is down", v.Name)
	case v.Paused:
		return tr.T("%v is paused", v.Name)
	case v.Believes:
		return tr.T("%s still thinks it is the leader, but term %d is over", v.Name, v.Term)
	case v.Role == wire.RoleLeader:
		return tr.T("%s is the leader for term %d", v.Name, v.Term)
	case v.Role == wire.RoleFollower && v.Leader != "":
		return tr.T("%s follows %s in term %d", v.Name, v.Leader, v.Term)
	case v.Role == wire.RoleFollower:
		return tr.T("%s is waiting for a leader in term %d", v.Name, v.Term)
	}
	return tr.T("%s is a %s in term %d", v.Name, v.Role.Text(), v.Term)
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
	case v.Unstarted && v.Standing != wire.Awaited:
		return []string{tr.T("It is left over from an earlier command. The cluster does not count it.")}
	case v.Unstarted:
		return []string{tr.T("Start %s next, with its own etcd command.", v.Name)}
	case !v.Up:
		return []string{tr.T("It has lost its memory. It will restart from the term, vote and log on its disk.")}
	case v.Paused:
		return []string{tr.T("The process is frozen while time goes on. When it resumes, it handles the messages that " +
			"queued up.")}
	case v.Believes && !inForce(w, rule.CheckQuorum):
		return []string{whenLeaderStepsDown(w)}
	case v.Believes:
		return []string{tr.T("It has not heard about the newer term. It cannot commit anything without a quorum, and it " +
			"steps down when its next quorum check fails.")}
	case v.Role == wire.RoleLeader && !inForce(w, rule.PersistBeforeReply):
		return []string{tr.T("The leader orders all writes.")}
	case v.Role == wire.RoleLeader:
		need, of := quorum(w)
		text := tr.T("It orders all writes, and commits an entry once %d of the %d members have it on disk.", need, of)
		return []string{countingVoters(w, text)}
	case v.Timer.Timeout > 0 && v.Role == wire.RoleFollower:
		return []string{tr.T("If no heartbeat arrives within %s, it will try to become the leader.",
			tr.Span(sim.Time(v.Timer.Timeout-v.Timer.Elapsed)))}
	}
	return nil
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

// patience says how long a client waits for an answer.
func patience(op *client.Operation) string {
	most, ok := op.Patience()
	if !ok {
		return tr.T("It has no deadline, so it waits as long as the connection stays open.")
	}
	if !op.Request.Changes() {
		return tr.T("The request times out after %s.", tr.Span(most))
	}
	return tr.T("The request times out after %s. If it does, the outcome of the write is unknown.", tr.Span(most))
}

func whyClient(w *world.World, h sim.Host) *wire.Why {
	v := clientOf(w, w.Clients()[h.Number()-1])
	c := &wire.Why{Title: tr.T("%s is a client of %s", v.Name, v.Endpoint), At: -1}
	if programsText(w, h, c) {
		return c
	}
	if v.Since >= 0 {
		c.Text = append(c.Text, v.Activity+": "+v.Note+". "+patience(&w.Clients()[h.Number()-1].Open()[0]))
		cite(c, rule.ClientTimeout)
	} else if v.Note != "" {
		c.Text = append(c.Text, v.Activity+": "+v.Note+".")
		if op := lastReturned(w, h); op != nil && strings.HasPrefix(v.Activity, readings.Asked(op)) {
			if since, ok := safeSince(w, op); ok {
				c.Text = append(c.Text, safeText(since))
			}
		}
	} else {
		c.Text = append(c.Text, tr.T("It has not sent a request yet."))
	}
	if l := load(w, h); l != "" {
		addFact(c, tr.T("load"), l)
		c.Actions = append(c.Actions, wire.Button{Label: tr.T("Stop the load"), Command: "load off --client " + v.Name})
	}
	return c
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
	whole := entryWords(&e)
	c := &wire.Why{Title: tr.T("Entry %d of term %d: %s", i, e.Term, whole), At: -1}
	holders, voters := holding(w, e)
	need, of := quorum(w)
	switch state := entryState(w, m, &e); {
	case state >= wire.Committed:
		c.Text = append(c.Text,
			tr.T("It is committed: %d of %d members have it on disk, and a quorum is %d. Every future leader will have it.",
				len(voters), of, need))
		cite(c, rule.QuorumCommits, rule.LeaderCompleteness)
	case len(voters) >= need:
		c.Text = append(c.Text, tr.T("A quorum (%s) has it on disk, but %v does not know it to be committed yet.",
			strings.Join(voters, ", "), h))
		cite(c, rule.QuorumCommits)
	default:
		c.Text = append(c.Text, tr.T("It is not committed: it is on %d of %d disks, and a quorum is %d. Until it is "+
			"committed, a new leader can overwrite it.", len(voters), of, need))
		cite(c, rule.QuorumCommits, rule.FollowerTruncates)
	}
	if len(holders) > len(voters) {
		c.Text[0] = countingVoters(w, c.Text[0])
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

// holding names the members that hold this very entry on disk, and those of them that count toward the quorum.
func holding(w *world.World, e raft.Entry) (names, voters []string) {
	for i, m := range w.Members() {
		if x, ok := m.Directory().WAL().EntryAt(e.Index); !ok || x.Term != e.Term {
			continue
		}
		name := sim.Member(i + 1).String()
		names = append(names, name)
		if slices.Contains(conf(w).Voters, m.ID()) {
			voters = append(voters, name)
		}
	}
	return names, voters
}

func whyKey(w *world.World, key string) *wire.Why {
	c := &wire.Why{Title: legible(key), At: -1}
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
		addFact(c, name, tr.T("%s · version %d, created at revision %d, modified at %d", legible(kv.Value), kv.Version,
			kv.CreateRevision, kv.ModRevision))
	}
	if m, _ := storeOf(w, wire.Selection{}); m != nil {
		if g := generations(m.Store(), key); g != "" {
			c.Text = append(c.Text, tr.T("The key changed at these revisions († is a delete): %s", g))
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
	c := &wire.Why{Title: fmt.Sprintf("%s: %s", readings.Asked(o), outcomes[o.Reported()].Text()),
		At: int64(r.At), Record: r.Seq,
		Causes: causes(run, r.Cause)}
	c.Text = append(c.Text, outcomeText(o))
	if since, ok := safeSince(run.World(), o); ok {
		c.Text = append(c.Text, safeText(since))
	}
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

func outcomeText(o *client.Operation) string {
	switch {
	case o.Outcome == client.Acknowledged:
		return tr.T("The client received: %s.", result(o))
	case o.Reported() == client.Failed:
		return tr.T("The request failed with: %s. It definitely had no effect.", result(o))
	case o.Outcome == client.Indeterminate && o.Request.Changes():
		return tr.T("The request failed with: %s. The client cannot tell whether the write happened or will still happen.",
			result(o))
	case o.Outcome == client.Indeterminate:
		return tr.T("The request failed with: %s. The client cannot tell whether it took effect.", result(o))
	}
	return tr.T("The client is still waiting for a response.")
}
