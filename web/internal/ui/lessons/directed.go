package lessons

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// directedCard returns one page of a directed lesson. It has one primary button, which always leads on.
func (x *Index) directedCard(l *wire.LessonCard) []h.Node {
	d, content, where := l.Directed, body(l.ID), ""
	onward, label, ready := action.Action(action.InLesson(wire.LessonNext)), tr.T("Continue"), true
	more := h.El("div", h.Key("more"), h.Class("row lesson-more"),
		quiet(action.InLesson(wire.LessonLeave), tr.T("All lessons")))
	switch l.Step {
	case wire.Predict:
		where, label = tr.T("Predict"), tr.T("Find out")
		ready = answered(l)
		content.With(paragraph("observe", l.Observe), paragraph("question", l.Question), answers(l))
	case wire.Act:
		where = tr.T("Step %d of %d", d.Step, d.Steps)
		class := "result"
		switch {
		case d.Playing:
			class, label = "task", tr.T("Skip the animation")
		case d.Ahead && len(d.Commands) == 0:
			class, label = "task", tr.T("Run the clock")
		case d.Ahead:
			class, label = "task", tr.T("Do it for me")
		default:
			more.Add(quiet(action.InLesson(wire.LessonReplay), tr.T("Watch again")))
			if d.Step == d.Steps {
				label = tr.T("Check answer")
			}
		}
		content.With(h.El("div", h.Key("says"), h.Attr("aria-live", "polite"), paragraph(class, l.Act)), transcript(d),
			h.If(d.Ahead && !d.Playing && len(d.Commands) == 1,
				h.El("p", h.Key("typing"), h.Class("note typing"), tr.T("You can also type this in the console below."))))
	default:
		where = tr.T("Explanation")
		content.With(verdict(l, tr.T("You predicted correctly:")), paragraph("explanation", l.Explain), realCluster(l.Real))
		more.With(quiet(action.InLesson(wire.LessonRestart), tr.T("Start over")), x.guideLink(l.ID),
			h.If(l.Change != "", quiet(action.Compare{Change: l.Change}, tr.T("Compare"))))
		if onward, label = action.CloseLessons, tr.T("Explore this cluster"); x.next(l.ID) != nil {
			more.Add(quiet(onward, tr.T("Explore")))
			onward, label = action.Lesson{Address: x.next(l.ID).id}, tr.T("Next lesson")
			if e := x.find(l.ID); e != nil && e.main && !x.next(l.ID).main {
				onward, label = action.InLesson(wire.LessonLeave), tr.T("Finish the main path")
			}
		}
	}
	knobs := h.El("div", h.Key("controls"), h.Class("lesson-controls"))
	for _, c := range l.Controls {
		knobs.Add(widget.Control(c))
	}
	content.With(h.If(len(l.Controls) > 0, knobs), more)
	return h.List(head(l.Title, h.List(h.El("small", h.Class("where"), where))), content,
		h.El("div", h.Key("foot"), h.Class("row lesson-foot"),
			h.If(l.Step > wire.Predict,
				h.Button(action.InLesson(wire.LessonBack), h.Key("back"), tr.T("Back"), widget.Kbd("B"))),
			primary(onward, label, ready)))
}

func quiet(a action.Action, label string) h.Node { return h.Button(a, h.Class("quiet"), label) }

func primary(a action.Action, label string, ready bool) h.Node {
	return h.Button(a, h.Key("on"), h.Class("primary"), h.If(!ready, h.State("aria-disabled", true)), label,
		widget.Kbd("N"))
}

func (x *Index) guideLink(id string) any {
	e := x.find(id)
	if e == nil || e.guide == "" || x.Guide == "" {
		return h.List()
	}
	return h.El("a", h.Attr("href", x.Guide+e.guide), h.Attr("target", "_blank"), tr.T("Read in the guide"))
}

func transcript(d *wire.Directed) any {
	list := h.El("pre", h.Key("transcript"), h.Class("step-output"))
	for _, c := range d.Commands {
		list.With(h.El("b", c.Command), h.If(len(c.Output) > 0, h.El("span", strings.Join(c.Output, "\n"))))
	}
	return h.If(len(d.Commands) > 0, list)
}

// verdict says whether the prediction came true, and what did.
func verdict(l *wire.LessonCard, right string) h.Node {
	p := h.El("p", h.Key("outcome"), h.Class("outcome"))
	varied := l.Directed != nil && l.Directed.Varied
	for _, o := range l.Options {
		if o.Held && varied {
			p.With(h.El("b", tr.T("With these settings, the answer is:")), " ", widget.Inline(o.Text))
		} else if o.Held && o.Chosen {
			p.With(h.El("b", h.Class("right"), "✓ "+right), " ", widget.Inline(o.Text))
		} else if o.Held {
			p.With(h.El("b", tr.T("Not quite. The answer is:")), " ", widget.Inline(o.Text))
		}
	}
	for _, o := range l.Options {
		if o.Chosen && !o.Held && !varied {
			p.Add(h.El("small", tr.T("You chose:"), " ", widget.Inline(o.Text)))
		}
	}
	var settings []string
	for _, c := range l.Controls {
		settings = append(settings, c.Label+": "+c.Options[c.Chosen])
	}
	p.With(h.If(len(settings) > 0 && !varied,
		h.El("small", tr.T("The question was about the initial settings (%s).", strings.Join(settings, ", ")))))
	return p
}

func realCluster(prose string) any {
	return h.If(prose != "", h.El("aside", h.Key("real"), h.Class("real"), h.El("b", tr.T("On a real cluster")),
		h.El("p", widget.Inline(prose))))
}
