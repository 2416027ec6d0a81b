// Package story is the panel beside the stage: the view's actions, the verdict, and the beats since the last command.
// On a projector, it is the current beat and the lecturer's buttons.
package story

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/picture"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Of returns the story. A view that has a caption of its own supplies the outcome.
func Of(f *wire.Frame, own picture.Caption) []h.Node {
	s := &f.Story
	if f.Playback.Opening {
		return h.List(h.El("div", h.Class("story-outcome opening"),
			h.El("p", tr.T("Opening this run (%s).", f.Playback.Working)),
			h.El("p", h.Class("advice"), tr.T("It is being replayed from the beginning."))))
	}

	// Where there is room for only one line, the style sheet shows either the current beat or the outcome.
	class := "chapter"
	if s.Stale || len(Current(f)) == 0 || own.Text != "" && !s.Presenting {
		class += " at-outcome"
	}
	return h.List(h.El("div", h.Key("chapter"), h.Class(class),
		h.If(s.Title != "", h.El("h2", h.Key("title"), widget.WholeFlags(s.Title))),
		verdict(f, own), list(f), outcome(f, own), tour(f)))
}

// Current returns the beats of the moment that is shown.
func Current(f *wire.Frame) []wire.Beat {
	return slices.DeleteFunc(slices.Clone(f.Story.Beats), func(b wire.Beat) bool { return b.State != wire.Current })
}

func list(f *wire.Frame) any {
	s := &f.Story
	lines := h.El("ol", h.Key("beats"), h.Class("beats"))
	for i, b := range s.Beats {
		lines.Add(line(b))
		if i == 0 && s.Omitted > 0 {
			lines.Add(h.El("li", h.Key("omitted"), h.Class("omitted"),
				tr.N(s.Omitted, "%d line is left out", "%d lines are left out", s.Omitted)))
		}
	}
	return h.If(len(s.Beats) > 0, lines)
}

func line(b wire.Beat) h.Node {
	current := b.State == wire.Current
	words := h.List(h.El("b", b.Text), " ", h.If(b.Detail != "", h.El("span", widget.WholeFlags(b.Detail))))
	item := h.El("li", h.Key(strconv.FormatUint(b.Seq, 10)), h.Class(b.State.String()+" "+b.Tone.String()),
		h.If(current, h.Attr("aria-current", "step")))
	if b.After < 0 {
		item.Add(h.El("div", h.Class("beat"), words))
		return item
	}

	record := wire.Selection{Of: wire.SelectRecord, Number: int64(b.Record)}
	why := action.All{action.Send{Kind: wire.Pause}, action.Explain{Selection: record}}
	item.With(
		h.Button(action.Send{Kind: wire.ReplayBeat, N: int64(b.Seq)}, h.Class("beat"), h.TabStop(current),
			h.El("time", elapsed(sim.Time(b.After))), " ", words),
		h.Button(why, h.Class("link ask-why"), h.TabStop(false), h.Label(tr.T("Why?")+" "+b.Text), tr.T("Why?")))
	return item
}

// elapsed writes a beat's time. The beats of an election differ only in their milliseconds.
func elapsed(t sim.Time) string {
	switch {
	case t == 0:
		return "0 s"
	case t < sim.Millisecond:
		return "<1 ms"
	case t >= sim.Second && t < 10*sim.Second:
		return tr.Clock(t)
	}
	return tr.Span(t)
}

// outcome is the verdict in one line, for where the beats are not listed.
func outcome(f *wire.Frame, own picture.Caption) h.Node {
	text, advice := f.Story.Outcome, f.Story.Advice
	if own.Text != "" {
		text, advice = own.Text, own.Next
	} else if f.Lesson.ID != "" { // The lesson says what to do next.
		advice = ""
	}
	advice = cmp.Or(fastForward(f), advice)
	return h.El("div", h.Key("outcome"), h.Class("story-outcome"), h.El("p", h.If(own.Bad, h.Class("bad")), text),
		h.If(advice != "", h.El("p", h.Class("advice"), advice)))
}

// tour returns what the guided tour asks for, and the offer to play a run that is waiting.
func tour(f *wire.Frame) []h.Node {
	c := &f.Caption
	return h.List(
		h.If(c.Play != "" && !f.Playback.Playing, h.Button(action.Send{Kind: wire.Play}, h.Key("play"),
			h.Class("link offer"), tr.T("Play: %s", c.Play))),
		h.If(c.Guide.Task != "", h.El("p", h.Key("guide"), h.Class("guide"), widget.Inline(c.Guide.Task))))
}

// Foot returns the buttons below the story. Unfolded says whether all of its beats are shown.
func Foot(f *wire.Frame, unfolded, offersEvents bool) []h.Node {
	label := tr.T("Unfold the story")
	if unfolded {
		label = tr.T("Fold the story")
	}
	return h.List(
		h.El("small", h.If(len(f.Story.Beats) > 0, tr.T("Click a line to see it again."))),
		h.If(offersEvents, h.Button(action.ToggleEvents, h.Key("events"), h.Class("link all-events"), tr.T("All events"))),
		h.Button(action.FoldStory, h.Key("fold"), h.Class("quiet square story-fold"), h.Label(label),
			h.Title(label), h.State("aria-expanded", unfolded), h.Icon("up")))
}
