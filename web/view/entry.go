package view

import (
	"bytes"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
	"github.com/etcdscope/etcdscope/web/internal/playback/readings"
)

// columnWords keeps the words for a column of the log. Members mostly have the same entry there, and decoding it again
// for each of them would be a large part of a frame's work.
type columnWords struct {
	entry        raft.Entry
	whole, short string
}

func (c *columnWords) describe(e *raft.Entry) {
	if c.whole != "" && c.entry.Type == e.Type && bytes.Equal(c.entry.Data, e.Data) {
		return
	}
	label := readings.EntryLabel(e)
	*c = columnWords{entry: *e, whole: entryWords(e), short: tr.Clip(label.Head+label.Tail, cellMost)}
}

// entryWords describes an entry of the log in full ("put /pods/pod1 = nginx").
func entryWords(e *raft.Entry) string {
	if e.Type != raft.EntryNormal {
		return changeWords(e)
	}
	if len(e.Data) == 0 {
		return tr.T("the empty entry that starts a leader's term")
	}
	_, call, err := readings.DecodeEntry(e)
	if err != nil {
		return tr.T("unreadable")
	}
	switch c := call.(type) {
	case api.Put:
		return "put " + readings.Legible(c.Key) + " = " + readings.Legible(c.Value)
	case api.DeleteRange:
		return "del " + readings.Legible(c.Key)
	case api.Txn:
		return tr.T("transaction")
	case api.Compaction:
		return tr.T("compact the history before revision %d", c.Revision)
	case api.Publish:
		return tr.T("%s publishes its name and client URLs", c.Name)
	case api.ClusterVersion:
		return tr.T("set the cluster version to %s", c.Version)
	}
	return api.RowOf(call).Name
}

// changeWords are those of an entry that changes who belongs to the cluster.
func changeWords(e *raft.Entry) string {
	cc, err := raft.DecodeConfChange(e)
	if err != nil || len(cc.Changes) == 0 {
		return tr.T("finish a membership change")
	}
	h := sim.Member(cc.Changes[0].ID.Machine())
	switch cc.Changes[0].Type {
	case raft.RemoveNode:
		return tr.T("remove %v from the cluster", h)
	case raft.UpdateNode:
		return tr.T("change the peer URL of %v", h)
	case raft.AddLearner:
		return tr.T("add %v as a learner, which does not vote", h)
	}
	return tr.T("make %v a voting member", h)
}

// cellMost is how many characters of an entry a cell has room for.
const cellMost = 22
