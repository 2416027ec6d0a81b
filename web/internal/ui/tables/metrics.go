package tables

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Metrics shows a member's metrics, the alerts that they raise, and the clients' latency.
func Metrics(m *wire.Metrics, f *wire.Frame) []h.Node {
	members := toolbar(h.Role("group"), h.Label(tr.T("Member")))
	for _, name := range machine.Others(f, "") {
		members.Add(h.Button(machine.Explain(name), h.State("aria-pressed", name == m.Member), name))
	}
	members.Add(h.Button(action.Run{Script: "metrics " + m.Member}, tr.T("Print in Prometheus format")))
	if len(m.Charts) == 0 {
		return h.List(members, widget.Empty(tr.T("There are no samples yet. Metrics are scraped four times per "+
			"simulated second.")))
	}
	alerts := h.El("ul", h.Key("alerts"), h.Class("alerts"), h.Label(tr.T("Alerts")))
	for _, a := range m.Alerts {
		state := pill(wire.Plain, tr.T("pending"))
		if a.Firing {
			state = pill(wire.Bad, tr.T("firing"))
		}
		alerts.Add(h.El("li", state, h.El("div", h.El("b", a.Name), aside("muted", a.Text))))
	}
	nodes := h.List(members, alerts)
	for i := range m.Waits {
		nodes = append(nodes, latency(&m.Waits[i]))
	}
	charts := h.El("div", h.Key("charts"), h.Class("charts"))
	for _, c := range m.Charts {
		charts.Add(h.El("figure", h.Key(c.Name), h.El("figcaption", c.Name, h.El("b", c.Now)), h.El("small", c.About),
			widget.Chart(widget.Line("others", c.Others), widget.Line("", c.Line), widget.Line("limit", c.Limit)),
			h.El("code", c.Metric), h.El("small", c.Note)))
	}
	return append(nodes, charts, widget.Note(h.Key("note"), m.Note))
}

// latency shows how long recent operations of one kind took.
func latency(w *wire.Wait) h.Node {
	return h.El("figure", h.Class("waits"), h.El("figcaption", tr.T("Latency of %s", w.Of)), widget.Facts(w.Facts),
		h.If(len(w.Stages) > 0, widget.Stages(w.Stages)), widget.Chart(widget.Line("bars", w.Bars)), h.El("small", w.Scale))
}
