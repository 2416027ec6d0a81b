// Package quorum is the Quorum view: the members that are up and connected, against the number that a write needs.
//
//	(n1) (n2) (n3) (n4) (n5)
//	      Writes succeed
//	     ■ ■ ■ | □ □
//	members   1 2 3 4 5 …
//	quorum    1 2 2 3 3 …
package quorum

import (
	"fmt"
	"slices"

	"github.com/etcdscope/etcdscope/core/run"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/draw/action"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/inspect"
	"github.com/etcdscope/etcdscope/web/internal/draw/views/viewdef"
	"github.com/etcdscope/etcdscope/web/internal/narrate/status"
	"github.com/etcdscope/etcdscope/web/internal/narrate/topic"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
	"github.com/etcdscope/etcdscope/web/view"
	"github.com/etcdscope/etcdscope/web/wire"
)

// View is the Quorum view.
var View = viewdef.View{ID: "quorum", Title: tr.Mark("Quorum"), Occasional: true, Pace: viewdef.Brisk,
	New: func() viewdef.Model { return &Model{} }}

// Model is what the view shows in addition to the frame's members.
type Model struct {
	Repairs      []string
	Voters       []string
	Connected    []string          // the largest group of voters that can work together
	PartlyLinked []string          // the voters that can reach some member of that group
	Leader       string            // the leader, if it is in that group
	Slow         map[string]string // what is wrong with each member's disk
	Quorum       topic.Quorum
	Backlog      topic.Backlog
}

// Project implements viewdef.Model.
func (m *Model) Project(r *run.Run, _ view.Lens) {
	w := r.World()
	now := status.Of(w)
	*m = Model{Slow: map[string]string{}, Quorum: topic.QuorumOf(now), Backlog: topic.BacklogOf(w)}
	for _, id := range inspect.Voters(w) {
		m.Voters = append(m.Voters, sim.Member(id.Machine()).String())
	}
	connected := inspect.Connected(w)
	for _, h := range inspect.Running(w) {
		if slices.ContainsFunc(connected, func(other sim.Host) bool { return inspect.Linked(w, h, other) }) {
			m.PartlyLinked = append(m.PartlyLinked, h.String())
		}
	}
	for _, h := range connected {
		m.Connected = append(m.Connected, h.String())
		m.Slow[h.String()] = readings.DiskTrouble(w, w.Members()[h.Number()-1])
	}
	if slices.Contains(m.Connected, m.Quorum.Leader.String()) {
		m.Leader = m.Quorum.Leader.String()
	}
	m.Repairs = inspect.Repairs(w, now)
}

// resize returns the action that starts a new run of another size.
func resize(members int, run *wire.Run) action.Action {
	settings := fmt.Sprintf("config members=%d preset=%s version=%s seed=%d", members, run.Preset, run.Etcd, run.Seed)
	return inspect.Play(settings, "run until leader")
}
