package engine

import (
	"cmp"
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/fact"
	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/link"
	"github.com/etcdscope/etcdscope/web/wire"
)

// While a person is on call, the cluster runs in real time, only logs and metrics are shown, and nothing can be undone.

// shift is one attempt at a drill.
type shift struct {
	seed      uint64
	resumesAt sim.Time // where the user left the run
	rewritten bool     // that run started differently
	ended     bool     // it was left in the debrief
	ledger    *fact.Ledger
	effort    wire.Effort
	counted   int // the length of the run's list of commands when the user's were last counted

	lost        []string // when the checks last ran
	lostForGood bool
}

// seedOf returns the seed of a drill: that of the run that the person left, if there is one.
func seedOf(asked *wire.Lesson) uint64 { return cmp.Or(link.SeedOf(asked.Run), asked.Seed, 1) }

// otherSeed returns the next seed that gives the drill another fault, if it has several.
func (l *learning) otherSeed() uint64 {
	const tries = 20
	for seed := l.shift.seed + 1; seed <= l.shift.seed+tries; seed++ {
		f, err := lesson.ParseSeeded(l.asked.ID, l.asked.Logic, seed)
		if err == nil && !slices.Equal(f.Drill.Fault.Commands, l.Taken.File().Drill.Fault.Commands) {
			return seed
		}
	}
	return l.shift.seed + 1
}

// onCall carries out an action in a drill, and reports whether it has dealt with it.
func (e *Engine) onCall(a wire.Action) (done bool) {
	switch t := e.learns.Taken; {
	case a.Verb == wire.LessonRestart:
		was := e.learns.asked
		e.takeLesson(&wire.Lesson{ID: was.ID, Logic: was.Logic, Prose: was.Prose, Chosen: -1, Seed: e.learns.otherSeed()},
			false, nil)
	case a.Verb == wire.LessonLeave:
		e.play.Job, e.play.Playing, e.play.Speed = nil, false, wire.Adaptive
		return false
	case !t.OnCall():
		return a.Kind == wire.InLesson
	case a.Verb == wire.LessonNext:
		if t.Chosen() >= 0 && e.play.Job == nil {
			e.verify()
		}
	case a.Verb == wire.LessonSolution:
		if !t.Playing {
			e.debrief()
		}
	case a.Verb == wire.LessonLogs || a.Verb == wire.LessonMetrics:
		e.show(a.Verb.String())
	case a.Kind == wire.Panel:
		return a.Text != "logs" && a.Text != "metrics"
	case a.Kind == wire.Undo, a.Kind == wire.Do && goesBack(a.Text):
		e.say(wire.LineErr, "A drill has no undo. To try again, start over.")
	case a.Kind == wire.Do || a.Kind == wire.Paste:
		return t.Playing || e.play.Opening()
	default:
		return a.Kind >= wire.Play && a.Kind <= wire.Select || a.Kind == wire.Goto || a.Kind == wire.Around
	}
	return true
}

// goesBack reports whether a line of console input is undo or branch.
func goesBack(input string) bool {
	for _, line := range strings.FieldsFunc(input, func(r rune) bool { return r == '\n' || r == '\r' }) {
		if words := strings.Fields(line); len(words) > 0 && (words[0] == "undo" || words[0] == "branch") {
			return true
		}
	}
	return false
}

// keepRealTime keeps the cluster of a drill running, whatever would otherwise pause it. A drill that had already ended
// when it was resumed goes back to its debrief instead.
func (e *Engine) keepRealTime() {
	switch l, p := &e.learns, e.play; {
	case !l.Taken.OnCall() || p.Job != nil:
	case l.shift.ended:
		if took := l.asked.Repaired; took != nil {
			l.Taken.Passed, l.shift.effort = l.Taken.PassedBefore(), *took
		}
		e.debrief()
	case e.run.World().Broken() == nil:
		p.Playing, e.playout.playing, p.Speed = true, false, player.RealTime
	}
}

// verify begins the checks with which a drill ends.
func (e *Engine) verify() {
	e.measureEffort()
	t, s := e.learns.Taken, &e.learns.shift
	t.Performance, t.Playing, t.Passed, s.lost = t.Verify(e.run), true, nil, nil
	given := len(e.run.World().Commanded())
	e.play.Job = &player.Job{Kind: player.Performing, Work: func() bool {
		s.ledger.Follow(e.run.World())
		return t.Performance.Continue(player.Portion)
	}, Then: func() {
		t.Given = append(t.Given, e.run.World().Commanded()[given:]...)
		s.lost, s.lostForGood = s.ledger.Lost(e.run.World())
		t.Playing, t.Passed = false, t.JudgeWith(t.Performance, s.ledger)
		if t.Done() {
			e.debrief()
		}
	}}
}

// debrief ends a drill, and shows what was hidden.
func (e *Engine) debrief() {
	t := e.learns.Taken
	t.Step = wire.Explain
	t.Committed = true
	if t.Solved() {
		e.learns.Learn(t.File().ID)
	}
	e.play.Playing, e.play.Speed = false, wire.Adaptive
	e.show(logPanel)
	if panel := t.File().Panel; registry.Find(panel) != nil {
		e.show(panel)
	}
}
