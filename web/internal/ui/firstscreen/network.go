package firstscreen

import (
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/ui/h"
)

// network returns the members, the clients and the messages. Each names its place, and the style sheet knows where
// that is, so nothing that happens can move a member.
func (s *Scene) network() h.Node {
	members, clients, messages := h.El("div"), h.El("div"), h.El("div", h.Decorative())
	for i := range s.Members {
		members.Add(s.member(&s.Members[i]))
	}
	for _, c := range s.Clients {
		clients.Add(h.El("div", h.Class("fs-client"), h.Attr("data-from", c.Name), h.Attr("data-tone", c.Tone.String()),
			h.El("b", c.Title, " ", h.El("small", c.Name)), h.El("code", c.Command), h.El("span", c.Outcome)))
	}
	for _, m := range s.Messages {
		// The key makes it a new element, whose animation starts from the sender.
		messages.Add(h.El("div", h.Class("fs-message"), h.Attr("data-key", m.From+m.To+m.Label), s.flight(m),
			h.Flag("data-lost", m.Lost), m.Label))
	}
	return h.El("div", h.Class("fs-network"), h.Role("group"), h.Label(tr.T("Cluster")), s.wires(), members, clients,
		messages)
}

// between is the attribute for something that leads from one place to another.
func between(from, to string) any { return h.Attr("data-way", from+" "+to) }

// corner is the place at which the teammate's line to n1 goes around a partition that isolates n3.
const corner = "corner"

// detours reports whether a straight line between a client and a member would cross a partition that does not separate
// them.
func (s *Scene) detours(client, member string) bool {
	return s.Isolated == "n3" && client == "c2" && member == "n1"
}

// flight is the attribute for the part of a message's way on which it is drawn.
func (s *Scene) flight(m Message) any {
	switch {
	case s.detours(m.From, m.To):
		return between(corner, m.To)
	case s.detours(m.To, m.From):
		return between(m.From, corner)
	}
	return between(m.From, m.To)
}

func (s *Scene) wires() h.Node {
	wires := h.El("svg", h.Attr("viewBox", "0 0 100 100"), h.Attr("preserveAspectRatio", "none"), h.Decorative())
	add := func(class, from, to string) {
		wires.Add(h.El("line", h.Class(class), between(from, to), h.Attr("x2", "1")))
	}

	for i, a := range s.Members {
		for _, b := range s.Members[:i] {
			if s.Isolated != a.Name && s.Isolated != b.Name {
				add("fs-link", a.Name, b.Name)
			}
		}
	}
	for _, c := range s.Clients {
		if s.detours(c.Name, c.Endpoint) {
			add("fs-request", c.Name, corner)
			add("fs-request", corner, c.Endpoint)
		} else if c.Endpoint != "" {
			add("fs-request", c.Name, c.Endpoint)
		}
	}
	if s.Isolated != "" {
		bend := "bend-" + s.Isolated
		add("fs-cut", bend, "begin-"+s.Isolated)
		add("fs-cut", bend, "end-"+s.Isolated)
	}
	return wires
}

func (s *Scene) member(m *Member) h.Node {
	role := roleName(m.Role)
	return h.El("div", h.Class("fs-member"), h.Attr("data-from", m.Name), h.Attr("data-role", string(m.Role)),
		button("data-press", m.Click.Press, h.Title(m.Click.Label), h.El("b", m.Name), " ", h.El("span", role)),
		h.El("div", h.Class("fs-labels"),
			h.El("code", h.Flag("data-stale", m.Stale), m.Value),
			h.El("span", m.Note),
			h.El("b", h.Flag("data-alone", m.Alone), m.Side)))
}

func roleName(r Role) string {
	switch r {
	case Leader:
		return tr.T("leader")
	case Candidate:
		return tr.T("candidate")
	case Starting:
		return tr.T("starting")
	case Down:
		return tr.T("down")
	default:
		return tr.T("follower")
	}
}
