package story

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/slide"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/internal/ui/menu"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Lectern returns a lecturer's buttons: the clicker's two, and the usual ways to answer "what if?".
func Lectern(f *wire.Frame, view string) []h.Node {
	dropdown := func(label string, items []action.Control) h.Node {
		return h.Button(action.Menu{Items: items}, h.Key(label), h.Attr("aria-haspopup", "menu"), label, widget.Caret())
	}
	stopped := f.Playback.Stopped != "" && (f.Card == nil || f.Story.WhatIf != "")
	w := f.Walkthrough
	ended := w != nil && w.Next == "" && w.Slide.Phase == slide.Played
	if w != nil && w.Drawn {
		view = tr.T("Views")
	}
	return h.List(
		h.Button(action.Click(-1), h.Key("back"), h.Attr("aria-keyshortcuts", "PageUp"), "← "+tr.T("Back")),
		h.Button(action.Click(1), h.Key("next"), h.Class("primary"), h.Attr("aria-keyshortcuts", "PageDown"),
			h.If(stopped || ended, h.State("aria-disabled", true)), tr.T("Next")+" →"),
		playOrPause(f),
		h.El("div", h.Key("place"), h.Class("place"), place(f)),
		h.If(f.Run.Source == wire.LiveCluster, widget.Live(&f.Playback)),
		h.Button(write(f), h.Key("write"), tr.T("Write")),
		dropdown(tr.T("Crash"), crashes(f)),
		dropdown(tr.T("Partition"), partitions(f)),
		more(h.Class("quiet")),
		widget.Dropdown(action.ViewsMenu, h.Class("quiet"), view, widget.Caret()),
		h.If(w != nil && f.Story.WhatIf == "", h.List( // The way back from a what-if needs their room.
			h.Button(action.Notes, h.Key("notes"), h.Class("quiet"), tr.T("Notes")),
			h.Button(action.Classroom, h.Key("class"), h.Class("quiet"), tr.T("Class")))),
		widget.Close(action.StopPresenting, tr.T("Stop presenting")))
}

// PaceMenu returns the menu item that changes how far one press goes, if a walkthrough is being presented.
func PaceMenu(f *wire.Frame, byBeat bool) any {
	label := tr.T("Stop at every event")
	if byBeat {
		label = tr.T("Play a whole step per press")
	}
	return h.If(f.Walkthrough != nil && f.Story.Presenting,
		menu.Group(tr.T("Walkthrough"), menu.Item(label, action.ToggleBeats)))
}

func playOrPause(f *wire.Frame) any {
	icon, label := "play", tr.T("Play")
	if f.Playback.Playing {
		icon, label = "pause", tr.T("Pause")
	}
	return h.If(f.Lesson.View == "" || f.Story.WhatIf != "",
		h.Button(action.TogglePlay, h.Key("play"), h.Class("quiet square"), h.Label(label), h.Title(label), h.Icon(icon)))
}

// place says where the lecture is, or offers the way back from a what-if.
func place(f *wire.Frame) h.Node {
	back := action.Send{Kind: wire.Return}
	switch card := f.Card; {
	case f.Story.WhatIf != "" && f.Walkthrough != nil:
		return h.Button(back, h.Class("return"), tr.T("Return to the steps"))
	case f.Story.WhatIf != "" && card != nil:
		return h.Button(back, h.Class("return"), tr.T("Return to the lesson"))
	case f.Story.WhatIf != "":
		return h.Button(back, h.Class("return"), h.Title(f.Story.WhatIf), tr.T("Undo the last action"))
	case card == nil:
		return h.El("span", tr.Clock(f.Playback.Now), " ",
			h.Button(action.Send{Kind: wire.Seek}, h.Class("quiet"), tr.T("Rewind")))
	case card.Directed != nil && card.Step == wire.Act && card.Directed.Step > 0:
		return h.El("span", tr.T("Step %d of %d", card.Directed.Step, card.Directed.Steps)+" · "+card.Title)
	default:
		return h.El("span", card.Title)
	}
}

// write sends a new value to the leader, if there is one, without opening a form.
func write(f *wire.Frame) action.Run {
	var last uint64
	for i := range f.Members {
		last = max(last, f.Members[i].Last)
	}
	command := "put image v" + strconv.FormatUint(last+1, 10)
	if leader := machine.Leader(f); leader != "" {
		command += " --endpoint " + leader
	}
	if i := slices.IndexFunc(f.Clients, func(c wire.Client) bool { return !c.Paused }); i > 0 {
		command += " --client " + f.Clients[i].Name
	}
	return action.Run{Script: command, Play: true}
}

func crashes(f *wire.Frame) (items []action.Control) {
	for _, m := range f.Members {
		label := tr.T("Crash %s", nameAndRole(f, m.Name))
		if !m.Up {
			label = tr.T("Restart %s", m.Name)
		}
		if !m.Standing.Outside() {
			items = append(items, action.Control{Label: label, Action: action.Fault{Kind: action.Crash, Machine: m.Name}})
		}
	}
	return items
}

func partitions(f *wire.Frame) (items []action.Control) {
	for _, m := range f.Members {
		if !m.Standing.Outside() && !machine.Isolated(f, m.Name) {
			items = append(items, action.Control{Label: tr.T("Isolate %s", nameAndRole(f, m.Name)),
				Action: action.Fault{Kind: action.Isolate, Machine: m.Name}})
		}
	}
	items = append(items, action.Control{Label: tr.T("Choose the sides…"), Action: action.Open{Form: action.Partition}})
	if len(f.Links) > 0 {
		items = append(items, action.Control{Label: tr.T("Heal the network"), Action: heal})
	}
	return items
}

func nameAndRole(f *wire.Frame, name string) string {
	if name == machine.Leader(f) {
		return tr.T("%s, the leader", name)
	}
	return name
}
