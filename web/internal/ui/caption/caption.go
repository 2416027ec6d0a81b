// Package caption is the bar below the stage: a sentence about what is happening, and the actions of the view.
package caption

import (
	"cmp"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Of returns the caption: the view's own if it has one, or else the frame's.
func Of(f *wire.Frame, own picture.Caption) []h.Node {
	c := f.Caption
	switch {
	case f.Playback.Opening:
		return h.List(h.El("div", h.Class("say opening"), h.El("p", tr.T("Opening this run (%s).", f.Playback.Working)),
			h.El("p", h.Class("next"), tr.T("It is being replayed from the beginning."))))
	case f.Playback.Working != "" && f.Playback.Playing && f.Lesson.ID == "":
		c = wire.Caption{Text: cmp.Or(own.Text, c.Text), Next: tr.T("Fast-forwarding (%s). Press Pause to stop here.",
			f.Playback.Working)}
	case own.Text != "":
		c = wire.Caption{Text: own.Text, Next: own.Next, Guide: c.Guide}
	}
	return h.List(h.El("div", h.Class("say"), Steps(c.Steps),
		h.El("div", h.Class("now"), h.El("p", h.If(own.Bad, h.Class("bad")), c.Text), " ",
			h.If(c.Why.Of != wire.Nothing, h.Button(action.Explain{Selection: c.Why}, h.Key("why"), h.Class("link"),
				tr.T("Why?"))), " ",
			h.If(c.Play != "" && !f.Playback.Playing, h.Button(action.Send{Kind: wire.Play}, h.Key("play"),
				h.Class("link offer"), tr.T("Play: %s", c.Play)))),
		h.If(c.Guide.Task != "", h.El("p", h.Key("guide"), h.Class("guide"), widget.Inline(c.Guide.Task))),
		h.If(c.Next != "", h.El("p", h.Key("next"), h.Class("next"), c.Next))))
}

// Steps returns the progress tracker of an operation, or nothing if it has no steps.
func Steps(steps []wire.CaptionStep) []h.Node {
	list := h.El("ol", h.Key("steps"), h.Class("steps"), h.Label(tr.T("Steps")))
	for _, s := range steps {
		list.Add(h.El("li", h.Class(s.State.String()), h.If(s.State == wire.Current, h.Attr("aria-current", "step")), s.Text))
	}
	return h.List(h.If(len(steps) > 0, list))
}
