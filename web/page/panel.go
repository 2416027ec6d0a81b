package page

import (
	"slices"
	"strconv"

	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/wire"
)

// Panel is one panel of the page: Render makes nodes of what it shows.
type Panel struct {
	Tab       Tab
	ID, Title string
	Render    func(content *wire.Content, f *wire.Frame) []Node
}

// Tab is a question that a person may have; the panels that answer it stand under it.
type Tab uint8

// The tabs, in their order.
const (
	TabStart Tab = iota
	TabLog
	TabData
	TabMembers
	TabTime
	TabChecks
	tabCount
)

// tabTexts are the names of the tabs, and the question of each.
var tabTexts = [tabCount]struct{ id, title, about string }{
	TabStart:   {"start", "Start", "your first minute"},
	TabLog:     {"log", "Log", "what is agreed"},
	TabData:    {"data", "Data", "what is stored"},
	TabMembers: {"members", "Members", "how each is"},
	TabTime:    {"time", "Time", "what happened"},
	TabChecks:  {"checks", "Checks", "does it hold?"},
}

// tabOf is the tab that a panel stands under.
func tabOf(panels []Panel, id string) Tab {
	for i := range panels {
		if panels[i].ID == id {
			return panels[i].Tab
		}
	}
	return 0
}

func hasTab(panels []Panel, t Tab) bool {
	return slices.ContainsFunc(panels, func(p Panel) bool { return p.Tab == t })
}

// tabs are the tabs; chosen is the panel that was asked for, which may not have arrived yet.
func tabs(panels []Panel, f *wire.Frame, chosen string) []Node {
	var out []Node
	at := tabOf(panels, chosen)
	for t := range tabCount {
		if !hasTab(panels, t) || t == TabStart && t != at && f.Lesson.ID != "" { // a lesson needs its room
			continue
		}
		label := tabTexts[t].title
		if t == TabChecks {
			label += map[wire.Tone]string{wire.Good: " ✓", wire.Bad: " ⚠"}[f.Verdict.Tone]
		}
		id := tabTexts[t].id
		out = append(out, button("tab "+id, key(id), attr("role", "tab"), attr("id", "tab-"+id),
			attr("aria-selected", flag(t == at)), attr("aria-controls", "panel"), attr("tabindex", tabindex(t == at)),
			h("span", label), h("small", tabTexts[t].about)))
	}
	return out
}

// views are the panels under the tab of the chosen one; nothing if it is the only one there.
func views(panels []Panel, chosen string) []Node {
	var out []Node
	at := tabOf(panels, chosen)
	for i := range panels {
		if p := &panels[i]; p.Tab == at {
			out = append(out, button("panel "+p.ID, key(p.ID), attr("id", "view-"+p.ID),
				attr("aria-pressed", flag(p.ID == chosen)), attr("tabindex", tabindex(p.ID == chosen)), p.Title))
		}
	}
	if len(out) < 2 {
		return nil
	}
	return out
}

// content is what the open panel shows.
func content(panels []Panel, f *wire.Frame) []Node {
	for i := range panels {
		if panels[i].ID == f.Panel && f.Content != nil {
			return panels[i].Render(f.Content, f)
		}
	}
	return nil
}

func empty(text string) []Node { return []Node{h("p", key("empty"), class("empty"), text)} }

// table is a plain table with headers.
func table(name string, heads []string, rows []Node) Node {
	var ths []Node
	for _, t := range heads {
		if t == "" { // over buttons
			ths = append(ths, h("td"))
			continue
		}
		cls := ""
		if len(t) > 0 && t[0] == '#' {
			cls, t = "n", t[1:]
		}
		ths = append(ths, h("th", attr("scope", "col"), when(cls != "", class(cls)), t))
	}
	return h("table", key(name), class("grid"), attr("aria-label", name), h("thead", h("tr", ths)), h("tbody", rows))
}

// number is a figure in a table; of a key that is not there yet it is empty.
func number(n int64) Node {
	if n == 0 {
		return h("td", class("n"))
	}
	return h("td", class("n"), strconv.FormatInt(n, 10))
}

func more(n int, what string) Node {
	return h("p", key("more"), class("empty"), strconv.Itoa(n)+" more "+what)
}

// bar shows a share, as text beside it says, too.
func bar(name string, value, of int64) Node {
	return h("progress", attr("aria-label", name), attr("max", text.Decimal(max(of, 1))),
		attr("value", text.Decimal(value)))
}
