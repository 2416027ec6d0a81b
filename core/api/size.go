package api

import (
	"strconv"
	"strings"

	"github.com/etcdscope/etcdscope/core/mvcc"
	"github.com/etcdscope/etcdscope/core/pb"
)

// The sizes of requests and responses as gRPC messages (api/etcdserverpb/rpc.proto), and gRPC's limits on them.

const (
	// DefaultSendLimit is the largest request that etcd's Go client sends unless it is told otherwise.
	DefaultSendLimit = 2 << 20
	// ServerReceiveLimit is the largest request that a member's gRPC server accepts: --max-request-bytes plus 512 KiB.
	ServerReceiveLimit = 2 << 20

	sendTooLarge    = "trying to send message larger than max ("
	receiveTooLarge = "grpc: received message larger than max ("

	snapshotChunk = 32 << 10 // a member streams its database in messages of this size
)

// SendError returns gRPC's error for a message that is too large to send.
func SendError(size, limit int) string { return sendTooLarge + versus(size, limit) }

// ReceiveError returns gRPC's error for a message that is too large to receive.
func ReceiveError(size, limit int) string { return receiveTooLarge + versus(size, limit) }

func versus(size, limit int) string { return strconv.Itoa(size) + " vs. " + strconv.Itoa(limit) + ")" }

// IsSizeError reports whether an error is a SendError or a ReceiveError.
func IsSizeError(text string) bool {
	return strings.HasPrefix(text, sendTooLarge) || strings.HasPrefix(text, receiveTooLarge)
}

// Exceeds reports whether a request is larger than a limit, and if so its size. For a small request it is cheap.
func Exceeds(c Call, limit int) (size int, over bool) {
	if sizeBound(c) <= limit {
		return 0, false
	}
	size = RequestSize(c)
	return size, size > limit
}

// sizeBound returns a size that a request does not exceed.
func sizeBound(c Call) int {
	const fixed = 128 // enough for all keys, lengths and numbers of one operation
	switch c := c.(type) {
	case Put:
		return fixed + len(c.Key) + c.Size()
	case Range:
		return fixed + len(c.Key) + len(c.End)
	case Txn:
		n := fixed
		for i := range c.Compare {
			n += fixed + len(c.Compare[i].Key) + len(c.Compare[i].End) + len(c.Compare[i].Value)
		}
		for _, ops := range [...][]Call{c.Success, c.Failure} {
			for _, op := range ops {
				n += sizeBound(op)
			}
		}
		return n
	}
	return RequestSize(c)
}

// RequestSize returns the size of a request. A member's ID is not part of a Call, and counts with the simulator's short
// number or not at all.
func RequestSize(c Call) int {
	if row := RowOf(c); row.form.message != nil {
		w := coder{measuring: true}
		row.form.message(c).fields(&w)
		return len(w.out) + w.skipped + Extra(c)
	}
	switch c := c.(type) {
	case LeaseKeepAlive:
		return numbersSize(c.ID)
	case LeaseTimeToLive:
		return numbersSize(c.ID) + flagSize(c.Keys)
	case HashKV:
		return numbersSize(c.Revision)
	case MemberList:
		return flagSize(!c.Serializable)
	case MemberAdd:
		return urlsSize(c.PeerURL) + flagSize(c.Learner)
	case MemberUpdate:
		return urlsSize(c.PeerURL)
	}
	return 0
}

// EntrySize returns len(Encode(id, c)) without copying the keys and values.
func EntrySize(id uint64, c Call) int { return Caller{}.EntrySize(id, c) }

// EntrySize returns len(by.Encode(id, c)) without copying the keys and values.
func (by Caller) EntrySize(id uint64, c Call) int {
	w := coder{measuring: true}
	w.proposal(header{id, by}, c)
	return len(w.out) + w.skipped
}

