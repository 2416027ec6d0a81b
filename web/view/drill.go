package view

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/web/wire"
)

// OnCall reports whether a drill is being taken and its fault is still hidden.
func (t *Taken) OnCall() bool { return t != nil && t.File().Drill != nil && t.Step < wire.Explain }

// Solved reports whether the cluster of a drill was repaired and its cause named.
func (t *Taken) Solved() bool { return t.Done() && t.Chosen() == t.File().Drill.Cause }

func (t *Taken) drillCard(r *run.Run) *wire.LessonCard {
	p, d := t.Prose, t.File().Drill
	v := &wire.LessonCard{ID: t.File().ID, Title: p.Title, Step: t.At(), Observe: p.Observe, Question: p.Question,
		Act: p.Act, Hints: p.Hints[:t.Hints], HintsAll: len(p.Hints), Committed: !t.OnCall(), Done: t.Done(),
		Drill: &wire.Drill{Checking: t.Playing, Cause: t.File().Drill.Cause}}
	for i, text := range p.Options {
		v.Options = append(v.Options,
			wire.LessonOption{Text: text, Chosen: i == t.Chosen(), Held: v.Committed && i == d.Cause})
	}
	for i, passed := range t.Passed {
		v.Goal = append(v.Goal, wire.Condition{Text: p.Checks[i], Met: passed})
	}
	if t.OnCall() {
		return v
	}
	v.Explain, v.Real, v.Drill.Repair = d.Fill(p.Explain), p.Real, d.Repair.Commands
	v.Drill.Moves = t.Moves(r)
	return v
}

// Moves returns the commands of a drill's fault, and those that the user has given since.
func (t *Taken) Moves(r *run.Run) (list []wire.DrillMove) {
	d := t.File().Drill
	tape, _ := r.Tape()
	for i, c := range tape {
		yours := i >= t.StartCommands
		if i < t.StartCommands-len(d.Fault.Commands) {
			continue
		}
		text := c.Command.String()
		checks := func(s script.Statement) bool {
			do, is := s.(script.Do)
			return is && do.Command.String() == text
		}
		if yours && slices.ContainsFunc(d.Verify.Script, checks) { // A resumed run doesn't say who gave a command.
			continue
		}
		if line, is := c.Command.(script.Shell); is {
			text = line.Text
		}
		list = append(list, wire.DrillMove{At: int64(c.At), Command: text, Yours: yours})
	}
	return list
}
