// Package commentary has the sentences of the first screen, whose reader has never heard of Raft. They say "majority"
// and leave out terms and indexes, and they take for granted that the cluster has three voters.
//
// A Topic is something that may happen during an experiment. It is asked at every instant, and answers only at those
// at which its sentence is true. So whoever runs the experiment decides what is worth showing, but not what is said.
package commentary

import (
	"slices"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/internal/claim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// Majority is how many of the three members a write or an election needs.
const Majority = 2

// Visitor is the client that the sentences call "you". Any other is a teammate.
var Visitor = sim.Client(1)

// Remark is a sentence about one instant, and the messages that it is about.
type Remark struct {
	Text     say.Sentence
	Messages []*journal.Packet
}

// Topic returns its remark on the instant that a world is at, or the zero value.
type Topic func(w *world.World) Remark

func member(w *world.World, h sim.Host) *etcd.Member { return w.Members()[h.Number()-1] }

// membersThat returns the members, running or not, for which a condition holds.
func membersThat(w *world.World, holds func(sim.Host, *etcd.Member) bool) (hosts say.Hosts) {
	for i, m := range w.Members() {
		if h := sim.Member(i + 1); holds(h, m) {
			hosts = hosts.With(h)
		}
	}
	return hosts
}

// Leads reports whether a member takes itself for the leader, rightly or not.
func Leads(m *etcd.Member) bool { return m.Up() && m.Node().Role() == raft.Leader }

// Reached returns the running members that a machine can reach, which may include itself.
func Reached(w *world.World, from sim.Host) say.Hosts {
	return membersThat(w, func(h sim.Host, m *etcd.Member) bool { return m.Up() && !readings.Blocked(w, from, h) })
}

// isAlone reports whether a running member can reach no other.
func isAlone(w *world.World, h sim.Host) bool { return member(w, h).Up() && Reached(w, h).Len() == 1 }

func alone(h sim.Host) claim.Claim { return claim.Is(h, claim.Connected, 1) }

// justSent returns the chosen ones among the messages that were sent at this instant, including those that are lost.
// One that was sent before a command belongs to the previous experiment.
func justSent(w *world.World, chosen func(*journal.Packet) bool) (packets []*journal.Packet) {
	j := w.Journal()
	for seq := j.Next() - 1; seq >= j.First(); seq-- {
		r := j.At(seq)
		if r == nil || r.At < w.Now() || r.Kind == journal.Commanded {
			break
		}
		isSent := r.Kind == journal.Sent || r.Kind == journal.Lost && r.Packet.Sent == w.Now()
		if !isSent || !chosen(r.Packet) {
			continue
		}
		isRepeated := slices.ContainsFunc(packets, func(p *journal.Packet) bool {
			return p.From == r.Packet.From && p.To == r.Packet.To
		})
		if !isRepeated {
			packets = append(packets, r.Packet)
		}
	}
	slices.Reverse(packets)
	return packets
}

// ofType chooses the Raft messages of a type, except for refusals.
func ofType(kind raft.MessageType) func(*journal.Packet) bool {
	return func(p *journal.Packet) bool { return p.Raft() != nil && p.Raft().Type == kind && !p.Raft().Reject }
}
