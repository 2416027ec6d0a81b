package engine

import (
	"strings"
	"time"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/base/msg"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/pace"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// In a directed lesson only its steps change the run. A step is computed to its end, and then replayed.

// directed returns the lesson that is taken if it is directed, or else nil.
func (l *learning) directed() *view.Taken {
	if l.Taken == nil || !l.Taken.File().Directed() {
		return nil
	}
	return l.Taken
}

// checkViews returns what is wrong with the views that a directed lesson names.
func checkViews(f *lesson.File) error {
	names := []string{f.Panel}
	for i := range f.Steps {
		names = append(names, f.Steps[i].View)
	}
	for _, name := range names {
		if words := strings.Fields(name); len(words) > 0 {
			v := registry.Find(words[0])
			if v == nil {
				return msg.Errorf("there is no view %q", clip(words[0]))
			}
			if _, err := registry.Configured(v, words[1:]); err != nil {
				return err
			}
		}
	}
	return nil
}

// turnTo shows a page, and begins to compute the steps before it.
func (e *Engine) turnTo(page int, replayed bool) {
	t := e.learns.Taken
	e.run.GoLive()
	if t.Page = min(max(page, 0), t.LastPage()); t.Chosen() < 0 {
		t.Page = 0
	}
	words := strings.Fields(t.ViewShown())
	e.show(words[0])
	e.stage.models[e.stage.view.ID], _ = registry.Configured(e.stage.view, words[1:]) // see checkViews
	e.made.view = nil
	if t.Played < t.Page/2 {
		t.Playing, t.Performance = true, nil
		e.play.work = work{kind: toStepEnd, opens: !replayed}
	} else if t.Page == t.LastPage() {
		e.learns.Learn(t.File().ID)
	}
}

// continueSteps computes a slice of the steps that the page needs.
func (e *Engine) continueSteps() {
	l, t := &e.learns, e.learns.Taken
	e.dirty, e.play.left = true, true
	for end := e.now().Add(workBudget); e.now().Before(end); {
		if t.Performance == nil {
			t.Performance, t.Since, l.stepTurn = t.Perform(e.run, t.Played), e.run.World().Now(), e.run.World().Turn()
		}
		if !t.Performance.Continue(portion) {
			continue
		}
		if t.Played++; t.Played < t.Page/2 {
			t.Performance = nil
			continue
		}
		replayed := !e.play.work.opens
		if e.play.work, t.Playing = (work{}), false; replayed {
			e.replayStep()
		} else {
			e.turnTo(t.Page, false)
		}
		return
	}
}

func (e *Engine) replayStep() {
	t := e.learns.Taken
	for there := e.run.SeekTurn(e.learns.stepTurn, portion); !there; {
		there = e.run.Continue(portion)
	}
	e.play.replay = &pace.Replay{From: t.Since, Most: registry.ReplayTime(e.stage.view, strings.Fields(t.ViewShown()))}
	e.play.playing, e.play.left, t.Playing = true, true, true
}

func (e *Engine) continueReplay(elapsed time.Duration) {
	p, end := &e.play, e.now().Add(tickBudget)
	e.follow()
	e.dirty, p.pace.Clock.Stretch = true, e.stage.view.Pace
	if p.replay.Pass(&p.pace, e.run, min(elapsed, longest), func() bool { return !e.now().Before(end) }) {
		e.endReplay()
	}
}

func (e *Engine) endReplay() {
	if e.play.replay != nil {
		e.run.GoLive()
		e.play.replay, e.play.playing, e.play.left, e.learns.Taken.Playing = nil, false, true, false
	}
}

// stopAtHead deals with a move in time that could go beyond the steps so far, and reports whether it has.
func (e *Engine) stopAtHead(a *wire.Action) bool {
	beyond := a.Kind == wire.Seek && sim.Time(a.N) >= e.run.Head().Now() ||
		a.Kind == wire.Jump && a.N > 0 || a.Kind == wire.Step && (a.N > 1 || a.N > 0 && e.run.Live())
	if beyond {
		e.run.GoLive()
		e.play.left = true
	}
	return beyond
}

// direct carries out an action in a directed lesson, and reports whether it has dealt with it.
func (e *Engine) direct(a *wire.Action) (done bool) {
	t := e.learns.directed()
	if t == nil || e.play.work.kind == toLesson {
		return false
	}
	computing, next := e.play.work.kind == toStepEnd, t.Next()
	switch verb := a.Text; {
	case a.Kind == wire.InLesson && (verb == "leave" || verb == "again"):
		e.endReplay()
		e.play.work = work{}
		e.stage.reset()
		return false
	case a.Kind == wire.InLesson && verb == "choose":
		return t.Page > 0
	case a.Kind == wire.InLesson && verb == "back" && t.Page > 0:
		again := e.learns.asked
		again.Page, again.Chosen = t.Page-1, t.Chosen()
		takeLesson(e, &again, false)
	case a.Kind == wire.InLesson && verb == "replay" && !t.Playing && next == nil && t.Played > 0:
		e.replayStep()
	case a.Kind == wire.InLesson && verb == "on", a.Kind == wire.Play, a.Kind == wire.Pause && t.Playing:
		if t.Waits() && a.Kind == wire.Play {
			e.say(wire.LineNote, "Choose an answer in the lesson first.")
		} else if !t.Playing {
			e.turnTo(t.Page+1, true)
		} else if !computing {
			e.endReplay()
		}
	case a.Kind == wire.Do && next != nil && next.StartsWith(a.Text):
		e.printf(wire.LineTyped, "%s", strings.TrimSpace(a.Text))
		e.turnTo(t.Page+1, true)
	case a.Kind == wire.Do && a.N == wire.PlayOut: // The embedding page takes over.
		e.endReplay()
		e.play.work, e.learns.Taken = work{}, nil
		e.stage.reset()
		return false
	case a.Kind == wire.Do && next != nil && len(next.Commands) > 0:
		e.say(wire.LineErr, "This step's command is: %s", next.Commands[0])
	case a.Kind == wire.Do, a.Kind == wire.Paste, a.Kind == wire.Undo:
		e.say(wire.LineErr, "The lesson controls this cluster. To try commands of your own, close the lesson.")
	case a.Kind >= wire.Seek && a.Kind <= wire.Live && !computing:
		e.endReplay()
		return e.stopAtHead(a)
	case a.Kind == wire.InLesson, a.Kind == wire.Pause, a.Kind >= wire.Seek && a.Kind <= wire.Live, a.Kind == wire.Goto:
	default:
		return false
	}
	return true
}
