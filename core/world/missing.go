package world

import (
	"errors"

	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// missingMessage is the refusal of a command such as "drop m17" when no such message is in flight.
type missingMessage struct{ error }

func (m missingMessage) Unwrap() error     { return m.error }
func (m missingMessage) Message() msg.Text { return msg.Of(m.error) }

// IsMissingMessage reports whether a command was refused because the message that it names is not in flight. Messages
// are numbered in the order they are sent, so in a recorded run this is a sign that the model has changed.
func IsMissingMessage(err error) bool { return errors.As(err, new(missingMessage)) }

// Missed returns the first command of the tape that named a message which was not in flight, or nil if none did.
func (w *World) Missed() script.Command { return w.missed }
