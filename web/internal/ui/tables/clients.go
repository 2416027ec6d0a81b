package tables

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Clients lists the clients' requests and their results.
func Clients(history *wire.History, _ *wire.Frame) []h.Node {
	if len(history.Rows) == 0 {
		return widget.Empty(tr.T("No client has sent a request yet. Write a key or add some load."))
	}
	totals := toolbar()
	for outcome, n := range [...]int{wire.Waiting: history.Waiting, wire.Acknowledged: history.Acknowledged,
		wire.Failed: history.Failed, wire.Indeterminate: history.Indeterminate} {
		totals.With(h.If(n > 0, pill(wire.Outcome(outcome).Tone(), wire.Outcome(outcome).Text()+": "+strconv.Itoa(n))))
	}
	var rows []h.Node
	for i, o := range history.Rows {
		request, took := h.Text(o.Text), ""
		if o.Select.Of != wire.Nothing {
			request = explainLink(o.Select, o.Text)
		}
		if o.Return >= 0 && o.ID != 0 { // A watch's event has no duration.
			took = tr.Span(o.Return - o.Call)
		}
		simultaneous := i - slices.IndexFunc(history.Rows, func(other wire.Op) bool { return other.Call == o.Call })
		rows = append(rows, h.El("tr", h.Key(text.Decimal(o.Call)+"."+strconv.Itoa(simultaneous)),
			numeric(tr.Clock(o.Call), aside("muted", o.Client+" → "+o.Endpoint)), code(request),
			td(h.El("span", h.Class(o.Outcome.Tone().String()), o.Outcome.Text()), aside("m muted", o.Answer)),
			numeric(took)))
	}
	return h.List(totals, widget.Table(tr.T("Requests"), rows, widget.Num(tr.T("Sent")), widget.Col(tr.T("Request")),
		widget.Col(tr.T("Result")), widget.Num(tr.T("Latency"))))
}
