// Package sidebar is the panel beside the stage. It has three parts that open independently: the Why card, a detail
// table and the list of events.
package sidebar

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Table is a detail table.
type Table struct {
	ID, Title string // the title is marked for translation
	Render    func(*wire.Content, *wire.Frame) []h.Node
}

const (
	// Tour is the ID of the guided tour, which is only listed while it is open.
	Tour = "start"
	// diagram is the ID of a table that the Sequence view has replaced.
	diagram = "diagram"
)

// Standalone reports whether a table shows something that no view draws. Naming one in a link opens the side panel.
func Standalone(id string) bool {
	return id == "clients" || id == "tape" || id == "checks" || id == "leases"
}

// Choices returns the tables to choose from beside a view: its own, and then those that belong to no view.
func Choices(all []Table, view *viewdef.View, current string) (choices []Table) {
	for _, own := range [...]bool{true, false} {
		for _, t := range all {
			general := Standalone(t.ID) && t.ID != "leases" || t.ID == current
			if ofView := slices.Contains(view.Tables, t.ID); ofView == own && (ofView || general) && t.ID != diagram &&
				(t.ID != Tour || current == Tour) {
				choices = append(choices, t)
			}
		}
	}
	return choices
}

// TableButtons returns the buttons that choose a table.
func TableButtons(choices []Table, current string) (buttons []h.Node) {
	for _, t := range choices {
		buttons = append(buttons, h.Button(action.Table{ID: t.ID}, h.Key(t.ID), h.ID("table-"+t.ID),
			h.State("aria-pressed", t.ID == current), h.TabStop(t.ID == current), tr.Lookup(t.Title)))
	}
	return buttons
}
