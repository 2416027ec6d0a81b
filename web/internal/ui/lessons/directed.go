package lessons

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/stepview"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// directedCard returns one page of a directed lesson.
func (x *Index) directedCard(l *wire.LessonCard) []h.Node {
	var p page
	switch l.Step {
	case wire.Predict:
		p = page{where: tr.T("Predict"), buttons: h.List(primary(onward, tr.T("Find out"), answered(l))),
			content: []any{x.colored("observe", l.Observe), x.colored("question", l.Question), answers(l)}}
	case wire.Act:
		p = x.stepPage(l)
	case wire.Explain:
		p = x.explanationPage(l)
	case wire.Vary:
		p = x.challengePage(l)
	}
	p.key = l.ID
	p.title = l.Title
	p.close = closeLesson()
	if place, of := x.place(l.ID); place > 0 {
		p.where = tr.T("Lesson %d of %d", place, of) + " · " + p.where
	}
	p.buttons = h.List(h.If(l.Step > wire.Predict, backButton(true)), p.buttons)
	p.more = []any{x.Lists.allLessons(), h.List(p.more...),
		h.Button(explore, h.Class("quiet detour"), tr.T("Explore"))}
	return h.List(p.nodes(),
		// The style sheet puts it where no other button takes its place when the animation ends.
		h.If(l.Directed.Playing && l.Step == wire.Act,
			h.Button(action.InLesson(wire.LessonSkip), h.Key("skip"), h.Class("skip-animation"), tr.T("Skip the animation"))))
}

func (x *Index) stepPage(l *wire.LessonCard) page {
	d, class, label := l.Directed, "task", tr.T("Continue")
	p := page{where: tr.T("Step %d of %d", d.Step, d.Steps)}
	if !d.Ahead {
		class = "result"
		if d.Step == d.Steps {
			label = tr.T("Check answer")
		}
		p.more = []any{watchAgain()}
	}
	p.content = []any{h.El("div", h.Key("says"), h.Attr("aria-live", "polite"), x.colored(class, l.Act))}
	p.buttons = h.List(primary(onward, label, !d.Playing || d.Beat != ""))
	if len(d.Offers) > 0 {
		doIt := cmdtext.Instruction(d.Offers[0].Transcript)
		p.content, p.buttons = append(p.content, yourTurn(d.Offers[0])), h.List(showMe(onward, doIt))
	}
	p.content = append(p.content, h.If(d.Beat != "", h.El("p", h.Key("beat"), h.Class("your-turn"), d.Beat)))
	p.content = append(p.content, controls(l), h.If(!d.Ahead, transcript(d, false)))
	return p
}

// yourTurn says how to take a step.
func yourTurn(o wire.Offer) h.Node {
	what := cmdtext.Instruction(o.Transcript)
	how := tr.T("%s: press what is outlined in the picture.", what)
	switch name := o.Shape[strings.LastIndex(o.Shape, " ")+1:]; {
	case o.Shape == stepview.Handle:
		how = tr.T("%s: drag the outlined handle to that revision.", what)
	case o.Shape == wire.Terminal:
		how = tr.T("%s: press the button under the picture.", what)
	case stepview.IsMachine(name) || name == "kubectl":
		how = tr.T("%s: press %s in the picture.", what, name)
	}
	return h.El("p", h.Key("turn"), h.Class("your-turn"), h.El("b", tr.T("Your turn.")), " ", how,
		h.If(o.Command != "", h.El("span", h.Class("typing"),
			widget.Inline(tr.T("Or type `%s` in the console.", cmdtext.Typeable(o.Transcript))))))
}

// showMe is the primary button where the learner should rather act. It looks like any other.
func showMe(a action.Action, label string) h.Node {
	return h.Button(a, h.Key("on"), h.Class("primary show-me"), h.El("span", label), widget.Kbd("N"))
}

func (x *Index) explanationPage(l *wire.LessonCard) page {
	p := page{where: tr.T("Explanation"),
		content: []any{askedAgain(l),
			verdict(l, tr.T("You predicted correctly:")), paragraph("explanation", l.Explain),
			realCluster(l.Real), controls(l)},
		more: []any{quiet(action.InLesson(wire.LessonRestart), tr.T("Start over")), x.guideLink(l.ID),
			h.If(l.Change != "", quiet(action.Compare{Change: l.Change}, tr.T("Compare")))}}
	if l.Directed.Challenge == nil {
		x.finish(&p, l.ID)
	} else {
		p.buttons = h.List(primary(onward, tr.T("Try the challenge"), true))
		p.more = append(p.more, quiet(x.after(l.ID)))
	}
	return p
}

// askedAgain repeats the question and its options, for an audience that has not chosen one. Only a projector shows it.
func askedAgain(l *wire.LessonCard) h.Node {
	var options []string
	for _, o := range l.Options {
		options = append(options, o.Text)
	}
	return h.El("div", h.Key("asked"), h.Class("asked-again"), h.El("p", widget.Inline(l.Question)),
		h.El("small", widget.Inline(strings.Join(options, " · "))))
}

// after returns what follows a lesson.
func (x *Index) after(id string) (a action.Action, label string) {
	switch e, next := x.find(id), x.next(id); {
	case next == nil:
		return explore, tr.T("Explore this cluster")
	case e != nil && e.main && !next.main:
		return action.ListLessons, tr.T("Finish the main path")
	default:
		return action.Lesson{Address: next.id}, tr.T("Next lesson")
	}
}

// finish makes a page the last of its lesson.
func (x *Index) finish(p *page, id string) {
	a, label := x.after(id)
	p.buttons = append(p.buttons, primary(a, label, true))
}

func (x *Index) guideLink(id string) any {
	e := x.find(id)
	if e == nil || e.guide == "" || x.Guide == "" {
		return h.List()
	}
	return h.El("a", h.Attr("href", x.Guide+e.guide), h.Attr("target", "_blank"), tr.T("Read in the guide"))
}

// transcript has the commands that the picture shows, as text that can be copied and with their whole output.
func transcript(d *wire.Directed, open bool) any {
	list := h.El("pre", h.Class("step-output"))
	for _, c := range d.Commands {
		if !c.Event || c.Output != nil {
			list.With(h.El("b", c.Shown), h.If(len(c.Output) > 0, h.El("span", strings.Join(c.Output, "\n"))))
		}
	}
	return h.If(len(list.Kids) > 0, h.El("details", h.Key("transcript"), h.Class("full-output"),
		h.If(open, h.Attr("open", "")), h.El("summary", tr.T("Commands and output")), list))
}

// verdict says whether the prediction came true, and what did.
func verdict(l *wire.LessonCard, right string) h.Node {
	p := h.El("p", h.Key("outcome"), h.Class("outcome"))
	varied := l.Directed != nil && l.Directed.Varied
	for _, o := range l.Options {
		if o.Held && varied {
			p.With(h.El("b", tr.T("With these settings, the answer is:")), " ", widget.Inline(o.Text))
		} else if o.Held {
			p.With(answerLead(answered(l), o.Chosen, right), " ", widget.Inline(o.Text))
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
