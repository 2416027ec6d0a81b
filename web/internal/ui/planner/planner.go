// Package planner renders the capacity planner's results. It runs in the engine's worker, and natively for the plan
// that the page comes with. The form belongs to static/planner.
package planner

import (
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Session shows one plan after another.
type Session struct {
	Tick func(wire.Tick) wire.Reply // reaches the engine

	Verdict, Result []h.Node

	previous wire.Planned // the last plan that was simulated to its end
}

// Step begins a plan, or goes on with the current one if plan is empty. It updates Verdict and Result, and returns the
// engine's answer. The plan needs more steps until it is refused or has reached 100 percent.
func (s *Session) Step(plan string) *wire.Planned {
	p := s.ask(wire.Action{Kind: wire.Plan, Text: plan}).Planned
	switch {
	case p.Refused.Setting != "":
		s.Verdict = h.List(widget.Result(p.Verdict))
	case p.Percent == 100:
		s.Verdict = verdict(p)
		s.Result = result(p, s.previous.Rows)
		s.previous = *p
	case plan != "":
		p.Rows, p.Advice = s.previous.Rows, s.previous.Advice // They stay, dimmed, so that the page does not jump.
		s.Verdict = widget.Simulating(0)
		s.Result = result(p, s.previous.Rows)
	default:
		s.Verdict = widget.Simulating(p.Percent)
	}
	return p
}

func (s *Session) ask(a wire.Action) wire.Reply {
	return s.Tick(wire.Tick{Version: wire.Version, NoTables: true, Actions: []wire.Action{a}})
}
