package view

import (
	"fmt"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
)

// entryWords says what an entry of the log does, as the rest of a sentence that begins with the entry ("puts /pods/pod1
// = nginx"), and in a few words for a cell ("/pods/pod1 = nginx").
func entryWords(e *raft.Entry) (does, brief string) {
	if e.Type != raft.EntryNormal {
		return changeWords(e)
	}
	if len(e.Data) == 0 {
		return "is empty: a leader begins its term with it", "a term begins"
	}
	_, call, err := decodeEntry(e)
	if err != nil {
		return "cannot be read", "unreadable"
	}
	switch c := call.(type) {
	case api.Put:
		value := legible(c.Value)
		text := legible(c.Key) + " = " + value
		return "puts " + text, cellText(c.Key, value)
	case api.DeleteRange:
		return "deletes " + legible(c.Key), "delete " + lastPart(c.Key, cellMost-len("delete "))
	case api.Txn:
		return "is a transaction", "transaction"
	case api.Compaction:
		return fmt.Sprintf("drops history before revision %d", c.Revision), fmt.Sprintf("compact to %d", c.Revision)
	case api.Publish:
		return "says that " + c.Name + " is up", c.Name + " is up"
	case api.ClusterVersion:
		return "sets the version of the cluster to " + c.Version, "version " + c.Version
	}
	name := api.RowOf(call).Name
	return "carries out " + name, name
}

// changeWords are those of an entry that changes who belongs to the cluster.
func changeWords(e *raft.Entry) (does, brief string) {
	cc, err := raft.DecodeConfChange(e)
	if err != nil || len(cc.Changes) == 0 {
		return "ends a change of the members", "members"
	}
	name := sim.Member(cc.Changes[0].ID.Machine()).String()
	switch cc.Changes[0].Type {
	case raft.RemoveNode:
		return "removes " + name + " from the cluster", "remove " + name
	case raft.UpdateNode:
		return "changes the address of " + name, "address of " + name
	case raft.AddLearner:
		return "adds " + name + " as a learner, which has no vote", "add learner " + name
	}
	return "makes " + name + " a voting member", "add " + name
}

// cellMost is how many characters of an entry a cell has room for.
const cellMost = 22

// legible is a key or a value as a sentence has it: whole, unless nobody would read that.
func legible(s string) string {
	const most = 200 // bytes
	if len(s) > most {
		return api.Shorten(s)
	}
	return s
}

// cellText writes key and value so that they fit a cell: the beginning of the key goes first, then the end of the
// value.
func cellText(key, value string) string {
	value = strings.ReplaceAll(value, "\n", " ")
	room := max(cellMost-len([]rune(value))-len(" = "), cellMost/2)
	return clipTo(lastPart(key, room)+" = "+value, cellMost)
}

// lastPart shortens a key to so many characters: keys differ at their ends.
func lastPart(key string, most int) string {
	if r := []rune(key); len(r) > most {
		return "…" + string(r[len(r)-most+1:])
	}
	return key
}
