package view

import (
	"cmp"
	"math"
	"slices"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/beats"
	"github.com/etcdscope/etcdscope/web/internal/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// captionReach is how many records back the caption looks for what it describes, and for the beginning of the operation
// that is followed. Under a heavy load that is less than an operation takes: then no steps are shown.
const captionReach = 1500

// quietAfter is how long nothing may have happened, but for heartbeats, until the caption says so.
const quietAfter = 400 * sim.Millisecond

// caption says in plain words what happened last. It is made from records, so that it never shows things in an order in
// which they did not happen: a leader, for one, sends an entry while it writes it to its own disk. While the run
// plays fast, it leaves out background writes.
func caption(w *world.World, course *Course, fast bool) wire.Caption {
	if w.Broken() != nil {
		text, next := outcome(w)
		return wire.Caption{Text: text, Next: next}
	}
	j := w.Journal()
	c := wire.Caption{Steps: steps(w)}
	if done := w.Commanded(); len(done) > 0 && done[len(done)-1].At == w.Now() {
		c.Play = tr.T("see what happens")
	}
	oldest := max(j.First(), j.Next()-min(j.Next(), captionReach))
	_, background := readings.Background(w)
	terse := fast && background != 0 || faultUnderLoad(w)
	for seq := j.Next() - 1; seq >= oldest && seq > 0; seq-- {
		r := j.At(seq)
		if r == nil || (w.Now()-r.At > quietAfter && c.Steps == nil) {
			break
		}
		if terse && ofEveryWrite(r) {
			continue
		}
		if s := describe(w, r); s.what != "" {
			if r.Kind == journal.Commanded && course.gave(r.At, r.Command.String()) {
				s.what = tr.T("The lesson ran: %s", tr.Clip(cmdtext.OneLine(r.Command), 70))
			}
			c.Text, c.Next, c.About = s.text(), s.next, about(r)
			c.Why = wire.Selection{Of: wire.SelectRecord, Number: int64(seq)}
			c.From, c.To = entriesOf(r)
			if r.Kind == journal.AtMember && w.Leader() == nil && anyWaiting(w) {
				c.Next = tr.T("Your request has to wait until there is a leader.")
			}
			return c
		}
	}
	c.Text, c.Next = quiet(w)
	c.Steps = nil
	switch m := w.Leader(); {
	case m != nil:
		c.About = []string{nameOf(w, m)}
	case fact.MaxTerm(w) <= 1 && w.Config().Hosts == "":
		c.About, c.Play = firstToAsk(w), tr.T("elect a leader")
	}
	return c
}

// firstToAsk names the member whose election timeout ends first.
func firstToAsk(w *world.World) []string {
	var first []string
	least := int64(math.MaxInt64)
	for i, m := range w.Members() {
		if !m.Up() {
			continue
		}
		h := sim.Member(i + 1)
		if elapsed, timeout := timer(w, h, m); timeout-elapsed < least {
			first, least = []string{h.String()}, timeout-elapsed
		}
	}
	return first
}

// about names the machines that a record speaks of.
func about(r *journal.Record) []string {
	var list []string
	if r.Where != 0 {
		list = append(list, r.Where.String())
	}
	if c, ok := r.Command.(interface{ Hosts() []sim.Host }); ok {
		for _, h := range c.Hosts() {
			list = append(list, h.String())
		}
	}
	return list
}

// entriesOf are the entries of a log that a record speaks of.
func entriesOf(r *journal.Record) (from, to uint64) {
	if r.Kind != journal.AtMember {
		return 0, 0
	}
	e := &r.Member
	if e.Kind != etcd.RaftEvent {
		return uint64(e.Index), uint64(max(e.Index, e.Last))
	}
	switch e.Raft.Kind {
	case raft.Appended, raft.ProposalAppended, raft.EntriesCommitted:
		return uint64(e.Raft.Index), uint64(max(e.Raft.Index, e.Raft.Last))
	}
	return 0, 0
}

// outcome says how things stand, and what follows from that.
func outcome(w *world.World) (text, next string) {
	if b := w.Broken(); b != nil {
		return tr.T("The run stopped because it broke a guarantee: %s.", readings.Guarantee(b.Rule)), readings.Evidence(b)
	}
	return quiet(w)
}

// quiet says how things stand when nothing happens.
func quiet(w *world.World) (text, next string) {
	text, next = clusterOutcome(w)
	if links := rejected(w); links != nil {
		next = tr.T("The TLS handshake between %s and %s fails. The Certificates view shows why.", links[0].From, links[0].To)
	} else if host, _ := readings.LockedOut(w); host != 0 {
		next = tr.T("etcd has denied a request from %s. The Access view shows why.", host)
	}
	return text, next
}

func clusterOutcome(w *world.World) (string, string) {
	if text, next := hostsOutcome(w); text != "" {
		return text, next
	}
	need, of := quorum(w)
	m := w.Leader()
	switch {
	case m == nil && fact.MaxTerm(w) <= 1 && slices.ContainsFunc(w.Members(), (*etcd.Member).Up):
		if of == 1 {
			return tr.T("There is no leader yet. The only member is about to elect itself."), ""
		}
		return tr.T("There is no leader yet. The first member to time out will start an election."),
			tr.T("Election timeouts are randomized, so two members rarely start at the same time.")
	case m == nil && mostConnected(w) < need:
		lost := tr.T("Quorum is lost. With only %d of %d members, no write can be committed.", mostConnected(w), of)
		return countingVoters(w, lost),
			cmp.Or(lastTimeout(w),
				tr.T("Reads fail too (unless serializable), until %d members are up and can reach each other.", need))
	case m == nil:
		return tr.T("There is no leader, so the cluster cannot accept writes."),
			countingVoters(w, tr.T("A candidate needs votes from %d of the %d members to win.", need, of))
	case reached(w, m) < need:
		return tr.T("%s is the leader but cannot reach a quorum of %d, so it cannot commit anything.", nameOf(w, m), need),
			whenLeaderStepsDown(w)
	}
	if alarmed(m, api.AlarmNoSpace) {
		return tr.T("The database is full. Reads and deletes still work, but other writes fail."),
			tr.T("To recover, compact the history, defragment each member, then disarm the alarm.")
	}
	follow := tr.T("%s is the leader.", nameOf(w, m))
	if writes := backgroundText(w); writes != "" {
		follow += " " + writes
	} else if isIdle(w) {
		follow = tr.T("%s is the leader. The cluster is idle except for heartbeats.", nameOf(w, m))
	}
	if n := reached(w, m); n < of {
		follow = tr.T("%s is the leader. With %d of %d members, the cluster still has a quorum.", nameOf(w, m), n, of)
		follow = countingVoters(w, follow)
	}
	if len(w.Network().Sides()) > 1 && reached(w, m) < of {
		return tr.T("The network is split. Only %s's side has a quorum, so only it can write.", nameOf(w, m)),
			cmp.Or(lastAnswer(w), backgroundInSplit(w))
	}
	for _, c := range w.Clients() {
		if readings.IsCutOff(w, c.Host) {
			return tr.T("%v is cut off, so its programs get no responses and cannot renew their leases.", c.Host),
				tr.T("The cluster cannot see what they try in the meantime. Look at their own logs.")
		}
	}
	if h := nextToStart(w); h != 0 {
		return cmp.Or(lastAnswer(w), follow), tr.T("Start %s next, with its own etcd command.", h)
	}
	if last := lastAnswer(w); last != "" {
		return last, follow
	}
	if slow := healthOfHardware(w); slow.Tone == wire.Warn {
		return follow, cmp.Or(readings.Unanswered(w), slow.Detail)
	}
	if reached(w, m) == need && need < of {
		return follow, cmp.Or(readings.Unanswered(w),
			tr.T("One more failure would stop all writes. Click a member to try it."))
	}
	return follow, tr.T("Write a key or crash a member to see how the cluster reacts.")
}

// describe puts a record into a sentence, if it is not too small for one. w is the world at that moment; without one
// only the record counts.
func describe(w *world.World, r *journal.Record) sentence {
	switch r.Kind {
	case journal.Commanded:
		if text := cmdtext.ByProgram(r.Command); text != "" {
			return say("%s.", text)
		}
		if file := cmdtext.SavedFile(r.Command); file != "" {
			return say("You saved %s", file)
		}
		return say("You ran: %s", tr.Clip(cmdtext.OneLine(r.Command), 70)).so(cmdtext.Consequence(r.Command))
	case journal.Sent:
		return describeKube(r.Packet)
	case journal.Ineffective:
		return say("%s had no effect: %s", tr.Clip(cmdtext.OneLine(r.Command), 36), tr.Clip(reason(r), 38))
	case journal.Lost:
		if m := r.Packet.Raft(); w != nil && m != nil && m.Type == raft.MsgPreVote && futile(w, r.Packet.From) {
			break
		}
		if p := r.Packet; !routine(r) && (w == nil || !p.To.IsMember() || w.Members()[p.To.Number()-1].Up()) {
			return say("A message from %v to %v was lost: %s.", p.From, p.To, tr.Clip(reason(r), 50))
		}
	case journal.Held:
		return say("A message from %v to %v is on hold until you deliver it.", r.Packet.From, r.Packet.To)
	case journal.AtClient:
		return describeClient(w, r)
	case journal.AtMember:
		return describeMember(w, r)
	}
	return sentence{}
}

// safeSince returns when a write that was acknowledged was committed; false if it was none, or too long ago for the
// figures of its stages, or data have been lost by hand since, or a rule that protects it has lapsed.
func safeSince(w *world.World, op *client.Operation) (sim.Time, bool) {
	if w == nil || op.Outcome != client.Acknowledged || w.Observer().Lost() || lapsed(w, commitRules...) != rule.None {
		return 0, false
	}
	b, ok := w.Observer().Monitor().Latency().Breakdown(op.Request.ID, op.Return)
	return b.Committed, ok && b.Changes && b.Committed > 0
}

// safeText says since when a write has been durable.
func safeText(since sim.Time) string {
	return tr.T("The write has been safe since %s, when its leader committed it.", tr.Clock(since))
}

// lastAnswer repeats what the newest request of a person came to, and since when it has been safe: it was shown too
// briefly to be read.
func lastAnswer(w *world.World) string {
	hist := w.Observer().History()
	for i := hist.Len() - 1; i >= max(hist.First(), hist.Len()-64); i-- {
		op := hist.Ref(i)
		if !ofPerson(op) {
			continue
		}
		if done := w.Commanded(); len(done) > 0 && done[len(done)-1].At > op.Return {
			break // the user has moved on
		}
		if since, ok := safeSince(w, op); ok {
			return tr.T("%s has been safe since %s, when its leader committed it.",
				tr.Clip(readings.Asked(op), 28), tr.Clock(since))
		}
		break
	}
	return ""
}

// lastTimeout explains the user's latest request if it is a write that is still waiting or that got no response.
func lastTimeout(w *world.World) string {
	if anyWaiting(w) {
		return tr.T("Your request has to wait until there is a leader.")
	}
	hist := w.Observer().History()
	for i := hist.Len() - 1; i >= max(hist.First(), hist.Len()-64); i-- {
		if op := hist.Ref(i); ofPerson(op) {
			if op.Outcome != client.Indeterminate || !op.Request.Changes() {
				break
			}
			return tr.T("%s timed out. The client can't tell whether it was stored.", tr.Clip(readings.Asked(op), 28))
		}
	}
	return ""
}

// anyWaiting reports whether one of the user's requests has no response yet.
func anyWaiting(w *world.World) bool {
	return slices.ContainsFunc(w.Clients(), func(c *client.Client) bool {
		return slices.ContainsFunc(c.Open(), func(op client.Operation) bool { return ofPerson(&op) })
	})
}

func describeClient(w *world.World, r *journal.Record) sentence {
	h, op := r.Where, &r.Client.Operation
	if h.IsServer() {
		return describeServer(r)
	}
	switch r.Client.Kind {
	case client.Called:
		if ofPerson(op) {
			return say("%v sends a request: %s", h, tr.Clip(readings.Asked(op), 60))
		}
	case client.Returned:
		switch {
		case !ofPerson(op):
		case op.Outcome == client.Acknowledged:
			s := say("%v receives the response: %s.", h, tr.Clip(result(op), 40))
			if since, ok := safeSince(w, op); ok { // a phone has room for the first line only
				return s.and("The write was committed at %s.", tr.Clock(since)).
					so(tr.T("By then, a quorum had it on disk."))
			}
			return s
		case op.Reported() == client.Indeterminate:
			if !op.Request.Changes() {
				return say("%v gets no response.", h).so(tr.T("The request may still take effect."))
			}
			return say("%v gets no response, so the outcome of its write is unknown.", h).
				so(tr.T("If a member has already proposed it, it can still be committed."))
		default:
			return say("%v gets an error: %s", h, tr.Clip(op.Err, 70))
		}
	case client.WatchReceived:
		if m := r.Client.Message; m != nil && len(m.Events) > 0 {
			n := len(m.Events)
			return sentence{what: tr.N(n, "%v receives %d watch event.", "%v receives %d watch events.", h, n)}
		}
	case client.WatchBroken:
		return say("%v lost its watch connection.", h).and("It reconnects and resumes where it left off.")
	}
	return sentence{}
}

func describeMember(w *world.World, r *journal.Record) sentence {
	h, e := r.Where, &r.Member
	leads := w != nil && w.Members()[h.Number()-1].Leads()
	switch e.Kind {
	case etcd.RaftEvent:
		if e.Raft.Kind == raft.ProposalForwarded && w != nil {
			if c := w.Journal().At(r.Cause); c != nil && c.Kind == journal.AtMember && etcd.OwnID(c.Member.Request) {
				return sentence{}
			}
		}
		return describeRaft(w, h, &e.Raft)
	case etcd.SyncDone:
		if e.Index != 0 && !names(w, h, e.Index, e.Last) {
			return say("%v has written %s to disk.", h, beats.Entries(e.Index, e.Last)).so(afterSync(w, h, e.Last))
		}
	case etcd.Applied:
		if e.Request != 0 && e.Text == "" && leads && !names(w, h, e.Index, e.Index) {
			return say("%v applies entry %d. Its store is now at revision %d.", h, e.Index, e.Revision)
		}
	case etcd.ReadStarted:
		return say("%v needs the leader's commit index before it can serve the read.", h)
	case etcd.ReadConfirmed:
		return say("%v can serve the read once it has applied entry %d.", h, e.Index).
			so(assuming(w, tr.T("That guarantees that the read sees every committed write."), rule.ReadIndexQuorum))
	case etcd.AwaitsLeader:
		if etcd.OwnID(e.Request) || (w != nil && !asked(w, e.Request)) {
			return sentence{} // a member publishes its name when it starts: nobody waits for that
		}
		return say("%v has no leader, so the request has to wait.", h)
	case etcd.Withdrawn:
		return say("%v drops a write whose client has given up.", h).
			so(tr.T("It was still waiting for a leader, so it will never be applied."))
	case etcd.Expired:
		return say("%v gives up on a request that has timed out.", h)
	case etcd.Crashed:
		if etcd.WasStopped(e.Text) {
			return say("%v has shut down.", h).so(afterCrash(w))
		}
		return say("%v has crashed.", h).and("What was on its disk is safe.").so(afterCrash(w))
	case etcd.Started:
		if r.At == 0 || (w != nil && w.Members()[h.Number()-1].Incarnation() == 1) {
			return sentence{} // the run begins, or a machine is added: that has a line of its own
		}
		if w == nil { // The record does not say whether this is its first start.
			return say("%v has started.", h)
		}
		return sentence{what: tr.N(e.Count, "%v has restarted with %d log entry from its disk.",
			"%v has restarted with %d log entries from its disk.", h,
			e.Count)}.so(tr.T("It waits for a heartbeat from the leader."))
	case etcd.Paused:
		return say("%v is paused and does not respond.", h).so(afterCrash(w))
	case etcd.Resumed:
		return say("%v resumes as if no time had passed.", h)
	case etcd.SnapshotInstalled:
		return say("%v has caught up by installing a snapshot.", h)
	case etcd.Compacted:
		return say("%v has compacted its history. Revisions before %d can no longer be read.", h, e.Revision)
	case etcd.LeaseExpired:
		return say("A lease has expired, so %v revokes it and its keys are deleted.", h)
	case etcd.AlarmRaised:
		return say("Alarm raised: %s", tr.Clip(e.Text, 70))
	}
	return sentence{}
}

// afterSync says what follows once a member has its log on disk up to an entry.
func afterSync(w *world.World, h sim.Host, last raft.Index) string {
	if w == nil || !inForce(w, rule.PersistBeforeReply) {
		return ""
	}
	switch m := w.Members()[h.Number()-1]; {
	case m.Leads() && last <= m.Node().Commit(): // the followers were faster
		return ""
	case m.Leads():
		need, of := quorum(w)
		return tr.T("A new entry is committed once a quorum (a majority, %d of %d) confirms it is on disk.", need, of)
	case w.Leader() != nil && last <= w.Leader().Node().Commit() && lacks(w, h) == 0:
		return tr.T("It now has every committed entry.")
	}
	return tr.T("It sends an acknowledgment (ack) to the leader.")
}

// asked reports whether a client waits for the answer to a request.
func asked(w *world.World, request uint64) bool {
	for i := range w.Clients() {
		for _, op := range w.Clients()[i].Open() {
			if op.Request.ID == request {
				return true
			}
		}
	}
	return false
}

// afterCrash says what the others make of it.
func afterCrash(w *world.World) string {
	if w == nil {
		return ""
	}
	if w.Leader() == nil {
		return tr.T("There is no leader now. The first follower to time out will start an election.")
	}
	return tr.T("The others carry on as long as they have a quorum.")
}

func describeRaft(w *world.World, h sim.Host, e *raft.Event) sentence {
	switch e.Kind {
	case raft.ElectionTimedOut, raft.BecameCandidate:
		if w != nil && futile(w, h) {
			return sentence{}
		}
	case raft.VoteGranted:
		if w != nil && e.Pre && futile(w, h) {
			return sentence{}
		}
	case raft.ProposalAppended, raft.Appended, raft.EntriesCommitted:
		if names(w, h, e.Index, e.Last) {
			return sentence{}
		}
	}
	switch e.Kind {
	case raft.ElectionTimedOut:
		s := say("%v times out waiting for a leader.", h)
		if w != nil {
			s = say("%v times out after %s without a heartbeat.", h, tr.Span(w.Members()[h.Number()-1].Config().Tick*
				sim.Time(e.Index)))
		}
		if w != nil && !preVotes(w, h) {
			return s
		}
		return s.so(tr.T("Before it starts an election, it checks with a pre-vote that it could win."))
	case raft.BecameCandidate:
		return say("%v starts an election for term %d and votes for itself.", h, e.Term).
			so(assuming(w, tr.T("It saves that vote to disk before it asks the others for theirs."), rule.PersistBeforeReply))
	case raft.VoteGranted:
		if e.Pre && w != nil && !inForce(w, rule.CheckQuorum) { // Without the lease, it may well have a leader.
			return say("%v would vote for %v.", h, e.Peer)
		}
		if e.Pre {
			return say("%v would vote for %v, since it has no leader either.", h, e.Peer)
		}
		return say("%v votes for %v in term %d.", h, e.Peer, e.Term).
			so(assuming(w, tr.T("Each member has one vote per term."), rule.PersistBeforeReply))
	case raft.VoteRefused:
		return say("%v refuses to vote for %v: %s.", h, e.Peer, tr.Lookup(e.Why.String()))
	case raft.BecameLeader:
		if w == nil {
			return say("%v is elected leader for term %d.", h, e.Term)
		}
		return say("%v is elected leader for term %d with %d of %d votes.", h, e.Term, e.Have, len(conf(w).Voters)).
			so(leaderless(w))
	case raft.LeaderFound, raft.BecameFollower:
		if n := lacks(w, h); n > 0 && e.Peer != raft.None {
			return sentence{what: tr.N(n, "%v hears from leader %v. It is %d entry behind.",
				"%v hears from leader %v. It is %d entries behind.", h, e.Peer,
				n)}.so(tr.T("The leader first has to find out where their logs match."))
		}
	case raft.AppendRefused:
		return say("%v rejects the append because its log does not match at entry %d.", h, e.Index).
			so(tr.T("It tells the leader where their logs may match, so that the leader can resend from there."))
	case raft.BackedUp:
		return say("%v backs up and sends %v its log from entry %d.", h, e.Peer, e.Last)
	case raft.SteppedDown:
		return say("%v steps down: %s.", h, tr.Lookup(e.Why.String()))
	case raft.ProposalForwarded:
		if w != nil && (w.Leader() == nil || w.Leader().ID() != e.Peer) {
			return say("%v forwards the request to %v, the last leader it heard from.", h, e.Peer)
		}
		return say("%v is a follower, so it forwards the request to leader %v.", h, e.Peer)
	case raft.ProposalAppended:
		if e.Rule == rule.LeaderAppendsNoop {
			return sentence{} // that it leads is shown instead
		}
		return say("%v appends %s to its log.", h, beats.Entries(e.Index, e.Last)).
			so(tr.T("The leader writes to its own disk and replicates to the followers at the same time."))
	case raft.Appended:
		if w != nil {
			if _, writing := w.Members()[h.Number()-1].Directory().WAL().Synced(); writing != 0 && writing < e.Index {
				return say("%v receives %s while its disk is still busy.", h, beats.Entries(e.Index, e.Last))
			}
		}
		return say("%v receives %s and starts writing to disk.", h, beats.Entries(e.Index, e.Last))
	case raft.Truncated:
		return say("%v discards %s to match the leader's log.", h, beats.Entries(e.Index, e.Last)).
			so(assuming(w, tr.T("Only entries that were never committed can be replaced."), commitRules...))
	case raft.EntriesCommitted:
		if e.Why != raft.WhyLeaderCommitted {
			return describeCommit(w, h, e)
		}
	case raft.SnapshotSent:
		return say("%v sends %v a snapshot, because the entries it needs have been discarded.", h, e.Peer)
	case raft.HandedOver:
		return say("%v transfers leadership to %v.", h, e.Peer)
	}
	return sentence{}
}

func describeCommit(w *world.World, h sim.Host, e *raft.Event) sentence {
	s := say("%v commits %s.", h, beats.Entries(e.Index, e.Last))
	if w != nil && lapsed(w, rule.PersistBeforeReply, rule.LogMatchingCheck) == rule.None {
		s.more = tr.N(e.Last-min(e.Index, e.Last)+1, "It is on %d of %d disks, which is a quorum.",
			"They are on %d of %d disks, which is a quorum.", e.Have, len(conf(w).Voters))
	}
	return s.so(assuming(w, tr.T("A committed entry survives crashes and elections."), commitRules...))
}

// names reports whether entries only publish the names of members: each that starts says its own. Nobody waits for
// that, and it would hide what the start leads to.
func names(w *world.World, h sim.Host, from, to raft.Index) bool {
	for i := from; i <= to; i++ {
		if w == nil || i == 0 {
			return false
		}
		e, ok := readings.EntryAt(w.Members()[h.Number()-1], i)
		if !ok || e.Type != raft.EntryNormal {
			return false
		}
		_, c, err := readings.DecodeEntry(&e)
		if _, publish := c.(api.Publish); err != nil || !publish {
			return false
		}
	}
	return true
}

// lacks returns how many entries that are committed a member does not have.
func lacks(w *world.World, h sim.Host) raft.Index {
	if w == nil || w.Leader() == nil {
		return 0
	}
	commit, last := w.Leader().Node().Commit(), w.Members()[h.Number()-1].Node().LastIndex()
	return max(commit, last) - last
}

// leaderless says for how long nobody led before the leader that there is now.
func leaderless(w *world.World) string {
	if span := w.Observer().Timeline().Leaderless(w.Now()); span > 0 {
		return tr.T("The cluster had no leader for %s.", tr.Span(span))
	}
	return tr.T("It immediately announces itself to the others.")
}
