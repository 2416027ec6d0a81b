package view

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// raftMeaning says why a member's Raft did something: what its own words and the caption do not say.
func raftMeaning(w *world.World, e *raft.Event) string {
	switch {
	case e.Kind == raft.SteppedDown && e.Rule != rule.CheckQuorum && !inForce(w, rule.CheckQuorum):
		return tr.T("A leader steps down when it learns of a later term.")
	case e.Kind == raft.VoteGranted && e.Pre && lapsed(w, rule.CheckQuorum) != rule.None:
		return tr.T("The candidate's log is at least as up to date as its own. A pre-vote does not use up its vote.")
	case e.Kind == raft.VoteGranted && e.Pre:
		return tr.T("It has not heard from a leader recently, and the candidate's log is at least as up to date as its " +
			"own. A pre-vote does not use up its vote.")
	case e.Kind == raft.VoteRefused && e.Why == raft.WhyLogBehind:
		return tr.T("The candidate's log is less up to date than its own, so the candidate might be missing committed " +
			"entries.")
	}
	return tr.Lookup(raftMeanings[e.Kind])
}

var raftMeanings = map[raft.EventKind]string{
	raft.ElectionTimedOut: tr.Mark("Each heartbeat resets the election timeout. If it expires, the follower assumes " +
		"that the leader has failed."),
	raft.BecameCandidate: tr.Mark("A candidate starts a new term, in which every member gets a new vote."),
	raft.VoteGranted: tr.Mark("It has not voted for anyone else in this term, and the candidate's log is at least " +
		"as up to date as its own. Logs are compared by last term first, then by last index."),
	raft.BecameLeader: tr.Mark("No other member can win a quorum in this term. The new leader's log is at least as " +
		"up to date as that of each member that voted for it."),
	raft.SteppedDown:       tr.Mark("A leader steps down when it loses contact with a quorum or learns of a later term."),
	raft.LeaderFound:       tr.Mark("Each heartbeat names the leader and its term."),
	raft.BecameFollower:    tr.Mark("Each heartbeat names the leader and its term."),
	raft.ProposalForwarded: tr.Mark("The leader orders all writes, so every member applies them in the same order."),
	raft.ProposalAppended: tr.Mark("The leader sends the entry while it writes it to its own disk. Any quorum of disks " +
		"is enough."),
	raft.Appended: tr.Mark("It acknowledges entries only after they are on its disk, so that they survive a " +
		"crash."),
	raft.Truncated: tr.Mark("An earlier leader wrote these entries but never committed them, so no client was " +
		"told they succeeded."),
	raft.AppendRefused: tr.Mark("A member only accepts entries that follow one it already has. That keeps logs free " +
		"of gaps, and identical up to any entry they share."),
	raft.BackedUp: tr.Mark("The leader has to guess how long a follower's log is. A rejection tells it where " +
		"to try next."),
	raft.EntriesCommitted: tr.Mark("Any two quorums share a member, so every future leader needs the vote of a member " +
		"that has this entry."),
	raft.SnapshotSent: tr.Mark("The leader has already discarded the entries that this member needs, so it sends a " +
		"snapshot of the data instead."),
	raft.HandedOver: tr.Mark("The new leader has every entry and does not wait for an election timeout, so the " +
		"handover is quick."),
}

// clientMeaning does the same for what happens at a client.
func clientMeaning(e *client.Event) string {
	op := &e.Operation
	switch e.Kind {
	case client.Called:
		return tr.T("A client can send a request to any member. A follower involves the leader when it needs to.")
	case client.Returned:
		switch {
		case op.Reported() == client.Indeterminate:
			return tr.T("The client cannot tell whether the request or the response was lost.")
		case readings.IsDenial(op.Err):
			return tr.T("Authentication is on, and the client lacked a permission or named no user. The Access view " +
				"shows what each user may do.")
		case op.Reported() == client.Failed:
			return tr.T("The request had no effect.")
		case op.Outcome == client.Acknowledged && op.Request.Changes():
			return tr.T("The member responds after it has applied the entry, which happens once a quorum has it on disk.")
		case op.Outcome == client.Acknowledged:
			return tr.T("For a linearizable read, the member first applies everything that was committed when the request " +
				"arrived. A serializable read skips that wait.")
		}
	case client.WatchReceived:
		return tr.T("The member sends each change to the watchers of that key.")
	case client.WatchBroken:
		return tr.T("The client remembers the last revision it received, and resumes the watch from there.")
	}
	return ""
}
