package action

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/web/wire"
)

// FormNames are the forms' names in the page's JavaScript interface.
var FormNames = [...]string{Put: "op put", Get: "op get", Delete: "op del", Watch: "op watch", Transaction: "op txn",
	Lease: "op lease", Compact: "op compaction", Partition: "splitter", Load: "loader", Members: "adder",
	Messages: "flight"}

// MarkNames are the names of the classes of timeline events in the same interface.
var MarkNames = map[mark.Class]string{mark.Elections: "election", mark.Faults: "fault", mark.Commands: "command"}

// Describe names an action in a few words, such as "step 1". Buttons carry this in a data-a attribute, so that style
// sheets and tests can find them. The page never reads it back: it keeps the action itself.
func Describe(a Action) string {
	switch a := a.(type) {
	case Simple:
		return string(a)
	case Send:
		return describeSend(a)
	case Run:
		line, _, _ := strings.Cut(a.Script, "\n")
		return "do " + line
	case Open:
		return FormNames[a.Form]
	case Request:
		return words(FormNames[a.Form], a.Member)
	case Explain:
		return "select " + a.Selection.String()
	case Visit:
		return "visit " + a.Selection.String() + " " + number(a.At)
	case Trace:
		return "trace " + number(int64(a.Record))
	case Show:
		return "panel " + a.ID
	case ViewKey:
		return "key " + string(a)
	case Table:
		return "table " + a.ID
	case Adjust:
		return words("adjust", number(a.Setting), number(a.Number), a.Text)
	case Menu:
		return "menu"
	case Popup:
		return "menu " + describePopup(a)
	case All:
		return Describe(a[len(a)-1])
	case Nudge:
		return "nudge " + number(int64(a))
	case Tenth:
		return "tenth " + number(int64(a))
	case Tab:
		return "tab " + number(int64(a))
	case Fault:
		return "member " + string(a.Kind) + " " + a.Machine
	case Pick:
		return "target " + string(a.Kind)
	case Activate:
		return "pick " + a.Machine
	case Type:
		return "enter " + a.Line
	case Draft:
		return "draft " + a.Line
	case Pane:
		return "pane " + string(a)
	case Aim:
		return "aim " + a.Member
	case OpenSaved:
		return "reopen " + a.ID
	case DeleteSaved:
		return "forget " + a.ID
	case Copy:
		return "copy " + a.Field
	case Lesson:
		return "take " + a.Address
	case Extra:
		return words("extra", a.Name, a.Subject)
	case Compare:
		return words("compare", a.Change)
	case OpenLink, OpenCompared:
		return "open"
	case Language:
		return "language " + a.Code
	case Dismiss:
		return "dismiss"
	}
	return ""
}

func describePopup(p Popup) string {
	switch p.Kind {
	case SubjectMenu:
		return p.Subject
	case AdvancedMenu:
		return p.Subject + " more"
	case LinkMenu:
		return p.Subject + ">" + p.To
	}
	return string(p.Kind)
}

func describeSend(a Send) string {
	name := words(wire.KindNames[a.Kind], a.Verb.String(), string(a.Format), a.Text)
	switch a.Kind {
	case wire.Speed, wire.Seek, wire.Goto, wire.Export, wire.ReadAt, wire.GuideFrom, wire.Choose:
		if a.Kind == wire.Speed && a.N == wire.Adaptive {
			return "adaptive"
		}
	default:
		if a.N == 0 {
			return name
		}
	}
	return words(name, number(a.N), MarkNames[a.Marks])
}

func number(n int64) string { return strconv.FormatInt(n, 10) }

// words joins those of its arguments that are not empty.
func words(list ...string) string {
	return strings.Join(slices.DeleteFunc(list, func(word string) bool { return word == "" }), " ")
}
