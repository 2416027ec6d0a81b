package raft

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/internal/msg"
)

// verbs are the kinds as past-tense verbs: "n1 " + verb reads as a sentence's beginning.
var verbs = [eventKinds]string{
	ElectionTimedOut: "timed out", CampaignRefused: "did not campaign", BecameFollower: "became follower",
	BecamePreCandidate: "became pre-candidate", BecameCandidate: "became candidate", BecameLeader: "became leader",
	SteppedDown: "stepped down", LeaderFound: "found the leader", LeaderForgotten: "forgot its leader",
	HigherTermSeen: "saw a higher term", StaleIgnored: "ignored a stale message",
	VoteGranted: "voted", VoteRefused: "refused to vote", VoteIgnored: "ignored a vote request",
	VoteReceived: "received a vote",
	Appended:     "appended", Truncated: "truncated its log", AppendRefused: "refused an append", BackedUp: "backed up",
	Acknowledged: "received an ack", ProgressChanged: "changed a follower's state", EntriesCommitted: "committed",
	LogLost:          "contradicted its leader",
	ProposalAppended: "appended a proposal", ProposalForwarded: "forwarded a proposal",
	ProposalDropped: "dropped a proposal",
	ReadRequested:   "started a read", ReadPostponed: "postponed a read", ReadConfirmed: "confirmed a read",
	ReadForwarded: "forwarded a read", ReadDropped: "dropped a read",
	SnapshotSent: "sent a snapshot", SnapshotRestored: "restored a snapshot", SnapshotIgnored: "ignored a snapshot",
	SnapshotCreated: "took a snapshot", LogCompacted: "compacted its log",
	ConfChanged: "changed the membership", ConfChangeRefused: "refused a membership change",
	TransferStarted: "started a leadership transfer", TransferAborted: "aborted a leadership transfer",
	TimeoutNowSent: "asked a member to campaign",
	HandedOver:     "transferred leadership",
}

// String returns the kind as a past-tense verb.
func (k EventKind) String() string {
	if k < eventKinds {
		return verbs[k]
	}
	return "did " + strconv.Itoa(int(k))
}

var reasons = [whys]string{
	WhyStarted: msg.Mark("it has just started"), WhyHigherTerm: msg.Mark("a higher term has started"),
	WhyLeaderExists: msg.Mark("it has heard from the leader"),
	WhyVotesLost:    msg.Mark("a quorum voted no"),
	WhyQuorumSilent: msg.Mark("it has not heard from a quorum for an election timeout"),
	WhyRemoved:      msg.Mark("it is no longer a voter"), WhyTimeout: msg.Mark("it took longer than an election timeout"),
	WhyAsked:    msg.Mark("it was asked to"),
	WhyTransfer: msg.Mark("the leader is transferring leadership"), WhyNotVoter: msg.Mark("it is not a voter"),
	WhySnapshotPending:     msg.Mark("a snapshot is not on disk yet"),
	WhyUnappliedConfChange: msg.Mark("a committed membership change is not applied yet"),
	WhyLogBehind:           msg.Mark("the candidate's log is behind"),
	WhyAlreadyVoted:        msg.Mark("it has already voted in this term"),
	WhyKnowsLeader:         msg.Mark("it already has a leader in this term"), WhyStaleTerm: msg.Mark("that term is over"),
	WhyNoLeader:           msg.Mark("there is no leader"),
	WhyForwardingOff:      msg.Mark("forwarding is turned off"),
	WhyTransferring:       msg.Mark("a leadership transfer is in progress"),
	WhyTooMuchUncommitted: msg.Mark("too many entries are uncommitted"),
	WhyLogHasIt:           msg.Mark("its log already has those entries"),
	WhyNotMember:          msg.Mark("it is not a member in that configuration"),
	WhyConfChangePending:  msg.Mark("an earlier change is not applied yet"),
	WhyMustLeaveJoint:     msg.Mark("the joint configuration has to end first"),
	WhyNotJoint:           msg.Mark("the configuration is not joint"),
	WhyInvalid:            msg.Mark("it is invalid"), WhyOtherTarget: msg.Mark("a transfer to another member replaced it"),
	WhySteppedDown: msg.Mark("it is no longer the leader"),
	WhyQuorum:      msg.Mark("replicated on a quorum"), WhyLeaderCommitted: msg.Mark("the leader's commit index advanced"),
	WhyLease: msg.Mark("the leader's lease is valid"),
	WhyAlone: msg.Mark("it is the only voter"), WhyBothQuorums: msg.Mark("replicated on both the old and the new quorum"),
	WhyProven: msg.Mark("a quorum confirmed its leadership"), WhyItself: msg.Mark("on its own"),
}

