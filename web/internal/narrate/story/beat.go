// Package story turns a run's journal into a story. A beat is what a teacher would say in one sentence, such as "n3
// votes for n2". The story list, the clicker and the screen reader all use them.
//
// The hundred or so records that follow a crash of the leader make five beats:
//
//	n1 crashes
//	n2 times out and asks for votes
//	n3 votes for n2
//	n2 wins, and leads term 3
//	n2 commits entry 16
//
// Each command starts a chapter. Heartbeats and background load make no beats, and neither does anything that the
// chapter has already told. Consecutive records of the same kind share a beat, as in "n2 and n3 vote for n1".
//
// Beats depend only on the records, and not on when they are read. They are put into words only when they are shown.
//
// Reading order: beat.go, story.go, focus.go, select.go, stops.go, words.go.
package story

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// kind says what a beat is about.
type kind uint8

const (
	commanded kind = iota
	violated
	messageFault
	unreached
	atMember // anything outside Raft, such as a crash or a compaction

	campaigned
	voted // for or against any candidate of a term
	votedTwice
	ignored  // a request for votes, by a member that has a leader
	outdated // a message of an earlier term
	elected
	steppedDown
	handingOver
	handoverFailed
	followedLeader

	requested
	moreWrites // of real programs, which the story does not follow
	forwarded
	proposed
	appended
	withheld // a quorum has an entry of an earlier term, which does not commit it
	committed
	replicated // all of a folded request's way to its commit
	learnedCommit
	answered
	notified

	rejected
	backedUp
	truncated
	caughtUp
	snapshotSent
	snapshotRestored
	logCompacted
	reconfigured

	kubeRequested
	kubeAnswered
	kubeWritten
	kubeNotified

	// These are the subject only when nothing else is going to happen.
	backgroundRequest
	heartbeat
	timePassed
)

// groups reports whether the records of several members can share a beat.
func (k kind) groups() bool {
	switch k {
	case unreached, atMember, campaigned, voted, ignored, outdated, followedLeader, appended, learnedCommit, notified,
		rejected, backedUp, caughtUp, logCompacted:
		return true
	}
	return false
}

// replaces reports whether a beat makes an earlier one of the same turn redundant, as "n1 crashes" does the command
// that crashed it.
func (k kind) replaces(earlier kind) bool {
	switch earlier {
	case commanded:
		return k != unreached
	case followedLeader:
		return k == appended || k == rejected || k == truncated
	case caughtUp, withheld:
		return k == committed || k == replicated || k == withheld
	}
	return false
}

// isDetail reports whether a long story still makes sense without beats of this kind.
func (k kind) isDetail() bool {
	switch k {
	case unreached, ignored, outdated, followedLeader, forwarded, learnedCommit, backedUp, caughtUp:
		return true
	}
	return false
}

// writesToDisk reports whether a beat may leave a term, a vote or an entry waiting for its fsync.
func (k kind) writesToDisk() bool {
	switch k {
	case unreached, campaigned, voted, elected, steppedDown, proposed, appended, truncated:
		return true
	}
	return false
}

// topic identifies what a beat says, apart from which members it says it about.
type topic struct {
	kind    kind
	other   sim.Host // the leader that sends the entries, for example
	number  uint64   // a term or a request
	variant uint8    // a reason, for example
}

// part is one record of a beat.
type part struct {
	journal.Record
	subject sim.Host // the machine that it is about
	detail  uint64   // tells apart the parts about one subject, such as the index of an entry
	focus   focus
}

// Beat is one line of a story.
type Beat struct {
	topic   topic
	parts   []part
	chapter *Chapter
	caused  flight // the first message that it has caused, if any
}

// flight is when a message is sent, and when it is halfway there.
type flight struct{ sent, midway sim.Time }

// Chapter is the beats from one command to the next.
type Chapter struct {
	At      sim.Time
	Command script.Command // nil at the start of the run, and for a real program's request

	request *client.Operation
}

// IsRequest reports whether a real program has started the chapter.
func (c *Chapter) IsRequest() bool { return c.request != nil }

func (b *Beat) first() *part { return &b.parts[0] }
func (b *Beat) last() *part  { return &b.parts[len(b.parts)-1] }

// Seq returns the number of the beat's first record, which identifies the beat.
func (b *Beat) Seq() uint64 { return b.first().Seq }

// Began returns the moment just after the beat's first record.
func (b *Beat) Began() Position { return Position{At: b.first().At, Turn: b.first().Turn} }

// Ended returns the moment just after its last record.
func (b *Beat) Ended() Position { return Position{At: b.last().At, Turn: b.last().Turn} }

// Chapter returns the chapter that the beat belongs to.
func (b *Beat) Chapter() *Chapter { return b.chapter }

// decisive returns the part that explains the beat best: the last one, or among votes the last refusal. One because of
// a log says more than one because the vote was taken.
func (b *Beat) decisive() *part {
	var refusal *part
	for i := len(b.parts) - 1; i >= 0; i-- {
		switch p := &b.parts[i]; {
		case p.Member.Raft.Kind != raft.VoteRefused:
		case p.Member.Raft.Why == raft.WhyLogBehind:
			return p
		case refusal == nil:
			refusal = p
		}
	}
	return cmp.Or(refusal, b.last())
}

// Record returns the number of the record that answers "Why?".
func (b *Beat) Record() uint64 { return b.decisive().Seq }

// Message returns the message whose arrival or loss the beat tells, or nil.
func (b *Beat) Message() *journal.Packet {
	p := b.decisive()
	return cmp.Or(p.Packet, p.focus.turn.received)
}

// Onset returns when the wait for the beat ends: when the message that causes it is sent, if there is one.
func (b *Beat) Onset() sim.Time {
	p := b.first()
	switch {
	case b.topic.kind == backgroundRequest:
		return p.Client.Operation.Call
	case p.focus.turn.received != nil:
		return p.focus.turn.received.Sent
	}
	return p.At
}

// Until returns as much of the beat as has happened after a turn. A beat that has not begun is returned whole.
func (b Beat) Until(turn uint64) Beat {
	if n := slices.IndexFunc(b.parts, func(p part) bool { return p.Turn > turn }); n > 0 {
		b.parts = b.parts[:n:n]
	}
	return b
}

// only returns the beat with just the Raft events of one kind.
func (b *Beat) only(wanted raft.EventKind) *Beat {
	return b.where(func(p *part) bool { return p.Member.Raft.Kind == wanted })
}

func (b *Beat) where(wanted func(*part) bool) *Beat {
	some := *b
	some.parts = slices.DeleteFunc(slices.Clone(b.parts), func(p part) bool { return !wanted(&p) })
	return &some
}

// byRaft divides the beat by something in its Raft events, in the order of first appearance.
func (b *Beat) byRaft(key func(*raft.Event) uint64) (groups []*Beat) {
	for rest := b; len(rest.parts) > 0; {
		k := key(&rest.first().Member.Raft)
		groups = append(groups, rest.where(func(p *part) bool { return key(&p.Member.Raft) == k }))
		rest = rest.where(func(p *part) bool { return key(&p.Member.Raft) != k })
	}
	return groups
}

// subjects returns the machines that the beat is about.
func (b *Beat) subjects() (hosts say.Hosts) {
	for i := range b.parts {
		hosts = hosts.With(b.parts[i].subject)
	}
	return hosts
}

// about returns the first and the last part about a machine.
func (b *Beat) about(h sim.Host) (first, last *part) {
	for i := range b.parts {
		if b.parts[i].subject == h {
			last = &b.parts[i]
			first = cmp.Or(first, last)
		}
	}
	return first, last
}
