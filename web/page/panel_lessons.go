package page

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/wire"
)

// lessonsPanel is its ID.
const lessonsPanel = "lessons"

// LessonsPanel shows the lesson that is taken, or the map of all.
func LessonsPanel(l *wire.Lessons, _ *wire.Frame) []Node {
	if l.Card != nil {
		return []Node{lessonCard(l.Card, &l.Next)}
	}
	n := h("div", key("map"), class("start"), h("h3", "Lessons"), h("p", aboutLessons))
	if l.Next.ID != "" {
		n.add(h("div", class("row"), button("take "+l.Next.ID, key("next"), class("primary"), "Take: "+l.Next.Title)))
	}
	n.add(h("div", key("more"), class("row"), button("extra quiz", "Quiz: 12 questions"),
		button("extra results", "My results"), button("extra edit", "Write a lesson")))
	for i := range l.Tracks {
		n.add(track(&l.Tracks[i], l.Next.ID))
	}
	n.add(h("div", class("row"), button("start", class("quiet"), "Your first minute"),
		h("span", class("grow")), languages()))
	return []Node{n}
}

// track is a part of the map; that of the next lesson is open.
func track(t *wire.Track, next string) Node {
	list, done, open := h("ol", class("map")), 0, false
	for _, l := range t.Lessons {
		sign, about := l.ID, strconv.Itoa(l.Minutes)+" min"
		if l.Deeper {
			about = "deeper · " + about
		}
		if l.Done {
			sign, done = "✓", done+1
		}
		open = open || l.ID == next
		list.add(h("li", key(l.ID), button("take "+l.ID, when(l.Done, class("done")),
			when(l.ID == next, attr("aria-current", "true")), h("i", attr("aria-hidden", "true"), sign),
			h("span", when(l.Done, h("span", class("sr"), "Done: ")), l.Title), h("small", about))))
	}
	return h("details", key(t.Title), when(open, attr("open", "")), h("summary", h("b", t.Title),
		" "+strconv.Itoa(done)+" of "+strconv.Itoa(len(t.Lessons))+" done"), list)
}

// stepNames are what the steps of a lesson are called.
var stepNames = [...]string{wire.Predict: "Predict", wire.Act: "Do", wire.Explain: "Explain", wire.Vary: "Vary"}

// lessonCard is the lesson that is taken, at the step that the person looks at.
func lessonCard(l *wire.LessonCard, next *wire.LessonLine) Node {
	steps := h("ol", class("steps"), attr("aria-label", "Steps"))
	for s, name := range stepNames {
		state := wire.ToCome
		switch s := wire.LessonStep(s); {
		case l.Golf != nil && (s == wire.Predict || s == wire.Vary):
			continue
		case s == l.Step:
			state = wire.Current
		case s < l.Step:
			state = wire.Done
		}
		steps.add(h("li", class(state.String()), when(state == wire.Current, attr("aria-current", "step")), name))
	}
	n := h("div", key(l.ID), class("start lesson"),
		h("div", key("head"), class("row"), steps, h("span", class("grow")),
			button("extra transcript "+l.ID, class("quiet"), attr("title", "The whole lesson, with its solution"), "As text"),
			button("lesson leave", class("quiet"), "All lessons")),
		h("h3", key("title"), attr("id", lessonTitle), attr("tabindex", "-1"), l.Title))
	switch l.Step {
	case wire.Predict:
		n.add(marked("observe", l.Observe))
		n.add(h("p", key("question"), class("question"), inline(l.Question)))
		n.add(lessonOptions(l))
	case wire.Act:
		n.with(when(l.Done, h("p", key("done"), class("good"), "✓ "+goalReached)),
			when(l.Golf != nil && !l.Done, marked("observe", l.Observe)),
			when(l.Golf == nil || !l.Done, marked("act", l.Act)), golfScore(l.Golf))
		stops := h("ol", key("stops"), class("stops"))
		for _, text := range l.Stops {
			stops.add(h("li", inline(text)))
		}
		n.add(stops)
		n.add(hints(l))
	case wire.Explain:
		n.with(when(l.Golf == nil, []Node{marked("question", l.Question), lessonOptions(l), undecided(l)}), golfScore(l.Golf))
		n.add(marked("explain", l.Explain))
		n.add(h("p", key("source"), class("note"), l.Source))
	case wire.Vary:
		n.add(marked("vary", l.Vary))
	}
	n.add(lessonFoot(l, next))
	return n
}

