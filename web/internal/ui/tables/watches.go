package tables

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Watches lists the watches of etcd's own clients, and the events that they have received.
func Watches(w *wire.Watches, f *wire.Frame) []h.Node {
	nodes := h.List(toolbar(h.Button(action.Open{Form: action.Watch}, tr.T("Watch keys…")),
		h.If(len(f.Servers) > 0, h.Button(action.Table{ID: "kubernetes"}, tr.T("Show the API servers' watches")))))
	if len(w.Rows) == 0 {
		return h.List(nodes, widget.Empty(tr.T("No client is watching etcd directly.")))
	}
	var rows []h.Node
	for _, x := range w.Rows {
		rows = append(rows, h.El("tr", h.Key(x.Name), td(explainLink(x.Select, x.Name), aside("m", x.Range)),
			td(h.El("span", h.Class(x.Tone.String()), x.State.Text()), aside("muted", x.Member),
				aside("m muted", x.Err),
				h.If(x.Resumes > 0, aside("muted", tr.N(x.Resumes, "resumed %d time", "resumed %d times", x.Resumes)))),
			number(x.Next), numeric(text.Decimal(x.Behind), h.If(x.Queued > 0, aside("bad", tr.T("%d queued", x.Queued)))),
			numeric(strconv.Itoa(x.Events))))
	}
	received := h.El("div", h.Key("received"), h.Class("received"), h.Role("log"), h.Label(tr.T("Received events")))
	for _, n := range w.Notifications {
		received.Add(h.El("div", h.El("span", h.Class("muted"), tr.Clock(n.At)), explainLink(n.Select, n.Watch),
			h.El("pre", n.Text)))
	}
	return h.List(nodes, widget.Table(tr.T("Watches"), rows, widget.Col(tr.T("Watcher")), widget.Col(tr.T("State")),
		widget.Num(tr.T("Next rev.")), widget.Num(tr.T("Behind")), widget.Num(tr.T("Events"))), more(w.More), received)
}
