package view

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/tr"
)

// entryWords describes an entry of the log in full ("put /pods/pod1 = nginx"), and briefly enough for a cell.
func entryWords(e *raft.Entry) (whole, brief string) {
	if e.Type != raft.EntryNormal {
		return changeWords(e)
	}
	if len(e.Data) == 0 {
		return tr.T("the empty entry that starts a leader's term"), tr.T("new term")
	}
	_, call, err := decodeEntry(e)
	if err != nil {
		return same(tr.T("unreadable"))
	}
	switch c := call.(type) {
	case api.Put:
		value := legible(c.Value)
		return "put " + legible(c.Key) + " = " + value, cellText(c.Key, value)
	case api.DeleteRange:
		return "del " + legible(c.Key), "del " + lastPart(c.Key, cellMost-len("del "))
	case api.Txn:
		return same(tr.T("transaction"))
	case api.Compaction:
		return tr.T("compact the history before revision %d", c.Revision), tr.T("compact to %d", c.Revision)
	case api.Publish:
		return tr.T("%s publishes its name and client URLs", c.Name), tr.T("%s is up", c.Name)
	case api.ClusterVersion:
		return tr.T("set the cluster version to %s", c.Version), tr.T("version %s", c.Version)
	}
	return same(api.RowOf(call).Name)
}

// changeWords are those of an entry that changes who belongs to the cluster.
func changeWords(e *raft.Entry) (whole, brief string) {
	cc, err := raft.DecodeConfChange(e)
	if err != nil || len(cc.Changes) == 0 {
		return tr.T("finish a membership change"), tr.T("membership")
	}
	h := sim.Member(cc.Changes[0].ID.Machine())
	switch cc.Changes[0].Type {
	case raft.RemoveNode:
		return tr.T("remove %v from the cluster", h), tr.T("remove %v", h)
	case raft.UpdateNode:
		return tr.T("change the peer URL of %v", h), tr.T("update %v", h)
	case raft.AddLearner:
		return tr.T("add %v as a learner, which does not vote", h), tr.T("add learner %v", h)
	}
	return tr.T("make %v a voting member", h), tr.T("add %v", h)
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
