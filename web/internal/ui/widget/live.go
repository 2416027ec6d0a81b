package widget

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Live says whether the page shows a running cluster's present, and leads there.
func Live(p *wire.Playback) h.Node {
	label, title := tr.T("Live"), tr.T("This is what the cluster is doing now")
	switch {
	case !p.Present:
		label, title = tr.T("Go live"), tr.T("This is a replay, while the cluster goes on")
	case p.Lags:
		label, title = tr.T("Catching up"), tr.T("The page is catching up with the cluster")
	}
	return h.Button(action.Send{Kind: wire.Live}, h.Key("live"), h.Class("live"), h.Title(title),
		h.Flag("data-present", p.Present && !p.Lags), label)
}
