package raftview

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/web/internal/narrate/raftcard"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// Message is the message that the cards show.
type Message struct {
	ID             uint64
	Name, EtcdName string
	From, To       string
	Stage          Stage
	Sent, At       int64 // µs
	Fields         []Field
	Checks         []Check
	Outcome        string
	Meaning        string // what the message says, in words
	Note           string // how etcd differs from the paper here
	Compared       []raftcard.Compared
}

// Field is a named value of a message or of a member.
type Field struct{ Name, Value string }

// Check is a question that a receiver asks itself, and the values that answer it.
type Check struct {
	Mark             Mark
	Question, Answer string
}

// Mark is the result of a check.
type Mark = raftcard.Mark

// The marks, which the narrator gives and this view draws.
const (
	Plain   = raftcard.Plain
	Open    = raftcard.Open
	Passed  = raftcard.Passed
	Failed  = raftcard.Failed
	NotYet  = raftcard.NotYet
	Skipped = raftcard.Skipped
	Result  = raftcard.Result
)

// Line is a line of a card.
type Line struct {
	Mark Mark
	Text string
}

// Lines returns the checks and their outcome.
func (x *Message) Lines() (lines []Line) {
	for _, check := range x.Checks {
		lines = append(lines, Line{check.Mark, strings.TrimSpace(check.Question + " " + check.Answer)})
	}
	if x.Outcome != "" {
		lines = append(lines, Line{Result, x.Outcome})
	}
	return lines
}

// describe explains a message. One in flight gives its answers away only if the user has selected it, so that a class
// can be asked first.
func (m *Model) describe(r *run.Run, t *trip, selected bool) *Message {
	p, sent := t.packet, t.packet.Raft()
	x := &Message{ID: p.ID, Name: paperName(sent.Type), EtcdName: "Msg" + sent.Type.String(), From: p.From.String(),
		To: nameOf(sent.To), Stage: t.stage, Sent: int64(p.Sent), At: int64(t.at), Fields: fieldsOf(sent)}
	x.Meaning = raftcard.Meaning(p).String()

	var card raftcard.Card
	switch t.stage {
	case Lost:
		card.Outcome = t.reason
	case Delivered:
		arrival := raftcard.Arrival{Packet: p, Record: t.seq, Turn: t.turn, Effect: t.effect}
		card = raftcard.Recount(m.replay.before(r, t.turn), r.World(), arrival)
	default:
		card = raftcard.Predict(r.World(), p)
	}
	if t.stage != Delivered && !selected {
		withholdAnswers(&card)
	}

	for _, check := range card.Checks {
		x.Checks = append(x.Checks, Check{check.Mark, check.Question.String(), check.Answer.String()})
	}
	x.Outcome, x.Compared = card.Outcome.String(), card.Compared
	x.Note = card.Note.Or(raftcard.Difference(p)).String()
	return x
}

func withholdAnswers(card *raftcard.Card) {
	for i := range card.Checks {
		card.Checks[i].Mark, card.Checks[i].Answer = Open, say.Sentence{}
	}
	for i := range card.Compared {
		card.Compared[i].Mark = Open
	}
	if len(card.Checks) > 0 {
		card.Outcome = say.Sentence{}
	}
	card.Note = say.Sentence{}
}
