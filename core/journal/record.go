package journal

import (
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/rng"
	"github.com/etcdscope/etcdscope/core/rule"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/internal/msg"
)

// Kind says what a record is about.
type Kind uint8

// The kinds, with the fields of Record that they use.
const (
	Commanded   Kind = iota // Command
	Ineffective             // Command, Text: a command of the tape that could not apply
	Sent                    // Packet, Until: when it is due; a packet that is never due was lost or held at once
	Received                // Packet
	Lost                    // Packet, Text: why
	Held                    // Packet
	AtMember                // Member
	AtClient                // Client
	Violated                // Text: what was seen
)

// Record is one thing that happened. Cause is the Seq of the record that led to it, 0 if nothing in the run did.
type Record struct {
	Seq, Cause uint64
	Turn       uint64
	At         sim.Time
	Where      sim.Host // 0: the network, or the person
	Kind       Kind
	Rule       rule.ID
	Leader     sim.Host // the newest leader just before this happened, or 0 if it had stopped leading
	// HeldUp are the members that were waiting for a slow or stalled disk, with a bit for each as in sim.Set. It is set
	// only for the events of an election that this can explain.
	HeldUp  uint16
	Until   sim.Time
	Packet  *Packet
	Command script.Command
	Client  *client.Event
	Member  etcd.Event
	Text    string

	reason msg.Frozen // Text for translation, unless it is the same in every language
}

// fold mixes the record into a hash, all but its texts, which follow from the rest.
func (r *Record) fold(h uint64) uint64 {
	h = rng.Mix(h, uint64(r.At)<<16|uint64(r.Where)<<8|uint64(r.Kind))
	h = rng.Mix(h, r.Cause<<8|uint64(r.Rule))
	switch r.Kind {
	case Sent:
		return r.Packet.fold(rng.Mix(h, uint64(r.Until)))
	case Received, Lost, Held:
		return rng.Mix(h, r.Packet.ID)
	case AtMember:
		e := &r.Member
		h = rng.Mix(h, uint64(e.Kind)<<56^uint64(e.Index)<<24^uint64(e.Last))
		h = rng.Mix(h, e.Request<<32^uint64(e.Revision)<<8^uint64(e.Count))
		return rng.Mix(h, uint64(e.Raft.Kind)<<56^uint64(e.Raft.Term)<<32^uint64(e.Raft.Peer)<<24^uint64(e.Raft.Index))
	case AtClient:
		if r.Client.Kind >= client.Queued {
			h = rng.Mix(h, uint64(r.Client.Endpoint))
			return rng.Mix(h, uint64(r.Client.Kind)<<56^r.Client.Task<<8^r.Client.TextCode())
		}
		if r.Client.Kind >= client.WatchCalled {
			x := &r.Client.Watch
			return rng.Mix(h, uint64(r.Client.Kind)<<56^uint64(x.ID)<<40^uint64(x.Endpoint)<<32^uint64(x.Next))
		}
		op := &r.Client.Operation
		return rng.Mix(h, op.Request.ID<<16^uint64(op.Endpoint)<<8^uint64(op.Outcome))
	case Commanded, Ineffective:
		return rng.Mix(h, rng.Name(r.Command.String()))
	}
	return h
}

// Overwritten returns how many entries a member has taken out of its log, because they contradict the leader's.
func (r *Record) Overwritten() int64 {
	if e := &r.Member.Raft; r.Member.Kind == etcd.RaftEvent && e.Kind == raft.Truncated {
		return int64(e.Last - e.Index + 1)
	}
	return 0
}
