package view

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/story"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/wire"
)

// The steps of a write and of an election, as a person reads them.
var (
	writeSteps = [...]string{tr.Mark("request"), tr.Mark("leader's disk"), tr.Mark("follower's disk"),
		tr.Mark("commit"), tr.Mark("apply"), tr.Mark("response")}
	electionSteps = [...]string{tr.Mark("timeout"), tr.Mark("pre-vote"), tr.Mark("vote"), tr.Mark("elected")}
)

// preVoteStep is the place of the pre-vote in electionSteps.
const preVoteStep = 1

// stepsStay is how long the steps of an operation that is over stay in sight.
const stepsStay = 100 * sim.Millisecond

// steps says how far the newest write of a person is, or the newest election that can come to anything; nil if neither
// is under way, or its beginning lies too far back. A read has no steps.
func steps(w *world.World, now *status.Status) []wire.CaptionStep {
	j := w.Journal()
	oldest := max(j.First(), j.Next()-min(j.Next(), captionReach))
	for seq := j.Next() - 1; seq >= oldest && seq > 0; seq-- {
		switch r := j.At(seq); {
		case r == nil:
			return nil
		case r.Kind == journal.AtClient && r.Client.Kind == client.Called && story.IsPersons(&r.Client.Operation):
			if !r.Client.Operation.Request.Changes() {
				return nil
			}
			return writeStepsFrom(w, seq)
		case r.Kind == journal.AtMember && r.Member.Kind == etcd.RaftEvent && r.Member.Raft.Kind == raft.ElectionTimedOut &&
			!futile(w, now, r.Where):
			return electionStepsFrom(w, now, seq)
		}
	}
	return nil
}

// futile reports whether a member cannot win an election: the majority has a leader, or there is no majority.
func futile(w *world.World, now *status.Status, h sim.Host) bool {
	if now.Leader == 0 {
		return now.Connected < now.Quorum
	}
	if !status.InForce(w, rule.CheckQuorum) && now.Reaches(w.Members()[h.Number()-1]) >= now.Quorum {
		return false // Only the leader's lease makes its followers ignore a candidate.
	}
	return now.Leader != h && now.Reaches(w.Leader()) >= now.Quorum
}

// writeStepsFrom follows a write from the record of its call on. Steps may be taken in another order than they stand
// in: another disk can be faster than the leader's.
func writeStepsFrom(w *world.World, from uint64) []wire.CaptionStep {
	j := w.Journal()
	id := j.At(from).Client.Operation.Request.ID
	done := [len(writeSteps)]bool{true}
	var leader, proposer sim.Host
	var entry raft.Index
	for seq := from + 1; seq < j.Next(); seq++ {
		r := j.At(seq)
		switch {
		case r.Kind == journal.AtClient && r.Client.Kind == client.Returned && r.Client.Operation.Request.ID == id:
			if w.Now()-r.At > stepsStay || r.Client.Operation.Outcome != client.Acknowledged {
				return nil
			}
			done[5] = true
		case r.Kind != journal.AtMember:
		case r.Member.Kind == etcd.Proposed && r.Member.Request == id:
			proposer = r.Where
		case r.Member.Kind == etcd.Applied && r.Member.Request == id:
			done[4] = true
		case r.Member.Kind == etcd.SyncDone && entry != 0 && r.Member.Index <= entry && entry <= r.Member.Last:
			done[1] = done[1] || r.Where == leader
			done[2] = done[2] || r.Where != leader
		case r.Member.Kind != etcd.RaftEvent:
		case r.Member.Raft.Kind == raft.ProposalForwarded && r.Where == proposer && entry == 0:
			proposer = sim.Member(r.Member.Raft.Peer.Machine())
		case r.Member.Raft.Kind == raft.ProposalAppended && r.Where == proposer && entry == 0:
			leader, entry = r.Where, r.Member.Raft.Last
		case r.Member.Raft.Kind == raft.EntriesCommitted && r.Where == leader && entry != 0 && entry <= r.Member.Raft.Last:
			done[3] = true
		}
	}
	list := stepList(writeSteps[:], done[:])
	if list[1].State == wire.Current && !done[2] && entry != 0 && len(conf(w).Voters) > 1 {
		list[2].State = wire.Current // the disks work at the same time
	}
	return list
}

// electionStepsFrom follows an election from the record of a member's timeout on.
func electionStepsFrom(w *world.World, now *status.Status, from uint64) []wire.CaptionStep {
	j := w.Journal()
	done, subject := [len(electionSteps)]bool{true}, j.At(from).Where
	for seq := from + 1; seq < j.Next(); seq++ {
		r := j.At(seq)
		if r.Kind != journal.AtMember || r.Member.Kind != etcd.RaftEvent {
			continue
		}
		switch r.Member.Raft.Kind {
		case raft.BecameCandidate:
			done[1] = true
		case raft.BecameLeader:
			if w.Now()-r.At > stepsStay {
				return nil
			}
			done[1], done[2], done[3], subject = true, true, true, r.Where
		}
	}
	m := w.Members()[subject.Number()-1]
	if !m.Up() || m.Paused() || done[3] && (!m.Leads() || now.Reaches(m) < now.Quorum) {
		return nil // A fault has undone what the steps would show as achieved.
	}
	if !preVotes(w, subject) {
		names := slices.Delete(slices.Clone(electionSteps[:]), preVoteStep, preVoteStep+1)
		return stepList(names, slices.Delete(done[:], preVoteStep, preVoteStep+1))
	}
	return stepList(electionSteps[:], done[:])
}

// stepList marks the first step that is not done as the current one.
func stepList(names []string, done []bool) []wire.CaptionStep {
	list := make([]wire.CaptionStep, len(names))
	current := true
	for i, name := range names {
		list[i].Text = tr.Lookup(name)
		switch {
		case done[i]:
			list[i].State = wire.Done
		case current:
			list[i].State, current = wire.Current, false
		}
	}
	return list
}
