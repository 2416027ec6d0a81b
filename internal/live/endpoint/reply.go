package endpoint

import (
	"strings"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/protoadapt"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/mvcc"
)

// message is one of etcd's generated types.
type message = protoadapt.MessageV1

// response returns etcd's message for a reply. ClientURL says where the member on a machine is reached.
func response(call api.Call, r api.Reply, clientURL func(machine int) string) message {
	h := responseHeader(r.Header)
	switch call := call.(type) {
	case api.Defragment, api.MoveLeader:
		return &pb.DefragmentResponse{} // etcd leaves their header out.
	case api.Auth:
		reply, _ := r.Body.(api.AuthReply)
		return authResponse(h, call.Op, reply)
	}

	switch b := r.Body.(type) {
	case api.RangeReply:
		return rangeResponse(h, b)
	case api.PutReply:
		return putResponse(h, b)
	case api.DeleteReply:
		return deleteResponse(h, b)
	case api.TxnReply:
		return txnResponse(h, b)
	case api.LeaseGrantReply:
		return &pb.LeaseGrantResponse{Header: h, ID: b.ID, TTL: b.TTL}
	case api.LeaseKeepAliveReply:
		return &pb.LeaseKeepAliveResponse{Header: h, ID: b.ID, TTL: b.TTL}
	case api.LeaseTimeToLiveReply:
		keys := each(b.Keys, func(key string) []byte { return []byte(key) })
		return &pb.LeaseTimeToLiveResponse{Header: h, ID: b.ID, TTL: b.TTL, GrantedTTL: b.Granted, Keys: keys}
	case api.LeaseLeasesReply:
		leases := each(b.IDs, func(id int64) *pb.LeaseStatus { return &pb.LeaseStatus{ID: id} })
		return &pb.LeaseLeasesResponse{Header: h, Leases: leases}
	case api.MembersReply:
		return membersResponse(h, call, b, clientURL)
	case api.AlarmReply:
		return &pb.AlarmResponse{Header: h, Alarms: each(b.Alarms, alarm)}
	case api.StatusReply:
		return statusResponse(h, b)
	case api.HashKVReply:
		return &pb.HashKVResponse{Header: h, Hash: b.Hash, CompactRevision: b.CompactRevision, HashRevision: b.HashRevision}
	}
	return headerOnly(h)
}

// headerOnly stands for any response that has nothing but its header, which is field 1 in all of them.
func headerOnly(h *pb.ResponseHeader) message { return &pb.CompactionResponse{Header: h} }

func responseHeader(h api.Header) *pb.ResponseHeader {
	return &pb.ResponseHeader{ClusterId: h.ClusterID, MemberId: h.MemberID, Revision: h.Revision, RaftTerm: h.RaftTerm}
}

func keyValue(kv mvcc.KeyValue) *mvccpb.KeyValue {
	return &mvccpb.KeyValue{
		Key:            []byte(kv.Key),
		Value:          []byte(kv.Contents()),
		CreateRevision: kv.CreateRevision,
		ModRevision:    kv.ModRevision,
		Version:        kv.Version,
		Lease:          kv.Lease,
	}
}

func rangeResponse(h *pb.ResponseHeader, b api.RangeReply) *pb.RangeResponse {
	return &pb.RangeResponse{Header: h, Kvs: each(b.KVs, keyValue), More: b.More, Count: b.Count}
}

func putResponse(h *pb.ResponseHeader, b api.PutReply) *pb.PutResponse {
	r := &pb.PutResponse{Header: h}
	if b.Prev != nil {
		r.PrevKv = keyValue(*b.Prev)
	}
	return r
}

func deleteResponse(h *pb.ResponseHeader, b api.DeleteReply) *pb.DeleteRangeResponse {
	return &pb.DeleteRangeResponse{Header: h, Deleted: b.Deleted, PrevKvs: each(b.Prev, keyValue)}
}

func txnResponse(h *pb.ResponseHeader, b api.TxnReply) *pb.TxnResponse {
	return &pb.TxnResponse{Header: h, Succeeded: b.Succeeded, Responses: each(b.Replies, operation)}
}

