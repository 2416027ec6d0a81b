package tables

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Databases lists the members' database files.
func Databases(d *wire.Databases, f *wire.Frame) []h.Node {
	tools := toolbar(h.Button(action.Open{Form: action.Compact}, tr.T("Compact…")),
		h.Button(action.Run{Script: "defrag --cluster"}, tr.T("Defragment all")),
		h.If(len(d.Alarms) > 0, h.Button(action.Run{Script: "alarm disarm"}, tr.T("Disarm"))))
	for _, alarm := range d.Alarms {
		tools.Add(pill(wire.Bad, tr.T("Alarm: %s", alarm)))
	}
	var rows []h.Node
	for i := range d.Rows {
		rows = append(rows, databaseRow(&d.Rows[i], f))
	}
	return h.List(tools, widget.Table(tr.T("Databases"), rows, widget.Col(tr.T("Member")), widget.Col(tr.T("In use")),
		widget.Col(tr.T("File size")), widget.Col("")))
}

func databaseRow(d *wire.Database, f *wire.Frame) h.Node {
	row := h.El("tr", h.Key(d.Name), td(h.El("b", d.Name)))
	if !d.Up {
		row.Add(td(h.Attr("colspan", "3"), h.Class("muted"), readings.Absence(f, d.Name)))
		return row
	}
	share := func(name string, part, whole int64) h.Node {
		return td(widget.Bar(name, part, whole), tr.T("%s of %s", tr.Size(part), tr.Size(whole)))
	}
	use, file := share(tr.T("Share of the file of %s that is in use", d.Name), d.InUse, d.Size), td(tr.T("no quota"))
	if d.Max > 0 {
		file = share(tr.T("Share of the quota that %s uses", d.Name), d.Size, d.Max)
	}
	use.With(aside("muted", tr.N(d.Rows, "%d version", "%d versions", d.Rows)), aside("good", d.Note))
	file.With(aside("muted", tr.N(d.Free, "%d free page", "%d free pages", d.Free)))
	row.With(use, file, td(h.Button(action.Run{Script: "defrag --endpoint " + d.Name}, h.Class("small"), tr.T("Defrag"))))
	return row
}
