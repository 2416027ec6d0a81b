package raftview

import (
	"iter"

	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/journal"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/web/internal/narrate/raftcard"
	"github.com/etcdscope/etcdscope/web/internal/narrate/say"
)

// Stage is how far a message has come.
type Stage uint8

// The stages.
const (
	InFlight Stage = iota
	Held
	Lost
	Delivered
)

// trip is what has become of a Raft message so far.
type trip struct {
	packet *journal.Packet
	stage  Stage
	at     sim.Time     // when it arrives, arrived or was lost
	seq    uint64       // the record of its arrival or loss
	turn   uint64       // in which its receiver handled it
	effect *raft.Event  // the first thing that it made Raft do, if any
	reason say.Sentence // why it was lost
}

// The view looks back no further than the journal reaches after a seek, so that a moment looks the same however the
// run got there.
const (
	recentTurns   = 192
	recentRecords = 960
)

// recent yields the latest records, newest first.
func recent(w *world.World) iter.Seq[*journal.Record] {
	return func(yield func(*journal.Record) bool) {
		j := w.Journal()
		for back := uint64(1); back <= recentRecords && back < j.Next(); back++ {
			r := j.At(j.Next() - back)
			if r == nil || r.Turn+recentTurns < w.Turn() || !yield(r) {
				return
			}
		}
	}
}

func raftEvent(r *journal.Record) *raft.Event {
	if r.Kind != journal.AtMember || r.Member.Kind != etcd.RaftEvent {
		return nil
	}
	return &r.Member.Raft
}

// find returns the trip of a Raft message that is in flight or has ended recently, or nil.
func find(w *world.World, id uint64) *trip {
	if id == 0 {
		return nil
	}
	for _, flight := range w.InFlight() {
		if flight.ID == id && flight.Raft() != nil {
			return underway(flight)
		}
	}
	for r := range recent(w) {
		switch {
		case r.Packet == nil || r.Packet.ID != id || r.Packet.Raft() == nil:
		case r.Kind == journal.Received:
			return delivered(w.Journal(), r)
		case r.Kind == journal.Lost:
			return &trip{packet: r.Packet, stage: Lost, at: r.At, seq: r.Seq, reason: raftcard.Loss(r)}
		}
	}
	return nil
}

func underway(flight world.Flight) *trip {
	if flight.Due < 0 {
		return &trip{packet: flight.Packet, stage: Held}
	}
	return &trip{packet: flight.Packet, stage: InFlight, at: flight.Due}
}

// delivered follows an arrival to its effect, which comes in a later turn if the receiver's CPU was busy.
func delivered(j *journal.Journal, arrival *journal.Record) *trip {
	t := &trip{packet: arrival.Packet, stage: Delivered, at: arrival.At, seq: arrival.Seq, turn: arrival.Turn}
	for seq := arrival.Seq + 1; seq < j.Next(); seq++ {
		r := j.At(seq)
		if event := raftEvent(r); event != nil && r.Cause == arrival.Seq {
			effect := *event
			t.turn, t.effect = r.Turn, &effect
			break
		}
	}
	return t
}

// lastDecisive returns the latest message that made its receiver decide something, which an idle heartbeat does not.
// It returns nil if a command, a timeout or a new write has changed the subject since.
func lastDecisive(w *world.World) *trip {
	for r := range recent(w) {
		if r.Kind == journal.Commanded {
			return nil
		}
		event := raftEvent(r)
		if event == nil {
			continue
		}
		if event.Kind == raft.ElectionTimedOut || event.Rule == rule.LeaderAppendOnly {
			return nil
		}
		cause := w.Journal().At(r.Cause)
		if cause != nil && cause.Kind == journal.Received && cause.Packet.Raft() != nil {
			return find(w, cause.Packet.ID)
		}
	}
	return nil
}

// nextToArrive returns the first message other than a heartbeat that is about to reach a running member, or nil.
func nextToArrive(w *world.World) (next *trip) {
	for _, flight := range w.InFlight() {
		sent := flight.Raft()
		if sent == nil || isHeartbeat(sent.Type) || flight.Due < 0 || !raftcard.Obstacle(w, flight.Packet).IsZero() {
			continue
		}
		if next == nil || flight.Due < next.at {
			next = underway(flight)
		}
	}
	return next
}

func isHeartbeat(t raft.MessageType) bool {
	return t == raft.MsgHeartbeat || t == raft.MsgHeartbeatResp
}

// lastRepair returns when a recent command may have unblocked a link, or -1.
func lastRepair(w *world.World) sim.Time {
	for r := range recent(w) {
		switch r.Command.(type) {
		case script.Heal, script.Mend, script.Split:
			return r.At
		}
	}
	return -1
}
