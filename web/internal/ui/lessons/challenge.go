package lessons

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

func (x *Index) challengePage(l *wire.LessonCard) page {
	c, how := l.Directed.Challenge, tr.T("Use what is outlined in the picture, or type commands.")
	if len(l.Controls) > 0 {
		how = tr.T("Each position of the slider is a fresh try.")
	}
	news := h.El("div", h.Key("news"), h.Class("attempt"), h.Role("status"))
	switch note := widget.Inline(c.Note); {
	case c.Solved && c.Shown:
		moves := h.El("ol")
		for _, move := range l.Directed.Commands {
			moves.Add(h.El("li", h.If(move.Event, move.Shown), h.If(!move.Event, h.El("code", move.Shown))))
		}
		news.With(h.El("p", h.Class("solved"), h.El("b", tr.T("Here is one way.")), " ", note),
			h.If(len(l.Controls) == 0, moves))
	case c.Solved:
		news.Add(h.El("p", h.Class("solved"), h.El("b", "✓ "+tr.T("Solved.")), " ", note))
	case c.Failed:
		news.Add(h.El("p", h.Class("failed"), note, " ", h.El("b", tr.T("Press Reset to try again."))))
	case c.Note != "":
		news.Add(h.El("p", note))
	}
	// The picture shows only two lines of output, so longer output is repeated here in full.
	last := len(l.Directed.Commands) - 1
	cutOff := !c.Solved && last >= 0 && len(l.Directed.Commands[last].Output) > 2
	p := page{where: tr.T("Challenge"), content: []any{
		h.El("div", h.Key("turn"), h.Class("your-turn"), x.colored("challenge", l.Act), h.El("small", how)),
		controls(l), news, h.If(!c.Solved && !cutOff, lastAnswer(l.Directed)), h.If(!c.Solved, hints(l)),
		transcript(l.Directed, cutOff)}}
	p.buttons = h.List(h.Button(action.InLesson(wire.LessonReset), h.Key("reset"),
		h.If(c.Moves == 0, h.State("aria-disabled", true)), tr.T("Reset")))
	if c.Solved {
		x.finish(&p, l.ID)
		return p
	}
	skip, _ := x.after(l.ID)
	p.more = []any{quiet(skip, tr.T("Skip the challenge"))}
	p.buttons = h.List(p.buttons, h.Button(action.InLesson(wire.LessonHint), h.Key("hint"),
		h.If(len(l.Hints) == l.HintsAll, h.State("aria-disabled", true)), tr.T("Hint")),
		showMe(action.InLesson(wire.LessonSolution), tr.T("Show me")))
	return p
}

// lastAnswer repeats what the latest command has printed, for a phone whose picture has no room for it.
func lastAnswer(d *wire.Directed) any {
	if len(d.Commands) == 0 {
		return nil
	}
	output := d.Commands[len(d.Commands)-1].Output
	return h.If(len(output) > 0,
		h.El("pre", h.Key("answer"), h.Class("step-output last-answer"), strings.Join(output, "\n")))
}
