package shell

import (
	"slices"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/header"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/internal/ui/menu"
	"github.com/etcdscope/etcdscope/web/internal/ui/story"
	"github.com/etcdscope/etcdscope/web/internal/ui/timeline"
	"github.com/etcdscope/etcdscope/web/wire"
)

// openMenu opens the menu that an action asks for, and reports whether it is such an action.
func (s *Shell) openMenu(a action.Action) bool {
	switch a := a.(type) {
	case action.Menu:
		s.openItems(a)
	case action.Popup:
		s.openPopup(a)
	case action.Activate:
		s.activate(a.Machine)
	default:
		return false
	}
	return true
}

// openItems opens a menu that brings its own items.
func (s *Shell) openItems(m action.Menu) {
	if !m.Momentary {
		s.menu.OpenFrom(action.Popup{}, func() []h.Node { return menu.Of(m) })
		return
	}

	wasPlaying := s.env.Frame.Playback.Playing
	s.ask(wire.Action{Kind: wire.Pause})
	s.menu.OpenFrom(action.Popup{}, func() []h.Node {
		for _, control := range s.controls() {
			if current, isMenu := control.Action.(action.Menu); isMenu && current.Title == m.Title {
				return menu.Of(resuming(current, wasPlaying))
			}
		}
		return nil
	})
}

// resuming makes each item of a menu play the run again, if it was the menu that paused it.
func resuming(m action.Menu, wasPlaying bool) action.Menu {
	if !wasPlaying {
		return m
	}
	m.Items = slices.Clone(m.Items)
	for i, item := range m.Items {
		// Playing comes first, because it would stop a script that is under way.
		m.Items[i].Action = action.All{action.Send{Kind: wire.Play}, item.Action}
	}
	return m
}

// activate handles a click on a machine.
func (s *Shell) activate(name string) {
	switch fault := s.forms.Picking(); {
	case s.env.Frame.Lesson.View != "" && !registry.IsOpenToWhatIf(s.env.Frame): // A lesson offers only its own commands.
		for _, spot := range s.stage.Picture().Spots {
			if spot.ID == name {
				s.perform(spot.Action)
			}
		}
	case s.stage.EndsLongPress(name):
	case fault != "" && machine.Member(s.env.Frame, name) != nil:
		s.perform(action.Fault{Kind: fault, Machine: name})
	case s.menu.Subject() == name:
		s.menu.Close()
	default:
		s.openPopup(action.Popup{Kind: action.SubjectMenu, Subject: name})
	}
}

func (s *Shell) openPopup(p action.Popup) {
	narrow := s.env.IsNarrow()
	items := func() []h.Node { return s.menuItems(p, narrow) }
	if p.Kind == action.SubjectMenu {
		s.sidebar.Mute()
		s.ask(wire.Action{Kind: wire.Select, Text: p.Subject})
	}
	fromElsewhere := s.env.Trigger.Exists() && s.env.Trigger.Closest(".side, .sheet").Exists()
	if box, shown := s.stage.Locate(p); shown && !fromElsewhere {
		s.menu.OpenBeside(p, items, box)
	} else {
		s.menu.OpenFrom(p, items)
	}
}

func (s *Shell) menuItems(p action.Popup, narrow bool) []h.Node {
	f := s.env.Frame
	site := func() header.Site {
		return header.Site{Narrow: narrow, InSite: s.env.Host.Get("inSite").Truthy(), Home: s.env.PageURL(""),
			Language: s.course.Language(), Still: s.env.ReducedMotion,
			Version: "etcdscope " + s.catalog.Version + " · " + s.catalog.Model}
	}
	switch p.Kind {
	case action.ActionsMenu:
		return h.List(story.PaceMenu(f, s.input.byBeat),
			story.Menu(s.controls(), s.stage.Picture().More, narrow, f.Story.Presenting))
	case action.RunMenu:
		return header.RunMenu(f, site())
	case action.SettingsMenu:
		return header.SettingsMenu(site())
	case action.ViewsMenu:
		return s.tabs.Menu(narrow || f.Story.Presenting)
	case action.HealthMenu:
		return header.HealthMenu(f)
	case action.TimeMenu:
		return timeline.TimeMenu(f, narrow)
	case action.SpeedMenu:
		return timeline.SpeedMenu(&f.Playback)
	case action.BranchMenu:
		return timeline.BranchMenu(f)
	}
	return menu.For(f, p)
}
