//go:build !etcd37

package release

import (
	"context"
	"io"

	"github.com/olekukonko/tablewriter"
	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/server/v3/etcdserver/txn"
	"go.etcd.io/etcd/server/v3/storage/mvcc"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"

	"github.com/etcdscope/etcdscope/core/version"
)

// Version is the version of etcd that this build links, and ModFile is the file that selects it.
const (
	Version = version.Etcd36
	ModFile = "go.mod"
)

// The bugs of this version that the simulator does not reproduce, so the generators avoid them.
const (
	TxnReadSplitsMembers = true  // see TestSplit in server
	LeaseComparePanics   = false // see TestLeaseCompare in ctl
)

// KeepLeasePanic is what the server dies of in TestDeath.
const KeepLeasePanic = "unexpected error during txn with writes: applyTxn: failed Put: etcdserver: key not found"

// OneofsLast says that oneof fields are encoded after the others, instead of in the order of their numbers.
const OneofsLast = false

// Messages as they are held.
type (
	ConfChangeSingle = raftpb.ConfChangeSingle
	ConfState        = raftpb.ConfState
	Entry            = raftpb.Entry
	Event            = mvccpb.Event
	HardState        = raftpb.HardState
	Message          = raftpb.Message
	Snapshot         = raftpb.Snapshot
)

// Proto is a protobuf message.
type Proto interface {
	Marshal() ([]byte, error)
	Unmarshal(data []byte) error
	Size() int
}

// Held returns a message as it is held.
func Held[T any](m *T) T { return *m }

// Ref returns a pointer to a held message.
func Ref[T any](m T) *T { return &m }

// Field returns a value as a field of raftpb.
func Field[T any](v T) T { return v }

// Value returns the value of a field of raftpb.
func Value[T any](field T) T { return field }

// Marshal encodes a message.
func Marshal(m Proto) ([]byte, error) { return m.Marshal() }

// Unmarshal decodes a message.
func Unmarshal(data []byte, m Proto) error { return m.Unmarshal(data) }

// Size returns the length of a message's encoding.
func Size(m Proto) int { return m.Size() }

// ConfChange returns a membership change in its original format.
func ConfChange(tag uint64, c ConfChangeSingle, data []byte) *raftpb.ConfChange {
	return &raftpb.ConfChange{ID: tag, Type: c.Type, NodeID: c.NodeID, Context: data}
}

// Tag returns the ID of a membership change.
func Tag(c *raftpb.ConfChange) uint64 { return c.ID }

// Change returns the change of one member.
func Change(kind raftpb.ConfChangeType, id uint64) ConfChangeSingle {
	return raftpb.ConfChangeSingle{Type: kind, NodeID: id}
}

// Range reads from a store as the Range RPC does.
func Range(kv mvcc.KV, r *etcdserverpb.RangeRequest) (*etcdserverpb.RangeResponse, error) {
	response, _, err := txn.Range(context.Background(), zap.NewNop(), kv, r)
	return response, err
}

// Watch adds a watcher to a stream.
func Watch(s mvcc.WatchStream, id mvcc.WatchID, key, end []byte, rev int64,
	f ...mvcc.FilterFunc) (mvcc.WatchID, error) {
	return s.Watch(id, key, end, rev, f...)
}

// Table writes a table of one row as etcdctl does.
func Table(w io.Writer, header, row []string) error {
	t := tablewriter.NewWriter(w)
	t.SetHeader(header)
	t.Append(row)
	t.SetAlignment(tablewriter.ALIGN_RIGHT)
	t.Render()
	return nil
}
