// Package convert writes our values in the form of go.etcd.io/raft, so that the two can be compared or printed alike.
package convert

import (
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/test/oracle/release"
	pb "go.etcd.io/raft/v3/raftpb"
)

// IDs returns members in their form.
func IDs(ids []raft.ID) []uint64 {
	var out []uint64
	for _, id := range ids {
		out = append(out, uint64(id))
	}
	return out
}

// Conf returns a configuration in their form.
func Conf(c raft.ConfState) release.ConfState {
	return release.Held(&pb.ConfState{
		Voters: IDs(c.Voters), Learners: IDs(c.Learners), VotersOutgoing: IDs(c.VotersOutgoing),
		LearnersNext: IDs(c.LearnersNext), AutoLeave: release.Field(c.AutoLeave),
	})
}

// Hard returns what must survive a crash in their form.
func Hard(h raft.HardState) (out release.HardState) {
	if h == (raft.HardState{}) {
		return out
	}
	return release.Held(&pb.HardState{
		Term: release.Field(uint64(h.Term)), Vote: release.Field(uint64(h.Vote)), Commit: release.Field(uint64(h.Commit)),
	})
}

// Snapshot returns a snapshot in their form.
func Snapshot(s *raft.Snapshot) release.Snapshot {
	return release.Held(&pb.Snapshot{Data: s.Data, Metadata: release.Held(&pb.SnapshotMetadata{
		Index: release.Field(uint64(s.Index)), Term: release.Field(uint64(s.Term)), ConfState: Conf(s.Conf),
	})})
}

// Entries returns entries in their form.
func Entries(es []raft.Entry) []release.Entry {
	var out []release.Entry
	for _, e := range es {
		their := &pb.Entry{Data: e.Data}
		if !e.Sparse || e.Index != 0 {
			their.Term, their.Index = release.Field(uint64(e.Term)), release.Field(uint64(e.Index))
		}
		if !e.Sparse || e.Type != raft.EntryNormal {
			their.Type = release.Field(pb.EntryType(e.Type))
		}
		out = append(out, release.Held(their))
	}
	return out
}

// Change returns the change in their form: ConfChange for V1, ConfChangeV2 otherwise.
func Change(cc raft.ConfChange) pb.ConfChangeI {
	var changes []release.ConfChangeSingle
	for _, c := range cc.Changes {
		changes = append(changes, release.Change(pb.ConfChangeType(c.Type), uint64(c.ID)))
	}
	if cc.V1 {
		return release.ConfChange(cc.Tag, changes[0], cc.Context)
	}
	return &pb.ConfChangeV2{
		Transition: release.Field(pb.ConfChangeTransition(cc.Transition)), Changes: changes, Context: cc.Context,
	}
}

// Message returns a message in their form.
func Message(m *raft.Message) release.Message {
	number := release.Field[uint64]
	out := &pb.Message{
		Type: release.Field(pb.MessageType(m.Type)), To: number(uint64(m.To)), From: number(uint64(m.From)),
		Term: number(uint64(m.Term)), LogTerm: number(uint64(m.LogTerm)), Index: number(uint64(m.Index)),
		Entries: Entries(m.Entries), Commit: number(uint64(m.Commit)), Vote: number(uint64(m.Vote)),
		Reject: release.Field(m.Reject), RejectHint: number(uint64(m.RejectHint)), Context: m.Context,
	}
	if m.Snapshot != nil {
		out.Snapshot = release.Ref(Snapshot(m.Snapshot))
	}
	for i := range m.Responses {
		out.Responses = append(out.Responses, Message(&m.Responses[i]))
	}
	return release.Held(out)
}
