package runnable

import (
	"strings"

	"github.com/etcdscope/etcdscope/internal/headless/tutorial"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/view"
)

// The panel beside the text: the picture, its caption and the terminal.

func (p *Page) panel(room Room) []h.Node {
	c := p.draw(room.Width)
	panel := h.El("section", h.Class("etcd-figure er-panel"), h.Label(tr.T("Simulated cluster")), p.header(room),
		h.If(room.Open, p.pictureNode(c)), p.captionNode(c))
	if warning := p.warning(); warning != "" {
		panel.Add(h.El("p", h.Key("warning"), h.Class("er-paused"), warning))
	}
	panel.With(p.screen.terminal, h.El("footer", h.Key("footer"), p.openLink(room.Home)))
	return h.List(panel)
}

func (p *Page) header(room Room) h.Node {
	label := tr.T("Show")
	if room.Open {
		label = tr.T("Hide")
	}
	toggle := button("toggle", label, h.Class("er-toggle"), h.State("aria-expanded", room.Open))
	return h.El("header", h.Key("header"), h.El("b", tr.T("Simulated cluster")), p.viewMenu(),
		button("reset", tr.T("Reset")), toggle)
}

func (p *Page) openLink(home string) h.Node {
	if p.screen.link == "" {
		return h.El("span", tr.T("This run is too long for a link."))
	}
	return h.El("a", h.Attr("href", home+p.screen.link), h.Attr("target", "_blank"),
		h.Attr("rel", "noopener"), tr.T("Open in simulator"))
}

// warning says why time does not pass, if the reader could not tell.
func (p *Page) warning() string {
	broken := p.play.Run.Head().Broken()
	switch {
	case broken != nil:
		return tr.T("The run stopped because it broke a guarantee: %s.", readings.Guarantee(broken.Rule))
	case p.exhausted:
		return tr.T("This run has used all of its memory. Press Reset to start again.")
	case p.ready() && p.idle():
		return tr.T("Time is paused until you run another command.")
	}
	return ""
}

func (p *Page) terminal() h.Node {
	const mostCommands = 40
	history := p.session.History
	lines := h.El("div", h.El("p", h.Class("er-note"), tr.T("The page's commands run here, and so can yours.")))
	for _, r := range history[max(len(history)-mostCommands, 0):] {
		lines.Add(p.resultNode(r, true))
	}
	if a := p.session.Latest(); a != nil && a.Block == tutorial.Terminal {
		lines.With(overheardNodes(a))
	}
	if a := p.session.Attempts[tutorial.Terminal]; a != nil && a.Ignored > 0 {
		lines.Add(note(" er-warn", ignored(a.Ignored)))
	}
	if p.first == tutorial.Terminal {
		lines.With(p.startNotes())
	}
	lines.With(p.questionNodes(tutorial.Terminal))

	input := field("textarea", tr.T("Command"), h.Attr("rows", "1"), h.Attr("enterkeyhint", "send"),
		h.Attr("placeholder", "etcdctl member list"))
	return h.El("div", h.Key("terminal"), h.Class("er-terminal"),
		h.El("div", h.Class("er-lines er-follow"), h.TabStop(true), h.Role("group"), h.Label(tr.T("Terminal")), lines),
		h.El("form", h.Class("er-input"), h.Attr("data-action", "type"),
			h.El("span", h.Class("er-prompt"), p.prompt()), input))
}

// prompt names the machine that the shell is logged in to with ssh.
func (p *Page) prompt() string {
	w := p.play.Run.Head()
	return strings.TrimSpace(readings.Names(w).Show(view.Login(w)) + " $")
}
