// Package header is the two rows above the stage: the site's navigation, and the view tabs with the cluster's health.
package header

import (
	"cmp"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/action"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/menu"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Site is what the header's menus depend on besides the frame.
type Site struct {
	Narrow   bool   // the header has no room for its buttons, so the last menu holds them
	Guide    string // the address of the guide, if the site has one
	Language string
	Version  string
	Still    bool // the user prefers reduced motion
}

// Section is the part of the site that the user is in.
type Section int

// The sections.
const (
	Simulator Section = iota
	Lessons
	Drills
)

// Bar returns the header's contents. Shown is the frame on the stage, which may be older than f. Guide is as in Site.
func Bar(f, shown *wire.Frame, section Section, guide string) []h.Node {
	simulator := h.El("span", h.Key("here"), h.Class("here"), tr.T("Simulator"))
	if section != Simulator {
		simulator = h.Button(action.CloseLessons, h.Key("leave"), h.Class("quiet"), tr.T("Simulator"))
	}
	current, state, members := h.Attr("aria-current", "true"), summarize(shown), memberCount(f)
	return h.List(
		h.El("nav", h.Class("only-wide"), h.Label(tr.T("Site")), simulator,
			h.If(guide != "", h.El("a", h.Attr("href", guide), tr.T("Guide"))),
			h.Button(action.OpenLessons, h.Key("lessons"), h.Class("quiet"), h.If(section == Lessons, current),
				tr.T("Lessons")),
			h.Button(action.OpenDrills, h.Key("drills"), h.Class("quiet"), h.If(section == Drills, current),
				tr.T("Drills")),
			widget.Dropdown(action.ToolsMenu, h.Class("quiet"), tr.T("Your cluster"), widget.Caret())),
		widget.Dropdown(action.SiteMenu, h.Class("quiet only-narrow"), tr.T("Menu"), widget.Caret()),
		h.El("div", h.Class("run-state"), runState(f)),
		widget.Dropdown(action.HealthMenu, h.Class("quiet health only-narrow "+state.tone.String()), state.headline()),
		widget.Dropdown(action.RunMenu, h.Class("quiet only-wide"),
			tr.N(members, "%d member", "%d members", members), widget.Caret()),
		h.Button(action.Present, h.Key("present"), h.Class("quiet present"), h.Title(tr.T("Present on a projector")),
			tr.T("Present")),
		h.Button(action.Send{Kind: wire.Share}, h.Key("share"), h.Class("only-wide"), tr.T("Share")),
		widget.Dropdown(action.SettingsMenu, h.Class("quiet square"), h.Label(tr.T("Settings and help")), h.Icon("more")))
}

// memberCount returns the cluster's current size, or its initial size if the frame does not show the members.
func memberCount(f *wire.Frame) (n int) {
	for i := range f.Members {
		if s := f.Members[i].Standing; s != wire.Removed && s != wire.StandsBy {
			n++
		}
	}
	return cmp.Or(n, f.Run.Members)
}

// runState returns what is unusual about the run.
func runState(f *wire.Frame) (pills []h.Node) {
	add := func(tone wire.Tone, words string) {
		if words != "" {
			pills = append(pills, h.El("span", h.Class("pill "+tone.String()), h.Title(words), words))
		}
	}
	if off := f.Run.Modified; len(off) > 0 {
		add(wire.Bad, tr.T("Modified etcd, without %s", strings.Join(off, ", ")))
	}
	add(wire.Plain, f.Playback.Working)
	add(wire.Plain, f.Playback.Behind)
	if f.Run.Replay == wire.ReplayExact {
		add(wire.Good, tr.T("This link replays exactly"))
	}
	return pills
}

// ToolsMenu returns the tools for real clusters.
func ToolsMenu() []h.Node {
	return h.List(
		menu.Item(tr.T("Import your settings"), action.Import, menu.Detail(tr.T("Start a run with your manifest or flags"))))
}

// SiteMenu returns the navigation for a page that has no room for it in the header.
func SiteMenu(s Site) []h.Node {
	guide := h.If(s.Guide != "", h.El("a", h.Role("menuitem"), h.TabStop(false), h.Attr("href", s.Guide), tr.T("Guide")))
	return h.List(menu.Group("", guide, menu.Item(tr.T("Lessons"), action.OpenLessons),
		menu.Item(tr.T("Drills"), action.OpenDrills)), menu.Group(tr.T("Your cluster"), ToolsMenu()))
}

// RunMenu returns the items of the menu that names the run.
func RunMenu(f *wire.Frame, s Site) []h.Node {
	about := "etcd " + f.Run.Etcd + " · " + widget.PresetName(f.Run.Preset) + " · " + tr.T("seed %d", f.Run.Seed)
	return h.List(menu.Head(f.Run.Title, about), runItems(s))
}

func runItems(s Site) []h.Node {
	sizes := menu.Row(tr.T("New cluster of"))
	for n := 1; n <= sim.MaxMembers; n += 2 {
		sizes.Add(menu.Item(strconv.Itoa(n), action.Example(n, s.Still), h.Label(tr.N(n, "%d member", "%d members", n))))
	}
	return h.List(menu.Item(tr.T("New run…"), action.NewRun), sizes, menu.Item(tr.T("Saved runs…"), action.SavedRuns),
		h.If(s.Guide != "", h.El("a", h.Role("menuitem"), h.TabStop(false),
			h.Attr("href", strings.SplitAfter(s.Guide, "guide/")[0]+"../gallery.html"),
			tr.T("Example runs"))),
		menu.Item(tr.T("Compare with one change…"), action.Compare{}))
}

// SettingsMenu returns the items of the last menu in the header.
func SettingsMenu(s Site) []h.Node {
	languages := menu.Group("")
	for _, l := range widget.Languages {
		languages.Add(menu.Choice(l.Name, action.Language{Code: l.Code}, l.Code == s.Language, h.Attr("lang", l.Code)))
	}
	return h.List(
		h.If(s.Narrow, menu.Group("", runItems(s), menu.Item(tr.T("Share"), action.Send{Kind: wire.Share}))),
		menu.Group("", menu.Shortcut(tr.T("Help"), action.Help, ""), menu.Item(tr.T("Take the guided tour"), action.Tour),
			menu.Item(tr.T("Switch between light and dark"), action.ToggleTheme),
			menu.Shortcut(tr.T("Full screen"), action.Fullscreen, "")),
		menu.Group("", h.If(!s.Narrow, menu.Item(tr.T("Present on a projector"), action.Present)),
			menu.Item(tr.T("Teach or join a class…"), action.Classroom)),
		languages, h.El("div", h.Class("version"), h.Role("presentation"), s.Version))
}
