package menu

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
	"github.com/etcdscope/etcdscope/web/internal/ui/machine"
	"github.com/etcdscope/etcdscope/web/scene"
	"github.com/etcdscope/etcdscope/web/wire"
)

// For returns the menu of a machine, a link or a message. It returns nil if that is gone.
func For(f *wire.Frame, p action.Popup) []h.Node {
	if m := machine.Member(f, p.Subject); m != nil {
		switch {
		case p.Kind == action.LinkMenu:
			return linkMenu(f, p.Subject, p.To)
		case m.Standing.Outside() && f.Run.Hosts != "": // Only an etcd command line can start it.
			return h.List(Head(m.Name, m.Note.Text), explain(m.Name))
		case m.Standing.Outside():
			return outsiderMenu(m)
		case p.Kind == action.AdvancedMenu:
			return advancedMenu(f, m)
		}
		return memberMenu(f, m)
	}
	if m := machine.Message(f, p.Subject); m != nil {
		return messageMenu(f, m)
	}
	if s := machine.Server(f, p.Subject); s != nil {
		return serverMenu(f, s)
	}
	if c := machine.Client(f, p.Subject); c != nil {
		return clientMenu(f, c)
	}
	return nil
}

func explain(name string) h.Node { return Shortcut(tr.T("Explain"), machine.Explain(name), name) }

// fault returns the item that starts a fault or, if it is active, ends it.
func fault(kind action.FaultKind, name string, active bool, start, end string) h.Node {
	if active {
		start = end
	}
	return Shortcut(start, action.Fault{Kind: kind, Machine: name}, name, Danger(!active && kind != action.Freeze))
}

func processFaults(name string, up, paused bool) []h.Node {
	return h.List(fault(action.Crash, name, !up, tr.T("Crash"), tr.T("Restart")),
		h.If(up, fault(action.Freeze, name, paused, tr.T("Pause process"), tr.T("Resume process"))))
}

func serverMenu(f *wire.Frame, s *wire.Server) []h.Node {
	return h.List(Head(s.Name+" → "+s.Endpoint, s.Note.Text), explain(s.Name), processFaults(s.Name, s.Up, s.Paused),
		fault(action.Isolate, s.Name, machine.Cut(f, s.Name, s.Endpoint) != wire.NotCut,
			tr.T("Disconnect from %s", s.Endpoint), tr.T("Reconnect to %s", s.Endpoint)),
		latencyItem(f, s.Name, s.Endpoint),
		Item(tr.T("Show resourceVersions"), action.Table{ID: "kubernetes"}),
		Item(tr.T("Add 1,000 pod informers"), action.Run{Script: machine.InformersCommand(f, s.Name), Play: true}))
}

func clientMenu(f *wire.Frame, c *wire.Client) []h.Node {
	request := func(label string, form action.Form) h.Node {
		return Item(label, action.Request{Form: form, Client: c.Name})
	}
	ends := c.Name + " - " + c.Endpoint
	connection := Command(tr.T("Disconnect from %s", c.Endpoint), "cut "+ends, Danger(true))
	if machine.Cut(f, c.Name, c.Endpoint) != wire.NotCut {
		connection = Command(tr.T("Reconnect to %s", c.Endpoint), "mend "+ends)
	}
	process := Command(tr.T("Pause process"), "pause "+c.Name)
	if c.Paused {
		process = Command(tr.T("Resume process"), "resume "+c.Name)
	}
	return h.List(Head(c.Name+" → "+c.Endpoint, strings.TrimSpace(c.Activity+" "+c.Note)), explain(c.Name),
		request(tr.T("Write a key…"), action.Put), request(tr.T("Read a key…"), action.Get),
		request(tr.T("Delete a key…"), action.Delete), request(tr.T("Watch keys…"), action.Watch),
		request(tr.T("Run a transaction…"), action.Transaction), request(tr.T("Grant a lease…"), action.Lease),
		connection, process)
}

func linkMenu(f *wire.Frame, from, to string) []h.Node {
	title, toggle := from+" → "+to, machine.LinkCommand(f, from, to)
	switch machine.Cut(f, from, to) {
	case wire.CutBySplit:
		return h.List(Head(title, tr.T("A partition blocks messages from %s to %s.", from, to)),
			Item(tr.T("Heal the network"), action.Run{Script: "heal", Play: true}))
	case wire.CutAlone:
		return h.List(Head(title, tr.T("Messages from %s to %s are blocked.", from, to)),
			Command(tr.T("Unblock this direction"), toggle))
	}
	if slices.Contains(f.Rejected, wire.Link{From: from, To: to, By: wire.CutByTLS}) {
		return h.List(Head(title, tr.T("The TLS handshake between %s and %s fails", from, to)),
			Item(tr.T("Certificates"), action.Show{ID: "certificates"}))
	}
	return h.List(Head(title, tr.T("Messages from %s reach %s.", from, to)),
		Command(tr.T("Block this direction"), toggle, Danger(true)),
		Command(tr.T("Block both directions"), "cut "+from+" - "+to, Danger(true)), latencyItem(f, from, to))
}

// latencyItem slows down both directions of a link, or restores their latency.
func latencyItem(f *wire.Frame, from, to string) h.Node {
	command := "latency " + from + " - " + to
	if slices.ContainsFunc(f.Slow, func(w wire.Way) bool {
		return w.From == from && w.To == to || w.From == to && w.To == from
	}) {
		return Command(tr.T("Restore the latency to %s", to), command+" default")
	}
	return Command(tr.T("Set the latency to %s to 100 ms", to), command+" 100ms")
}

func messageMenu(f *wire.Frame, m *wire.Message) []h.Node {
	name := scene.MessageID(m.ID)
	items := h.List(Head(name+" · "+m.From+" → "+m.To+" · "+m.Label, m.Text), Item(tr.T("Explain"), machine.Explain(name)))
	if m.Fate == wire.Lost {
		return items
	}
	return append(items, Command(tr.T("Delay by 50 ms"), machine.MessageCommand(f, "delay", name)),
		Command(HoldLabel(m), machine.MessageCommand(f, "hold", name)),
		Command(tr.T("Duplicate"), "duplicate "+name), Command(tr.T("Drop"), "drop "+name, Danger(true)))
}

// HoldLabel names the action that holds a message, or delivers it if it is held.
func HoldLabel(m *wire.Message) string {
	if m.Fate == wire.Held {
		return tr.T("Deliver")
	}
	return tr.T("Hold")
}
