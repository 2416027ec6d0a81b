package convert

import (
	"fmt"
	"testing"

	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/test/oracle/release"
	pb "go.etcd.io/raft/v3/raftpb"
)

// FuzzConfChange gives the same bytes to core/raft and to etcd's own protobuf code. What etcd refuses, core/raft
// refuses; what core/raft reads, etcd reads.
func FuzzConfChange(f *testing.F) {
	for _, c := range []raft.ConfChange{
		{V1: true, Changes: []raft.Change{{Type: raft.AddLearner, ID: 1 << 60}}, Context: []byte("url"), Tag: 1 << 63},
		{Transition: 2, Changes: []raft.Change{{Type: raft.AddNode, ID: 4}, {Type: raft.RemoveNode, ID: 300}},
			Context: []byte("x")},
	} {
		e := c.Encode()
		f.Add(c.V1, e.Data)
	}
	f.Fuzz(func(t *testing.T, v1 bool, data []byte) {
		var first pb.ConfChange
		var second pb.ConfChangeV2
		e, refused := raft.Entry{Type: raft.EntryConfChangeV2, Data: data}, error(nil)
		if v1 {
			e.Type, refused = raft.EntryConfChange, release.Unmarshal(data, &first)
		} else {
			refused = release.Unmarshal(data, &second)
		}
		c, err := raft.DecodeConfChange(&e)
		switch {
		case err != nil:
			return
		case refused != nil:
			t.Fatalf("etcd refuses %x (%v), ours reads %v", data, refused, c)
		}
		var theirs pb.ConfChangeI = &second
		if v1 {
			theirs = &first
		}
		if ours, text := describe(Change(c)), describe(theirs); ours != text {
			t.Errorf("etcd reads\n%s\nours reads\n%s", text, ours)
		}
	})
}

// describe prints the values of a change. Unlike String, it does not tell a field that is absent from one that is zero.
func describe(c pb.ConfChangeI) string {
	v2, tag := release.Ref(c.AsV2()), uint64(0)
	if v1, ok := c.AsV1(); ok {
		tag = release.Tag(release.Ref(v1))
	}
	return fmt.Sprintf("%d %v %s %q", tag, release.Value(v2.Transition), pb.ConfChangesToString(v2.Changes), v2.Context)
}
