package view

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/raft"
)

// raftMeaning says why a member's Raft did something: what its own words and the caption do not say.
func raftMeaning(e *raft.Event) string {
	switch {
	case e.Kind == raft.VoteGranted && e.Pre:
		return "It has not heard from a leader recently, and the candidate's log is at least as up to date as its own. " +
			"A pre-vote does not use up its vote."
	case e.Kind == raft.VoteRefused && e.Why == raft.WhyLogBehind:
		return "The candidate's log is less up to date than its own, so the candidate might be missing committed entries."
	}
	return raftMeanings[e.Kind]
}

var raftMeanings = map[raft.EventKind]string{
	raft.ElectionTimedOut: "Each heartbeat resets the election timeout. If it expires, the follower assumes that the " +
		"leader has failed.",
	raft.BecameCandidate: "A candidate starts a new term, in which every member gets a new vote.",
	raft.VoteGranted: "It has not voted for anyone else in this term, and the candidate's log is at least as up to date " +
		"as its own. Logs are compared by their last term first, then by length.",
	raft.BecameLeader: "No other member can win a quorum in this term. The new leader's log is at least as up to date " +
		"as that of each member that voted for it.",
	raft.SteppedDown:       "A leader steps down when it loses contact with a quorum or learns of a later term.",
	raft.LeaderFound:       "Each heartbeat names the leader and its term.",
	raft.BecameFollower:    "Each heartbeat names the leader and its term.",
	raft.ProposalForwarded: "The leader orders all writes, so every member applies them in the same order.",
	raft.ProposalAppended: "The leader sends the entry while it writes it to its own disk. Any quorum of disks " +
		"is enough.",
	raft.Appended: "It acknowledges entries only after they are on its disk, so that they survive a crash.",
	raft.Truncated: "An earlier leader wrote these entries but never committed them, so no client was told " +
		"they succeeded.",
	raft.AppendRefused: "A member only accepts entries that follow one it already has. That keeps logs free of gaps, " +
		"and identical up to any entry they share.",
	raft.BackedUp: "The leader has to guess how long a follower's log is. A rejection tells it where to try next.",
	raft.EntriesCommitted: "Any two quorums share a member, so every future leader needs the vote of a member that has " +
		"this entry.",
	raft.SnapshotSent: "The leader has already discarded the entries that this member needs, so it sends a snapshot of " +
		"the data instead.",
	raft.HandedOver: "The new leader has every entry and does not wait for an election timeout, so the handover is quick.",
}

// clientMeaning does the same for what happens at a client.
func clientMeaning(e *client.Event) string {
	op := &e.Operation
	switch e.Kind {
	case client.Called:
		return "A client can send a request to any member. A follower involves the leader when it needs to."
	case client.Returned:
		switch {
		case op.Outcome == client.Indeterminate:
			return "The client cannot tell whether the request or the response was lost."
		case op.Outcome == client.Failed:
			return "The request had no effect."
		case op.Outcome == client.Acknowledged && op.Request.Changes():
			return "The member responds after it has applied the entry, which happens once a quorum has it on disk."
		case op.Outcome == client.Acknowledged:
			return "The member responds after it has applied everything that was committed when the request arrived."
		}
	case client.WatchReceived:
		return "The member sends each change to the watchers of that key."
	case client.WatchBroken:
		return "The client remembers the last revision it received, and resumes the watch from there."
	}
	return ""
}
