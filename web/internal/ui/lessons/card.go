package lessons

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

var stepNames = [...]string{wire.Predict: tr.Mark("Predict"), wire.Act: tr.Mark("Try it"),
	wire.Explain: tr.Mark("Explanation"), wire.Vary: tr.Mark("Go further")}

// Card returns the drawer's contents for the current step of a lesson.
func (x *Index) Card(l *wire.LessonCard, playing bool) []h.Node {
	if l.Directed != nil {
		return x.directedCard(l)
	}
	if l.Drill != nil {
		return x.drillCard(l)
	}
	content := body(l.ID)
	switch l.Step {
	case wire.Predict:
		content.With(paragraph("observe", l.Observe), paragraph("question", l.Question), answers(l))
	case wire.Act:
		content.With(h.If(l.Golf != nil, paragraph("observe", l.Observe)), paragraph("task", l.Act), golfScore(l.Golf),
			stops(l, playing), h.If(!l.Done, hints(l)), h.If(l.Goal != nil, goal(l.Goal)))
	case wire.Explain:
		content.With(h.If(l.Golf == nil, h.List(outcome(l), paragraph("asked", l.Question), answers(l))),
			golfScore(l.Golf), paragraph("explanation", l.Explain), realCluster(l.Real), x.guideLink(l.ID),
			widget.Note(h.Key("source"), l.Source))
	case wire.Vary:
		content.With(paragraph("variation", l.Vary, l.Commands...), h.If(l.Change != "", h.El("div", h.Key("compare"),
			h.Button(action.Compare{Change: l.Change}, tr.T("Compare both runs side by side")))))
	}
	content.Add(h.El("div", h.Key("more"), h.Class("row lesson-more"),
		x.Lists.allLessons(),
		h.Button(action.Extra{Name: "transcript", Subject: l.ID}, h.Class("quiet"),
			h.Title(tr.T("The whole lesson, including its solution")), tr.T("View as text")),
		h.If(l.Step > wire.Predict, h.Button(action.InLesson(wire.LessonRestart), h.Class("quiet"), tr.T("Start over")))))
	return h.List(head(l.Title, progress(l)), content, foot(l, x.next(l.ID)))
}

func paragraph(class, prose string, commands ...string) h.Node {
	return h.El("p", h.Key(class), h.Class(class), widget.Inline(prose, commands...))
}

func progress(l *wire.LessonCard) []h.Node {
	var steps []wire.CaptionStep
	for i, name := range stepNames {
		state := wire.ToCome
		switch step := wire.LessonStep(i); {
		case l.Golf != nil && (step == wire.Predict || step == wire.Vary):
			continue
		case step == l.Step:
			state = wire.Current
		case step < l.Step:
			state = wire.Done
		}
		steps = append(steps, wire.CaptionStep{Text: tr.Lookup(name), State: state})
	}
	return stepList(steps)
}

// stops lists what there was to see each time the lesson paused the run.
func stops(l *wire.LessonCard, playing bool) h.Node {
	list := h.El("ol", h.Key("stops"), h.Class("stops"))
	for i, prose := range l.Stops {
		waiting := i == len(l.Stops)-1 && !playing && !l.Done
		list.Add(h.El("li", h.El("small", tr.T("Checkpoint %d of %d", i+1, l.StopsAll),
			h.If(waiting, " · "+tr.T("Press Play to continue"))), widget.Inline(prose)))
	}
	list.With(h.If(l.Done, h.El("li", h.Class("good"), "✓ "+tr.T("You've reached the goal."))))
	return list
}

// goal shows a user who is stuck what the run still lacks.
func goal(conditions []wire.Condition) h.Node {
	list := h.El("ul")
	for _, c := range conditions {
		state := "○ " + tr.T("not yet")
		if c.Met {
			state = "✓ " + tr.T("met")
		}
		list.Add(h.El("li", h.If(c.Met, h.Class("met")), h.El("span", state), h.El("code", c.Text)))
	}
	return h.El("details", h.Key("goal"), h.Class("goal"), h.El("summary", tr.T("The goal's conditions")), list)
}

