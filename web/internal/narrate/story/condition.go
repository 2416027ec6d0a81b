package story

import (
	"fmt"

	"github.com/etcdscope/etcdscope/core/raft"
)

// Condition returns a goal for "run until" that is reached as the beat ends, or "" if it has none.
func (b *Beat) Condition() string {
	p := b.last()
	switch e := &p.Member.Raft; {
	case b.topic.kind == campaigned && e.Kind == raft.BecameCandidate:
		return fmt.Sprintf("%v.term == %d", p.Where, e.Term)
	case b.topic.kind == voted && e.Kind == raft.VoteGranted:
		return fmt.Sprintf("%v.vote == %v and %v.term == %d", p.Where, e.Peer, p.Where, e.Term)
	case b.topic.kind == elected:
		return fmt.Sprintf("%v.role == leader", p.Where)
	case b.topic.kind == steppedDown:
		return fmt.Sprintf("%v.role == follower", p.Where)
	case b.topic.kind == proposed, b.topic.kind == appended:
		return fmt.Sprintf("%v.last == %d", p.Where, e.Last)
	case b.topic.kind == committed, b.topic.kind == replicated, b.topic.kind == learnedCommit:
		return fmt.Sprintf("%v.commit >= %d", p.Where, e.Last)
	case b.topic.kind == answered:
		return "done"
	}
	return ""
}
