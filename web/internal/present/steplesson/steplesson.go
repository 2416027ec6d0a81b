// Package steplesson shows a step-by-step lesson on the simulator page. Up to its challenge, only the lesson's steps
// change the run, so every learner sees the run that was tested.
//
// A stepper turns the pages. This package gives it the lesson's steps, and adds what only lessons have: taking a step
// by typing its command, looking back in time, and the challenge.
package steplesson

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/lesson"
	"github.com/etcdscope/etcdscope/internal/msg"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/playback/stepper"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Lesson is a directed lesson whose start has run. It implements stepper.Script.
type Lesson struct {
	Stepper *stepper.Stepper

	player *player.Player
	course *view.Course
	print  func(kind wire.LineKind, text string) // to the console
	steps  []stepper.Step
	taken  []int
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

// Open goes to a page of the course's lesson, without showing the steps before it.
func Open(p *player.Player, course *view.Course, page int, print func(wire.LineKind, string)) *Lesson {
	t := course.Taken
	l := &Lesson{player: p, course: course, print: print, steps: stepsOf(t.File())}
	l.Stepper = stepper.New(p, l)

	p.Since = p.Run.World().Now()
	t.Unanswered = page > 0 && t.Chosen() < 0
	lastPage := t.LastPage()
	if t.File().Challenge != nil {
		lastPage++
	}
	l.Stepper.Open(placeOf(min(max(page, 0), lastPage)), nil)
	return l
}

// stepsOf lists a lesson's steps, each with its task as the prompt. One more step follows them: its prompt is the
// explanation, and taking it sets up the challenge.
func stepsOf(f *lesson.File) []stepper.Step {
	tasks := slices.Repeat([]stepper.Step{{Prompted: true}}, len(f.Steps))
	return append(tasks, stepper.Step{Prompted: true, Silent: true, Empty: f.Challenge == nil})
}

// placeOf reverses pageOf.
func placeOf(page int) stepper.Place {
	place := stepper.Place{Prompting: page%2 == 1}
	for step := range page / 2 {
		place.Taken = append(place.Taken, step)
	}
	return place
}

// pageOf returns a place's number in links and stored progress; see view.Direction.
func pageOf(place stepper.Place) int {
	if place.Prompting {
		return 2*len(place.Taken) + 1
	}
	return 2 * len(place.Taken)
}

// Steps implements stepper.Script.
func (l *Lesson) Steps() []stepper.Step { return l.steps }

// Taken implements stepper.Script.
func (l *Lesson) Taken() []int { return l.taken }

// Failure implements stepper.Script. A lesson goes on whatever its commands do.
func (l *Lesson) Failure() error { return nil }

// Moved implements stepper.Script.
func (l *Lesson) Moved(to stepper.Place) {
	t := l.course.Taken
	t.Page = pageOf(to)
	t.Hints = 0
	t.Unanswered = t.Unanswered && t.Page > 0

	words := strings.Fields(t.ViewShown())
	_ = l.player.Show(registry.Find(words[0]), words[1:]) // See CheckViews.
	if t.Page >= t.LastPage() && t.Played == len(to.Taken) {
		l.course.Learn(t.File().ID)
	}
}

// Take implements stepper.Script.
func (l *Lesson) Take(step int) error {
	t := l.course.Taken
	f := t.File()
	var scene *lesson.Scene
	if step < len(f.Steps) {
		scene = &f.Steps[step]
	} else {
		scene = &f.Challenge.Setup
		if f.Challenge.Slider != nil {
			t.Position = f.Challenge.Slider.Initial
		}
	}

	l.perform(scene, func() {
		t.Lessons = len(t.Earlier) + len(t.Performance.Given)
		t.Played++
	})
	l.taken = append(slices.Clip(l.taken), step)
	return nil
}

// TakeBack implements stepper.Script.
func (l *Lesson) TakeBack() {
	l.undoMoves(0)
	_ = l.player.Act(wire.Action{Kind: wire.Back}) // Only Choose can fail.
}

// perform computes a scene in such a way that Back undoes it.
func (l *Lesson) perform(scene *lesson.Scene, then func()) {
	p, t := l.player, l.course.Taken
	taking, direction, practice, taken := t.Clone(), t.Direction, t.Practice, l.taken
	undo := func() {
		*t.Taking = *taking
		direction.Page = t.Page // Undoing a move of the challenge stays on its page.
		t.Direction = direction
		t.Practice = practice
		l.taken = taken
	}
	p.Perform(player.Step{Work: func() bool { return t.Performance.Continue(player.Portion) }, Then: then, Undo: undo})

	if t.Performance != nil {
		t.Earlier = slices.Concat(t.Earlier, t.Performance.Given)
	}
	t.Printed = p.Run.World().Console().Printed().Len()
	t.Before = t.Meters(p.Run)
	t.Performance = t.Play(p.Run, scene)
}

// Sync tells the lesson's card what the player is doing.
func (l *Lesson) Sync() {
	p, t := l.player, l.course.Taken
	t.Since = p.Since
	t.Playing = p.Doing() == player.Performing || p.Midway() || p.WhatIf() != ""
}