// String returns the reason as a clause.
func (w Why) String() string {
	if w < whys {
		return reasons[w]
	}
	return ""
}

// String returns the event as a fragment of a sentence whose subject is the member: "voted for n2 in term 4".
func (e Event) String() string {
	verb, rest := e.Words()
	return strings.TrimSpace(verb + " " + rest)
}

// Words returns the event's sentence as its verb and the rest.
func (e Event) Words() (verb, rest string) {
	verb, rest, _ = strings.Cut(e.Phrase().String(), "|")
	return verb, rest
}

// Phrase is Words for translation, with a "|" after the verb.
func (e *Event) Phrase() msg.Text {
	switch {
	case e.Kind <= StaleIgnored:
		return e.roleText()
	case e.Kind <= VoteReceived:
		return e.voteText()
	case e.Kind <= LogLost:
		return e.logText()
	case e.Kind <= ReadDropped:
		return e.because(e.requestText())
	}
	return e.because(e.groupText())
}

// because adds the event's reason to a phrase, if it has one.
func (e *Event) because(phrase msg.Text) msg.Text {
	if e.Why == Unspecified {
		return phrase
	}
	return msg.New("%v: %v", phrase, msg.Marked(e.Why.String()))
}

// span is "entry 4" or "entries 4–6".
func (e *Event) span() msg.Text {
	if e.Index >= e.Last {
		return msg.New("entry %d", e.Last)
	}
	return msg.New("entries %d–%d", e.Index, e.Last)
}

// withCount adds the count toward a quorum to a phrase.
func (e *Event) withCount(phrase msg.Text) msg.Text {
	return msg.New("%v (has %d, needs %d)", phrase, e.Have, e.Need)
}

func (e *Event) roleText() msg.Text {
	switch e.Kind {
	case ElectionTimedOut:
		return msg.New("timed out|after %d ticks without a heartbeat", e.Index)
	case LeaderFound:
		return msg.New("follows|%v in term %d", e.Peer, e.Term)
	case LeaderForgotten:
		return msg.New("forgot|its leader %v", e.Peer)
	case HigherTermSeen:
		return msg.New("saw|the higher term %d in %v from %v", e.Term, e.Message, e.Peer)
	case StaleIgnored:
		return msg.New("ignored|a stale %v from %v, sent in term %d", e.Message, e.Peer, e.Term)
	case CampaignRefused:
		return e.because(msg.New("did not campaign|in term %d", e.Term))
	case BecameFollower:
		if e.Peer != None {
			return e.because(msg.New("became follower|of %v in term %d", e.Peer, e.Term))
		}
		return e.because(msg.New("became follower|in term %d", e.Term))
	case BecamePreCandidate:
		return e.because(msg.New("became pre-candidate|in term %d", e.Term))
	case BecameCandidate:
		return e.because(msg.New("became candidate|in term %d", e.Term))
	case BecameLeader:
		return e.because(e.withCount(msg.New("became leader|in term %d", e.Term)))
	case SteppedDown:
		return e.because(msg.New("stepped down|in term %d", e.Term))
	}
	return msg.Raw(e.Kind.String())
}

