package tables

import (
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Leases lists the leases, with the time that they have left by the leader's clock.
func Leases(l *wire.Leases, _ *wire.Frame) []h.Node {
	tools := toolbar(h.Button(action.Open{Form: action.Lease}, tr.T("Grant a lease…")))
	if len(l.Rows) == 0 {
		return h.List(tools, widget.Empty(tr.T("There are no leases.")))
	}
	owner := tr.T("%s tracks their expiry", l.Member)
	if !l.Counts {
		owner = tr.T("%s isn't the leader, so it doesn't expire them", l.Member)
	}
	tools.Add(pill(wire.Plain, owner))
	var rows []h.Node
	for _, lease := range l.Rows {
		left := td(tr.T("not tracked"))
		switch {
		case l.Counts && lease.Left <= 0:
			left = td(h.Class("bad"), tr.T("expired, being revoked"))
		case l.Counts:
			left = td(widget.Bar(tr.T("Time left on lease %s", lease.ID), lease.Left/1000, lease.TTL*1000),
				tr.T("%s of %d s", tr.Span(lease.Left), lease.TTL))
		}
		rows = append(rows, h.El("tr", h.Key(lease.ID), code(explainLink(lease.Select, lease.ID)), left,
			code(strings.Join(lease.Keys, " ")), td(h.Button(action.Request{Form: action.Put, Lease: lease.ID},
				h.Class("small"), h.Title(tr.T("Write a key with this lease")), tr.T("Write")))))
	}
	return h.List(tools, widget.Table(tr.T("Leases"), rows, widget.Col(tr.T("Lease")), widget.Col(tr.T("Time left")),
		widget.Col(tr.T("Keys")), widget.Col("")), more(l.More))
}
