package view

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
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

// checkSpan is the time that one command of a drill's checks took.
type checkSpan struct {
	from, at, to sim.Time // Only the first command has a wait before it.
	first        bool
}

// checkSpans finds the checks of a drill by their commands, which are all that a resumed run has of them.
func (t *Taken) checkSpans(r *run.Run) (list []checkSpan) {
	if t == nil || t.File().Drill == nil {
		return nil
	}
	var commands []string
	waits := []sim.Time{0} // before the first command, and after each
	for _, s := range t.File().Drill.Verify.Script {
		switch s := s.(type) {
		case script.Do:
			commands, waits = append(commands, s.Command.String()), append(waits, 0)
		case script.Run:
			waits[len(commands)] += s.For
		}
	}
	tape, _ := r.Tape()
	for i := t.StartCommands; i < len(tape); i++ {
		at, k := tape[i].At, slices.Index(commands, tape[i].Command.String())
		if k < 0 {
			continue
		}
		span := checkSpan{at, at, min(at+waits[k+1], r.Head().Now()), k == 0}
		if span.first {
			span.from -= waits[0]
		}
		if i+1 < len(tape) { // A reload can cut the checks short.
			span.to = min(span.to, tape[i+1].At)
		}
		list = append(list, span)
	}
	return list
}

// CheckTime returns how much of a drill's run was spent on its checks.
func (t *Taken) CheckTime(r *run.Run) (total sim.Time) {
	for _, span := range t.checkSpans(r) {
		total += span.to - span.from
	}
	return total
}

// foldChecks replaces the commands of a drill's checks with one mark for each round of them.
func foldChecks(marks []wire.Mark, spans []checkSpan) []wire.Mark {
	kept := marks[:0]
	for _, m := range marks {
		i := slices.IndexFunc(spans, func(s checkSpan) bool { return int64(s.at) <= m.At && m.At < int64(s.to) })
		if i < 0 || m.Kind != mark.Command {
			kept = append(kept, m)
		} else if spans[i].first {
			label := tr.T("repair checked")
			kept = append(kept, wire.Mark{At: m.At, Kind: m.Kind, Seq: m.Seq, Text: label, Label: label})
			spans[i].first = false
		}
	}
	return kept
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
		if cmdtext.SavedFile(c.Command) != "" { // The command that opened the editor stands for it.
			continue
		}
		program, _, _ := strings.Cut(cmdtext.Describe(text).Shown, " ")
		if line, is := c.Command.(script.Shell); is {
			text = cmdtext.Brief(line)
		} else if program == "etcdctl" || program == "etcdutl" && !strings.HasPrefix(text, program) {
			text = program + " " + text
		}
		list = append(list, wire.DrillMove{At: int64(c.At), Command: text, Yours: yours})
	}
	return list
}