func (e *Event) voteText() msg.Text {
	vote := msg.New("vote")
	if e.Pre {
		vote = msg.New("pre-vote")
	}
	switch {
	case e.Kind == VoteGranted && e.Pre:
		return msg.New("would vote|for %v in term %d", e.Peer, e.Term)
	case e.Kind == VoteGranted:
		return msg.New("voted|for %v in term %d", e.Peer, e.Term)
	case e.Kind == VoteRefused:
		text := e.because(msg.New("denied|%v its %v in term %d", e.Peer, vote, e.Term))
		if e.Why == WhyLogBehind {
			return msg.New("%v (it ends at term %d, index %d; the voter's ends at term %d, index %d)", text, e.LogTerm, e.Index,
				e.Hint, e.Last)
		}
		return text
	case e.Kind == VoteIgnored:
		return msg.New("ignored|a %v request from %v: the leader's lease has %d ticks left", vote, e.Peer, e.Index)
	case e.Why == WhyItself:
		return e.withCount(msg.New("counted|its own %v", vote))
	case e.Granted:
		return e.withCount(msg.New("got|a %v from %v", vote, e.Peer))
	}
	return e.withCount(msg.New("was denied|a %v by %v", vote, e.Peer))
}

func (e *Event) logText() msg.Text {
	switch e.Kind {
	case Appended:
		return msg.New("appended|%v from %v", e.span(), e.Peer)
	case Truncated:
		return msg.New("discarded|%v, in conflict with the log of %v", e.span(), e.Peer)
	case AppendRefused:
		return msg.New("rejected|an append after index %d from %v: the logs match through %d at most", e.Index, e.Peer,
			e.Hint)
	case BackedUp:
		return msg.New("backed up|to send %v its log from entry %d", e.Peer, e.Last)
	case Acknowledged:
		if e.Why == WhyItself {
			return msg.New("counted|its own disk through entry %d", e.Index)
		}
		return msg.New("counted|the ack from %v through entry %d", e.Peer, e.Index)
	case ProgressChanged:
		return msg.New("switched|%v from %v to %v, next entry %d", e.Peer, e.FromState, e.ToState, e.Index)
	case EntriesCommitted:
		text := e.because(msg.New("committed|%v", e.span()))
		if e.Why == WhyQuorum {
			return e.withCount(text)
		}
		return text
	}
	return msg.New("learned|from the leader that entry %d is committed, but its own log ends at %d", e.Index, e.Last)
}

func (e *Event) requestText() msg.Text {
	switch e.Kind {
	case ProposalAppended:
		return msg.New("appended|%v in term %d", e.span(), e.Term)
	case ProposalForwarded:
		return msg.New("forwarded|a proposal to %v", e.Peer)
	case ProposalDropped:
		return msg.New("dropped|a proposal")
	case ReadForwarded:
		return msg.New("forwarded|a read to %v", e.Peer)
	case ReadRequested:
		return msg.New("started|a read at index %d for %v", e.Index, e.Peer)
	case ReadPostponed:
		return msg.New("postponed|a read for %v until it has committed an entry in its term", e.Peer)
	case ReadConfirmed:
		return msg.New("confirmed|a read at index %d for %v", e.Index, e.Peer)
	}
	return msg.New("dropped|a read")
}

func (e *Event) groupText() msg.Text {
	switch e.Kind {
	case SnapshotSent:
		return msg.New("sent a snapshot|at index %d to %v", e.Index, e.Peer)
	case SnapshotRestored:
		return msg.New("restored a snapshot|at index %d from %v", e.Index, e.Peer)
	case SnapshotIgnored:
		return msg.New("ignored a snapshot|at index %d from %v", e.Index, e.Peer)
	case SnapshotCreated:
		return msg.New("took a snapshot|at index %d", e.Index)
	case LogCompacted:
		return msg.New("compacted its log|through index %d", e.Index)
	case ConfChanged:
		if e.Against > 0 {
			return msg.New("changed|the membership: %d voters, quorum %d, jointly with a majority of the %d old voters", e.Have,
				e.Need, e.Against)
		}
		return msg.New("changed|the membership: %d voters, quorum %d", e.Have, e.Need)
	case ConfChangeRefused:
		return msg.New("refused|a membership change")
	case TransferStarted:
		return msg.New("started|a leadership transfer to %v", e.Peer)
	case TransferAborted:
		return msg.New("aborted|the leadership transfer to %v", e.Peer)
	case TimeoutNowSent:
		return msg.New("asked|%v to start an election", e.Peer)
	case HandedOver:
		return msg.New("transferred|leadership to %v", e.Peer)
	}
	return msg.Raw(e.Kind.String())
}
