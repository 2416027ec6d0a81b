package header

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
)

// Welcome returns the banner of the first screen. It takes the URL of the drills.
func Welcome(drills string) []h.Node {
	kubectl := action.All{action.Show{ID: "kubernetes"}, action.Run{Play: true, Script: action.KubernetesExample(3)}}
	return h.List(
		h.El("div", h.El("h2", tr.T("This is etcd, the database behind Kubernetes. Try to break it.")),
			h.El("p", tr.T("It is simulated in your browser."), " ",
				h.El("span", h.Class("by-mouse"), tr.T("Click a member to crash it, or drag a line across the network.")))),
		h.Button(kubectl, h.Class("way"), tr.T("Follow a kubectl command")),
		h.Button(action.Tutorial, h.Class("way"), tr.T("Run your tutorial")),
		h.El("a", h.Class("way"), h.Attr("href", drills), tr.T("Fix an outage")),
		widget.Close(action.CloseWelcome, tr.T("Close the introduction")))
}
