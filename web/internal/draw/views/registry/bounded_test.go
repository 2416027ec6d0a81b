package registry_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/etcdscope/etcdscope/internal/testkit/tier"
	"github.com/etcdscope/etcdscope/web/engine"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/registry"
	"github.com/etcdscope/etcdscope/web/page"
	"github.com/etcdscope/etcdscope/web/panels"
	"github.com/etcdscope/etcdscope/web/wire"
)

// longest returns the longest text that elements show, as content or as a tooltip.
func longest(nodes []page.Node) (text string) {
	for _, n := range nodes {
		texts := []string{text, n.Text, longest(n.Kids)}
		for _, a := range n.Attrs {
			if a.Name == "title" || a.Name == "aria-label" {
				texts = append(texts, a.Value)
			}
		}
		text = slices.MaxFunc(texts, func(a, b string) int { return len(a) - len(b) })
	}
	return text
}

// staysSmall opens every view, every table and some cards.
func (u *user) staysSmall() {
	u.t.Helper()
	check := func(part, text string, most int) {
		if len(text) > most {
			u.t.Errorf("%s has %d bytes: %.100q", part, len(text), text)
		}
	}
	show := func(kind wire.ActionKind, what string) {
		r, _ := u.engine.Tick(wire.Tick{Version: wire.Version, Full: true, Actions: []wire.Action{{Kind: kind, Text: what}}})
		u.frame = r.Frame
		for name, part := range map[string]any{"events": r.Frame.Events, "card": r.Frame.Why, "caption": r.Frame.Caption,
			"clients": r.Frame.Clients, "messages": r.Frame.Messages, "summary": r.Frame.Summary,
			"branches": r.Frame.BranchList, "playback": r.Frame.Playback} {
			data, _ := wire.Encode(part)
			check(what+": "+name, string(data), 12_000)
		}
	}
	for _, v := range registry.All {
		show(wire.Panel, v.ID)
		p := u.draw(desktop)
		check(v.ID, p.Text+p.Caption.Text, 12_000)
		for i := range p.Shapes {
			check(v.ID, p.Shapes[i].Title, 1000)
		}
		for _, s := range p.Spots {
			check(v.ID, s.Label, 1000)
		}
	}
	for _, p := range panels.Pages() {
		show(wire.Panel, p.ID)
		if u.frame.Content != nil {
			check("the table "+p.ID, longest(p.Render(u.frame.Content, u.frame)), 2000)
		}
	}
	for _, m := range u.frame.Timeline.Marks {
		check("the timeline", m.Text, 1000)
	}
	show(wire.Select, "n1")
	show(wire.Select, "c1")
	for _, m := range u.frame.Timeline.Marks[max(len(u.frame.Timeline.Marks)-6, 0):] {
		show(wire.Select, wire.Selection{Of: wire.SelectRecord, Number: int64(m.Seq)}.String())
	}
	for _, line := range u.console {
		if len(line) > 70_000 {
			u.t.Fatalf("the console got %d bytes at once: %.80q", len(line), line)
		}
	}
}

func openWithTables(t *testing.T) *user {
	u := &user{t: t, engine: engine.New(panels.Views())}
	u.send(wire.Action{Kind: wire.Refresh})
	return u
}

// example returns the button that a view offers while it has nothing to show.
func (u *user) example(id string) action.Action {
	u.send(wire.Action{Kind: wire.Panel, Text: id})
	for _, s := range u.draw(desktop).Spots {
		if s.ID == "example" {
			return s.Action
		}
	}
	return nil
}

func TestExampleButtonsInPairs(t *testing.T) {
	var ids []string
	for _, v := range registry.All {
		if openWithTables(t).example(v.ID) != nil {
			ids = append(ids, v.ID)
		}
	}
	if len(ids) < 6 {
		t.Fatalf("only %v have an example", ids)
	}
	for _, first := range tier.Every(4, ids) {
		for _, second := range ids {
			if first == second {
				continue
			}
			t.Run(first+" then "+second, func(t *testing.T) {
				u := openWithTables(t)
				u.run("config quota=200MiB") // It fills with values of 100 kB, ten times sooner than the default.
				u.perform(u.example(first))
				if example := u.example(second); example != nil {
					u.perform(example)
				} else if second == "disk" {
					u.click("Fill the database")
				} else {
					return // The first example has given this view something to show.
				}
				u.staysSmall()
			})
		}
	}
}

func TestLongKeysAndValuesStaySmall(t *testing.T) {
	u := openWithTables(t)
	u.run("run until leader\ncontrolplane start\nwatch '' --prefix\nrun 3s")
	// A typed line can have 4 KiB, so the shell and the load make the longest keys and values.
	u.run("long=$(seq 1 4000 | tr -d '\\n')\nload 20/s --key-size 30000 --val-size 300000\nrun 2s\nload off")
	for i := range 12 {
		u.run(fmt.Sprintf("put key%d --size 1000000\netcdctl put %[1]d$long $long\netcdctl get %[1]d$long\n"+
			"etcdctl watch %[1]d$long &\nkubectl create configmap c%[1]d --from-literal=a=$long\nrun 1s", i))
	}
	u.run("get '' --prefix\nrun 1s")
	u.staysSmall()
}
