// Package raftcard words the cards of the Raft view: what a message says, what its receiver checks, and what follows.
//
// The receiver speaks in the first person, as in Figure 2 of the Raft paper. Each mark and each printed comparison is
// claimed along with the words.
package raftcard

import (
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// Card is what a receiver makes of a message.
type Card struct {
	Checks   []Check
	Outcome  say.Sentence
	Note     say.Sentence // how etcd differs from the paper in what the receiver does
	Compared []Compared
}

// Check is a question that a receiver asks itself, and the values that answer it.
type Check struct {
	Mark             Mark
	Question, Answer say.Sentence
}

// Mark is the result of a check.
type Mark uint8

// The marks.
const (
	Plain   Mark = iota // not a check
	Open                // not answered yet
	Passed              // yes
	Failed              // no
	NotYet              // no, and nothing is wrong with that
	Skipped             // no, but its rule is off
	Result              // what follows from the checks
)

// MarkOf returns Passed or Failed.
func MarkOf(passed bool) Mark {
	if passed {
		return Passed
	}
	return Failed
}

// Compared is a place in a log that a check looks at. Term is what was there, or 0 for nothing.
type Compared struct {
	Member      string
	Index, Term uint64
	Mark        Mark
}

// Predict says what would happen if a message arrived now.
func Predict(w *world.World, p *journal.Packet) Card {
	if blocked := Obstacle(w, p); !blocked.IsZero() {
		return Card{Outcome: blocked}
	}
	return newStep(w, p, 0).explain()
}

// Arrival is the delivery of a message.
type Arrival struct {
	Packet *journal.Packet
	Record uint64
	Turn   uint64      // in which its receiver handled it
	Effect *raft.Event // the first thing that it made Raft do, if any
}

// Recount says what happened to a message. It needs the world just before the arrival's turn, and the world now.
func Recount(before, now *world.World, a Arrival) Card {
	to := a.Packet.To
	waited := claim.CardWaited{Arrival: a.Record, Receiver: to}
	if a.Effect != nil || Obstacle(before, a.Packet).IsZero() {
		s := newStep(before, a.Packet, a.Turn)
		if s.beganWith(a.Effect) {
			return s.explain()
		}
	} else if now.Members()[to.Number()-1].Paused() {
		return Card{Outcome: waitsFor(to)}
	}
	return Card{Outcome: say.That(waited, "The message reached %s, but was not handled at once.", to)}
}

func waitsFor(paused sim.Host) say.Sentence {
	return say.That(claim.Has(paused, claim.Paused), "The message has to wait while %s is paused.", paused)
}
