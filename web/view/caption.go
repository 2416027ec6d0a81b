package view

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/wire"
)

// captionReach is how many records back the caption looks for what it describes, and for the beginning of the operation
// that is followed. Under a heavy load that is less than an operation takes: then no steps are shown.
const captionReach = 1500

// quietAfter is how long nothing may have happened, but for heartbeats, until the caption says so.
const quietAfter = 400 * sim.Millisecond

// caption says in plain words what happened last. It is made from records, so that it never shows things in an order in
// which they did not happen: a leader, for one, sends an entry while it writes it to its own disk.
func caption(w *world.World, course *Course) wire.Caption {
	if b := w.Broken(); b != nil {
		return wire.Caption{Text: "The run has stopped: the rule " + b.Rule.String() + " is broken.", Next: b.Text}
	}
	j := w.Journal()
	c := wire.Caption{Steps: steps(w)}
	if done := w.Commanded(); len(done) > 0 && done[len(done)-1].At == w.Now() {
		c.Play = "see it"
	}
	oldest := max(j.First(), j.Next()-min(j.Next(), captionReach))
	for seq := j.Next() - 1; seq >= oldest && seq > 0; seq-- {
		r := j.At(seq)
		if r == nil || (w.Now()-r.At > quietAfter && c.Steps == nil) {
			break
		}
		if s := describe(w, r); s.does != "" {
			if r.Kind == journal.Commanded && course.gave(r.At, r.Command.String()) {
				s.who = "Lesson:"
			}
			c.Text, c.Next, c.About = s.text(), s.next, about(r)
			c.Why = wire.Selection{Of: wire.SelectRecord, Number: int64(seq)}
			c.From, c.To = entriesOf(r)
			return c
		}
	}
	c.Text, c.Next = quiet(w)
	c.Steps = nil
	switch m := w.Leader(); {
	case m != nil:
		c.About = []string{nameOf(w, m)}
	case fact.MaxTerm(w) <= 1:
		c.About, c.Play = firstToAsk(w), "elect a leader"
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

// quiet says how things stand when nothing happens.
func quiet(w *world.World) (string, string) {
	need, of := quorum(w)
	m := w.Leader()
	switch {
	case m == nil && fact.MaxTerm(w) <= 1:
		if of == 1 {
			return "One member, and it does not lead yet. It elects itself when its wait ends.", ""
		}
		return numbers[of] + " members, and none leads yet. The first whose wait ends asks for votes.",
			"Each waits a random time, so that seldom two ask at once."
	case m == nil:
		return "Nobody leads: no write can be answered.",
			fmt.Sprintf("%d of %d members must run and reach each other to elect a leader.", need, of)
	case reached(w, m) < need:
		return fmt.Sprintf("%s leads, but hears fewer than %d members: it cannot commit anything.", nameOf(w, m), need),
			"It steps down when an election timeout has passed."
	}
	if alarmed(m, api.AlarmNoSpace) {
		return "The database is full: reads are answered, writes are refused.",
			"Compact history (Requests, More), then defragment and disarm the alarm (Members, Disk)."
	}
	follow := nameOf(w, m) + " leads, the others follow."
	if !slices.ContainsFunc(w.InFlight(), func(f world.Flight) bool { return class(f.Packet) != wire.ClassBeat }) {
		follow += " Only heartbeats are on their way."
	}
	if last := lastAnswer(w); last != "" {
		return last, follow
	}
	return follow, "Write a value, or crash a member, and see what they do."
}

// numbers begin sentences.
var numbers = [...]string{2: "Two", 3: "Three", 4: "Four", 5: "Five", 6: "Six", 7: "Seven", 8: "Eight", 9: "Nine"}

// describe puts a record into a sentence, if it is not too small for one. w is the world at that moment; without one
// only the record counts.
func describe(w *world.World, r *journal.Record) sentence {
	switch r.Kind {
	case journal.Commanded:
		return sentence{who: "You:", does: clipTo(r.Command.String(), 70), open: true, next: whatFollows(r.Command)}
	case journal.Sent:
		return describeKube(r.Packet)
	case journal.Ineffective:
		return sentence{does: clipTo(r.Command.String(), 40) + " had no effect: " + clipTo(r.Text, 40), open: true}
	case journal.Lost:
		if p := r.Packet; !routine(r) && (w == nil || !p.To.IsMember() || w.Members()[p.To.Number()-1].Up()) {
			return phrase(0, "A message from %v to %v is lost: %s", p.From, p.To, clipTo(r.Text, 40))
		}
	case journal.Held:
		return phrase(0, "A message from %v to %v is held until you let it go", r.Packet.From, r.Packet.To)
	case journal.AtClient:
		return describeClient(w, r)
	case journal.AtMember:
		return describeMember(w, r)
	}
	return sentence{}
}

// whatFollowsInEtcd says what comes of a command to members, disks and the network.
func whatFollowsInEtcd(c script.Command) string {
	switch x := c.(type) {
	case script.Crash:
		return "What it had in memory is gone. What was on its disk is still there."
	case script.Restart:
		return "It reads its disk, and gets from the leader what it has missed."
	case script.Pause:
		return "It does nothing, and does not know that time goes on. What reaches it waits."
	case script.Cut:
		if x.Both {
			return fmt.Sprintf("%s and %s no longer hear each other.", x.From, x.To)
		}
		return fmt.Sprintf("%s hears nothing from %s any more. What it sends itself still arrives.", x.To, x.From)
	case script.Split:
		return "Only who is on the same side can hear each other."
	case script.Heal:
		return "All can hear each other again."
	case script.Disk:
		switch x.State {
		case script.DiskSlow:
			return fmt.Sprintf("Each write to its disk takes %d times as long.", x.Factor)
		case script.DiskStall:
			return "No write to its disk ends, until the disk is well again."
		case script.DiskFull:
			return "Its process ends when it next has to write."
		}
	}
	return ""
}

// safeSince returns when a write that was acknowledged was committed; false if it was none, or too long ago for the
// figures of its stages, or data have been lost by hand since.
func safeSince(w *world.World, op *client.Operation) (sim.Time, bool) {
	if w == nil || op.Outcome != client.Acknowledged || w.Observer().Lost() {
		return 0, false
	}
	b, ok := w.Observer().Monitor().Latency().Breakdown(op.Request.ID, op.Return)
	return b.Committed, ok && b.Changes && b.Committed > 0
}

// whenSafe ends what is said about that instant.
const whenSafe = "when a majority had it on disk."

// lastAnswer repeats what the newest request of a person came to, and since when it has been safe: it was shown too
// briefly to be read.
func lastAnswer(w *world.World) string {
	hist := w.Observer().History()
	for i := hist.Len() - 1; i >= max(hist.First(), hist.Len()-64); i-- {
		op := hist.Ref(i)
		if op.Request.Load != 0 || op.Purpose.Routine() {
			continue
		}
		if since, ok := safeSince(w, op); ok {
			return fmt.Sprintf("%v's %s: safe since %s, "+whenSafe, op.Request.Client, clipTo(op.Asked(), 28),
				text.Clock(since))
		}
		break
	}
	return ""
}

func describeClient(w *world.World, r *journal.Record) sentence {
	op := &r.Client.Operation
	if r.Where.IsServer() {
		return describeServer(r)
	}
	switch r.Client.Kind {
	case client.Called:
		if op.Request.Load == 0 && !op.Purpose.Routine() {
			return phrase(r.Where, "asks: %s", clipTo(op.Asked(), 60))
		}
	case client.Returned:
		switch {
		case op.Request.Load != 0 || op.Purpose.Routine():
		case op.Outcome == client.Acknowledged:
			if since, ok := safeSince(w, op); ok { // a phone has room for the first line only
				return phrase(r.Where, "receives: %s", clipTo(op.Result(), 40)).and("Safe since %s.", text.Clock(since)).
					so("That is " + whenSafe)
			}
			return phrase(r.Where, "receives: %s", clipTo(op.Result(), 60))
		case op.Outcome == client.Indeterminate:
			if !op.Request.Changes() {
				return phrase(r.Where, "gets no answer").so("It was only a question: it may ask again.")
			}
			return phrase(r.Where, "gets no answer: it cannot know whether its write counts").
				so("The entry may be in a log, and be committed later.")
		default:
			return phrase(r.Where, "is refused: %s", clipTo(op.Err, 60))
		}
	case client.WatchReceived:
		if m := r.Client.Message; m != nil && len(m.Events) > 0 {
			return phrase(0, "%v, which watches, receives %s", r.Where, api.Count(len(m.Events), "change"))
		}
	case client.WatchBroken:
		return phrase(r.Where, "lost the connection of its watch").and("It goes on at another member.")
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
		if names(w, h, e.Index, e.Last) {
			return sentence{}
		}
		if e.Index != 0 && leads && e.Last <= w.Members()[h.Number()-1].Node().Commit() { // the others were faster
			return phrase(h, "has %s on its disk", entries(e.Index, e.Last))
		}
		if e.Index != 0 && leads {
			need, of := quorum(w)
			return phrase(h, "has %s on its disk", entries(e.Index, e.Last)).
				so(fmt.Sprintf("It counts once a majority, %d of %d, has it there.", need, of))
		}
		if e.Index != 0 {
			next := "It acknowledges that to the leader."
			if w != nil && w.Leader() != nil && e.Last <= w.Leader().Node().Commit() && lacks(w, h) == 0 {
				next = "So it has all that is committed."
			}
			return phrase(h, "has %s on its disk", entries(e.Index, e.Last)).so(next)
		}
	case etcd.Applied:
		if e.Request != 0 && e.Text == "" && leads && !names(w, h, e.Index, e.Index) {
			return phrase(h, "carries entry %d out: its data are at revision %d", e.Index, e.Revision)
		}
	case etcd.ReadStarted:
		return phrase(h, "asks the leader how far its data must be before it may answer")
	case etcd.ReadConfirmed:
		return phrase(h, "may answer once it has applied entry %d", e.Index).so("So no older value is read.")
	case etcd.AwaitsLeader:
		if etcd.OwnID(e.Request) || (w != nil && !asked(w, e.Request)) {
			return sentence{} // a member publishes its name when it starts: nobody waits for that
		}
		return phrase(h, "knows no leader: the request waits there")
	case etcd.Expired:
		return phrase(h, "has waited for too long and gives up")
	case etcd.Crashed:
		return phrase(h, "has crashed").and("What was on its disk is still there.").so(afterCrash(w))
	case etcd.Started:
		if r.At == 0 || (w != nil && w.Members()[h.Number()-1].Incarnation() == 1) {
			return sentence{} // the run begins, or a machine is added: that has a line of its own
		}
		return phrase(h, "is back, with %s from its disk", api.Count(e.Count, "entry")).
			so("It waits to hear a leader.")
	case etcd.Paused:
		return phrase(h, "is frozen: it neither hears nor answers").so(afterCrash(w))
	case etcd.Resumed:
		return phrase(h, "goes on as if no time had passed")
	case etcd.SnapshotInstalled:
		return phrase(h, "has got all data at once: the log it lacked is gone")
	case etcd.Compacted:
		return phrase(0, "Revisions below %d can no longer be read at %v", e.Revision, h)
	case etcd.LeaseExpired:
		return phrase(0, "A lease has run out: %v deletes its keys", h)
	case etcd.AlarmRaised:
		return phrase(0, "Alarm: %s", clipTo(e.Text, 70))
	}
	return sentence{}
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
		return "Nobody leads now. The first of the others whose wait ends asks for votes."
	}
	return "The others go on without it, as long as they are a majority."
}

func describeRaft(w *world.World, h sim.Host, e *raft.Event) sentence {
	switch e.Kind {
	case raft.ElectionTimedOut, raft.BecameCandidate:
		if w != nil && futile(w, h) {
			return sentence{}
		}
	case raft.ProposalAppended, raft.Appended, raft.EntriesCommitted:
		if names(w, h, e.Index, e.Last) {
			return sentence{}
		}
	}
	switch e.Kind {
	case raft.ElectionTimedOut:
		wait := "too long"
		if w != nil {
			wait = text.Span(w.Preset().Tick * sim.Time(e.Index))
		}
		return phrase(h, "has heard no leader for %s", wait).and("It wants to lead.").
			so("First it asks the others whether they would vote for it.")
	case raft.BecameCandidate:
		return phrase(h, "begins term %d, votes for itself and asks the others", e.Term)
	case raft.VoteGranted:
		if e.Pre {
			return phrase(h, "would vote for %v: it hears no leader either", e.Peer)
		}
		return phrase(h, "votes for %v in term %d", e.Peer, e.Term).so("Each member has one vote in a term.")
	case raft.VoteRefused:
		return phrase(h, "does not vote for %v: %v", e.Peer, e.Why)
	case raft.BecameLeader:
		return phrase(h, "has %s: it leads term %d", countOf(w, e.Have, "vote"), e.Term).so(leaderless(w))
	case raft.LeaderFound, raft.BecameFollower:
		if n := lacks(w, h); n > 0 && e.Peer != raft.None {
			return phrase(h, "hears %v, which leads", e.Peer).and("It has missed %s.", api.Count(int(n), "entry")).
				so("The leader does not know yet how far its log goes.")
		}
	case raft.AppendRefused:
		return phrase(h, "refuses: it lacks entry %d, which comes before", e.Index).
			so("It says how far its log goes, so that the leader can begin there.")
	case raft.BackedUp:
		return phrase(h, "learns what %v has, and sends all from entry %d on", e.Peer, e.Last)
	case raft.SteppedDown:
		return phrase(h, "leads no more: %v", e.Why)
	case raft.ProposalForwarded:
		return phrase(h, "does not lead: it passes the request on to %v", e.Peer)
	case raft.ProposalAppended:
		if e.Rule == rule.LeaderAppendsNoop {
			return sentence{} // that it leads is shown instead
		}
		return phrase(h, "adds %s", entries(e.Index, e.Last)).and("It writes its disk and asks the others to do the same.")
	case raft.Appended:
		return phrase(h, "has got %s and writes %s to its disk", entries(e.Index, e.Last),
			either(e.Index >= e.Last, "it", "them"))
	case raft.Truncated:
		return phrase(h, "drops %s: its leader's log has others there", entries(e.Index, e.Last)).
			so("They were never committed.")
	case raft.EntriesCommitted:
		if e.Why != raft.WhyLeaderCommitted {
			one := e.Index >= e.Last
			return phrase(0, "%s %s on %s, a majority: %s committed", capital(entries(e.Index, e.Last)),
				either(one, "is", "are"), countOf(w, e.Have, "disk"), either(one, "it is", "they are")).
				so(either(one, "It", "They") + " can no longer be lost.")
		}
	case raft.SnapshotSent:
		return phrase(h, "sends %v all data: the entries it lacks are gone from the log", e.Peer)
	case raft.HandedOver:
		return phrase(h, "hands over to %v", e.Peer)
	}
	return sentence{}
}

// names reports whether entries only publish the names of members: each that starts says its own. Nobody waits for
// that, and it would hide what the start leads to.
func names(w *world.World, h sim.Host, from, to raft.Index) bool {
	for i := from; i <= to; i++ {
		if w == nil || i == 0 {
			return false
		}
		e, ok := entryAt(w.Members()[h.Number()-1], i)
		if !ok || e.Type != raft.EntryNormal {
			return false
		}
		_, c, err := decodeEntry(&e)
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
	if w == nil {
		return ""
	}
	if span := w.Observer().Timeline().Leaderless(w.Now()); span > 0 {
		return "Nobody led for " + text.Span(span) + "."
	}
	return "It tells the others at once."
}

func either(cond bool, yes, no string) string {
	if cond {
		return yes
	}
	return no
}

// countOf writes how many of the voting members' things there are: "2 of 3 votes"; without a world "2 votes".
func countOf(w *world.World, n uint8, what string) string {
	if w == nil {
		return api.Count(int(n), what)
	}
	return fmt.Sprintf("%d of %s", n, api.Count(len(conf(w).Voters), what))
}

func entries(from, to raft.Index) string {
	if from >= to {
		return fmt.Sprintf("entry %d", to)
	}
	return fmt.Sprintf("entries %d–%d", from, to)
}

func capital(s string) string { return strings.ToUpper(s[:1]) + s[1:] }

// clipTo shortens a text to so many characters.
func clipTo(s string, most int) string {
	if r := []rune(s); len(r) > most {
		return string(r[:most-1]) + "…"
	}
	return s
}
