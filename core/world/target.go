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
	r, err := w.endpoints(from, f)
	return from, r.endpoints, err
}

// resolved is the endpoints that a command was given. One at which no member listens has no Host.
type resolved struct {
	endpoints []client.Endpoint // nil if it was given none
	resolver
}

func (w *cluster) endpoints(from sim.Host, f script.Flags) (r resolved, err error) {
	r.resolver = resolver{w: w, local: w.client(from).Nearby().Host}
	if w.table != nil && f.Endpoints != "" {
		return r, nil // see dialed
	}
	if f.Endpoint != "" { // with Endpoints: the member that they name, or in whose container the command runs
		r.inside = true
		if r.local, err = w.Host(f.Endpoint); err != nil {
			return r, err
		} else if !r.local.IsMember() {
			return r, refuse("%v is not a member", r.local)
		}
	}
	if f.Endpoints == "" {
		if f.Endpoint != "" {
			r.endpoints = []client.Endpoint{{Host: r.local}}
		}
		return r, nil
	}
	for text := range strings.SplitSeq(string(f.Endpoints), ",") {
		a := parseAddress(text)
		if _, is := script.Name(a.host).Member(); is {
			if _, err := w.Host(script.Name(a.host)); err != nil {
				return r, err
			}
		}
		h := r.resolve(a)
		e := client.Endpoint{Host: h, Name: text}
		if e.Name == h.String() && h != 0 {
			e.Name = ""
		}
		r.endpoints = append(r.endpoints, e)
	}
	return r, nil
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
