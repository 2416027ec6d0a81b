package topic

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// WriteUnfinished is for a write from c1 that is still running, or has failed.
func WriteUnfinished() say.Sentence {
	return say.That(claim.LastCommand{}, "The write has not succeeded.")
}

// WriteTooLarge is for a write from c1 that has failed with a complaint. Step is the limit's number in the picture.
func WriteTooLarge(step uint8, complaint string) say.Sentence {
	return say.That(claim.LastCommand{Printed: complaint}, "The write is rejected at step %d: %s.", step, complaint)
}

// WriteFits is for a write from c1 that has succeeded.
func WriteFits() say.Sentence {
	return say.That(claim.LastCommand{Succeeded: true}, "The write is within every limit.")
}

// Persisted says how much of the log a member's two files have.
func Persisted(member sim.Host, synced, saved raft.Index) say.Sentence {
	return say.That(claim.All{claim.Is(member, claim.Synced, synced), claim.Is(member, claim.SavedIndex, saved)},
		"The WAL is synced through entry %d, and the database file is saved through entry %d.", synced, saved)
}

// CatchUp compares a follower's log with the leader's.
type CatchUp struct {
	Leader, Follower sim.Host
	Dropped, Last    int64 // by the leader
	Had, Has         int64 // the follower, when it started and now
	Snapshot         int64 // that it has received since then
	Started          sim.Time
}

// Sentence says what the follower needs, or how it has caught up.
func (c *CatchUp) Sentence() say.Sentence {
	agrees := claim.Is(c.Follower, claim.AgreesThrough, c.Has).For(int64(c.Leader.Number()))
	logs := claim.All{claim.Has(c.Leader, claim.Leads), agrees}
	level := claim.All{logs, claim.Is(c.Leader, claim.LastIndex, c.Has)}
	noSnapshot := claim.Is(c.Follower, claim.SnapshotsSince, 0).For(int64(c.Started))
	switch {
	case c.Has < c.Dropped:
		return say.That(claim.All{logs, claim.AtLeast(c.Leader, claim.FirstIndex, c.Has+2)},
			"%s needs entries that the leader has dropped.", c.Follower)
	case c.Has < c.Last:
		return say.That(claim.All{logs, claim.AtMost(c.Leader, claim.FirstIndex, c.Has+1)},
			"The leader still has every entry that %s needs.", c.Follower)
	case c.Snapshot > 0:
		return say.That(claim.All{level, claim.Not{Claim: noSnapshot}}, "%s has caught up with a snapshot.", c.Follower)
	case c.Had >= c.Has:
		return say.That(level, "%s is up to date.", c.Follower)
	}
	return say.That(claim.All{level, noSnapshot}, "%s has caught up from the leader's log.", c.Follower)
}

// Joining says whether a member is in the leader's member list, and whether it follows that leader.
func Joining(member, leader sim.Host, isListed, follows bool) say.Sentence {
	listed := claim.Has(member, claim.ListedBy).For(int64(leader.Number()))
	joined := claim.All{listed, claim.Is(member, claim.Follows, leader)}
	switch {
	case !isListed:
		return say.That(claim.Not{Claim: listed}, "%s is not in the member list.", member)
	case follows:
		return say.That(joined, "%s has joined the cluster.", member)
	}
	return say.That(claim.All{listed, claim.Not{Claim: joined}}, "%s is in the member list, but has not joined.", member)
}
