package page

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/wire"
)

// jumpClasses are the marks that the jump buttons can keep to, by the words of the intent and of the buttons.
var jumpClasses = []struct {
	class      mark.Class
	word, text string
}{{mark.Any, "", "mark"}, {mark.Elections, "election", "election"}, {mark.Faults, "fault", "fault"},
	{mark.Commands, "command", "command"}}

// classOf is the class that a word of an intent means.
func classOf(word string) mark.Class {
	for _, c := range jumpClasses {
		if c.word == word {
			return c.class
		}
	}
	return mark.Any
}

// transportLine is the line that moves through time. kind is what the jump buttons look for.
func transportLine(f *wire.Frame, kind string) []Node {
	p := &f.Playback
	what := "mark"
	for _, c := range jumpClasses {
		if c.word == kind {
			what = c.text
		}
	}
	play := []any{key("play"), class("primary play"), attr("aria-keyshortcuts", "Space")}
	if p.Playing {
		play = append(play, icon("pause"), "Pause")
	} else {
		play = append(play, icon("play"), "Play")
	}
	word := func(text string) Node { return h("span", class("word"), text) }
	play = append(play, h("kbd", attr("aria-hidden", "true"), "Space"))
	return []Node{
		button("jump -1 "+kind, key("prev"), class("small-hide"), attr("aria-label", "Previous "+what),
			attr("title", "Previous "+what+" ("+keyFor("jump -1")+"). "+aboutMarks), icon("prev"), word(what)),
		button("step -1", key("back"), attr("aria-label", "Step back"),
			attr("title", "One event back ("+keyFor("step -1")+")"), icon("back"), word("step")),
		button("toggle", play...),
		button("step 1", key("step"), attr("aria-label", "Step forward"),
			attr("title", "One event forward ("+keyFor("step 1")+")"), word("step"), icon("forth")),
		button("jump 1 "+kind, key("next"), class("small-hide"), attr("aria-label", "Next "+what),
			attr("title", "Next "+what+" ("+keyFor("jump 1")+"). "+aboutMarks), word(what), icon("next")),
		h("span", key("time"), class("time"), attr("title", "Event "+strconv.FormatUint(p.Turn, 10)+" of this run"),
			text.Clock(p.Now)),
		paceControl(p),
		h("span", key("grow"), class("grow")),
		h("span", key("say"), class("pills"), statePills(f)),
		undoButton(p),
		branchMenu(f),
		button("menu transport", key("more"), class("only-phone"), attr("aria-haspopup", "menu"), "More"),
		button("live", key("live"), class("small-hide"), attr("aria-pressed", flag(p.Live)),
			attr("title", "To the end of this run ("+keyFor("live")+")"), word("To the end"), icon("next")),
	}
}

// paceControl chooses between the adaptive pace and a fixed one, which has a slider.
func paceControl(p *wire.Playback) Node {
	adaptive := p.Speed == wire.Adaptive
	n := h("span", key("pace"), class("pace"), attr("role", "group"), attr("aria-label", "Pace"),
		h("span", class("choice-of"),
			button("adaptive", attr("aria-pressed", flag(adaptive)), attr("title",
				"What you cause is slowed to be seen, waits pass quickly ("+keyFor("adaptive")+")"), "Adaptive"),
			button("fixed", attr("aria-pressed", flag(!adaptive)), attr("title", "One speed for all that happens"), "Fixed")))
	if adaptive {
		text := p.Text
		if !p.Playing {
			text = paceStopped
		}
		n.add(h("output", class("pace-text"), text))
		return n
	}
	n.add(h("span", class("speed"),
		button("slower", class("quiet square"), attr("aria-label", "Slower"),
			attr("title", "Slower ("+keyFor("slower")+")"), "−"),
		h("input", attr("type", "range"), attr("id", "speed"), attr("min", "0"), attr("max", strconv.Itoa(len(speeds)-1)),
			attr("step", "1"), attr("value", strconv.Itoa(speedIndex(p.Speed))), attr("aria-label", "Speed"),
			attr("aria-valuetext", p.Text)),
		button("faster", class("quiet square"), attr("aria-label", "Faster"),
			attr("title", "Faster ("+keyFor("faster")+")"), "+"),
		h("output", p.Text)))
	return n
}

// statePills are what has to be known of the run itself.
func statePills(f *wire.Frame) []Node {
	var out []Node
	for _, text := range []string{f.Playback.Working, f.Playback.Behind} {
		if text != "" {
			out = append(out, h("span", class("pill"), text))
		}
	}
	if text := f.Playback.Full; text != "" {
		out = append(out, h("span", class("pill bad"), text))
	}
	if f.Run.Replay == wire.ReplayExact {
		out = append(out, h("span", class("pill good"), "✓ "+replayExact))
	}
	return out
}

func undoButton(p *wire.Playback) Node {
	if p.CanUndo == "" {
		return h("span", key("undo"), attr("hidden", ""))
	}
	return button("undo", key("undo"), class("small-hide"), attr("title", "Take back: "+p.CanUndo+" (U)"),
		icon("undo"), "Undo")
}

// branchMenu chooses a branch; it is there only when there is a choice.
func branchMenu(f *wire.Frame) Node {
	if len(f.Branches) < 2 {
		return h("span", key("branch"), attr("hidden", ""))
	}
	var options []Node
	for i, b := range f.Branches {
		text := "branch " + strconv.Itoa(i+1) + " of " + strconv.Itoa(len(f.Branches))
		if b.Text != "" && i != f.Branch { // the one that is shown stands in the closed list, where there is little room
			text += " · " + b.Text
		}
		options = append(options, option(strconv.Itoa(i), text, strconv.Itoa(f.Branch)))
	}
	return h("select", key("branch"), attr("id", "branch"), class("branch small-hide"),
		attr("aria-label", "Branch"), options)
}
