package readings

import (
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/kubeapi"
	"github.com/etcdscope/etcdscope/core/raft"
	"github.com/etcdscope/etcdscope/core/sim"
	"github.com/etcdscope/etcdscope/core/text"
	"github.com/etcdscope/etcdscope/web/internal/narrate/tr"
)

// Label says what an entry does, in two parts that can be set on one line or two.
type Label struct {
	Head, Tail string
	Status     string // of the Kubernetes object that it writes
}

// LastChange labels the last change to a running member's keys.
func LastChange(m *etcd.Member) (last Label) {
	for change := range m.Store().Changes(m.Store().Revision()) {
		if change.Deleted {
			return Label{Head: "del ", Tail: LastSegment(change.KV.Key)}
		}
		if strings.HasPrefix(change.KV.Key, "/registry/") && len(change.KV.Value) > 100 {
			return transactionLabel(change.KV.Key)
		}
		return putLabel(change.KV.Key, change.KV.Value)
	}
	if keys := m.Store().Len(); m.Store().Revision() > 1 { // The change is gone, after a compaction or a restore.
		return Label{Head: tr.N(keys, "%d key", "%d keys", keys)}
	}
	return last
}

func putLabel(key, value string) Label {
	return Label{Head: LastSegment(key), Tail: "=" + Value(value)}
}

// EntryLabel labels an entry of the log.
func EntryLabel(entry *raft.Entry) Label {
	if entry.Type != raft.EntryNormal {
		return membershipLabel(entry)
	}
	if len(entry.Data) == 0 {
		return Label{Head: tr.T("new term")}
	}
	_, call, err := DecodeEntry(entry)
	if err != nil {
		return Label{Head: tr.T("unreadable")}
	}
	return callLabel(call)
}

func callLabel(call api.Call) Label {
	switch c := call.(type) {
	case api.Put:
		return putLabel(c.Key, c.Value)
	case api.DeleteRange:
		return Label{Head: "del ", Tail: LastSegment(c.Key)}
	case api.Compaction:
		return Label{Head: "compact ", Tail: text.Decimal(c.Revision)}
	case api.Txn:
		for _, op := range c.Success {
			switch op := op.(type) {
			case api.Put:
				label := transactionLabel(op.Key)
				label.Status = objectStatus(op.Key, op.Value)
				return label
			case api.DeleteRange:
				label := transactionLabel(op.Key)
				label.Status = tr.T("deleted")
				return label
			}
		}
		return Label{Head: "txn"}
	case api.Alarm:
		return Label{Head: "alarm ", Tail: [...]string{"list", "raise", "disarm"}[min(c.Action, api.AlarmDeactivate)]}
	case api.Publish: // A member announces its name and URL each time that it starts.
		return Label{Head: tr.T("%s started", machineName(c.Member.Machine()))}
	case api.ClusterVersion:
		return Label{Head: "version ", Tail: c.Version}
	}
	return Label{Head: api.RowOf(call).Name}
}

// transactionLabel names a transaction by the first key that it writes, or by the Kubernetes object that is stored
// there.
func transactionLabel(key string) Label {
	for _, r := range kubeapi.AllResources() {
		if strings.HasPrefix(key, r.Prefix()) {
			return Label{Head: r.Names().Singular + " ", Tail: LastSegment(key)}
		}
	}
	return Label{Head: "txn ", Tail: LastSegment(key)}
}

func machineName(machine int) string {
	if machine < 1 || machine > sim.MaxMembers {
		return tr.T("unknown")
	}
	return sim.Member(machine).String()
}

func membershipLabel(e *raft.Entry) Label {
	change, err := raft.DecodeConfChange(e)
	if err != nil || len(change.Changes) == 0 {
		return Label{Head: tr.T("members")}
	}
	name := machineName(change.Changes[0].ID.Machine())
	switch change.Changes[0].Type {
	case raft.RemoveNode:
		return Label{Head: "remove ", Tail: name}
	case raft.UpdateNode:
		return Label{Head: "update ", Tail: name}
	case raft.AddLearner:
		return Label{Head: "learner ", Tail: name}
	}
	if etcd.IsPromotion(&change) {
		return Label{Head: "promote ", Tail: name}
	}
	return Label{Head: "add ", Tail: name}
}
