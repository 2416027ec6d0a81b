package executor

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
)

// Reached reports whether a goal is reached now, and what is seen of it. Continue asks after every turn. So can those
// who let time pass at a pace of their own, while a person acts.
func (x *Executor) Reached(s script.RunUntil) (reached bool, seen string) {
	w := x.run.World()
	switch s.Goal {
	case script.UntilLeader:
		if name, ok := x.run.Fact(script.Fact{Name: "leader"}); ok {
			return true, "leader is " + name
		}
		return false, "there is no leader"
	case script.UntilQuiet:
		open := 0
		for i := range w.Clients() {
			open += len(w.Clients()[i].Open()) + w.Console().Asking(sim.Client(i+1))
		}
		if open+len(x.later) == 0 {
			return true, "nothing is pending"
		}
		return false, fmt.Sprintf("%d requests and %d commands are pending", open, len(x.later))
	case script.UntilDone:
		if code, ended := x.run.Fact(script.Fact{Of: cmp.Or(x.client, "c1"), Name: "exit"}); ended {
			return true, "exit code " + code
		}
		return false, "no command has finished"
	case script.UntilMark:
		class, marks := mark.Class(slices.Index(script.MarkClasses[:], s.Mark)), w.Observer().Timeline().Marks()
		for i := x.marks; i < marks.Len(); i++ {
			if m := marks.Ref(i); class.Has(m.Kind) {
				return true, m.Text
			}
		}
		return false, "no such event has happened"
	}
	holds, seen := s.Expr.Eval(x.run.Fact)
	if holds && !x.held.For(s.For, s.Expr, x.run) {
		return false, fmt.Sprintf("%s, but only since %v", seen, x.held.since)
	}
	return holds, seen
}

// Held knows since when an expression holds. It wants to be asked after every turn.
type Held struct {
	holds bool
	since sim.Time
	turn  uint64 // at which it was asked last
}

// unseenMost is how many turns may pass between two questions: a step or a command takes several.
const unseenMost = 64

// For reports whether an expression holds now, and has held for a span. Who leaps in time waits anew.
func (h *Held) For(span sim.Time, e script.Expr, r Run) bool {
	now, turn := r.World().Now(), r.World().Turn()
	if !h.holds || now < h.since || turn > h.turn+unseenMost {
		h.since = now
	}
	h.holds, h.turn = e.Holds(r.Fact), turn
	return h.holds && now-h.since >= span
}

// span returns how long a goal is awaited.
func span(s script.RunUntil) sim.Time {
	if s.Within == 0 {
		return s.For + script.WithinDefault
	}
	return s.Within
}
