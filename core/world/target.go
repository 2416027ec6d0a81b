package world

import (
	"errors"
	"strings"

	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Whom a command means, and whether it can apply.

// ErrCommand is what a command that cannot apply wraps. The text says why; nothing has changed.
var ErrCommand = errors.New("cannot do that")

// refuse returns why a command cannot apply. Scripts match these messages with "expect error", so add the old wording
// to core/executor/former_wording.go when you change one.
func refuse(template string, args ...any) error {
	return msg.Wrap(ErrCommand, msg.New(template, args...))
}

// asks returns the client that a command means, and the endpoints: nil if it names none.
func (w *cluster) asks(f script.Flags) (from sim.Host, to []client.Endpoint, err error) {
	from = sim.Client(1)
	if f.Client != "" {
		if from, err = w.Host(f.Client); err != nil {
			return 0, nil, err
		}
	}
	if from.IsMember() {
		return 0, nil, refuse("%v is not a client", from)
	} else if w.Paused(from) {
		return 0, nil, refuse("%v is paused", from)
	}
	to, err = w.endpoints(from, f)
	return from, to, err
}

// endpoints returns the endpoints that a command was given; nil if it was given none.
func (w *cluster) endpoints(from sim.Host, f script.Flags) (to []client.Endpoint, err error) {
	names, texts := f.Endpoints.Members(), strings.Split(string(f.Endpoints), ",")
	if f.Endpoints == "" {
		if f.Endpoint == "" {
			return nil, nil
		}
		names, texts = []script.Name{f.Endpoint}, []string{""}
	}
	for i, name := range names {
		e := w.client(from).Nearby()
		if name == "" {
			name = f.Endpoint // inside a member's container, localhost is that member
		}
		if name != "" {
			if e.Host, err = w.Host(name); err != nil {
				return nil, err
			}
		}
		if !e.Host.IsMember() {
			return nil, refuse("%v is not a member", e.Host)
		}
		if e.Name = texts[i]; e.Name == string(name) {
			e.Name = ""
		}
		to = append(to, e)
	}
	return to, nil
}

// toMember does something to a member if the condition, which says why not, allows it.
func (w *cluster) toMember(c script.Command, name script.Name, may func(sim.Host, *etcd.Member) error,
	do func(sim.Host, *etcd.Member)) error {
	h, err := w.Host(name)
	if err != nil {
		return err
	}
	if !h.IsMember() {
		return refuse("%v is not a member", h)
	}
	if err := may(h, w.member(h)); err != nil {
		return err
	}
	w.given(c)
	w.memberOut.Reset()
	do(h, w.member(h))
	w.carryOutMember(h)
	return nil
}