func golfScore(g *wire.Golf) []h.Node {
	if g == nil {
		return nil
	}
	return h.List(h.El("div", h.Key("score"), h.Role("status"),
		h.El("p", h.Class("question"), tr.T("Your faults: %d. Best known: %d.", g.Faults, g.Best)),
		widget.Note(tr.T("Every command counts except reads, writes, watches and load.")),
		h.If(g.Forbidden != "", h.El("p", h.Class("warn"),
			tr.T("%s isn't allowed in this puzzle. Undo it or start over.", g.Forbidden)))))
}

// answers returns the options. In the explanation they show which one came true.
func answers(l *wire.LessonCard) h.Node {
	list := h.El("div", h.Key("options"), h.Class("options"))
	for i, o := range l.Options {
		b := h.Button(action.Answer(i+1), h.State("aria-pressed", o.Chosen),
			h.If(l.Committed, h.State("aria-disabled", true)),
			widget.Kbd(strconv.Itoa(i+1)), h.El("span", widget.Inline(o.Text)))
		switch {
		case l.Step != wire.Explain || !decided(l):
		case o.Held:
			b.Add(h.El("b", h.Class("right"), "✓ "+tr.T("This happened")))
		default:
			b.Add(h.El("span", h.Class("share"), "✕ "+tr.T("Not in this run")))
		}
		list.Add(b)
	}
	return list
}

// decided reports whether the run has proved exactly one answer, by the path that the lesson intends. On another path
// an answer can come true for the wrong reason.
func decided(l *wire.LessonCard) bool {
	held := 0
	for _, o := range l.Options {
		if o.Held {
			held++
		}
	}
	return held == 1 && len(l.Stops) == l.StopsAll
}

func outcome(l *wire.LessonCard) h.Node {
	switch {
	case !decided(l):
		return h.El("div", h.Key("outcome"), h.Class("warn"), h.El("p", tr.T("This run doesn't settle the question. "+
			"It missed a checkpoint, or it didn't prove exactly one answer.")),
			h.Button(action.InLesson(wire.LessonSolution), tr.T("Show me")))
	case slices.ContainsFunc(l.Options, func(o wire.LessonOption) bool { return o.Chosen && o.Held }):
		return h.El("p", h.Key("outcome"), h.Class("question right"), "✓ "+tr.T("You predicted correctly."))
	}
	return h.El("p", h.Key("outcome"), h.Class("question"), tr.T("You predicted something else."))
}

func hints(l *wire.LessonCard) h.Node {
	list := h.El("div", h.Key("hints"), h.Class("hints"), h.Attr("aria-live", "polite"))
	for i, prose := range l.Hints {
		list.Add(h.El("p", h.El("b", tr.T("Hint %d", i+1)), " ", widget.Inline(prose, l.Commands...)))
	}
	return list
}

// foot returns the buttons that lead on and back, with their keys.
func foot(l *wire.LessonCard, next *entry) h.Node {
	row := h.El("div", h.Key("foot"), h.Class("row lesson-foot"),
		h.If(l.Step > wire.Act || l.Step == wire.Act && l.Golf == nil,
			h.Button(action.InLesson(wire.LessonBack), h.Key("back"), tr.T("Back"), widget.Kbd("B"))),
		h.If(l.Step == wire.Act && !l.Done || l.Step == wire.Vary,
			h.Button(action.HideLesson, h.Key("stage"), h.Class("to-stage"), tr.T("Show the controls"))))
	lead := func(a action.Action, label string, ready bool) {
		row.Add(h.Button(a, h.Key("on"), h.Class("primary"), h.If(!ready, h.State("aria-disabled", true)), label,
			widget.Kbd("N")))
	}
	switch on := action.InLesson(wire.LessonNext); {
	case l.Step == wire.Predict:
		lead(on, tr.T("Find out"),
			l.Committed || slices.ContainsFunc(l.Options, func(o wire.LessonOption) bool { return o.Chosen }))
	case l.Step == wire.Act && l.Done:
		lead(on, tr.T("Check answer"), true)
	case l.Step == wire.Act:
		row.With(h.If(len(l.Hints) < l.HintsAll,
			h.Button(action.InLesson(wire.LessonHint), h.Key("hint"), tr.T("Hint"), widget.Kbd("H"))),
			h.Button(action.InLesson(wire.LessonSolution), h.Key("show"), tr.T("Show me")))
	case l.Step == wire.Explain && l.Vary != "":
		lead(on, tr.T("Continue"), true)
	case next != nil:
		lead(action.Lesson{Address: next.id}, tr.T("Next: %s", next.title), true)
	}
	return row
}
