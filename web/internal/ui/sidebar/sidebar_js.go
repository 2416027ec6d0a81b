package sidebar

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui"
	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/intent"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Sidebar is the side panel of a page.
type Sidebar struct {
	env     *ui.Env
	all     []Table
	offered []Table

	table   string // the ID of the table that is open, or ""
	standIn bool   // the user has not chosen that table, so it gives way to the next view's own
	events  bool
	muted   bool   // a click has selected something without asking for its card
	card    bool   // the card is shown
	named   string // the table that the last frame named
	painted *wire.Content
}

// New returns a closed side panel.
func New(env *ui.Env, tables []Table) *Sidebar {
	s := &Sidebar{env: env, all: tables, offered: tables}
	env.On(env.El("side"), "input", func(e dom.Event) {
		switch field := e.Target(); env.NameOf(field) {
		case "find":
			env.Perform(intent.FindEvents(field.Field().Value()))
		case "key-rev":
			env.Perform(action.Send{Kind: wire.ReadAt, N: int64(field.Field().ValueAsNumber())})
		}
	})
	env.On(env.El("side"), "change", func(e dom.Event) {
		if field := e.Target(); env.NameOf(field) == "key-from" {
			env.Perform(action.Send{Kind: wire.KeysFrom, Text: field.Field().Value()})
		}
	})
	return s
}

// NeedsTables reports whether frames have to carry a table and the events.
func (s *Sidebar) NeedsTables() bool { return s.events || s.table != "" }

// ShowsTable reports whether a table is open.
func (s *Sidebar) ShowsTable() bool { return s.table != "" }

// Offer limits the tables to some IDs, and reports whether that leaves any.
func (s *Sidebar) Offer(ids []string) bool {
	s.offered = slices.DeleteFunc(slices.Clone(s.all), func(t Table) bool {
		view := registry.Find(t.ID)
		return !slices.Contains(ids, t.ID) && (view == nil || !slices.Contains(ids, view.ID))
	})
	return slices.ContainsFunc(s.offered, func(t Table) bool { return t.ID != diagram })
}

func (s *Sidebar) choices(view *viewdef.View) []Table {
	return Choices(slices.DeleteFunc(slices.Clone(s.all), func(t Table) bool {
		return t.ID != s.table && !slices.ContainsFunc(s.offered, func(o Table) bool { return o.ID == t.ID })
	}), view, s.table)
}

// OpenTable opens a table. One that belongs to another view brings that view along.
func (s *Sidebar) OpenTable(id string) {
	s.table, s.standIn = id, false
	s.env.Ask(wire.Action{Kind: wire.Panel, Text: id})
	s.arrange()
}

// ToggleTable opens the current view's table, or closes the table that is open.
func (s *Sidebar) ToggleTable() {
	view := registry.Find(s.env.Frame.View)
	if s.table != "" {
		s.table = ""
		s.env.Ask(wire.Action{Kind: wire.Panel, Text: view.ID})
		s.arrange()
	} else if choices := s.choices(view); len(choices) > 0 {
		s.openDefault(choices)
	}
}

func (s *Sidebar) openDefault(choices []Table) {
	s.OpenTable(choices[0].ID)
	s.standIn = true
}

// ViewChosen keeps an open table useful after a change of view.
func (s *Sidebar) ViewChosen(view *viewdef.View) {
	switch choices := Choices(s.offered, view, ""); {
	case s.table == "":
	case registry.Find(s.table) == nil && !s.standIn:
		s.OpenTable(s.table)
	case len(choices) > 0:
		s.openDefault(choices)
	default:
		s.table = ""
		s.arrange()
	}
}

// ToggleEvents opens or closes the events.
func (s *Sidebar) ToggleEvents() {
	s.events = !s.events
	if s.events && s.table != "" && s.env.IsNarrow() { // There is room for one of them.
		s.ToggleTable()
	}
	s.env.Ask(wire.Action{Kind: wire.Refresh})
	s.arrange()
}

// CloseAll closes every part.
func (s *Sidebar) CloseAll() {
	if s.table != "" {
		s.ToggleTable()
	}
	s.events, s.muted, s.card = false, true, false
	s.arrange()
}

// Mute keeps a selection from opening the card, which would cover a part of the picture under the user's finger. It has
// no effect while the panel is open anyway.
func (s *Sidebar) Mute() { s.muted = !s.card && !s.NeedsTables() }

// Unmute lets the selection open the card.
func (s *Sidebar) Unmute() { s.muted = false }

// ShowsCard reports whether the Why card is open.
func (s *Sidebar) ShowsCard() bool { return s.card }

func (s *Sidebar) arrange() {
	side := s.env.El("side")
	hadFocus := side.Contains(dom.Focused())
	s.env.El("why").Show(s.card)
	s.env.El("details").Show(s.table != "")
	s.env.El("event-box").Show(s.events)
	side.Show(s.card || s.NeedsTables())
	switch {
	case s.NeedsTables():
		s.env.SetState("side", "tables")
	case s.card:
		s.env.SetState("side", "card")
	default:
		s.env.SetState("side", "")
	}
	if hadFocus && !dom.Focused().Rendered() {
		s.env.FocusStage()
	}
}

// Follow opens the table that a link, a lesson or a teacher has named. It must see every frame.
func (s *Sidebar) Follow(f *wire.Frame) {
	if f.Panel == s.named {
		return
	}
	s.named = f.Panel
	switch own := registry.Find(f.View).Tables; {
	case f.Panel == s.table:
	case Standalone(f.Panel) && (len(own) == 0 || own[0] != f.Panel):
		s.table = f.Panel
		s.env.Ask(wire.Action{Kind: wire.Refresh})
	case s.table != "" && (f.Panel == diagram || f.Panel == Tour):
		s.table = ""
	case s.table != "":
		s.table = f.Panel
	}
	s.arrange()
}

// Invalidate makes the next PaintTable paint even if the table's content is the same.
func (s *Sidebar) Invalidate() { s.painted = nil }

// PaintTable paints the open table.
func (s *Sidebar) PaintTable(f *wire.Frame) {
	if s.table == "" || f.Panel != s.table {
		return
	}
	s.env.Paint("tables", TableButtons(s.choices(registry.Find(f.View)), s.table))
	i := slices.IndexFunc(s.all, func(t Table) bool { return t.ID == s.table })
	if i < 0 || f.Content == nil || f.Content == s.painted {
		return
	}
	s.painted = f.Content
	if panel := s.env.El("panel"); panel.GetAttribute("data-table") != s.table {
		panel.SetAttribute("data-table", s.table)
		panel.SetAttribute("aria-label", tr.Lookup(s.all[i].Title))
		panel.ScrollTo(scene.Point{})
	}
	s.env.Paint("panel", s.all[i].Render(f.Content, f))
}

// PaintEvents paints the events if they are open.
func (s *Sidebar) PaintEvents(f *wire.Frame) {
	if s.events && f.Events != nil {
		s.env.Paint("event-tools", Filters(f.Events.Filter))
		s.env.Paint("events", Events(f))
	}
}

// PaintCard opens, paints or closes the Why card.
func (s *Sidebar) PaintCard(f *wire.Frame) {
	shown := f.Why != nil && !s.muted
	if shown {
		s.env.Paint("why", Why(f))
	}
	if shown == s.card {
		return
	}
	s.card = shown
	s.arrange()
	if focused := dom.Focused(); s.env.El("side").Contains(focused) { // The card has taken some of the room.
		focused.Reveal()
	}
}
