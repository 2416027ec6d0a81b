// Package certificates is the Certificates view: which certificate each connection uses, and the checks of one of them.
// On the page it opens on the map alone, and a press on a connection adds that connection's checks.
//
//	[etcdctl]   [API server]      n2 → n1
//	      ✓      ✓                1. n2 checks n1's certificate
//	   [server.crt] [server.crt]     ✕ Dates   expired
//	       (n1)         (n2)         · Name    …
//	    [peer.crt]   [peer.crt]   2. n1 checks n2's certificate
//	         ╰───── ! ─────╯      what each of them reports
package certificates

import (
	"cmp"
	"slices"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/base/order"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/view"
)

// View is the Certificates view.
var View = viewdef.View{ID: "certificates", Title: tr.Mark("Certificates"), Occasional: true, Costly: true,
	Pace: viewdef.Brisk, Concerns: concerns, New: func() viewdef.Model { return &Model{} }}

func concerns(c script.Command) bool {
	_, expires := c.(script.ExpireCert)
	return expires
}

// State is how a connection is doing. The later ones deserve more attention.
type State uint8

// The states.
const (
	Closed    State = iota // for some other reason than TLS
	Mended                 // it failed, but would succeed now
	Open                   // and a new one would succeed too
	Succeeded              // a command has used it, and ended
	AtRisk                 // it is open, but a new one would fail
	Failed
)

// Model is the state of the view.
type Model struct {
	Members       []Member
	Callers       []Caller
	Connections   []Connection
	Detail        Detail // of the chosen connection, or else of the one that deserves most attention
	ShowsChecks   bool   // the user has asked for the Detail
	HasHandshakes bool   // even if none of them is drawn
	Worst         State
	Rejection     topic.Rejection // of that connection, if it is AtRisk or has Failed

	chosen    string   // a connection's ID
	preferred sim.Host // a figure shows one of this host's connections
	onlyPeers bool
}

// Member has the certificates of a member's two ports.
type Member struct {
	Name         string
	Server, Peer Tag
}

// Caller is an API server, or a client's latest etcdctl or curl.
type Caller struct {
	Name, Program string
	Tag           Tag
}

// Connection is the latest handshake between two hosts.
type Connection struct {
	From, To string
	IsPeer   bool
	State    State
}

func (c Connection) id() string { return c.From + ">" + c.To }

// The settings.
const (
	showChecks int64 = iota // of the connection with an ID, or without one of the worst
	hideChecks
)

// Adjust implements viewdef.Adjustable.
func (m *Model) Adjust(a action.Adjust) {
	m.chosen = a.Text
	m.ShowsChecks = a.Setting == showChecks
}

// Configure implements viewdef.Configurable.
func (m *Model) Configure(option string) bool {
	if host, isHost := sim.ParseHost(option); isHost {
		m.preferred = host
		return true
	}
	m.onlyPeers = m.onlyPeers || option == "peers"
	return slices.Contains([]string{"map", "checks", "peers", "brief"}, option)
}

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	*m = Model{ShowsChecks: m.ShowsChecks, chosen: m.chosen, preferred: m.preferred, onlyPeers: m.onlyPeers}
	all := m.attempts(w)
	m.HasHandshakes = len(w.Handshakes()) > 0
	list := slices.DeleteFunc(slices.Clone(all), func(a attempt) bool { return a.offMap })
	for i := range w.Members() {
		h := sim.Member(i + 1)
		m.Members = append(m.Members, Member{h.String(), memberTag(w, h, false, list), memberTag(w, h, true, list)})
	}
	for _, a := range list {
		m.Connections = append(m.Connections, a.connection())
	}
	m.Callers = callers(w, list)

	list = slices.DeleteFunc(all, func(a attempt) bool { return a.offMap && a.state != Failed })
	if len(list) == 0 {
		return
	}
	worst := slices.MaxFunc(list, byAttention)
	m.Worst = worst.state
	m.Rejection = worst.rejection
	shown := slices.MaxFunc(list, func(a, b attempt) int {
		return cmp.Or(cmp.Compare(m.interest(a), m.interest(b)), byAttention(a, b))
	})
	m.Detail = shown.detail()
}

func (m *Model) interest(a attempt) int {
	switch {
	case a.connection().id() == m.chosen:
		return 2
	case a.From == m.preferred:
		return 1
	}
	return 0
}

// attempts returns the handshakes to draw. Of the clients, only the latest few have room.
func (m *Model) attempts(w *world.World) (list []attempt) {
	const clientsMost = 3
	all := w.Handshakes()
	var recent []sim.Host
	for _, h := range order.Sorted(all, newestFirst) {
		if h.From.IsClient() && !slices.Contains(recent, h.From) && len(recent) < clientsMost {
			recent = append(recent, h.From)
		}
	}
	for _, h := range all {
		if h.From.IsMember() || !m.onlyPeers && (h.From.IsServer() || slices.Contains(recent, h.From)) {
			list = append(list, newAttempt(w, h))
		}
	}
	return list
}

func newestFirst(a, b world.Handshake) int { return cmp.Compare(b.At, a.At) }

// callers returns them in the order of the first member that each connects to, so that few lines cross.
func callers(w *world.World, list []attempt) (found []Caller) {
	byMember := func(a, b attempt) int { return cmp.Compare(a.To, b.To) }
	for _, first := range order.Sorted(list, byMember) {
		name := first.From.String()
		if first.From.IsMember() || slices.ContainsFunc(found, func(c Caller) bool { return c.Name == name }) {
			continue
		}
		own := slices.DeleteFunc(slices.Clone(list), func(a attempt) bool { return a.From != first.From })
		latest := slices.MinFunc(own, func(a, b attempt) int { return newestFirst(a.Handshake, b.Handshake) })
		found = append(found, Caller{name, latest.Program, callerTag(w, latest)})
	}
	return found
}
