package runnable

import (
	"cmp"
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/web/internal/naming"
	"github.com/etcdscope/etcdscope/web/internal/picture"
	"github.com/etcdscope/etcdscope/web/internal/readings"
	"github.com/etcdscope/etcdscope/web/internal/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/views/registry"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
)

// The panel beside the text: the picture, its caption and the terminal.

func (host *Host) panel(room Room) []h.Node {
	c := host.draw(room.Width)
	caption := naming.Names(c.Frame.Names).Show(cmp.Or(c.Caption.Text, c.Frame.Caption.Text))
	class := "ef-caption"
	if c.Caption.Bad {
		class += " ef-bad"
	}

	panel := h.El("section", h.Class("etcd-figure er-panel"), h.Label(tr.T("Simulated cluster")), host.header(room))
	if room.Open {
		svg := h.El("svg", h.Attr("viewBox", "0 0 "+h.Px(c.Size.W)+" "+h.Px(host.tallest)), h.Role("img"),
			h.Label(c.Text), h.Still(c.Shapes))
		panel.Add(h.El("div", h.Key("stage"), h.Class("ef-stage"), svg))
	}
	panel.Add(h.El("p", h.Key("caption"), h.Class(class), caption))
	if warning := host.warning(); warning != "" {
		panel.Add(h.El("p", h.Key("warning"), h.Class("er-paused"), warning))
	}
	panel.With(host.screen.terminal, h.El("footer", h.Key("footer"), host.openLink(room.Home)))
	return h.List(panel)
}

func (host *Host) draw(width float64) *picture.Canvas {
	const narrowest, widest = 280, 560
	width = min(max(width, narrowest), widest)
	if host.drawn != nil && host.drawn.Size.W != width {
		host.drawn = nil
		host.tallest = 0
	}
	c := host.play.Draw(picture.Room{Size: scene.Size{W: width}, Figure: &picture.Figure{}}, host.drawn)
	host.drawn = &c.Picture
	host.tallest = max(host.tallest, c.Size.H)
	return c
}

func (host *Host) header(room Room) h.Node {
	views := h.El("select", h.Key("view"), h.Attr("data-action", "view"), h.Label(tr.T("View")))
	for i := range registry.All {
		v := &registry.All[i]
		views.Add(h.El("option", h.Attr("value", v.ID), h.Flag("selected", v == host.play.View), tr.Lookup(v.Title)))
	}
	label := tr.T("Show")
	if room.Open {
		label = tr.T("Hide")
	}
	toggle := button("toggle", label, h.Class("er-toggle"), h.State("aria-expanded", room.Open))
	return h.El("header", h.Key("header"), h.El("b", tr.T("Simulated cluster")), views, button("reset", tr.T("Reset")),
		toggle)
}

func (host *Host) openLink(home string) h.Node {
	if host.screen.link == "" {
		return h.El("span", tr.T("This run is too long for a link."))
	}
	return h.El("a", h.Attr("href", home+host.screen.link), h.Attr("target", "_blank"),
		h.Attr("rel", "noopener"), tr.T("Open in simulator"))
}

// warning says why time does not pass, if the reader could not tell.
func (host *Host) warning() string {
	broken := host.play.Run.Head().Broken()
	switch {
	case broken != nil:
		return tr.T("The run stopped because it broke a guarantee: %s.", readings.Guarantee(broken.Rule))
	case host.exhausted:
		return tr.T("This run has used all of its memory. Press Reset to start again.")
	case host.ready && host.idle():
		return tr.T("Time is paused until you run another command.")
	}
	return ""
}

func (host *Host) terminal() h.Node {
	const mostCommands = 40
	history := host.session.History
	lines := h.El("div", h.El("p", h.Class("er-note"), tr.T("The page's commands run here, and so can yours.")))
	for _, r := range history[max(len(history)-mostCommands, 0):] {
		lines.Add(host.resultNode(r, true))
	}
	if a := host.session.Attempts[tutorial.Terminal]; a != nil && a.Ignored > 0 {
		lines.Add(note(" er-warn", ignored(a.Ignored)))
	}
	if host.first == tutorial.Terminal {
		lines.With(host.startNotes())
	}
	lines.With(host.questionNodes(tutorial.Terminal))

	input := field("textarea", tr.T("Command"), h.Attr("rows", "1"), h.Attr("enterkeyhint", "send"),
		h.Attr("placeholder", "etcdctl member list"))
	return h.El("div", h.Key("terminal"), h.Class("er-terminal"),
		h.El("div", h.Class("er-lines er-follow"), h.TabStop(true), h.Role("group"), h.Label(tr.T("Terminal")), lines),
		h.El("form", h.Class("er-input"), h.Attr("data-action", "type"),
			h.El("span", h.Class("er-prompt"), host.prompt()), input))
}

// prompt names the machine that the shell is logged in to with ssh.
func (host *Host) prompt() string {
	w := host.play.Run.Head()
	return strings.TrimSpace(readings.Names(w).Show(view.Login(w)) + " $")
}

func viewIDs() string {
	var ids []string
	for i := range registry.All {
		ids = append(ids, registry.All[i].ID)
	}
	return strings.Join(ids, ", ")
}
