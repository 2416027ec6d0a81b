package tables

import (
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/glossary"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Kubernetes compares the resourceVersions of members, API servers and their clients.
func Kubernetes(k *wire.Kubernetes, f *wire.Frame) []h.Node {
	if len(f.Servers) == 0 {
		return h.List(widget.Empty(tr.T("No Kubernetes API server is running. An API server stores its objects in etcd "+
			"and serves watches from its own cache.")),
			toolbar(h.Button(action.Run{Script: "apiserver add"}, tr.T("Start an API server"))))
	}
	var rows []h.Node
	for _, r := range k.Rows {
		rows = append(rows, h.El("tr", h.Key(r.Select.String()+" "+r.About), h.If(r.Tone == wire.Bad, h.Class("off")),
			td(explainLink(r.Select, r.Who), " ", r.About), number(r.Version), numeric(r.Behind),
			td(h.Class(r.Tone.String()), signs[r.Tone]+r.Watch)))
	}
	nodes := h.List(widget.Note(h.Key("about"), glossary.Annotate(tr.T("Every resourceVersion is an etcd revision."))),
		widget.Table("resourceVersions", rows, widget.Col(tr.T("Component")), widget.Num(tr.T("Version")),
			widget.Num(tr.T("Behind")), widget.Col(tr.T("A watch from there"))),
		more(k.More), widget.Note(h.Key("scale"), k.Scale.Text), etcdLoad(&k.Load), requests(k.Asked))
	for i := range k.Ways {
		nodes = append(nodes, latency(&k.Ways[i]))
	}
	tools := toolbar()
	for _, s := range f.Servers {
		tools.Add(h.Button(action.Run{Script: "metrics " + s.Name}, tr.T("Print the metrics of %s", s.Name)))
	}
	return append(nodes, tools)
}

// etcdLoad compares the load on etcd with and without the watch cache.
func etcdLoad(l *wire.CacheLoad) any {
	row := func(name string, of func(*wire.EtcdLoad) string) h.Node {
		return h.El("tr", td(name), numeric(of(&l.Cached)), numeric(of(&l.Direct)))
	}
	return h.If(l.Direct.Watches > 0, widget.Table(tr.T("Load on etcd"), h.List(
		row(tr.T("Connections"), func(e *wire.EtcdLoad) string { return tr.Grouped(int64(e.Connections)) }),
		row(tr.T("Watches"), func(e *wire.EtcdLoad) string { return tr.Grouped(int64(e.Watches)) }),
		row(tr.T("Messages per new %s", l.Resource),
			func(e *wire.EtcdLoad) string { return tr.Grouped(int64(e.Messages)) }),
		row(tr.T("Bytes"), func(e *wire.EtcdLoad) string { return tr.Size(int64(e.Bytes)) })),
		widget.Col(tr.T("Load on etcd")), widget.Num(tr.T("With the cache")), widget.Num(tr.T("Without it"))))
}

func requests(list []wire.Asked) any {
	var rows []h.Node
	for _, a := range list {
		rows = append(rows, h.El("tr", td(a.Client+" "+a.About), number(a.Answered), number(a.Failed), numeric(a.Newest),
			numeric(a.Longest)))
	}
	return h.If(rows != nil, widget.Table(tr.T("Requests"), rows, widget.Col(tr.T("Client")), widget.Num(tr.T("OK")),
		widget.Num(tr.T("Failed")), widget.Num(tr.T("Latest")), widget.Num(tr.T("Slowest"))))
}
