package engine

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/player"
	"github.com/etcdscope/etcdscope/web/wire"
)

// While a person is on call, the cluster runs in real time, only logs and metrics are shown, and nothing can be undone.

// seedOf returns the seed of a drill: that of the run that the person left, if there is one.
func seedOf(asked *wire.Lesson) uint64 {
	if left, err := player.Decode(asked.Run); err == nil && asked.Run != "" {
		for _, setting := range left.Config {
			if seed, err := strconv.ParseUint(setting.Value, 10, 64); err == nil && setting.Key == "seed" {
				return seed
			}
		}
	}
	return max(asked.Seed, 1)
}

// onCall carries out an action in a drill, and reports whether it has dealt with it.
func (e *Engine) onCall(a wire.Action) (done bool) {
	switch t := e.learns.Taken; {
	case a.Verb == wire.LessonLeave || a.Verb == wire.LessonRestart:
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
		return t.Playing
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

// keepRealTime keeps the cluster of a drill running, whatever would otherwise pause it.
func (e *Engine) keepRealTime() {
	if p := e.play; e.learns.Taken.OnCall() && p.Job == nil && e.run.World().Broken() == nil {
		p.Playing, e.playout.playing, p.Speed = true, false, player.RealTime
	}
}

// verify begins the checks with which a drill ends.
func (e *Engine) verify() {
	t, given := e.learns.Taken, len(e.run.World().Commanded())
	t.Performance, t.Playing, t.Passed = t.Verify(e.run), true, nil
	e.play.Job = &player.Job{Kind: player.Performing, Work: func() bool { return t.Performance.Continue(player.Portion) },
		Then: func() {
			t.Given = append(t.Given, e.run.World().Commanded()[given:]...)
			if t.Playing, t.Passed = false, t.Judge(t.Performance); t.Done() {
				e.debrief()
			}
		}}
}

// debrief ends a drill, and shows what was hidden.
func (e *Engine) debrief() {
	t := e.learns.Taken
	if t.Step, t.Committed = wire.Explain, true; t.Solved() {
		e.learns.Learn(t.File().ID)
	}
	e.play.Playing, e.play.Speed = false, wire.Adaptive
	e.show(logPanel)
}
