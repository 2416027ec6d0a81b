// Package keys is the table of keyboard shortcuts. The key listener, the help dialog and the menus all read it.
package keys

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Shortcut is one row of the table.
type Shortcut struct {
	Keys   []string // as KeyboardEvent.key names them, with "Shift+" or "Alt+" in front where that matters
	Show   string   // how the help writes them
	Text   string   // marked for translation
	Letter bool     // a single character, which the user can turn off
	Member bool     // it works only while a machine has the focus

	// Action returns what it does for the machine that has the focus and the digit that was pressed.
	Action func(name string, digit int) action.Action
}

func shortcut(show, meaning string, a action.Action, names ...string) Shortcut {
	return Shortcut{Keys: names, Show: show, Text: meaning, Letter: len(names[0]) == 1,
		Action: func(string, int) action.Action { return a }}
}

func forDigit(show, meaning, prefix string, from, to int, a func(int) action.Action) Shortcut {
	s := Shortcut{Show: show, Text: meaning, Letter: prefix == "",
		Action: func(_ string, digit int) action.Action { return a(digit) }}
	for digit := from; digit <= to; digit++ {
		s.Keys = append(s.Keys, prefix+strconv.Itoa(digit))
	}
	return s
}

func forMachine(show, meaning string, a func(string) action.Action, names ...string) Shortcut {
	return Shortcut{Keys: names, Show: show, Text: meaning, Letter: len(names[0]) == 1, Member: true,
		Action: func(name string, _ int) action.Action { return a(name) }}
}

func fault(kind action.FaultKind) func(string) action.Action {
	return func(name string) action.Action { return action.Fault{Kind: kind, Machine: name} }
}

// Page lists the shortcuts that always work.
var Page = []Shortcut{
	shortcut("Space", tr.Mark("Play or pause"), action.TogglePlay, " "),
	shortcut(".", tr.Mark("Step forward"), action.Step(1), "."),
	shortcut(",", tr.Mark("Step back"), action.Step(-1), ","),
	shortcut("→", tr.Mark("Forward 10 ms"), action.Nudge(10_000), "ArrowRight"),
	shortcut("←", tr.Mark("Back 10 ms"), action.Nudge(-10_000), "ArrowLeft"),
	shortcut("Shift →", tr.Mark("Forward 100 ms"), action.Nudge(100_000), "Shift+ArrowRight"),
	shortcut("Shift ←", tr.Mark("Back 100 ms"), action.Nudge(-100_000), "Shift+ArrowLeft"),
	shortcut("]", tr.Mark("Next event"), action.Jump(1, mark.Any), "]"),
	shortcut("[", tr.Mark("Previous event"), action.Jump(-1, mark.Any), "["),
	shortcut("Page Down", tr.Mark("Play the next line of the story"), action.Click(1), "PageDown"),
	shortcut("Page Up", tr.Mark("Take that back"), action.Click(-1), "PageUp"),
	shortcut("Shift ↑", tr.Mark("Zoom the timeline in"), action.ZoomIn, "Shift+ArrowUp"),
	shortcut("Shift ↓", tr.Mark("Zoom the timeline out"), action.ZoomOut, "Shift+ArrowDown"),
	shortcut("A", tr.Mark("Automatic speed"), action.Speed(wire.Adaptive), "a", "A"),
	shortcut("−", tr.Mark("Slower"), action.Slower, "-"),
	shortcut("+", tr.Mark("Faster"), action.Faster, "+", "="),
	forDigit("0 … 9", tr.Mark("Go to 0% … 90% of the run"), "", 0, 9,
		func(digit int) action.Action { return action.Tenth(digit) }),
	shortcut("L", tr.Mark("Go to the end"), action.Send{Kind: wire.Live}, "l", "L"),
	shortcut("U", tr.Mark("Undo the last command"), action.Send{Kind: wire.Undo}, "u", "U"),
	shortcut("F", tr.Mark("Full screen"), action.Fullscreen, "f", "F"),
	shortcut("/", tr.Mark("Type a command"), action.FocusConsole, "/"),
	shortcut("?", tr.Mark("Help"), action.Help, "?"),
	shortcut("Esc", tr.Mark("Close or deselect"), action.Escape, "Escape"),
	forDigit("Alt 1 … 9", tr.Mark("Switch views"), "Alt+", 1, 9,
		func(digit int) action.Action { return action.Tab(digit) }),
	shortcut("V", tr.Mark("Raft view: write a value to the leader"), action.ViewKey("V"), "v", "V"),
	shortcut("R", tr.Mark("Raft view: crash and restart the leader"), action.ViewKey("R"), "r", "R"),
	shortcut("E", tr.Mark("Raft view: repair everything"), action.ViewKey("E"), "e", "E"),
	shortcut("S", tr.Mark("Raft view: align timers for a split vote"), action.ViewKey("S"), "s", "S"),
	shortcut("D", tr.Mark("Raft view: spread timers"), action.ViewKey("D"), "d", "D"),
	forMachine("W", tr.Mark("Write a key through it"),
		func(name string) action.Action { return action.Request{Form: action.Put, Member: name} }, "w", "W"),
	forMachine("X", tr.Mark("Crash or restart it"), fault(action.Crash), "x", "X"),
	forMachine("P", tr.Mark("Pause or resume it"), fault(action.Freeze), "p", "P"),
	forMachine("C", tr.Mark("Isolate it, or heal the partition"), fault(action.Isolate), "c", "C"),
	forMachine("T", tr.Mark("Expire its election timeout"), fault(action.TimeOut), "t", "T"),
	forMachine("Enter", tr.Mark("Explain it"), func(name string) action.Action { return machine.Explain(name) }, "Enter"),
	forMachine("Shift F10", tr.Mark("Open its menu"),
		func(name string) action.Action { return action.Popup{Kind: action.SubjectMenu, Subject: name} },
		"Shift+F10", "ContextMenu"),
	forMachine("→ ↓", tr.Mark("Next member"), func(string) action.Action { return action.NextMachine },
		"ArrowRight", "ArrowDown"),
	forMachine("← ↑", tr.Mark("Previous member"), func(string) action.Action { return action.PreviousMachine },
		"ArrowLeft", "ArrowUp"),
}

