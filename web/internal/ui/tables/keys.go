package tables

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/membernames"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/widget"
	"github.com/etcdscope/etcdscope/web/wire"
)

// keyMost is the longest key that is shown whole, in bytes. A key can be as long as a request.
const keyMost = 200

// Keys shows the store with a row for each key and a column for each revision.
func Keys(k *wire.Keys, f *wire.Frame) []h.Node {
	nodes := h.List(toolbar(pill(wire.Plain, tr.T("%s at revision %d", k.Member, k.Revision)),
		h.El("span", h.Class("pill"), h.Attr("data-count", strconv.Itoa(k.Count)),
			tr.N(k.Count, "%d key", "%d keys", k.Count)),
		h.If(k.Compacted > 0, pill(wire.Plain, tr.T("compacted to %d", k.Compacted))),
		h.If(k.Compaction != "", pill(wire.Good, k.Compaction))), revisionSlider(k),
		h.If(k.Error != "", h.El("p", h.Key("error"), h.Class("note bad"), h.Role("status"),
			h.El("code", "Error: "+k.Error))))
	if len(k.Rows) == 0 && k.Count == 0 {
		return append(nodes, widget.Empty(tr.T("The store is empty. Write a key to see it here."))...)
	}
	var rows []h.Node
	for i := range k.Rows {
		rows = append(rows, keyRow(k, &k.Rows[i], selected(f)))
	}
	return append(nodes, newestRight(h.El("table", h.Class("log revs"), h.Label(tr.T("Keys by revision")),
		h.El("thead", revisionHeads(k), memberHeads(k)), h.El("tbody", rows))), keysLegend(k), keysPager(k))
}

func readAt(revision int64) action.Send { return action.Send{Kind: wire.ReadAt, N: revision} }

func revisionSlider(k *wire.Keys) h.Node {
	read, moment := text.Decimal(k.Read), tr.T("now")
	if k.Read != k.Revision {
		moment = "get --rev " + read
	}
	return h.El("div", h.Key("reader"), h.Class("reader"), h.El("label", h.Attr("for", "key-rev"), tr.T("Read at")),
		widget.Input("range", h.ID("key-rev"), h.Attr("min", "1"), h.Attr("max", text.Decimal(k.Revision)),
			h.Attr("value", read), h.Attr("aria-valuetext", tr.T("revision %d", k.Read))), h.El("output", moment),
		h.If(k.Read != k.Revision, h.Button(readAt(0), h.Key("now"), tr.T("Back to now"))),
		h.If(k.Read > max(k.Compacted, 1), h.Button(action.Run{Script: "compaction " + read}, h.Key("compact"),
			tr.T("Compact to %d", k.Read))))
}

func columnClass(k *wire.Keys, revision int64) (class string) {
	if revision < k.Compacted {
		class = "old"
	}
	if revision == k.Read {
		class += " at"
	}
	return class
}

func revisionHeads(k *wire.Keys) h.Node {
	row := h.El("tr", h.El("th", h.Attr("scope", "col"), tr.T("revision")))
	for revision := k.First; revision <= k.Last; revision++ {
		n := text.Decimal(revision)
		row.Add(h.El("th", h.Key(n), h.Attr("scope", "col"), h.Class(columnClass(k, revision)), n))
	}
	return row
}

// memberHeads puts each member under the newest revision that it has applied.
func memberHeads(k *wire.Keys) h.Node {
	row := h.El("tr", h.Class("match"), h.El("th", h.Attr("scope", "row"), h.El("span", h.Class("sr"), tr.T("Members"))))
	heads := k.Heads
	if len(heads) > 1 && !slices.ContainsFunc(heads, func(m wire.Head) bool { return m.Revision != heads[0].Revision }) {
		heads = []wire.Head{{Name: tr.T("all"), Revision: heads[0].Revision}}
	}
	for revision := k.First; revision <= k.Last; revision++ {
		cell := td(h.Key(text.Decimal(revision)))
		for _, m := range slices.Backward(heads) { // The style sheet lays them out from the right.
			if m.Revision > 0 && min(max(m.Revision, k.First), k.Last) == revision {
				cell.Add(h.El("span", h.Title(tr.T("%s at revision %d", m.Name, m.Revision)), m.Name))
			}
		}
		row.Add(cell)
	}
	return row
}

