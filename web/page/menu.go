package page

import (
	"slices"
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/web/wire"
)

// Item is a line of a menu.
type Item struct {
	Label, Intent, Key string
	Away               bool // it takes something away
}

// menuFor is the menu of a member ("n2"), a client ("c1") or a message ("m17"). nil when there is nothing of that name
// any more. "n2 more" is the second page of a member's.
func menuFor(f *wire.Frame, id string) []Node {
	id, page, _ := strings.Cut(id, " ")
	if id == "tools" {
		group, all, _ := strings.Cut(page, " ")
		return toolMenu(group, all != "")
	}
	if id == "zoom" {
		items := []Item{{"Show the whole run", "zoom whole", "", false},
			{"Show the last election", "zoom election", "", false}, {"Show what is around now", "zoom now", "", false}}
		for _, c := range jumpClasses {
			items = append(items, Item{"Jump from " + c.text + " to " + c.text, strings.TrimSpace("marks " + c.word), "", false})
		}
		return append(menuTitle("Timeline"), itemNodes(items)...)
	}
	if id == "transport" {
		return transportMenu(f)
	}
	if m := member(f, id); m != nil {
		switch {
		case m.Standing.Outside():
			return outsiderMenu(m)
		case page == "more":
			return moreMenu(f, m)
		}
		return memberMenu(f, m)
	}
	if m := message(f, id); m != nil {
		return messageMenu(m)
	}
	if from, to, ok := strings.Cut(id, ">"); ok && member(f, from) != nil && member(f, to) != nil {
		return linkMenu(f, from, to)
	}
	if s := server(f, id); s != nil {
		return serverMenu(f, s)
	}
	for i := range f.Clients {
		if f.Clients[i].Name == id {
			return clientMenu(f, &f.Clients[i])
		}
	}
	return nil
}

// transportMenu has what a phone has no room for: what moves through time, and the buttons of the page's head.
func transportMenu(f *wire.Frame) []Node {
	var items []Item
	if undo := f.Playback.CanUndo; undo != "" {
		items = append(items, Item{"Undo " + undo, "undo", "", false})
	}
	if f.Playback.Speed == wire.Adaptive {
		items = append(items, Item{"Pace: at a fixed speed", "fixed", "", false})
	} else {
		items = append(items, Item{"Faster", "faster", "", false}, Item{"Slower", "slower", "", false},
			Item{"Pace: adaptive", "adaptive", "", false})
	}
	items = append(items, Item{"Back to the last mark", "jump -1", "", false},
		Item{"On to the next mark", "jump 1", "", false}, Item{"To the end", "live", "", false})
	for i, b := range f.Branches {
		if i != f.Branch {
			text := "Branch " + strconv.Itoa(i+1)
			if b.Text != "" {
				text += ": " + b.Text
			}
			items = append(items, Item{text, "goto " + strconv.Itoa(i), "", false})
		}
	}
	return append(menuTitle("More"), itemNodes(append(items, Item{"Lessons", "drawer", "", false},
		Item{"Plan a cluster", "plan", "", false}, Item{"Compare two runs", "compare", "", false},
		Item{"Class", "class", "", false}))...)
}

func memberMenu(f *wire.Frame, m *wire.Member) []Node {
	n := m.Name
	items := []Item{
		{"Explain", "select " + n, keyFor("select $"), false},
		{"Write here…", "op put " + n, keyFor("op put $"), false},
	}
	if m.Up {
		items = append(items, Item{"Crash", "member crash " + n, keyFor("member crash $"), true})
	} else {
		items = append(items, Item{"Restart", "member crash " + n, keyFor("member crash $"), false})
	}
	switch {
	case m.Up && m.Paused:
		items = append(items, Item{"Resume", "member pause " + n, keyFor("member pause $"), false})
	case m.Up:
		items = append(items, Item{"Freeze", "member pause " + n, keyFor("member pause $"), false})
	}
	if m.Up {
		items = append(items, Item{"Time out now", "member timeout " + n, keyFor("member timeout $"), false})
	}
	if len(f.Members) > 1 {
		label, cut := "Cut off", cutOff(f, n)
		if cut {
			label = "Heal"
		}
		items = append(items, Item{label, "member cut " + n, keyFor("member cut $"), !cut})
	}
	note := m.Note.Text
	if m.Note.Brief == "" { // the role, which stands above
		note = meaningOf(note)
	}
	items = append(items, Item{labelMore, "menu " + n + " more", "", false})
	menu := append(menuHead(n+" · "+roleText(m), note), itemNodes(items)...)
	if len(f.Members) > 1 {
		menu = append(menu, directions(f, n, true), directions(f, n, false))
	}
	return menu
}