// answers works while a lesson asks its question.
var answers = forDigit("", "", "", 1, 5, func(digit int) action.Action { return action.Answer(digit) })

// inLesson work during a lesson.
var inLesson = []Shortcut{
	shortcut("", "", action.Continue, "n", "N"),
	shortcut("", "", action.InLesson(wire.LessonBack), "b", "B"),
	shortcut("", "", action.InLesson(wire.LessonHint), "h", "H"),
}

// presenting work on a projector. Most clickers send the page keys, but some send arrows.
var presenting = []Shortcut{
	shortcut("", "", action.Click(1), "ArrowRight"),
	shortcut("", "", action.Click(-1), "ArrowLeft"),
}

// Press is a key that went down, and where.
type Press struct {
	Key              string // "Alt+1" and so on for a digit with Alt alone
	Shift, Ctrl, Alt bool   // Alt: Alt or Meta
	Typing           bool   // in a text field
	Control          bool   // on a button, a tab or the like, which keeps Space, Enter and the arrows for itself
	Member           string // the machine that has the focus
	LettersOff       bool
	InDialog         bool
	Lesson           bool // a lesson is open
	Question         bool // and is asking its question
	Presenting       bool
	Scrolls          bool // in something that scrolls, which keeps the page keys for itself
}

// Lookup returns the action of a key, or nil.
func Lookup(p Press) action.Action {
	if p.Ctrl || p.Alt || (p.InDialog || p.Typing) && p.Key != "Escape" || p.Scrolls && strings.HasPrefix(p.Key, "Page") {
		return nil
	}
	var candidates []Shortcut
	if p.Question {
		candidates = append(candidates, answers)
	}
	if p.Lesson {
		candidates = append(candidates, inLesson...)
	}
	for _, s := range Page {
		if s.Member && p.Member != "" {
			candidates = append(candidates, s)
		}
	}
	if p.Presenting {
		candidates = append(candidates, presenting...)
	}
	if taken := p.Control && (p.Key == " " || p.Key == "Enter" || strings.HasPrefix(p.Key, "Arrow")); !taken {
		candidates = append(candidates, Page...)
	}
	for _, s := range candidates {
		if s.matches(p) {
			return s.Action(p.Member, int(p.Key[len(p.Key)-1])-'0')
		}
	}
	return nil
}

func (s *Shortcut) matches(p Press) bool {
	if s.Letter && p.LettersOff || s.Member && p.Member == "" {
		return false
	}
	if p.Shift && len([]rune(p.Key)) > 1 { // Shift is part of how a single character is typed.
		return slices.Contains(s.Keys, "Shift+"+p.Key)
	}
	return slices.Contains(s.Keys, p.Key)
}

// For returns how the help writes the shortcut of an action on a machine, or "".
func For(a action.Action, name string) string {
	wanted := action.Describe(a)
	for _, s := range Page {
		if action.Describe(s.Action(name, -1)) == wanted {
			return s.Show
		}
	}
	return ""
}
