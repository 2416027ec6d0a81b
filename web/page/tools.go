package page

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/wire"
)

// tool is something that can be done to the cluster. One with a member verb works on the selected member at once; when
// none is selected it waits for a click on one.
type tool struct {
	icon, label, intent, title string
	verb                       string // member verb, with its label when a member is down or paused
	undone                     string
}

// toolGroups are the tools, by what they are for: those in sight, and those in the menu of the group.
var toolGroups = []struct {
	id, title string
	icon      string // of the group, where there is no room for its tools
	tools     []tool
	more      []Item
}{
	{"requests", "Requests", "write", []tool{
		{"write", "Write", "op put", "Write a key through a client", "", ""},
		{"read", "Read", "op get", "Read a key through a client", "", ""},
		{"watch", "Watch", "op watch", "Let a client receive changes", "", ""},
	}, []Item{
		{"Delete a key…", "op del", "", false},
		{"Transaction…", "op txn", "", false},
		{"Grant a lease…", "op lease", "", false},
		{"Compact history…", "op compaction", "", false},
	}},
	{"faults", "Faults", "crash", []tool{
		{"crash", "Crash", "target crash", "Crash or restart a member", "crash", "Restart"},
		{"split", "Split", "splitter", "Split the network into sides", "", ""},
	}, []Item{
		{"Freeze a member…", "target pause", "", false},
		{"Heal the network", "do heal", "", false},
		{"Messages on their way…", "flight", "", false},
	}},
	{"setup", "Set-up", "member", []tool{
		{"member", "Members", "adder", "Add a member, or a Kubernetes API server", "", ""},
		{"load", "Load", "loader", "Let clients write steadily, and an API server drop history", "", ""},
	}, nil},
}

// toolbar draws the tools. open is the tool that is in use: "op", "splitter", "loader", "adder", "flight",
// "target crash" or "".
func toolbar(f *wire.Frame, open string) []Node {
	var out []Node
	for i := range toolGroups {
		g := &toolGroups[i]
		row := h("div", class("row"))
		for j := range g.tools {
			b := toolButton(f, &g.tools[j], open)
			b.with(attr("tabindex", tabindex(i == 0 && j == 0)))
			row.add(b)
		}
		if g.id == "faults" && (len(f.Groups) > 0 || len(f.Links) > 0) {
			row.add(button("do heal", key("heal"), class("heal"), attr("tabindex", "-1"),
				attr("title", "Mend every split and every cut"), icon("heal"), "Heal"))
		}
		if g.more != nil {
			row.add(button("menu tools "+g.id, key("more"), attr("tabindex", "-1"), attr("aria-haspopup", "menu"),
				attr("aria-label", "More of "+g.title), h("span", class("word"), "More"), icon("down")))
		}
		out = append(out, h("div", key(g.id), class("tool-group"), attr("role", "group"), attr("aria-label", g.title),
			h("span", class("group-name"), attr("aria-hidden", "true"), g.title), row,
			button("menu tools "+g.id+" all", class("group-all"), attr("aria-haspopup", "menu"), icon(g.icon), g.title)))
	}
	return out
}

func toolButton(f *wire.Frame, t *tool, open string) Node {
	label, who, intent, title := t.label, "", t.intent, t.title
	if m := selectedMember(f); m != nil && t.verb != "" {
		if t.verb == "crash" && !m.Up {
			label = t.undone
		}
		who, intent = m.Name, "member "+t.verb+" "+m.Name
		title = label + " " + who
	}
	on := open != "" && (intent == open || strings.HasPrefix(intent, open+" "))
	b := button(intent, key(t.icon), attr("title", title), attr("aria-pressed", flag(on)), icon(t.icon), label)
	if who != "" {
		b.add(h("span", class("who"), who))
	}
	if t.icon == "load" && len(f.Loads) > 0 {
		b.with(class("on"))
	}
	return b
}

// toolMenu is the menu of a group: what is not in sight, or all of it.
func toolMenu(id string, all bool) []Node {
	for i := range toolGroups {
		g := &toolGroups[i]
		if g.id != id {
			continue
		}
		var items []Item
		for j := range g.tools {
			if t := &g.tools[j]; all {
				items = append(items, Item{t.title + "…", t.intent, "", false})
			}
		}
		return append(menuTitle(g.title), itemNodes(append(items, g.more...))...)
	}
	return nil
}

func selectedMember(f *wire.Frame) *wire.Member {
	if f.Why == nil {
		return nil
	}
	return member(f, f.Why.Subject.String())
}

// selectedInsider is the selected member unless it is a machine outside of the cluster.
func selectedInsider(f *wire.Frame) *wire.Member {
	if m := selectedMember(f); m != nil && !m.Standing.Outside() {
		return m
	}
	return nil
}

// splitSheet is the form that parts the members, an equal of drawing a line: who is checked is on the other side.
func splitSheet(f *wire.Frame, groups [][]string) []Node {
	far := map[string]bool{}
	for i, g := range groups {
		for _, n := range g {
			far[n] = i > 0
		}
	}
	boxes := h("div", class("fields"), attr("role", "group"), attr("aria-label", "On the other side"),
		h("span", class("note"), "On the other side:"))
	names := othersThan(f, "")
	for i := range f.Clients {
		names = append(names, f.Clients[i].Name)
	}
	for _, n := range names {
		boxes.add(h("label", class("check"), h("input", attr("type", "checkbox"), attr("name", "far"), attr("value", n),
			when(far[n], attr("checked", ""))), n))
	}
	boxes.add(h("button", attr("type", "submit"), class("primary"),
		when(splitCommand(groups) == "", attr("aria-disabled", "true")), "Split"))
	return []Node{h("h3", class("sr"), hintStroke), h("form", attr("id", "split-form"), boxes), closeButton()}
}

// strokeHint says what to do, and then what the line does.
func strokeHint(groups [][]string) string {
	if command := splitCommand(groups); command != "" {
		return command
	}
	return hintStroke
}

// loadSheet chooses a steady load, and starts what drops history by itself.
func loadSheet(f *wire.Frame) []Node {
	row := h("div", class("row"), h("span", class("note"), "Steady writes:"))
	writes, compactor, rates := "", -1, map[int]bool{}
	for i, l := range f.Loads {
		if l.Compacts {
			compactor = i
		} else {
			writes, rates[l.PerSecond] = writes+", "+l.Client+": "+l.Text, true
		}
	}
	row.add(button("do load off", attr("aria-pressed", flag(writes == "")), "Off"))
	for _, rate := range []int{10, 100, 1000} {
		text := strconv.Itoa(rate)
		row.add(button("do load "+text+"/s", attr("aria-pressed", flag(rates[rate])), text+" a second"))
	}
	if writes != "" {
		row.add(h("span", class("note"), writes[2:]))
	}
	history := h("div", class("row"), h("span", class("note"), "A Kubernetes API server drops old history:"))
	if compactor < 0 {
		history.add(button("do compactor start", key("start"), attr("title", "As API servers do by default"), "Every 5 min"))
		history.add(button("do compactor start --interval 10s", key("often"), attr("title", "To watch it happen"),
			"Every 10 s"))
	} else {
		l := f.Loads[compactor]
		history.add(button("do compactor stop --client "+l.Client, key("stop"), "Stop it"))
		history.add(h("span", class("note"), l.Client+": "+l.Text))
	}
	return []Node{row, history, closeButton()}
}