// directions is a row of buttons that cut or mend one direction of each link of a member.
func directions(f *wire.Frame, name string, out bool) Node {
	row := []Node{}
	for _, o := range othersThan(f, name) {
		from, to := name, o
		if !out {
			from, to = o, name
		}
		label := "Cut " + from + " to " + to
		gone := cut(f, from, to) == wire.CutAlone
		if gone {
			label = "Mend " + from + " to " + to
		}
		row = append(row, button("link "+from+" "+to, attr("role", "menuitemcheckbox"), attr("tabindex", "-1"),
			attr("aria-checked", flag(gone)), attr("aria-label", label), when(gone, class("on")), o))
	}
	title := "Cut " + name + " →"
	if !out {
		title = "Cut → " + name
	}
	return h("div", class("sub"), attr("role", "group"), attr("aria-label", title), title, row)
}

// linkMenu says what goes from one member to another, and cuts or mends it.
func linkMenu(f *wire.Frame, from, to string) []Node {
	switch cut(f, from, to) {
	case wire.CutBySplit:
		return append(menuHead(from+" → "+to, to+" hears nothing from "+from+": the network is split."),
			itemNodes([]Item{{"Heal", "do heal", "", false}})...)
	case wire.CutAlone:
		return append(menuHead(from+" → "+to, to+" hears nothing from "+from+"."),
			itemNodes([]Item{{"Mend: " + to + " hears " + from + " again", "link " + from + " " + to, "", false}})...)
	}
	return append(menuHead(from+" → "+to, "Messages from "+from+" reach "+to+"."), itemNodes([]Item{
		{"Cut this direction only", "link " + from + " " + to, "", true},
		{"Cut both directions", "do cut " + from + " - " + to, "", true}, latencyItem(f, from, to)})...)
}

// latencyItem slows both directions of a way, or lets them take their own time again.
func latencyItem(f *wire.Frame, from, to string) Item {
	way := from + " - " + to
	if slices.ContainsFunc(f.Slow, func(w wire.Way) bool {
		return w.From == from && w.To == to || w.From == to && w.To == from
	}) {
		return Item{"Latency of " + way + ": as before", "do latency " + way + " default", "", false}
	}
	return Item{"Latency of " + way + ": 100 ms", "do latency " + way + " 100ms", "", true}
}

func messageMenu(m *wire.Message) []Node {
	id := messageID(m)
	items := []Item{{"Explain", "select " + id, "", false}}
	if m.Fate != wire.Lost {
		hold := "Hold"
		if m.Fate == wire.Held {
			hold = "Deliver"
		}
		items = append(items,
			Item{"Delay by 50 ms", "message delay " + id, "", false},
			Item{hold, "message hold " + id, "", false},
			Item{"Duplicate", "message duplicate " + id, "", false},
			Item{"Drop", "message drop " + id, "", true})
	}
	return append(menuHead(id+" · "+m.From+" → "+m.To+" · "+m.Label, m.Text), itemNodes(items)...)
}

func clientMenu(f *wire.Frame, c *wire.Client) []Node {
	way := c.Name + " - " + c.Endpoint
	off := Item{"Cut it off from " + c.Endpoint, "do cut " + way, "", true}
	if cut(f, c.Name, c.Endpoint) != wire.NotCut {
		off = Item{"Mend the way to " + c.Endpoint, "do mend " + way, "", false}
	}
	freeze := Item{"Freeze it", "do pause " + c.Name, "", true}
	if c.Paused {
		freeze = Item{"Let it go on", "do resume " + c.Name, "", false}
	}
	items := []Item{
		{"Explain", "select " + c.Name, "", false},
		{"Write…", "op put . " + c.Name, "", false},
		{"Read…", "op get . " + c.Name, "", false},
		{"Delete…", "op del . " + c.Name, "", true},
		{"Watch…", "op watch . " + c.Name, "", false},
		{"Transaction…", "op txn . " + c.Name, "", false},
		{"Grant a lease…", "op lease . " + c.Name, "", false},
		off, freeze,
	}
	return append(menuHead(c.Name+" → "+c.Endpoint, strings.TrimSpace(c.Activity+" "+c.Note)), itemNodes(items)...)
}

// menuHead keeps the line of its text even if there is none: what follows must not move under a finger.
func menuHead(title, text string) []Node {
	return []Node{h("div", class("head"), attr("role", "presentation"), h("b", title), h("span", text))}
}

// menuTitle is the head of a menu without a text.
func menuTitle(title string) []Node {
	return []Node{h("div", class("head"), attr("role", "presentation"), h("b", title))}
}

func itemNodes(items []Item) []Node {
	out := make([]Node, 0, len(items))
	for _, i := range items {
		b := button(i.Intent, attr("role", "menuitem"), attr("tabindex", "-1"), when(i.Away, class("away")), i.Label)
		if i.Key != "" {
			b.add(h("kbd", attr("aria-hidden", "true"), i.Key))
		}
		out = append(out, b)
	}
	return out
}
