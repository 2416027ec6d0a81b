package page

import (
	"strconv"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/wire"
)

// KubernetesPanel is the resourceVersions of members, API servers and their clients side by side.
func KubernetesPanel(k *wire.Kubernetes, f *wire.Frame) []Node {
	if len(f.Servers) == 0 {
		return append(empty(aboutServers), h("div", key("acts"), class("facts"),
			button("do apiserver add", icon("member"), "Start an API server")))
	}
	var rows []Node
	for i := range k.Rows {
		r := &k.Rows[i]
		mark := map[wire.Tone]string{wire.Good: "✓ ", wire.Bad: "✕ "}[r.Tone]
		who := r.Select.String()
		rows = append(rows, h("tr", key(who+" "+r.About), when(r.Tone == wire.Bad, class("off")),
			h("td", button("select "+who, class("link"), attr("title", "Explain it"), r.Who), " ", r.About),
			number(r.Version), h("td", class("n"), r.Behind), h("td", class(r.Tone.String()), mark+r.Watch)))
	}
	out := []Node{h("p", key("about"), class("note"), explained("Each resourceVersion is a revision of etcd, handed on.")),
		table("resourceVersions", []string{"who", "#rv", "#behind", "a watch from here"}, rows)}
	if k.More > 0 {
		out = append(out, more(k.More, "clients"))
	}
	out = append(out, versionScale(&k.Scale))
	if l := &k.Load; l.Direct.Watches > 0 {
		row := func(name string, e *wire.EtcdLoad) Node {
			r := h("tr", key(name), h("td", name))
			for _, n := range [...]int{e.Connections, e.Watches, e.Messages} {
				r.add(h("td", class("n"), text.Grouped(int64(n))))
			}
			r.add(h("td", class("n"), text.Size(int64(e.Bytes))))
			return r
		}
		out = append(out, table("load on etcd",
			[]string{"what etcd has to do", "#connections", "#watches", "#messages for a new " + l.Resource, "#bytes"},
			[]Node{row("through API servers", &l.Cached), row("if each client watched etcd", &l.Direct)}))
	}
	if len(k.Asked) > 0 {
		rows = nil
		for i := range k.Asked {
			a := &k.Asked[i]
			rows = append(rows, h("tr", key(strconv.Itoa(i)), h("td", a.Client+" "+a.About), number(a.Answered),
				number(a.Failed), h("td", class("n"), a.Newest), h("td", class("n"), a.Longest)))
		}
		out = append(out, table("requests", []string{"who", "#answered", "#failed", "#newest", "#longest"}, rows))
	}
	for i := range k.Ways {
		out = append(out, latencyNode(&k.Ways[i]))
	}
	return append(out, metricsButtons(f))
}

// metricsButtons print the metrics of API servers in the console.
func metricsButtons(f *wire.Frame) Node {
	n := h("div", key("metrics"), class("facts"))
	for i := range f.Servers {
		name := f.Servers[i].Name
		n.add(button("do metrics "+name, "Metrics of "+name))
	}
	return n
}

// How wide the scale of versions is drawn, without its ends.
const scaleWidth = 340

// versionScale shows which versions etcd has, which of them the caches have, and who is outside of those.
func versionScale(s *wire.VersionScale) Node {
	first := max(s.Compacted, 1)
	at := func(version int64) int64 { return 10 + scaleWidth*(max(version, first)-first)/max(s.Newest-first, 1) }
	label := func(x int64, y, anchor, cls, words string) Node {
		return h("text", attr("x", text.Decimal(x)), attr("y", y), attr("text-anchor", anchor), class(cls), words)
	}
	svg := h("svg", attr("viewBox", "0 0 360 52"), attr("aria-hidden", "true"),
		h("path", class("all"), attr("d", "M10 18v14M10 25h"+text.Decimal(scaleWidth))))
	if s.Cached > 0 {
		x := min(at(s.Cached), scaleWidth-4)
		svg.add(h("rect", class("kept"), attr("x", text.Decimal(x)), attr("y", "18"),
			attr("width", text.Decimal(10+scaleWidth-x)),
			attr("height", "14"), attr("rx", "4")))
		svg.add(label(10+scaleWidth, "11", "end", "good", "in every cache"))
	}
	for i := range s.Gone {
		g := &s.Gone[i]
		x := at(g.Version)
		svg.add(h("circle", class("gone"), attr("cx", text.Decimal(x)), attr("cy", "25"), attr("r", "5")))
		if i == 0 {
			anchor := "middle"
			if x < 50 {
				anchor, x = "start", 6
			}
			svg.add(label(min(x, 220), "11", anchor, "bad", g.Who+" "+text.Decimal(g.Version)))
		}
	}
	left := "1"
	if s.Compacted > 0 {
		left = text.Decimal(s.Compacted) + " compacted"
	}
	svg.add(label(10, "47", "start", "", left))
	svg.add(label(10+scaleWidth, "47", "end", "", "newest "+text.Decimal(s.Newest)))
	return h("figure", key("scale"), class("versions"), svg, h("figcaption", s.Text))
}
