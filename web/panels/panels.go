// Package panels lists the detail tables that open beside a view. Each is one entry of All.
//
// An entry joins two functions of the same panel that must not know each other: web/view's, from a run to what is
// shown, which runs beside the simulator, and web/page's, from that to nodes, which runs beside the document. In
// between the value is encoded (wire.Content), so that nothing else on the way has to know its type.
package panels

import (
	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/page"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// All lists the detail tables in the order of their buttons.
var All = []Panel{
	entry(page.TabStart, "start", tr.Mark("Guided tour"), view.Start, page.StartPanel),
	entry(page.TabLog, "log", tr.Mark("Log"), view.Log, page.LogPanel),
	entry(page.TabData, "keys", tr.Mark("Keys"), view.Keys, page.KeysPanel),
	entry(page.TabData, "watches", tr.Mark("Watches"), view.Watches, page.WatchesPanel),
	entry(page.TabData, "leases", tr.Mark("Leases"), view.Leases, page.LeasesPanel),
	entry(page.TabData, "kubernetes", tr.Mark("Versions"), view.Kubernetes, page.KubernetesPanel),
	entry(page.TabMembers, "stores", tr.Mark("Databases"), view.Databases, page.DatabasesPanel),
	entry(page.TabMembers, "metrics", tr.Mark("Metrics"), view.Metrics, page.MetricsPanel),
	entry(page.TabMembers, "clients", tr.Mark("Clients"), view.Clients, page.ClientsPanel),
	entry(page.TabTime, "diagram", tr.Mark("Sequence"), view.Diagram, page.DiagramPanel),
	entry(page.TabTime, "tape", tr.Mark("Command history"), view.Tape, page.TapePanel),
	entry(page.TabChecks, "checks", tr.Mark("Checks"), view.Checks, page.ChecksPanel),
}

// Panel is one panel. Its ID stands in links.
type Panel struct {
	Tab       page.Tab
	ID, Title string
	project   func(*run.Run, view.Lens) *wire.Content
	render    func(*wire.Content, *wire.Frame) []page.Node
}

func entry[T any](tab page.Tab, id, title string, project func(*run.Run, view.Lens) *T,
	render func(*T, *wire.Frame) []page.Node) Panel {
	return Panel{tab, id, title,
		func(run *run.Run, lens view.Lens) *wire.Content {
			shown := project(run, lens)
			if shown == nil {
				return nil
			}
			data, err := wire.Encode(shown)
			if err != nil {
				panic(err) // no panel's type holds what msgpack cannot: held by a test
			}
			return &wire.Content{Data: data}
		},
		func(c *wire.Content, f *wire.Frame) []page.Node {
			if f.Run.Unstarted && id != "tape" && id != "clients" {
				note := page.Node{Tag: "p", Attrs: []scene.Attr{{Name: "class", Value: "note"}}}
				note.Kids = []page.Node{{Text: tr.T("etcd is installed, and nothing is running.")}}
				return []page.Node{note}
			}
			var shown T
			if err := wire.Decode(c.Data, &shown); err != nil {
				panic(err) // both sides are one binary
			}
			return render(&shown, f)
		}}
}

// Views is what the engine needs of them.
func Views() (list []view.Panel) {
	for _, p := range All {
		list = append(list, view.Panel{ID: p.ID, Project: p.project})
	}
	return list
}

// Pages is what the page needs of them.
func Pages() (list []page.Panel) {
	for _, p := range All {
		list = append(list, page.Panel{Tab: p.Tab, ID: p.ID, Title: p.Title, Render: p.render})
	}
	return list
}