func operation(r api.Reply) *pb.ResponseOp {
	op, h := &pb.ResponseOp{}, responseHeader(r.Header)
	switch b := r.Body.(type) {
	case api.RangeReply:
		op.Response = &pb.ResponseOp_ResponseRange{ResponseRange: rangeResponse(h, b)}
	case api.PutReply:
		op.Response = &pb.ResponseOp_ResponsePut{ResponsePut: putResponse(h, b)}
	case api.DeleteReply:
		op.Response = &pb.ResponseOp_ResponseDeleteRange{ResponseDeleteRange: deleteResponse(h, b)}
	case api.TxnReply:
		op.Response = &pb.ResponseOp_ResponseTxn{ResponseTxn: txnResponse(h, b)}
	}
	return op
}

func watchResponse(d *etcd.ServerMessage) *pb.WatchResponse {
	m := d.Message
	r := &pb.WatchResponse{
		Header:          responseHeader(d.Header),
		WatchId:         m.WatchID,
		Created:         m.Created,
		Canceled:        m.Canceled || m.CompactRevision != 0,
		CompactRevision: m.CompactRevision,
		CancelReason:    m.Reason,
		Fragment:        m.Fragment,
	}
	for i, change := range m.Events {
		e := &mvccpb.Event{Kv: keyValue(change.KV)}
		if change.Deleted {
			e.Type = mvccpb.DELETE
		}
		if i < len(m.Prev) && m.Prev[i].Version != 0 {
			e.PrevKv = keyValue(m.Prev[i])
		}
		r.Events = append(r.Events, e)
	}
	return r
}

func membersResponse(h *pb.ResponseHeader, call api.Call, b api.MembersReply, clientURL func(int) string) message {
	member := func(info api.MemberInfo) *pb.Member {
		m := &pb.Member{ID: info.ID, Name: info.Name, PeerURLs: strings.Split(info.PeerURL, ","), IsLearner: info.Learner}
		if info.ClientURL != "" {
			m.ClientURLs = []string{clientURL(info.Member.Machine())}
		}
		return m
	}
	if _, adds := call.(api.MemberAdd); adds {
		return &pb.MemberAddResponse{Header: h, Member: member(b.Changed), Members: each(b.Members, member)}
	}
	return &pb.MemberListResponse{Header: h, Members: each(b.Members, member)} // The others have the same fields.
}

func alarm(a api.AlarmInfo) *pb.AlarmMember {
	return &pb.AlarmMember{MemberID: a.MemberID, Alarm: pb.AlarmType(a.Alarm)}
}

func statusResponse(h *pb.ResponseHeader, b api.StatusReply) *pb.StatusResponse {
	return &pb.StatusResponse{
		Header:           h,
		Version:          b.Version,
		StorageVersion:   b.StorageVersion,
		DbSize:           b.DBSize,
		DbSizeInUse:      b.DBSizeInUse,
		DbSizeQuota:      b.DBSizeQuota,
		Leader:           b.Leader,
		RaftIndex:        b.RaftIndex,
		RaftAppliedIndex: b.RaftAppliedIndex,
		RaftTerm:         b.RaftTerm,
		IsLearner:        b.Learner,
		Errors:           b.Errors,
		DowngradeInfo:    &pb.DowngradeInfo{},
	}
}

func authResponse(h *pb.ResponseHeader, op api.AuthOp, b api.AuthReply) message {
	switch op {
	case api.AuthStatus:
		return &pb.AuthStatusResponse{Header: h, Enabled: b.Enabled, AuthRevision: b.Revision}
	case api.Authenticate:
		return &pb.AuthenticateResponse{Header: h, Token: b.Token}
	case api.UserGet:
		return &pb.AuthUserGetResponse{Header: h, Roles: b.Roles}
	case api.UserList:
		return &pb.AuthUserListResponse{Header: h, Users: b.Users}
	case api.RoleList:
		return &pb.AuthRoleListResponse{Header: h, Roles: b.Roles}
	case api.RoleGet:
		return &pb.AuthRoleGetResponse{Header: h, Perm: each(b.Permissions, permission)}
	}
	return headerOnly(h)
}

func permission(p api.Permission) *authpb.Permission {
	return &authpb.Permission{PermType: authpb.Permission_Type(p.Type), Key: []byte(p.Key), RangeEnd: []byte(p.End)}
}

func each[T, U any](list []T, convert func(T) U) []U {
	converted := make([]U, len(list))
	for i, item := range list {
		converted[i] = convert(item)
	}
	return converted
}
