package slideshow

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/walkthrough"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/curve"
	"github.com/etcdscope/etcdscope/web/internal/playback/player"
	"github.com/etcdscope/etcdscope/web/internal/present/slide"
)

// viewOf returns a player's view and options, as a script writes them.
func viewOf(p *player.Player) string {
	if p.View == nil {
		return slide.Console
	}
	return strings.Join(slices.Concat([]string{p.View.ID}, p.Options), " ")
}

// IsDrawn reports whether a player shows a view that only figures have, and that the page therefore cannot lay out.
func IsDrawn(p *player.Player) bool { return p.View == nil || p.View.Diagram }

// Page describes the moment that is shown.
func (w *Walkthrough) Page(presenting bool) *slide.Page {
	current := w.last()
	next := w.next()
	if w.asking {
		current = next
	}
	page := &slide.Page{Slide: w.slide(current), CanGoBack: current >= 0,
		Problem: w.problem, Right: -1, Notes: w.script.Notes(current)}

	place := Place(slices.Concat(w.script.Pressed(), w.pending), w.player.Controls)
	page.Fragment = w.packed + place + walkthrough.Link{Present: presenting}.Place()

	for i, s := range w.script.Sections() {
		if i == next {
			page.Next = s.Label
		}
		if !s.IsStep {
			page.Buttons = append(page.Buttons, slide.Button{Number: i, Label: s.Label})
		}
	}

	q := page.Slide.Question
	if q == nil {
		return page
	}
	page.Chosen = w.chosen[q.Step-1]
	page.Correct = q.Correct
	if len(q.Correct) == 1 && !q.Deferred { // A class sees it as soon as voting ends.
		page.Right = slices.Index(q.Options, q.Correct[0])
	}
	if page.Slide.Phase != slide.Played || page.Slide.WithholdsAnswer() {
		q.Correct = nil
	}
	return page
}

func (w *Walkthrough) phase() slide.Phase {
	switch p := w.player; {
	case p.WhatIf() != "":
		return slide.WhatIf
	case w.asking:
		return slide.Asking
	case p.Job != nil || p.Midway():
		return slide.Playing
	}
	return slide.Played
}

func (w *Walkthrough) slide(current int) slide.Slide {
	p := w.player
	phase := w.phase()
	s := w.script.Slide(p.Job == nil && (phase == slide.Asking || phase == slide.Played))
	s.Phase = phase
	s.Since = int64(p.Since)
	s.Origin = int64(p.Origin)
	if w.asking {
		s.Question = w.script.Question(current)
	}

	sections := w.script.Sections()
	s.Step = current + 1
	s.Steps = len(sections)
	if current >= 0 {
		s.Label = sections[current].Label
	}

	s.View = viewOf(p)
	if isCurve(p) {
		s.Sweep = w.sweepLink()
	}
	return s
}

func isCurve(p *player.Player) bool { return p.View != nil && p.View.ID == curve.View.ID }

func (w *Walkthrough) sweepLink() string {
	if w.sweep == "" {
		w.sweep = walkthrough.Link{Script: w.script.Setup()}.Fragment()
	}
	return w.sweep + Place(nil, w.player.Controls)
}
