package page

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/wire"
)

// stepNames are what the steps of a lesson are called.
var stepNames = [...]string{wire.Predict: "Predict", wire.Act: "Do", wire.Explain: "Explain", wire.Vary: "Vary"}

// lessonCard is the lesson that is taken, at the step that the person looks at.
func lessonCard(l *wire.LessonCard, next *listedLesson, playing bool) []Node {
	n := drawerBody(l.ID)
	switch l.Step {
	case wire.Predict:
		n.with(marked("observe", l.Observe), h("p", key("question"), class("question"), inline(l.Question)), lessonOptions(l))
	case wire.Act:
		n.with(when(l.Golf != nil, marked("observe", l.Observe)),
			h("p", key("act"), class("task"), inline(l.Act)), golfScore(l.Golf), lessonStops(l, playing),
			when(!l.Done, hints(l)), when(l.Goal != nil, lessonGoal(l.Goal)))
	case wire.Explain:
		n.with(when(l.Golf == nil, []Node{lessonOutcome(l), marked("question", l.Question), lessonOptions(l)}),
			golfScore(l.Golf), h("p", key("explain"), class("task"), inline(l.Explain)),
			h("p", key("source"), class("note"), l.Source))
	case wire.Vary:
		n.with(h("p", key("vary"), class("task"), inline(l.Vary, l.Commands...)), when(l.Change != "",
			h("div", key("compare"), class("row"), button("compare "+l.Change, "See both runs side by side"))))
	}
	n.add(h("div", key("more"), class("row lesson-more"), button("lesson leave", class("quiet"), "All lessons"),
		button("extra transcript "+l.ID, class("quiet"), attr("title", "The whole lesson, with its solution"), "As text"),
		when(l.Step > wire.Predict, button("lesson again", class("quiet"), "Begin again"))))
	return []Node{drawerHead(l.Title, []Node{lessonSteps(l)}), n, lessonFoot(l, next)}
}

func lessonSteps(l *wire.LessonCard) Node {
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
	return steps
}

// lessonStops is what was seen where the run has paused, and in the end that the goal is reached.
func lessonStops(l *wire.LessonCard, playing bool) Node {
	list := h("ol", key("stops"), class("stops"))
	for i, text := range l.Stops {
		waits := i == len(l.Stops)-1 && !playing && !l.Done
		list.add(h("li", h("small", "Pause "+strconv.Itoa(i+1)+" of "+strconv.Itoa(l.StopsAll),
			when(waits, " · Play lets time go on")), inline(text)))
	}
	list.with(when(l.Done, h("li", class("good"), "✓ "+goalReached)))
	return list
}

// lessonGoal is for who has done all and does not get on: it says what the run still lacks.
func lessonGoal(goal []wire.Condition) Node {
	list := h("ul")
	for _, c := range goal {
		word := "○ not yet"
		if c.Met {
			word = "✓ holds"
		}
		list.add(h("li", when(c.Met, class("met")), h("span", word), h("code", c.Text)))
	}
	return h("details", key("goal"), class("goal"), h("summary", "What the goal asks for"), list)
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

// lessonOptions are the answers; in the end with what the run has said of each.
func lessonOptions(l *wire.LessonCard) Node {
	list := h("div", key("options"), class("options"))
	for i, o := range l.Options {
		n := strconv.Itoa(i + 1)
		b := button("lesson choose "+n, key(n), attr("aria-pressed", flag(o.Chosen)),
			when(l.Committed, attr("aria-disabled", "true")),
			h("kbd", attr("aria-hidden", "true"), n), h("span", inline(o.Text)))
		switch {
		case l.Step != wire.Explain || !decided(l):
		case o.Held:
			b.add(h("b", class("right"), "✓ it was so"))
		default:
			b.add(h("span", class("share"), "✕ not in this run"))
		}
		list.add(b)
	}
	return list
}

// decided reports whether the run has proved exactly one answer, on the way that the lesson means. On another a claim
// can come true for another reason than its text gives.
func decided(l *wire.LessonCard) bool {
	held := 0
	for _, o := range l.Options {
		if o.Held {
			held++
		}
	}
	return held == 1 && len(l.Stops) == l.StopsAll
}

// lessonOutcome says whether the person was right.
func lessonOutcome(l *wire.LessonCard) Node {
	says := "Your answer was not right."
	switch {
	case !decided(l):
		return h("div", key("outcome"), class("warn"), h("p", undecided), button("lesson show", "Show me"))
	case slices.ContainsFunc(l.Options, func(o wire.LessonOption) bool { return o.Chosen && o.Held }):
		says = "Your answer was right."
	}
	return h("p", key("outcome"), class("question"), says)
}

// hints are the hints that were asked for, and the way to the next.
func hints(l *wire.LessonCard) Node {
	n := h("div", key("hints"), class("hints"), attr("aria-live", "polite"))
	for i, text := range l.Hints {
		n.add(h("p", key(strconv.Itoa(i)), h("b", "Hint "+strconv.Itoa(i+1)+" "), inline(text, l.Commands...)))
	}
	return n
}

// lessonFoot has what leads on, and back.
func lessonFoot(l *wire.LessonCard, next *listedLesson) Node {
	n := h("div", key("foot"), class("row lesson-foot"))
	if hasBack(l) {
		n.add(button("lesson back", key("back"), "Back"))
	}
	if l.Step == wire.Act && !l.Done || l.Step == wire.Vary {
		n.add(button("drawer back", key("stage"), class("to-stage"), "To the cluster")) // whose tools the drawer covers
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
	case next != nil:
		on("take "+next.id, "Next: "+next.title, true)
	}
	n.add(keysNow(l))
	return n
}

// keysNow are the keys that mean something at this step.
func keysNow(l *wire.LessonCard) Node {
	n := h("p", key("keys"), class("keys-now"), attr("aria-hidden", "true"))
	works := [...]bool{l.Step == wire.Predict, l.Step != wire.Act || l.Done, hasBack(l),
		l.Step == wire.Act && !l.Done && len(l.Hints) < l.HintsAll}
	for i, b := range lessonKeys[:len(works)] {
		if i == 0 {
			b.Show = "1 … " + strconv.Itoa(len(l.Options))
		}
		if works[i] {
			n.add(h("span", h("kbd", b.Show), " "+b.Text))
		}
	}
	return n
}

// marked is a paragraph of a lesson.
func marked(k, text string) Node { return h("p", key(k), inline(text)) }

// inline writes a text of a lesson, in which `this` is to be typed or read as it stands. What is among the commands can
// be pressed instead.
func inline(text string, commands ...string) (list []Node) {
	for i, part := range strings.Split(text, "`") {
		switch {
		case i%2 == 1 && slices.Contains(commands, part):
			list = append(list, button("enter "+part, class("command"), attr("title", "Carry it out"), code(part)))
		case i%2 == 1:
			list = append(list, code(part))
		case part != "":
			list = append(list, Node{Text: part})
		}
	}
	return list
}

// code is what is typed. A line is not broken within a flag.
func code(text string) Node {
	const short = 16 // characters that stay in one line
	n := h("code", when(len(text) <= short, class("nowrap")))
	for word := range strings.SplitAfterSeq(text, " ") {
		if flag, _, _ := strings.Cut(word, " "); strings.HasPrefix(flag, "-") {
			n.with(h("span", class("nowrap"), flag), word[len(flag):])
		} else {
			n.with(word)
		}
	}
	return n
}