// golfScore is how a level of golf is played; of another lesson nothing.
func golfScore(g *wire.Golf) []Node {
	if g == nil {
		return nil
	}
	return []Node{h("div", key("score"), attr("role", "status"),
		h("p", class("question"), "Your faults: "+strconv.Itoa(g.Faults)+". Best known: "+strconv.Itoa(g.Best)+"."),
		h("p", class("note"), "Each command counts, but for reads, writes, watches and loads."),
		when(g.Forbidden != "", h("p", class("warn"), "Not allowed here: "+g.Forbidden+". Undo it, or begin again.")))}
}

// hasBack reports whether there is a step before the one that is shown.
func hasBack(l *wire.LessonCard) bool {
	return l.Step > wire.Act || l.Step == wire.Act && l.Golf == nil
}

// lessonTitle is the id of the heading of a lesson, which gets the focus when a step begins.
const lessonTitle = "lesson-title"

// lessonOptions are the answers; in the end with what the run has said of each.
func lessonOptions(l *wire.LessonCard) Node {
	list := h("div", key("options"), class("options"))
	for i, o := range l.Options {
		n := strconv.Itoa(i + 1)
		b := button("lesson choose "+n, key(n), attr("aria-pressed", flag(o.Chosen)),
			when(l.Committed, attr("aria-disabled", "true")),
			h("kbd", attr("aria-hidden", "true"), n), h("span", inline(o.Text)))
		switch {
		case l.Step != wire.Explain:
		case o.Held:
			b.add(h("b", class("right"), "✓ it was so"))
		default:
			b.add(h("span", class("share"), "✕ not in this run"))
		}
		list.add(b)
	}
	return list
}

// undecided says so if the run has not proved exactly one answer: who writes a lesson has to know, and who went another
// way than it meant.
func undecided(l *wire.LessonCard) Node {
	held := 0
	for _, o := range l.Options {
		if o.Held {
			held++
		}
	}
	if held == 1 {
		return Node{}
	}
	return h("p", key("undecided"), class("warn"),
		"This run does not decide the question: "+strconv.Itoa(held)+" answers came true.")
}

// hints are the hints that were asked for, and the way to the next.
func hints(l *wire.LessonCard) Node {
	n := h("div", key("hints"), class("hints"))
	for i, text := range l.Hints {
		n.add(h("p", key(strconv.Itoa(i)), h("b", "Hint "+strconv.Itoa(i+1)+" "), inline(text)))
	}
	return n
}

// lessonFoot has what leads on, and back.
func lessonFoot(l *wire.LessonCard, next *wire.LessonLine) Node {
	n := h("div", key("foot"), class("row lesson-foot"))
	if hasBack(l) {
		n.add(button("lesson back", key("back"), "Back"))
	}
	if l.Step == wire.Act {
		n.add(button("tab start", key("stage"), class("only-phone"), "To the cluster")) // which this panel covers
	}
	on := func(intent, text string, ready bool) {
		n.add(button(intent, key("on"), class("primary"), when(!ready, attr("aria-disabled", "true")), text))
	}
	switch {
	case l.Step == wire.Predict:
		chosen := l.Committed
		for _, o := range l.Options {
			chosen = chosen || o.Chosen
		}
		on("lesson on", "Find out", chosen)
	case l.Step == wire.Act && l.Done:
		on("lesson on", "What the run says", true)
	case l.Step == wire.Act && len(l.Hints) < l.HintsAll:
		n.add(button("lesson hint", key("hint"), "Hint"))
	case l.Step == wire.Act:
		n.add(button("lesson show", key("hint"), "Show me"))
	case l.Step == wire.Explain && l.Vary != "":
		on("lesson on", "Change something", true)
	case next.ID != "":
		on("take "+next.ID, "Next: "+next.Title, true)
	}
	if l.Step > wire.Predict {
		n.add(button("lesson again", key("again"), class("quiet"), "Begin again"))
	}
	n.add(keysNow(l))
	return n
}

// keysNow are the keys that mean something at this step.
func keysNow(l *wire.LessonCard) Node {
	n := h("p", key("keys"), class("keys-now"), attr("aria-hidden", "true"))
	works := [...]bool{l.Step == wire.Predict, l.Step != wire.Act || l.Done, hasBack(l), l.Step == wire.Act}
	for i, b := range lessonKeys[:len(works)] {
		if works[i] {
			n.add(h("span", h("kbd", b.Show), " "+b.Text))
		}
	}
	return n
}

// marked is a paragraph of a lesson.
func marked(k, text string) Node { return h("p", key(k), inline(text)) }

// inline writes a text of a lesson, in which `this` is to be typed or read as it stands.
func inline(text string) (list []Node) {
	for i, part := range strings.Split(text, "`") {
		if i%2 == 1 {
			list = append(list, h("code", part))
		} else if part != "" {
			list = append(list, Node{Text: part})
		}
	}
	return list
}
