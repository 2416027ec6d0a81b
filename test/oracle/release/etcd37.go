//go:build etcd37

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
	"google.golang.org/protobuf/proto"

	"github.com/etcdscope/etcdscope/core/version"
)

// Version is the version of etcd that this build links, and ModFile is the file that selects it.
const (
	Version = version.Etcd37
	ModFile = "etcd37.mod"
)

// The bugs of this version that the simulator does not reproduce, so the generators avoid them.
const (
	TxnReadSplitsMembers = false // see TestSplit in server
	LeaseComparePanics   = true  // see TestLeaseCompare in ctl
)

// KeepLeasePanic is what the server dies of in TestDeath.
const KeepLeasePanic = "execute job failed: runtime error: index out of range [0] with length 0"

// OneofsLast says that oneof fields are encoded after the others, instead of in the order of their numbers.
const OneofsLast = true

// Messages as they are held.
type (
	ConfChangeSingle = *raftpb.ConfChangeSingle
	ConfState        = *raftpb.ConfState
	Entry            = *raftpb.Entry
	Event            = *mvccpb.Event
	HardState        = *raftpb.HardState
	Message          = *raftpb.Message
	Snapshot         = *raftpb.Snapshot
)

// Proto is a protobuf message.
type Proto = proto.Message

// Held returns a message as it is held.
func Held[T any](m *T) *T { return m }

// Ref returns a pointer to a held message.
func Ref[T any](m *T) *T { return m }

// Field returns a value as a field of raftpb.
func Field[T any](v T) *T { return &v }

// Value returns the value of a field of raftpb.
func Value[T any](field *T) (v T) {
	if field != nil {
		v = *field
	}
	return v
}

// Marshal encodes a message.
func Marshal(m Proto) ([]byte, error) { return proto.Marshal(m) }

// Unmarshal decodes a message.
func Unmarshal(data []byte, m Proto) error { return proto.Unmarshal(data, m) }

// Size returns the length of a message's encoding.
func Size(m Proto) int { return proto.Size(m) }

// ConfChange returns a membership change in its original format.
func ConfChange(tag uint64, c ConfChangeSingle, data []byte) *raftpb.ConfChange {
	return &raftpb.ConfChange{Id: &tag, Type: c.Type, NodeId: c.NodeId, Context: data}
}

// Tag returns the ID of a membership change.
func Tag(c *raftpb.ConfChange) uint64 { return c.GetId() }

// Change returns the change of one member.
func Change(kind raftpb.ConfChangeType, id uint64) ConfChangeSingle {
	return &raftpb.ConfChangeSingle{Type: &kind, NodeId: &id}
}

// Range reads from a store as the Range RPC does.
func Range(kv mvcc.KV, r *etcdserverpb.RangeRequest) (*etcdserverpb.RangeResponse, error) {
	response, _, err := txn.Range(context.Background(), zap.NewNop(), kv, r, true)
	return response, err
}

// Watch adds a watcher to a stream.
func Watch(s mvcc.WatchStream, id mvcc.WatchID, key, end []byte, rev int64,
	f ...mvcc.FilterFunc) (mvcc.WatchID, error) {
	return s.Watch(context.Background(), id, key, end, rev, f...)
}

// Table writes a table of one row as etcdctl does.
func Table(w io.Writer, header, row []string) error {
	config := tablewriter.NewConfigBuilder().WithRowAlignment("right").Build()
	t := tablewriter.NewTable(w, tablewriter.WithConfig(config))
	t.Header(header)
	if err := t.Append(row); err != nil {
		return err
	}
	return t.Render()
}
