package lessons

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// page is what the drawer shows at one place of a lesson or a walkthrough.
type page struct {
	key     string // of the lesson; the drawer scrolls to its top when that changes
	title   string
	close   any // the button
	where   string
	content []any
	buttons []h.Node // the last is the primary one, which always leads on
	more    []any    // the links below them
}

func (p *page) nodes() []h.Node {
	content := body(p.key)
	content.With(p.content...)
	more := h.El("div", h.Key("more"), h.Class("row lesson-more"))
	more.With(p.more...)
	return h.List(headWith(p.title, p.close, h.List(h.El("small", h.Class("where"), p.where))), content,
		h.If(len(p.buttons) > 0, h.El("div", h.Key("foot"), h.Class("row lesson-foot"), p.buttons)),
		h.If(len(p.more) > 0, more))
}

var (
	onward  = action.InLesson(wire.LessonNext)
	explore = action.InLesson(wire.LessonLeave) // leaves the lesson's cluster to the user
)

func quiet(a action.Action, label string) h.Node { return h.Button(a, h.Class("quiet"), label) }

func primary(a action.Action, label string, ready bool) h.Node {
	return h.Button(a, h.Key("on"), h.Class("primary"), h.If(!ready, h.State("aria-disabled", true)), label,
		widget.Kbd("N"))
}

func backButton(possible bool) h.Node {
	return h.Button(action.InLesson(wire.LessonBack), h.Key("back"), h.If(!possible, h.State("aria-disabled", true)),
		tr.T("Back"), widget.Kbd("B"))
}

func watchAgain() h.Node { return quiet(action.InLesson(wire.LessonReplay), tr.T("Watch again")) }

// controls returns the sliders and choices.
func controls(l *wire.LessonCard) any {
	list := h.El("div", h.Key("controls"), h.Class("lesson-controls"))
	for _, c := range l.Controls {
		list.Add(widget.Control(c))
	}
	return h.If(len(l.Controls) > 0, list)
}

// answerLead introduces the right answer to a question. It uses the text in praise if the reader chose that answer.
func answerLead(hasAnswered, isRight bool, praise string) h.Node {
	switch {
	case isRight:
		return h.El("b", h.Class("right"), "✓ "+praise)
	case hasAnswered:
		return h.El("b", tr.T("Not quite. The answer is:"))
	}
	return h.El("b", tr.T("The answer is:"))
}