func keyRow(k *wire.Keys, r *wire.KeyRow, chosen wire.Selection) h.Node {
	value := h.El("small", r.Value)
	switch {
	case r.Pending != "":
		value = h.El("small", h.Class("muted"), r.Pending)
	case k.Error != "":
		value = h.El("small", "\u00a0")
	case !r.Found:
		value = h.El("small", h.Class("muted"), tr.T("no such key"))
	}
	name := membernames.Verbatim(r.Key)
	if len(name) > keyMost {
		name = strings.ToValidUTF8(name[:keyMost], "") + "…"
	}
	row := h.El("tr", h.Key(r.Key), h.El("th", h.Attr("scope", "row"), h.Title(name),
		explainLink(wire.Selection{Of: wire.SelectKey, Key: r.Key}, h.El("bdi", name)), value))
	exists, versions := false, r.Versions
	for revision := k.First; revision <= k.Last; revision++ {
		class, content := columnClass(k, revision), h.Node{}
		if len(versions) > 0 && versions[0].Revision == revision {
			content, exists, versions = versionCell(r.Key, &versions[0], chosen), versions[0].Number > 0, versions[1:]
		} else if exists || revision == r.Since {
			exists = true
			class += " band"
		}
		row.Add(td(h.Key(text.Decimal(revision)), h.Class(class), content))
	}
	return row
}

func versionCell(key string, v *wire.KeyVersion, chosen wire.Selection) h.Node {
	sign, class := text.Decimal(v.Number), "ver "+v.Fate.String()
	if v.Number == 0 {
		sign, class = "†", class+" tomb"
	}
	if v.Fate == wire.VersionGone {
		return h.El("span", h.Class(class), h.Title(v.Title), sign)
	}
	version := wire.Selection{Of: wire.SelectKeyVersion, Number: v.Revision, Key: key}
	if version == chosen {
		class += " on"
	}
	return h.Button(action.Explain{Selection: version}, h.Class(class), h.Title(v.Title), h.Label(v.Title), sign)
}

var versionFates = [...]string{wire.VersionKept: tr.Mark("kept by compaction"),
	wire.VersionGoing: tr.Mark("being removed"), wire.VersionGone: tr.Mark("removed"),
	wire.VersionWould: tr.Mark("would be removed by compacting to here")}

// keysLegend explains the kinds of boxes that are shown.
func keysLegend(k *wire.Keys) h.Node {
	item := func(class, sign, meaning string) h.Node {
		return h.El("span", h.El("b", h.Class("ver "+class), sign), meaning)
	}
	legend := h.El("div", h.Key("legend"), h.Class("legend"), item("", "2", tr.T("version")),
		item("tomb", "†", tr.T("tombstone")))
	var shown [len(versionFates)]bool
	for i := range k.Rows {
		for _, v := range k.Rows[i].Versions {
			shown[v.Fate] = v.Fate != wire.VersionStays
		}
	}
	for fate, meaning := range versionFates {
		legend.With(h.If(shown[fate], item(wire.VersionFate(fate).String(), "2", tr.Lookup(meaning))))
	}
	return legend
}

func keysPager(k *wire.Keys) h.Node {
	from := func(key, label string) h.Node { return h.Button(action.Send{Kind: wire.KeysFrom, Text: key}, label) }
	return h.El("div", h.Key("pager"), h.Class("facts"),
		h.El("label", h.Class("note"), tr.T("Start at key"), " ", widget.Input("text", h.ID("key-from"),
			h.Attr("value", k.From), h.Attr("spellcheck", "false"), h.Attr("autocapitalize", "off"))),
		h.If(k.From != "", from("", tr.T("First page"))),
		h.If(k.Recent, h.List(from(k.Next, tr.T("Show all keys")),
			h.El("span", h.Class("note"), tr.T("Showing the keys that changed in these revisions.")))),
		h.If(!k.Recent && k.Next != "", from(k.Next, tr.T("Next page"))))
}