// ReplySize returns the size of the response to a call. For a snapshot it is that of the first message.
func ReplySize(c Call, r Reply) int {
	switch c.(type) {
	case Defragment, MoveLeader:
		return 0 // etcd leaves their header out.
	}
	if b, ok := r.Body.(SnapshotReply); ok {
		blob := min(b.Size, snapshotChunk)
		return numbersSize(b.Size-blob) + pb.NestedSize(int(blob)) + pb.TextSize(b.Version)
	}
	h := r.Header
	header := pb.NumberSize(h.ClusterID) + pb.NumberSize(h.MemberID) + numbersSize(h.Revision) + pb.NumberSize(h.RaftTerm)
	n := pb.NestedSize(header) + keysSize(r.Body) + leasesSize(r.Body) + clusterSize(r.Body) + authSize(r.Body)
	if _, added := c.(MemberAdd); added {
		n += memberSize(r.Body.(MembersReply).Changed)
	}
	return n
}

func keysSize(body Body) (n int) {
	switch b := body.(type) {
	case RangeReply:
		n = pairsSize(b.KVs...) + flagSize(b.More) + numbersSize(b.Count)
	case PutReply:
		if b.Prev != nil {
			n = pairsSize(*b.Prev)
		}
	case DeleteReply:
		n = numbersSize(b.Deleted) + pairsSize(b.Prev...)
	case TxnReply:
		n = flagSize(b.Succeeded)
		for _, r := range b.Replies {
			n += pb.NestedSize(pb.NestedSize(ReplySize(nil, r)))
		}
	}
	return n
}

func leasesSize(body Body) (n int) {
	switch b := body.(type) {
	case LeaseGrantReply:
		n = numbersSize(b.ID, b.TTL)
	case LeaseKeepAliveReply:
		n = numbersSize(b.ID, b.TTL)
	case LeaseTimeToLiveReply:
		n = numbersSize(b.ID, b.TTL, b.Granted) + textsSize(b.Keys...)
	case LeaseLeasesReply:
		for _, id := range b.IDs {
			n += pb.NestedSize(numbersSize(id))
		}
	}
	return n
}

func clusterSize(body Body) (n int) {
	switch b := body.(type) {
	case MembersReply:
		for _, m := range b.Members {
			n += memberSize(m)
		}
	case AlarmReply:
		for _, a := range b.Alarms {
			n += pb.NestedSize(pb.NumberSize(a.MemberID) + pb.NumberSize(uint64(a.Alarm)))
		}
	case HashKVReply:
		n = numbersSize(int64(b.Hash), b.CompactRevision, b.HashRevision)
	case StatusReply:
		n = textsSize(b.Version, b.StorageVersion) + textsSize(b.Errors...) + flagSize(b.Learner) +
			numbersSize(b.DBSize, b.DBSizeInUse, b.DBSizeQuota, int64(b.Leader), int64(b.RaftIndex),
				int64(b.RaftAppliedIndex), int64(b.RaftTerm)) + pb.NestedSize(0) // the empty downgrade information
	}
	return n
}

func memberSize(m MemberInfo) int {
	return pb.NestedSize(pb.NumberSize(m.ID) + pb.TextSize(m.Name) + urlsSize(m.PeerURL) + urlsSize(m.ClientURL) +
		flagSize(m.Learner))
}

func pairsSize(list ...mvcc.KeyValue) (n int) {
	for i := range list {
		kv := &list[i]
		n += pb.NestedSize(textsSize(kv.Key, kv.Value) + numbersSize(kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease))
	}
	return n
}

func urlsSize(list string) int { return textsSize(strings.Split(list, ",")...) }

func textsSize(list ...string) (n int) {
	for _, s := range list {
		n += pb.TextSize(s)
	}
	return n
}

func numbersSize(list ...int64) (n int) {
	for _, v := range list {
		n += pb.NumberSize(uint64(v))
	}
	return n
}

func flagSize(set bool) int {
	if set {
		return pb.NumberSize(1)
	}
	return 0
}
