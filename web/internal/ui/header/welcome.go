package header

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// Welcome offers the guided tour to a visitor who has just left the first screen.
func Welcome() []h.Node {
	return h.List(
		h.El("div", h.El("h2", tr.T("New to these controls?")),
			h.El("p", tr.T("A short tour shows you how to use them, on a new cluster."))),
		h.Button(action.Tour, h.Class("way"), tr.T("Take the guided tour")),
		widget.Close(action.CloseWelcome, tr.T("Close the introduction")))
}
