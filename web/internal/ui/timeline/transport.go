package timeline

import (
	"github.com/etcdscope/etcdscope/core/mark"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/cmdtext"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/keys"
	"github.com/etcdscope/etcdscope/web/internal/ui/menu"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

func iconButton(a action.Action, icon, name string) h.Node {
	return h.Button(a, h.Key(icon), h.Class("quiet square only-wide"), h.Label(name),
		h.Title(name+" ("+keys.For(a, "")+")"), h.Icon(icon))
}

// Playback returns the controls before the timeline.
func Playback(p *wire.Playback) []h.Node {
	icon, verb := "play", tr.T("Play")
	if p.Playing {
		icon, verb = "pause", tr.T("Pause")
	}
	return h.List(iconButton(action.Step(-1), "back", tr.T("Step back")),
		h.Button(action.TogglePlay, h.Key("play"), h.Class("play"), h.Attr("aria-keyshortcuts", "Space"), h.Icon(icon),
			h.El("span", h.Class("words"), verb)),
		iconButton(action.Step(1), "forth", tr.T("Step forward")),
		widget.Dropdown(action.TimeMenu, h.Class("quiet clock"), h.El("span", h.Class("sr"), tr.T("Move through time:")+" "),
			h.El("span", h.Class("time"), h.Title(tr.T("Step %d of this run", p.Turn)), tr.Clock(p.Now)), widget.Caret()))
}

// Pace returns the controls after the timeline.
func Pace(f *wire.Frame) []h.Node {
	p := &f.Playback
	speed := tr.T("Speed: %s", multiple(p.Speed))
	switch {
	case p.Speed != wire.Adaptive || p.Rate == 0:
	case p.Rate < second/2:
		speed = tr.T("Slow motion")
	case p.Rate > second:
		speed = tr.T("Fast-forward")
	}
	skip := h.Button(action.Send{Kind: wire.Skip}, h.Key("skip"), h.Class("quiet to-result"),
		h.Flag("disabled", !p.CanSkip),
		h.Title(tr.T("Skip to the result")), tr.T("Skip"))
	end := h.If(!p.Live, iconButton(action.Send{Kind: wire.Live}, "next", tr.T("Go to the end")))
	if f.Run.Source == wire.LiveCluster {
		end = widget.Live(p)
	}
	if p.Present {
		speed = tr.T("Speed: %s", multiple(second))
	}
	return h.List(skip, end,
		h.If(p.CanUndo != "", iconButton(action.Send{Kind: wire.Undo}, "undo",
			tr.T("Undo %s", cmdtext.GuardData(p.CanUndo)))),
		h.If(len(f.Branches) > 1, widget.Dropdown(action.BranchMenu, h.Class("quiet only-wide"),
			tr.T("Branch %d of %d", f.Branch+1, len(f.Branches)), widget.Caret())),
		widget.Dropdown(action.SpeedMenu, h.Class("quiet only-wide speed"), h.Title(p.Text), speed, widget.Caret()),
		h.Button(action.TogglePrompt, h.Key("prompt"), h.Class("quiet square to-console only-narrow"),
			h.Label(tr.T("Console")), h.Icon("console")))
}

// multiple writes a speed as a multiple of real time.
func multiple(speed int64) string {
	switch {
	case speed == wire.Adaptive:
		return tr.T("auto")
	case speed == wire.FlatOut:
		return tr.T("max")
	case speed < second:
		return "1/" + text.Decimal(second/speed) + "×"
	}
	return text.Decimal(speed/second) + "×"
}

// SpeedMenu returns the items of the Speed menu.
func SpeedMenu(p *wire.Playback) []h.Node {
	choice := func(name string, speed int64, parts ...any) h.Node {
		return menu.Choice(name, action.Speed(speed), p.Speed == speed, parts...)
	}
	fixed := menu.Group(tr.T("Constant speed"))
	for _, speed := range [...]int64{second / 1000, second / 40, second / 10, second, 10 * second, 60 * second} {
		name := multiple(speed)
		if speed == second {
			name = tr.T("Real time")
		}
		fixed.Add(choice(name, speed))
	}
	fixed.Add(choice(tr.T("As fast as possible"), wire.FlatOut))
	return h.List(choice(tr.T("Automatic"), wire.Adaptive, menu.Detail(tr.T("Slows down for what you caused"))), fixed,
		menu.Group("", menu.Shortcut(tr.T("Faster"), action.Faster, ""), menu.Shortcut(tr.T("Slower"), action.Slower, "")))
}

// BranchMenu returns an item for each branch.
func BranchMenu(f *wire.Frame) (items []h.Node) {
	for i, b := range f.Branches {
		items = append(items, menu.Choice(widget.BranchName(i, b), action.Branch(i), i == f.Branch))
	}
	return items
}

// TimeMenu returns the items behind the clock. On a narrow page they include the buttons that it has no room for.
func TimeMenu(f *wire.Frame, narrow bool) []h.Node {
	jumps := func(title string, by int64) h.Node {
		return menu.Row(title, menu.Item(tr.T("election"), action.Jump(by, mark.Elections)),
			menu.Item(tr.T("fault"), action.Jump(by, mark.Faults)), menu.Item(tr.T("command"), action.Jump(by, mark.Commands)))
	}
	undo := cmdtext.GuardData(f.Playback.CanUndo)
	return h.List(
		h.If(narrow, menu.Group("", menu.Row(tr.T("Step"), menu.Item(tr.T("back"), action.Step(-1)),
			menu.Item(tr.T("forward"), action.Step(1))),
			h.If(undo != "", menu.Item(tr.T("Undo %s", undo), action.Send{Kind: wire.Undo})),
			menu.Item(tr.T("Speed…"), action.Popup{Kind: action.SpeedMenu}),
			h.If(len(f.Branches) > 1, menu.Item(tr.T("Branches…"), action.Popup{Kind: action.BranchMenu})))),
		menu.Group("", menu.Shortcut(tr.T("Previous event"), action.Jump(-1, mark.Any), ""),
			menu.Shortcut(tr.T("Next event"), action.Jump(1, mark.Any), ""),
			menu.Shortcut(tr.T("Go to the end"), action.Send{Kind: wire.Live}, ""),
			jumps(tr.T("Previous"), -1), jumps(tr.T("Next"), 1)),
		menu.Group(tr.T("Timeline"),
			menu.Row(tr.T("Zoom"), menu.Item(tr.T("in"), action.ZoomIn), menu.Item(tr.T("out"), action.ZoomOut)),
			menu.Item(tr.T("Zoom to the current moment"), action.ZoomNow),
			menu.Item(tr.T("Zoom to the last election"), action.ZoomElection),
			menu.Item(tr.T("Show the whole run"), action.ZoomAll)))
}
