package realtime

import (
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
)

// Link is the way from a client machine to a member. Both count from 1.
type Link struct{ Client, Member int }

// LinkState is what a program on the client machine finds at the other end.
type LinkState struct {
	Incarnation uint32 // of the member's process; 0 if none runs
	Silent      bool   // the process is paused, or does not serve clients yet
	Stopping    bool   // it is shutting down cleanly
	Resets      uint32 // how often the link's connections have been reset
	CutIn       bool   // nothing gets to the member
	CutOut      bool   // nothing gets back

	ReceiveLimit int // the size of the largest gRPC message that the process accepts
}

// links remembers the states that have been reported.
type links struct {
	known  [sim.MaxClients][sim.MaxMembers]*LinkState
	update func(Link, LinkState)
}

func (l *links) refresh(w *world.World) {
	for k := range w.Clients() {
		for i := range w.Members() {
			link := Link{Client: k + 1, Member: i + 1}
			if state, known := stateOf(w, link), l.known[k][i]; known == nil || state != *known {
				l.known[k][i] = new(state)
				l.update(link, state)
			}
		}
	}
}

func stateOf(w *world.World, l Link) LinkState {
	from, to := sim.Client(l.Client), sim.Member(l.Member)
	s := LinkState{CutIn: w.Network().Cut(from, to), CutOut: w.Network().Cut(to, from)}
	s.Resets = w.Resets(from, to)
	if m := w.Members()[l.Member-1]; m.Up() {
		s.Incarnation = m.Incarnation()
		s.Silent = m.Paused() || !m.Serving()
		s.Stopping = m.Stopping()
		s.ReceiveLimit = m.ReceiveLimit()
	}
	return s
}
