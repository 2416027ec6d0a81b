package console

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/ui/dom"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// While the output is closed, an answer that does not fit beside the prompt appears on a card. Unlike the output, the
// card takes no room from the picture.

const (
	maxCardCharacters = 96 // in a line; console.css has it too
	cardMargins       = 72 // pixels, with the padding and a scroll bar
	errorInset        = 40 // pixels above an error that is scrolled to, which keep it clear of the Close button
)

func (c *Console) listenToCard() {
	c.env.On(c.env.El("reply-close"), "click", func(dom.Event) { c.CloseAnswer() })
	c.env.On(c.env.El("reply-open"), "click", func(dom.Event) {
		c.env.SetState("prompt", "open")
		c.showOutput(true)
		c.output.FocusInPlace()
	})
}

// ShowsAnswer reports whether the card is open.
func (c *Console) ShowsAnswer() bool { return !c.card.Hidden() }

// CloseAnswer closes the card. Further output of the same command, such as a watch's, does not bring it back.
func (c *Console) CloseAnswer() {
	c.awaited = false
	c.forgetAnswer()
}

func (c *Console) forgetAnswer() {
	c.answer = answer{}
	c.hideCard()
}

func (c *Console) hideCard() {
	if !c.ShowsAnswer() {
		return
	}
	if c.card.Contains(dom.Focused()) {
		c.env.FocusStage()
	}
	c.card.Show(false)
	c.env.El("reply-lines").SetTextContent("")
}

// fitsBesidePrompt reports whether the line that is repeated beside the prompt can be read there in full.
func (c *Console) fitsBesidePrompt(l wire.Line) bool {
	if l.Excerpt != 0 || len(l.Text) > maxLastBytes || strings.Contains(l.Text, "\n") {
		return false
	}
	last := c.env.El("last")
	return last.Rendered() && last.Unseen().W <= 0
}

// showCard shows an answer from its beginning, or its error, which etcdctl prints after a page of usage. An answer that
// goes on is followed, unless the user has scrolled up.
func (c *Console) showCard(failed bool) {
	lines := c.env.El("reply-lines")
	at := lines.Scroll()
	if c.ShowsAnswer() && lines.Unseen().H < maxEndDistance {
		at = scene.Point{Y: farBottom}
	}

	width := min(int((c.env.El("app").Viewport().W-cardMargins)/characterWidth), maxCardCharacters)
	lines.SetTextContent("")
	lines.Call("insertAdjacentHTML", "beforeend", h.HTML(c.answer.nodes(max(width, 1))))
	c.card.Toggle("data-wide", c.answer.isWide())
	c.card.Show(true)
	c.card.Toggle("data-cut", lines.Get("scrollHeight").Float() > lines.Viewport().H+1)
	lines.ScrollTo(at)
	if errors := lines.FindAll(".err"); failed && len(errors) > 0 {
		top := errors[len(errors)-1].Box().Y - lines.Box().Y
		lines.ScrollTo(scene.Point{Y: lines.Scroll().Y + top - errorInset})
	}
}
