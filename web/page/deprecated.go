package page

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/ui/console"
	"github.com/etcdscope/etcdscope/web/internal/ui/forms"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/internal/ui/keys"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/internal/ui/story"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Actions returns what an intent such as "do crash n2" or "step 1" asks of the engine. It reports false for an intent
// that the page carries out itself, such as opening a dialog.
//
// Deprecated: The page's controls carry typed actions. Build a wire.Action directly.
func Actions(line string, f *wire.Frame) ([]wire.Action, bool) {
	list, ok := intent.Requests(intent.Parse(line, f), f)
	for i, a := range list {
		list[i] = downgraded(a)
	}
	return list, ok
}

// downgraded reverses wire.Action.Upgraded for what an intent can ask for.
func downgraded(a wire.Action) wire.Action {
	switch a.Kind {
	case wire.Do:
		a.N = [...]int64{wire.NoPlayOut, 1, wire.PlayOut, wire.ThenPlay}[a.Then]
		if !a.Typed && a.Then == wire.Stay {
			a.N = 0
		}
	case wire.FindEvents, wire.EarlierEvents:
		a.Kind, a.N = wire.Listed, 1+int64(a.Kind-wire.FindEvents)
	case wire.InLesson:
		a.Text = a.Verb.String()
	case wire.Export:
		a.Kind, a.Text = wire.Share, string(a.Format)
	case wire.SaveOutput:
		a.Kind, a.Text = wire.Share, "output"
	case wire.CompareFrom:
		a.Kind = wire.Compare
	}
	a.Typed, a.Then, a.Verb, a.Format = false, wire.Stay, 0, ""
	return a
}

// MemberCommand returns the command that a verb means for a member or an API server in its current state: "crash"
// restarts one that is down. It returns "" if there is none with that name.
//
// Deprecated: Write the command directly.
func MemberCommand(f *wire.Frame, verb, name string) string {
	return machine.FaultCommand(f, action.FaultKind(verb), name)
}

// LinkCommand returns the command that blocks one direction of a link, or restores it if it is blocked.
//
// Deprecated: Write the command directly.
func LinkCommand(f *wire.Frame, from, to string) string { return machine.LinkCommand(f, from, to) }

// MessageCommand returns the command that a verb means for a message, or "" if there is no such message.
//
// Deprecated: Write the command directly.
func MessageCommand(f *wire.Frame, verb, id string) string {
	return machine.MessageCommand(f, verb, id)
}

// Binding is a keyboard shortcut.
//
// Deprecated: The page keeps its shortcuts as typed actions.
type Binding struct {
	Keys   []string // as KeyboardEvent.key names them, with "Shift+" in front where that matters
	Intent string   // $ stands for the member that has the focus, and # for the digit that was pressed
	Member bool     // it works only while a member has the focus
	Letter bool     // a single character, which the user can turn off
	Show   string   // how the help writes it
	Text   string
}

// Bindings lists the keyboard shortcuts.
//
// Deprecated: This is a copy, so changing it has no effect on the page.
var Bindings = func() (list []Binding) {
	// Each shortcut is described for n1 and the digit 7, which are then replaced with the placeholders.
	placeholders := strings.NewReplacer("n1", "$", " 7", " #")
	for _, s := range keys.Page {
		list = append(list, Binding{s.Keys, placeholders.Replace(action.Describe(s.Action("n1", 7))), s.Member, s.Letter,
			s.Show, s.Text})
	}
	return list
}()

// Press is a key that went down, and where.
type Press keys.Press

// IntentOf returns the intent of a key, or "" if it is not a shortcut.
//
// Deprecated: The page keeps its shortcuts as typed actions.
func IntentOf(p Press) string { return action.Describe(keys.Lookup(keys.Press(p))) }

// Item is a menu item.
//
// Deprecated: Nothing takes an Item.
type Item struct {
	Label, Intent, Key string
	Away               bool // it breaks or deletes something
}

// Announcer decides what screen readers say.
type Announcer struct{ inner story.Announcer }

// Alert returns what must be said at once, if anything.
func (a *Announcer) Alert(f *wire.Frame) string { return a.inner.Alert(f) }

// Sentence returns what to say about a frame, if anything.
func (a *Announcer) Sentence(now int64, f *wire.Frame, stepped bool) string {
	return a.inner.Sentence(now, f, stepped)
}

// History is what was typed in the console.
type History struct{ inner console.History }

// Add remembers a line.
func (h *History) Add(line string) { h.inner.Add(line) }

// Holds reports whether a text is the line that was recalled last.
func (h *History) Holds(text string) bool { return h.inner.Holds(text) }

// Move returns an older or a newer line.
func (h *History) Move(by int, now string) string { return h.inner.Move(by, now) }

// Search returns an older line that contains a text.
func (h *History) Search(now string) (line string, ok bool) { return h.inner.Search(now) }

// Operation is the contents of the form for a client's request.
type Operation forms.Operation

// Command returns the command that the form stands for.
func (o Operation) Command() string { return forms.Operation(o).Command() }
