package script

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// MessageKinds are the words by which scripts name messages. Unlike numbers they hold for every seed.
var MessageKinds = [...]string{"append", "append-answer", "heartbeat", "heartbeat-answer", "pre-vote",
	"pre-vote-answer", "vote", "vote-answer", "snapshot", "proposal", "request", "answer", "other"}

// Described is a command for the oldest message of a kind that is on its way or held: hold append n1 > n2.
type Described struct {
	Verb     string // drop, delay, duplicate, deliver or hold
	Kind     string // one of MessageKinds
	From, To Name
	By       sim.Time // of delay
}

func (Described) command() {}

func (c Described) String() string {
	text := c.Verb + " " + c.Kind + " " + string(c.From) + " > " + string(c.To)
	if c.Verb == "delay" {
		text += " " + c.By.String()
	}
	return text
}

// Numbered returns the same command for a message that has been found.
func (c Described) Numbered(id uint64) Command {
	switch c.Verb {
	case "drop":
		return Drop{id}
	case "delay":
		return Delay{id, c.By}
	case "duplicate":
		return Duplicate{id}
	case "deliver":
		return Deliver{id}
	}
	return Hold{id}
}

// toMessage reads the arguments of a verb for a single message.
func (r *reader) toMessage(verb string) Command {
	c, id := Described{Verb: verb}, uint64(0)
	if slices.ContainsFunc(MessageKinds[:], r.peek) {
		c.Kind = r.oneOf(msg.Mark("message kind"), MessageKinds[:])
		col := r.column()
		way := r.path()
		if c.From, c.To = way.From, way.To; way.Both {
			r.fail(col, "A message has only one direction. Use > between the names.")
		}
	} else {
		id = r.message()
	}
	if verb == "delay" {
		c.By = r.time()
	}
	if c.Kind == "" {
		return c.Numbered(id)
	}
	return c
}
