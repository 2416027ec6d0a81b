package claim

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// CardStep is the handling of a Raft message by its receiver.
type CardStep struct {
	Record uint64 // of the message's sending
	Turn   uint64 // in which it was handled, or 0 for what would happen if it arrived now
}

// CardCompares holds if two values of a step are in some relation.
type CardCompares struct {
	Step        CardStep
	Left, Right CardValue
	Signs       string // those that may hold, out of "<=>"
}

// CardPrints holds if a text such as "4 < 6" has two values of a step, in this order and with the right sign.
type CardPrints struct {
	Step        CardStep
	Left, Right CardValue
	Text        string
}

// CardValue is a number or a machine in a step.
type CardValue struct {
	Of    CardSource
	What  Quantity
	At    int64            // the index of an entry, for a quantity that takes one
	Host  sim.Host         // likewise for a peer
	Reply raft.MessageType // with CardReply
	Plus  int64
}

// CardSource is where a value is read.
type CardSource uint8

// The sources.
const (
	CardConstant CardSource = iota // Plus, or Host
	CardSent                       // the message
	CardBefore                     // the receiver, before it handles the message
	CardAfter                      // the receiver afterward
	CardReply                      // the last message of a type that the step makes the receiver send
)

// The quantities of a Raft message, beside Term and Commit.
const (
	CardType          Quantity = "type" // a raft.MessageType
	CardFrom          Quantity = "sender"
	CardTo            Quantity = "receiver"
	CardIndex         Quantity = "index"
	CardLogTerm       Quantity = "log term"
	CardRejects       Quantity = "rejects"
	CardHint          Quantity = "hinted index"
	CardEntries       Quantity = "entries"
	CardConfigures    Quantity = "starts with a configuration entry"
	CardSnapshotIndex Quantity = "index of the snapshot"
	CardSnapshotTerm  Quantity = "term of the snapshot"
)

// The quantities of a receiver, beside Role, Term, Vote, Follows, Commit, FirstIndex, LastIndex, EntryTerm, Match,
// Confirmed, Voters and Quorum.
const (
	CardLastTerm    Quantity = "term of the last entry"
	CardNext        Quantity = "next index of the host"
	CardTracks      Quantity = "counts as a member the host"
	CardActive      Quantity = "has recently heard from the host"
	CardElapsed     Quantity = "ticks since it heard from a leader"
	CardTimeout     Quantity = "ticks of its election timeout"
	CardGranted     Quantity = "votes for it, with the message's"
	CardRefused     Quantity = "votes against it, with the message's"
	CardQueued      Quantity = "messages that wait to be sent"
	CardFindsLoss   Quantity = "finds that it has lost entries"
	CardReleaseRead Quantity = "index at which it releases the read"
)

// CardUnacknowledged counts the entries that a leader's nextIndex for a host has passed, but its matchIndex has not.
const CardUnacknowledged Quantity = "entries sent to the host and not acknowledged"

// CardAppeared is whether a machine has been started, or is part of the run from the beginning.
const CardAppeared Quantity = "has appeared"

// CardTurnedAway holds if a message's receiver is not the member, or not in the cluster, that it was meant for.
type CardTurnedAway struct{ Record uint64 }

// CardWaited holds if a message has arrived, and Raft did nothing about it in the same turn.
type CardWaited struct {
	Arrival  uint64 // the record
	Receiver sim.Host
}

// CardAnswered holds if exactly some voters have given a candidate an answer.
type CardAnswered struct {
	Candidate sim.Host
	Voters    sim.Set
	Answer    int8 // 1 if granted, -1 if refused, 0 for none yet
}

func (CardCompares) isClaim()   {}
func (CardPrints) isClaim()     {}
func (CardTurnedAway) isClaim() {}
func (CardWaited) isClaim()     {}
func (CardAnswered) isClaim()   {}
