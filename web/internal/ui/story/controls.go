package story

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/menu"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// narrowControls is how many of a view's controls a narrow page has room for. The menu takes the others.
const narrowControls = 2

// fitsNarrow reports whether a narrow page shows a control. It always shows the primary one, and Partition, because
// drawing a line with a finger is not something that people think of trying.
func fitsNarrow(controls []action.Control, i int) bool {
	if controls[i].Pinned || controls[i].Action == (action.Open{Form: action.Partition}) {
		return true
	}
	if primary := slices.IndexFunc(controls, func(c action.Control) bool { return c.Primary }); primary >= narrowControls {
		return i == primary || i < narrowControls-1
	}
	return i < narrowControls
}

// Controls returns a view's buttons, and the one for everything else.
func Controls(controls []action.Control) (buttons []h.Node) {
	for i, c := range controls {
		class := ""
		if c.Primary {
			class = "primary"
		}
		if !fitsNarrow(controls, i) {
			class += " only-wide"
		}
		_, opensMenu := c.Action.(action.Menu)
		buttons = append(buttons, h.Button(c.Action, h.Class(class), c.Label,
			h.If(c.Disabled, h.State("aria-disabled", true)),
			h.If(opensMenu, h.Attr("aria-haspopup", "menu")), h.If(opensMenu, widget.Caret())))
	}
	return toolbar(append(buttons, more()))
}

// toolbar makes buttons one tab stop. The arrow keys move between them.
func toolbar(buttons []h.Node) []h.Node {
	for i := range buttons {
		buttons[i].With(h.TabStop(i == 0))
	}
	return buttons
}

func more(parts ...any) h.Node {
	return widget.Dropdown(action.ActionsMenu, append(parts, tr.T("More"), widget.Caret())...)
}

// inEveryMenu reports whether a view's control repeats one of the items that every view has.
func inEveryMenu(a action.Action) bool {
	return a == action.Open{Form: action.Put} || a == action.Open{Form: action.Partition} || a == heal
}

var heal = action.Run{Script: "heal", Play: true}

// Menu returns the items behind the More button: the view's further actions, and then those that every view has.
func Menu(controls, further []action.Control, narrow, presenting bool) []h.Node {
	var hidden []action.Control
	for i, c := range controls {
		if (presenting || narrow && !fitsNarrow(controls, i)) && !c.Disabled && !inEveryMenu(c.Action) {
			hidden = append(hidden, c)
		}
	}
	further = slices.Concat(hidden, further)
	open := func(label string, form action.Form) h.Node { return menu.Item(label, action.Open{Form: form}) }
	return h.List(h.If(len(further) > 0, menu.Group(tr.T("This view"), menu.Controls(further))),
		menu.Group(tr.T("Requests"), open(tr.T("Write a key…"), action.Put), open(tr.T("Read a key…"), action.Get),
			open(tr.T("Watch keys…"), action.Watch), open(tr.T("Delete a key…"), action.Delete),
			open(tr.T("Run a transaction…"), action.Transaction), open(tr.T("Grant a lease…"), action.Lease),
			open(tr.T("Compact the history…"), action.Compact)),
		menu.Group(tr.T("Faults"), menu.Item(tr.T("Crash or restart a member…"), action.Pick{Kind: action.Crash}),
			menu.Item(tr.T("Pause or resume a member…"), action.Pick{Kind: action.Freeze}),
			open(tr.T("Partition the network…"), action.Partition),
			menu.Item(tr.T("Heal the network"), heal),
			open(tr.T("Messages in flight…"), action.Messages)),
		menu.Group(tr.T("Cluster"), open(tr.T("Add members or Kubernetes…"), action.Members),
			open(tr.T("Add load…"), action.Load)))
}
