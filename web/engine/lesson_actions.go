package engine

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/base/controls"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/present/steplesson"
	"github.com/etcdscope/etcdscope/web/wire"
)

// takeLesson begins a lesson, or resumes it where the user left it. With shown, it plays its own solution.
func (e *Engine) takeLesson(asked *wire.Lesson, shown bool, chosen controls.Set) {
	next, cfg, err := preparation(asked, shown, chosen)
	if err == nil {
		err = CheckLessonViews(next.next.File(), e.panels)
	}
	if err == nil {
		cfg.Memory = e.run.Config().Memory // It depends on the machine.
		err = e.begin(cfg)
	}
	if err != nil && strings.HasPrefix(asked.ID, "own-") { // It came from a link or from files.
		e.say(wire.LineErr, "This lesson cannot be started: %s. Your run is unchanged.", sentence(err))
	} else if err != nil {
		e.say(wire.LineErr,
			"Lesson %s cannot be started: %s. Your run is unchanged. Try reloading the page, which may be out of date.",
			clip(asked.ID), sentence(err))
	}
	if err != nil {
		return
	}
	e.learns.begin(next, e.run)
	e.play.Controls = slices.Clone(next.next.File().Controls)
	e.show(logPanel)
	e.show(firstPanel(next.next.File()))
	e.lens.Lesson.Guide(-1)
	e.play.Speed, e.play.Job = wire.Adaptive, &player.Job{Kind: player.Preparing, Opens: true,
		Work: func() bool { return e.learns.prepare(e.run) }, Then: e.showLesson,
		Label: func() string { return tr.T("preparing the lesson") }}
}

// showLesson shows a lesson that has been prepared: its solution, where the user left it, or its beginning.
func (e *Engine) showLesson() {
	l := &e.learns
	e.events.Choose(e.events.Filter, e.events.Find) // What is listed already does not say which commands it gave.
	if l.Taken.File().Directed() {
		toConsole := func(kind wire.LineKind, text string) { e.printf(kind, "%s", text) }
		e.directed = steplesson.Open(e.play, &l.Course, l.asked.Page, toConsole)
		return
	}
	e.play.Watcher = l
	if l.rest > 0 {
		e.play.Seek(l.began)
		e.play.Playing = true
	} else if l.asked.Run == "" {
		return
	} else if left, same := l.resumed(e.here()); same {
		e.play.Resume(left, true)
	} else {
		e.say(wire.LineNote, "The lesson or the simulator's model has changed since you left, so the lesson starts over.")
	}
}

// rerunLesson takes a lesson again up to the current page, because one of its controls has moved.
func (e *Engine) rerunLesson() error {
	again := e.learns.asked
	if t := e.learns.Taken; t != nil {
		again.Page, again.Chosen = t.Page, t.Chosen()
	}
	e.takeLesson(&again, false, e.play.Controls)
	return nil
}

// endLesson leaves the run to the user.
func (e *Engine) endLesson() {
	e.endWalkthrough()
	if p := e.play; e.directed != nil {
		p.Skip()
		p.Forget()
		e.resetPrinted()
	}
	e.learns.Taken, e.directed, e.play.Watcher, e.play.Controls, e.solver = nil, nil, nil, nil, nil
}

// lessonTakes offers an action to the open lesson first, and reports whether that has dealt with it.
func (e *Engine) lessonTakes(a wire.Action) bool {
	switch t := e.learns.Taken; {
	case t == nil:
		return false
	case e.directed != nil:
		page := t.Page
		done := e.directed.Act(a)
		if !done && a.Kind == wire.Do && a.Then == wire.UntilSettled {
			e.endLesson()
		} else {
			e.resetControls(page)
		}
		return done
	case t.File().Drill != nil:
		return e.onCall(a)
	case e.learns.refuses(a, e.run):
		e.say(wire.LineNote, "Choose an answer in the lesson first.")
		return true
	}
	return false
}

// resetControls resets a lesson's sliders and choices when its question is asked or graded, because that is about their
// initial values. It takes the page that was shown before.
func (e *Engine) resetControls(previous int) {
	t := e.learns.Taken
	predicted := t.Page == 0 || t.Page >= t.LastPage() && previous != t.Page
	if predicted && t.File().Controls.Moved() {
		e.play.Controls.Reset()
		_ = e.rerunLesson() // It reports its own errors.
	}
}

// inLesson carries out what the user does on a lesson's card.
func (e *Engine) inLesson(a wire.Action) {
	l, t := &e.learns, e.learns.Taken
	if t == nil {
		return
	}
	if !t.Committed && e.run.World().Now() < l.began { // The question is about that moment.
		e.move(wire.Action{Kind: wire.Seek, N: int64(l.began)})
	}
	switch a.Verb {
	case wire.LessonAnswer:
		if a.N > 0 && a.N <= int64(len(t.Prose.Options)) && !t.Committed {
			t.Choose(int(a.N) - 1)
		}
	case wire.LessonNext:
		t.Committed = t.Committed || t.Furthest() > wire.Predict
		t.Step = min(t.At()+1, t.Furthest())
	case wire.LessonBack:
		t.Step = max(t.At(), wire.Act) - 1
	case wire.LessonHint:
		t.Hints = min(t.Hints+1, len(t.Prose.Hints))
	case wire.LessonLeave:
		e.endLesson()
	case wire.LessonRestart, wire.LessonSolution:
		next := l.asked
		next.Run, next.Step, next.Hints, next.Chosen, next.Page = "", wire.Predict, t.Hints, -1, 0
		if a.Verb == wire.LessonSolution {
			next.Chosen = t.Chosen()
		}
		e.takeLesson(&next, a.Verb == wire.LessonSolution, nil)
	}
}
