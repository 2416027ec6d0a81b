package readings

import (
	"testing"

	"github.com/etcdscope/etcdscope/core/raft"
)

func TestARemovalNamesOnlyAMemberThatCanExist(t *testing.T) {
	for id, want := range map[raft.ID]string{2: "n2", 0: "unknown", 0xdeadbeef: "unknown"} {
		change := raft.ConfChange{Changes: []raft.Change{{Type: raft.RemoveNode, ID: id}}}
		entry := change.Encode()
		if got := membershipLabel(&entry).Tail; got != want {
			t.Errorf("the removal of %x names %q, want %q", uint64(id), got, want)
		}
	}
}
