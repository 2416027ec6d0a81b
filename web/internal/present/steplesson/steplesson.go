// Package steplesson hosts a step-by-step lesson on a player. Up to its challenge, only the lesson's steps change the
// run, so every learner sees the run that was tested.
package steplesson

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Lesson is a directed lesson whose start has run. view.Direction describes its pages.
type Lesson struct {
	Player *player.Player
	Course *view.Course
	Print  func(kind wire.LineKind, text string) // to the console
}

// CheckViews returns what is wrong with the views that a lesson names.
func CheckViews(f *lesson.File) error {
	names := []string{f.Panel}
	for i := range f.Steps {
		names = append(names, f.Steps[i].View)
	}
	if f.Challenge != nil {
		names = append(names, f.Challenge.Setup.View)
	}
	for _, name := range names {
		if words := strings.Fields(name); len(words) > 0 {
			v := registry.Find(words[0])
			if v == nil {
				return msg.Errorf("there is no view %q", words[0])
			}
			if _, err := v.Configured(words[1:]); err != nil {
				return err
			}
		}
	}
	return nil
}

// Open goes to a page without showing the steps before it.
func (l *Lesson) Open(page int) {
	l.Player.Since = l.Player.Run.World().Now()
	l.Course.Taken.Unanswered = page > 0 && l.Course.Taken.Chosen() < 0
	l.turnTo(page, nil)
}

// Sync tells the lesson's card what the player is doing.
func (l *Lesson) Sync() {
	p, t := l.Player, l.Course.Taken
	t.Since, t.Playing = p.Since, p.Doing() == player.Performing || p.Midway() || p.WhatIf() != ""
}

// turnTo goes to a page. If that takes a step, it calls show, which may be nil, once the step has been computed.
func (l *Lesson) turnTo(page int, show func()) {
	p, t := l.Player, l.Course.Taken
	_ = p.Act(wire.Action{Kind: wire.Live}) // Only Choose can fail.
	last := t.LastPage()
	if t.File().Challenge != nil {
		last++
	}
	t.Page = min(max(page, 0), last)
	t.Hints = 0
	if t.Waits() {
		t.Page = 0
	}
	t.Unanswered = t.Unanswered && t.Page > 0
	for t.Played > t.Page/2 && p.CanGoBack() {
		_ = p.Act(wire.Action{Kind: wire.Back})
	}
	words := strings.Fields(t.ViewShown())
	_ = p.Show(registry.Find(words[0]), words[1:]) // See CheckViews.
	if t.Played < t.Page/2 {
		l.step(show)
	} else if t.Page >= t.LastPage() {
		l.Course.Learn(t.File().ID)
	}
}

// step takes the next step, or sets up the challenge.
func (l *Lesson) step(show func()) {
	p, t := l.Player, l.Course.Taken
	replayed := show != nil && !t.Challenged()
	var scene *lesson.Scene
	if f := t.File(); t.Played < len(f.Steps) {
		scene = &f.Steps[t.Played]
	} else {
		scene = &f.Challenge.Setup
		if f.Challenge.Slider != nil {
			t.Position = f.Challenge.Slider.Initial
		}
	}
	l.perform(scene, func() {
		t.Lessons = len(t.Earlier) + len(t.Performance.Given)
		t.Played++
		if replayed {
			show()
		} else {
			l.turnTo(t.Page, nil)
		}
	})
	p.Job.Opens = !replayed
}

// perform computes a scene in such a way that Back undoes it.
func (l *Lesson) perform(scene *lesson.Scene, then func()) {
	p, t := l.Player, l.Course.Taken
	taking, before, practice := t.Clone(), t.Direction, t.Practice
	p.Perform(player.Step{Work: func() bool { return t.Performance.Continue(player.Portion) }, Then: then,
		Undo: func() {
			before.Page = t.Page
			*t.Taking, t.Direction, t.Practice = *taking, before, practice
		}})
	if t.Performance != nil {
		t.Earlier = slices.Concat(t.Earlier, t.Performance.Given)
	}
	t.Printed, t.Before = p.Run.World().Console().Printed().Len(), t.Meters(p.Run)
	t.Performance = t.Play(p.Run, scene)
}

// begins reports whether console input is one of a step's commands.
func begins(step *lesson.Scene, input string) bool {
	return step.StartsWith(input) ||
		slices.ContainsFunc(step.Commands, func(c string) bool { return cmdtext.Same(c, input) })
}

// Act carries out an action, and reports whether it has dealt with it. It leaves the rest to the page.
func (l *Lesson) Act(a wire.Action) (done bool) {
	l.Sync()
	p, t := l.Player, l.Course.Taken
	computing, next := p.Doing() == player.Performing, t.Next()
	switch {
	case a.Verb == wire.LessonSkip:
		p.Skip()
	case a.Kind == wire.Do && a.Then != wire.UntilSettled && strings.HasPrefix(a.Text+" ", "help ") &&
		!strings.ContainsAny(a.Text, "\r\n"):
		return false
	case t.Challenged() && l.inChallenge(a):
	case a.Verb == wire.LessonLeave, a.Verb == wire.LessonRestart, a.Verb == wire.LessonAnswer && t.Page == 0,
		a.Kind == wire.Choose && t.Page > 0:
		return false
	case a.Verb == wire.LessonBack || a.Kind == wire.Back:
		if computing {
			_ = p.Act(wire.Action{Kind: wire.Back})
		}
		l.turnTo(t.Page-1, nil)
	case a.Verb == wire.LessonReplay && !t.Playing && next == nil:
		p.Replay()
	case a.Kind == wire.Play && t.Waits():
		l.Print(wire.LineNote, tr.T("Choose an answer in the lesson first."))
	case t.Playing && (a.Verb == wire.LessonNext || a.Kind == wire.Play || a.Kind == wire.Pause):
		p.Skip()
	case a.Kind == wire.Play && t.Page >= t.LastPage():
	case a.Verb == wire.LessonNext || a.Kind == wire.Play:
		l.turnTo(t.Page+1, p.Replay)
	case a.Kind == wire.Do && next != nil && begins(next, a.Text):
		l.Print(wire.LineTyped, strings.TrimSpace(a.Text))
		l.turnTo(t.Page+1, p.Replay)
	case a.Kind == wire.Do && a.Then == wire.UntilSettled: // The embedding page takes over.
		return false
	case a.Kind == wire.Do && next != nil && len(next.Commands) > 0:
		l.Print(wire.LineErr, tr.T("This step's command is: %s", cmdtext.Typeable(cmdtext.Describe(next.Commands[0]))))
	case a.Kind == wire.Do, a.Kind == wire.Paste, a.Kind == wire.Undo:
		l.Print(wire.LineErr, tr.T("The lesson controls this cluster. To try commands of your own, choose Explore."))
	case a.Kind == wire.Seek, a.Kind == wire.Step, a.Kind == wire.Jump, a.Kind == wire.Live, a.Kind == wire.Scrub:
		if !computing {
			l.move(a)
		}
	default:
		return a.Kind == wire.InLesson || a.Kind == wire.Pause || a.Kind == wire.Goto || a.Kind == wire.Choose
	}
	return true
}

// move moves through time, but not beyond the steps so far.
func (l *Lesson) move(a wire.Action) {
	p := l.Player
	p.Skip()
	if a.Kind == wire.Seek && sim.Time(a.N) >= p.Run.Head().Now() || a.Kind == wire.Jump && a.N > 0 ||
		a.Kind == wire.Step && (a.N > 1 || a.N > 0 && p.Run.Live()) {
		a = wire.Action{Kind: wire.Live}
	}
	_ = p.Act(a)
}
