package sim

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/rng"
)

// Paused is hosts that take nothing for a while, and what waits for them. A copy is a clone.
type Paused[T any] struct {
	hosts   Set
	waiting *waitingAt[T] // the newest; never written in place
	resumed Time          // when one went on last
}

type waitingAt[T any] struct {
	host   Host
	what   T
	before *waitingAt[T]
}

// Pause pauses a host.
func (p *Paused[T]) Pause(h Host) { p.hosts |= h.Bit() }

// Has reports whether a host is paused, Any whether one is.
func (p *Paused[T]) Has(h Host) bool { return p.hosts&h.Bit() != 0 }
func (p *Paused[T]) Any() bool       { return p.hosts != 0 }

// Keep lets something wait for a host that is paused.
func (p *Paused[T]) Keep(h Host, what T) {
	p.waiting = &waitingAt[T]{h, what, p.waiting}
}

// Resume lets a host go on: what has waited for it is due now, in the order in which it came.
func (p *Paused[T]) Resume(h Host, q *Queue[T], now Time) {
	var all []*waitingAt[T]
	for w := p.waiting; w != nil; w = w.before {
		all = append(all, w)
	}
	p.hosts, p.waiting, p.resumed = p.hosts&^h.Bit(), nil, now
	for _, w := range slices.Backward(all) {
		if w.host == h {
			q.Push(now, w.what)
		} else {
			p.Keep(w.host, w.what)
		}
	}
}

// Due returns when a wake is due. At the end of a pause one may be overdue; at any other time that is a fault, which
// the queue is left to find.
func (p *Paused[T]) Due(at, now Time) Time {
	if now == p.resumed {
		return max(at, now)
	}
	return at
}

// Fold goes on with a digest. While nobody is paused it adds nothing, so that the digests in older links stay true.
func (p *Paused[T]) Fold(h uint64, of func(T) uint64) uint64 {
	if !p.Any() {
		return h
	}
	for w := p.waiting; w != nil; w = w.before {
		h = rng.Fold(h, of(w.what))
	}
	return rng.Fold(h, uint64(p.hosts))
}
