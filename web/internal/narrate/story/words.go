package story

import (
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// A beat stays on screen long after its moment. So its claims are about the past, and its detail gives a reason that
// stays true, never a state that the next beat may end.

// Line puts the beat into words. Its text is a headline without a period. The world is the one that is shown, and is
// only asked which rules hold and what the user wrote.
func (b *Beat) Line(w *world.World) say.Line {
	p := b.last()
	switch b.topic.kind {
	case commanded:
		return commandLine(w, p)
	case violated:
		broken := p.after(claim.Is(0, claim.Violated, p.Rule))
		return say.That(broken, "Broken guarantee: %s", readings.Guarantee(p.Rule)).Bad().
			With(say.That(broken, "The run stops here. Go back to try something else."))
	case messageFault:
		return messageFaultLine(p)
	case unreached:
		return b.unreachedLine()
	case atMember:
		return b.memberLine(w)
	case requested, answered, notified, backgroundRequest:
		return b.clientLine(w)
	case moreWrites:
		more := p.recorded(journal.AtClient)
		return say.That(more, "More writes follow").Plain().
			With(say.That(more, "They come too fast to list here. The log has them all."))
	case kubeRequested, kubeAnswered, kubeNotified, kubeWritten:
		return b.kubernetesLine()
	case heartbeat:
		sends := p.recorded(journal.Sent, int64(raft.MsgHeartbeat))
		return say.That(sends, "%v sends heartbeats", p.Where).Plain().
			With(say.That(sends, "Each one that arrives resets a follower's election timer."))
	case timePassed:
		return say.That(claim.Always{}, "Time passes").Plain()
	case campaigned, voted, votedTwice, ignored, outdated, elected, steppedDown, followedLeader, handingOver,
		handoverFailed:
		return b.electionLine(w)
	case forwarded, proposed, appended, withheld, committed, replicated, learnedCommit, reconfigured:
		return b.replicationLine(w)
	}
	return b.repairLine(w)
}

// after and before claim something about the ends of a part's turn.
func (p *part) after(claims ...claim.Claim) claim.Claim {
	return claim.Past{Turn: p.Turn, Claim: claim.All(claims)}
}

func (p *part) before(claims ...claim.Claim) claim.Claim {
	return claim.Past{Turn: max(p.Turn, 1) - 1, Claim: claim.All(claims)}
}

// leaves is after for the state in which a Raft event leaves its member. The record alone has to do if the member has
// moved on by the end of the turn, or if it need not adopt the term of a message.
func (p *part) leaves(claims ...claim.Claim) claim.Claim {
	excuse := claim.Any{claim.Superseded{Seq: p.Seq}, claim.Not{Claim: claim.Always{rule.TermStepDown}}}
	return claim.Any{p.after(claims...), claim.All{p.recorded(p.Member.Raft.Kind), excuse}}
}

// recorded claims that the journal has the part's event, with its machines and some numbers.
func (p *part) recorded(kind any, numbers ...int64) claim.Recorded {
	hosts := []sim.Host{p.Where, p.subject}
	if p.Packet != nil {
		hosts = []sim.Host{p.Packet.From, p.Packet.To}
	} else if p.Member.Raft.Peer != raft.None {
		hosts = append(hosts, peerOf(&p.Member.Raft))
	}
	return claim.Recorded{Seq: p.Seq, Kind: kind, Hosts: hosts, Numbers: numbers}
}

// each claims something about every part.
func (b *Beat) each(about func(*part) claim.Claim) (all claim.All) {
	for i := range b.parts {
		all = append(all, about(&b.parts[i]))
	}
	return all
}

// given returns an explanation that depends on some rules, or nothing if one of them has been switched off.
func given(w *world.World, explanation func(claim.Claim) say.Sentence, ids ...rule.ID) say.Sentence {
	if status.Lapsed(w, ids...) != rule.None {
		return say.Sentence{}
	}
	return explanation(claim.Always(ids))
}

func messageFaultLine(p *part) say.Line {
	from, to := p.Packet.From, p.Packet.To
	happened := p.recorded(p.Kind)
	line := say.That(happened, "A message from %v to %v is dropped", from, to).Bad()
	if p.Kind == journal.Held {
		line = say.That(happened, "A message from %v to %v is held", from, to).Plain()
	}

	m := p.Packet.Raft()
	if m == nil || m.Type != raft.MsgApp || len(m.Entries) == 0 {
		return line.With(say.Quote(happened, p.Packet.Label()))
	}
	entries := say.Entries{First: m.Index + 1, Last: m.Index + raft.Index(len(m.Entries))}
	return line.With(say.That(p.recorded(p.Kind, int64(entries.First), int64(entries.Last)), "It carries %v.", entries))
}

func (b *Beat) unreachedLine() say.Line {
	p, names := b.last(), b.subjects()
	messageType := p.Packet.Raft().Type
	lost := b.each(func(p *part) claim.Claim { return p.recorded(journal.Lost, int64(messageType)) })
	switch messageType {
	case raft.MsgProp:
		return say.That(lost, "The forwarded request does not reach %v", names).Bad()
	case raft.MsgVote:
		return say.That(lost, "%v misses %v's request for votes", names, p.Packet.From).Bad()
	case raft.MsgTimeoutNow:
		return say.That(lost, "%v's request to take over does not reach %v", p.Packet.From, names).Bad()
	case raft.MsgAppResp:
		return say.That(lost, "%v's reply does not reach %v", p.Packet.From, names).Bad()
	}
	return say.That(lost, "%v's new entries do not reach %v", p.Packet.From, names).Bad()
}
