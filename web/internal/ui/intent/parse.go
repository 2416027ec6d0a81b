package intent

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Parse reads an intent: a verb and its arguments, such as "seek 1500". Scripts and static markup use intents because
// they cannot hold Go values. F may be nil, except for the intents that act on a machine, a link or a message.
//
// A text that Parse does not know is returned as an action.Simple, which does nothing unless it is a known one.
func Parse(line string, f *wire.Frame) action.Action {
	verb, rest, _ := strings.Cut(line, " ")
	if a := parseRequest(verb, rest); a != nil {
		return a
	}
	if a := parseCommand(verb, rest, f); a != nil {
		return a
	}
	for form, name := range action.FormNames {
		if member, ok := strings.CutPrefix(line, name); ok {
			return action.Request{Form: action.Form(form), Member: strings.TrimSpace(member)}
		}
	}
	if a := parsePage(verb, rest); a != nil {
		return a
	}
	return action.Simple(line)
}

// number returns 0 for a text that is not a number.
func number(word string) int64 {
	n, _ := strconv.ParseInt(word, 10, 64)
	return n
}

// parseRequest reads the intents that are for the engine.
func parseRequest(verb, rest string) action.Action {
	first, others, _ := strings.Cut(rest, " ")
	n := number(first)
	switch verb {
	case "undo", "live", "play", "pause", "ask", "share":
		return action.Send{Kind: wire.KindNamed(verb)}
	case "do":
		return action.Send{Kind: wire.Do, Text: rest}
	case "typed":
		return Typed(rest)
	case "playout":
		return action.Send{Kind: wire.Do, Text: rest, Typed: true, Then: wire.UntilSettled}
	case "give":
		return action.Send{Kind: wire.Do, Text: rest, Typed: true}
	case "select":
		return machine.Explain(rest)
	case "visit":
		return action.Visit{Selection: wire.ParseSelection(first), At: number(others)}
	case "trace":
		return action.Trace{Record: uint64(n)}
	case "panel":
		return action.Show{ID: rest}
	case "look":
		if first == "from" {
			return action.Send{Kind: wire.KeysFrom, Text: others}
		}
		return action.Send{Kind: wire.ReadAt, N: number(others)}
	case "list":
		return FilterEvents(rest)
	case "find":
		return FindEvents(rest)
	case "earlier":
		return EarlierEvents()
	case "guide":
		return action.Send{Kind: wire.GuideFrom, N: n}
	case "lesson":
		return action.Send{Kind: wire.InLesson, Verb: wire.VerbNamed(first), N: number(others)}
	case "export":
		if first == "output" {
			return action.Send{Kind: wire.SaveOutput, N: number(others)}
		}
		return action.Send{Kind: wire.Export, Format: wire.Format(first), N: number(others)}
	case "align":
		return action.Send{Kind: wire.CompareFrom, N: n}
	case "click":
		return action.Click(n)
	case "presenting":
		return action.Send{Kind: wire.Present, On: first == "true"}
	case "step":
		return action.Step(n)
	case "jump":
		for class, name := range action.MarkNames {
			if name == others {
				return action.Jump(n, class)
			}
		}
		return action.Jump(n, mark.Any)
	case "seek":
		return action.Seek(max(0, n))
	case "nudge":
		return action.Nudge(n)
	case "tenth":
		return action.Tenth(n)
	case "goto":
		return action.Branch(int(n))
	case "speed":
		return speedAt(int(n))
	case "rate":
		return action.Speed(n)
	case "adaptive":
		return action.Speed(wire.Adaptive)
	}
	return nil
}

// FilterEvents returns the request for one kind of events.
func FilterEvents(filter string) action.Send { return action.Send{Kind: wire.Listed, Text: filter} }

// FindEvents returns the request for the events that contain a text.
func FindEvents(query string) action.Send { return action.Send{Kind: wire.FindEvents, Text: query} }

// EarlierEvents returns the request for events before those that are listed.
func EarlierEvents() action.Send { return action.Send{Kind: wire.EarlierEvents} }

// parseCommand reads the intents that stand for a command.
func parseCommand(verb, rest string, f *wire.Frame) action.Action {
	if f == nil {
		return nil
	}
	first, name, _ := strings.Cut(rest, " ")
	var command string
	switch verb {
	case "member":
		command = machine.FaultCommand(f, action.FaultKind(first), name)
	case "link":
		command = machine.LinkCommand(f, first, name)
	case "message":
		command = machine.MessageCommand(f, first, name)
	default:
		return nil
	}
	if command == "" {
		return action.All{}
	}
	return action.Send{Kind: wire.Do, Text: command}
}

// parsePage reads the intents with arguments that the page carries out itself.
func parsePage(verb, rest string) action.Action {
	first, others, _ := strings.Cut(rest, " ")
	switch verb {
	case "table":
		return action.Table{ID: rest}
	case "only":
		return action.Offer{IDs: strings.Fields(rest)}
	case "target":
		return action.Pick{Kind: action.FaultKind(rest)}
	case "menu":
		if from, to, ok := strings.Cut(first, ">"); ok {
			return action.Popup{Kind: action.LinkMenu, Subject: from, To: to}
		} else if others == "more" {
			return action.Popup{Kind: action.AdvancedMenu, Subject: first}
		} else if strings.ContainsAny(first, "0123456789") {
			return action.Popup{Kind: action.SubjectMenu, Subject: first}
		}
		return action.Popup{Kind: action.PopupKind(first)}
	case "open":
		return action.OpenLink{Fragment: rest}
	case "reopen":
		return action.OpenSaved{ID: rest}
	case "take":
		return action.Lesson{Address: rest}
	case "extra":
		return action.Extra{Name: first, Subject: others}
	case "copy":
		return action.Copy{Field: rest}
	case "compare":
		return action.Compare{Change: rest}
	case "language":
		return action.Language{Code: rest}
	case "warn":
		return action.Warn{Text: rest}
	}
	return nil
}
