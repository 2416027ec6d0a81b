package live

import (
	"fmt"
	"slices"
	"testing"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

// test/oracle/live compares responses with a real server's. These tests check that each field arrives, without one.

func TestALeaseIsKeptAliveAndListed(t *testing.T) {
	c := start(t)
	conn, ctx := c.dial(1, 1), t.Context()
	leases := pb.NewLeaseClient(conn)
	must(leases.LeaseGrant(ctx, &pb.LeaseGrantRequest{ID: 77, TTL: 3600}))
	must(pb.NewKVClient(conn).Put(ctx, &pb.PutRequest{Key: []byte("/lock"), Lease: 77}))

	renewals := must(leases.LeaseKeepAlive(ctx))
	for _, want := range []struct{ id, ttl int64 }{{77, 3600}, {78, 0}, {77, 3600}} {
		check(t, renewals.Send(&pb.LeaseKeepAliveRequest{ID: want.id}))
		if got := must(renewals.Recv()); got.ID != want.id || got.TTL != want.ttl {
			t.Errorf("got %v, want %+v", got, want)
		}
	}

	left := must(leases.LeaseTimeToLive(ctx, &pb.LeaseTimeToLiveRequest{ID: 77, Keys: true}))
	if left.GrantedTTL != 3600 || left.TTL <= 0 || fmt.Sprintf("%s", left.Keys) != "[/lock]" {
		t.Errorf("the lease is %v", left)
	}
	if all := must(leases.LeaseLeases(ctx, &pb.LeaseLeasesRequest{})).Leases; len(all) != 1 || all[0].ID != 77 {
		t.Errorf("the leases are %v", all)
	}
}

func TestPreviousValuesArrive(t *testing.T) {
	c := start(t)
	conn, ctx := c.dial(1, 1), t.Context()
	kv, key := pb.NewKVClient(conn), []byte("image")
	check(t, c.put(conn, "image", "v1"))

	put := must(kv.Put(ctx, &pb.PutRequest{Key: key, Value: []byte("v2"), PrevKv: true}))
	txn := must(kv.Txn(ctx, &pb.TxnRequest{Success: []*pb.RequestOp{
		{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: key}}},
		{Request: &pb.RequestOp_RequestDeleteRange{RequestDeleteRange: &pb.DeleteRangeRequest{Key: key, PrevKv: true}}},
	}}))

	stream := must(pb.NewWatchClient(conn).Watch(ctx))
	create := &pb.WatchCreateRequest{Key: key, StartRevision: txn.Header.Revision, PrevKv: true}
	check(t, stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}}))
	must(stream.Recv()) // It has been created.
	event := must(stream.Recv()).Events[0]

	got := fmt.Sprintf("%s %s %s %s", put.PrevKv.Value, txn.Responses[0].GetResponseRange().Kvs[0].Value,
		txn.Responses[1].GetResponseDeleteRange().PrevKvs[0].Value, event.PrevKv.Value)
	if got != "v1 v2 v2 v2" || event.Type != mvccpb.DELETE {
		t.Errorf("got %s, and the event %v", got, event)
	}
}

func TestMaintenanceDescribesTheMember(t *testing.T) {
	c := start(t)
	conn, ctx := c.dial(1, 1), t.Context()
	check(t, c.put(conn, "image", "v1"))
	maintenance := pb.NewMaintenanceClient(conn)

	status := must(maintenance.Status(ctx, &pb.StatusRequest{}))
	if status.Leader == 0 || status.RaftAppliedIndex == 0 || status.DbSizeInUse == 0 || status.DbSizeQuota != 2<<30 {
		t.Errorf("the status is %v", status)
	}
	if hash := must(maintenance.HashKV(ctx, &pb.HashKVRequest{})); hash.Hash == 0 || hash.HashRevision != 2 {
		t.Errorf("the hash is %v", hash)
	}

	member := status.Header.MemberId
	must(maintenance.Alarm(ctx, &pb.AlarmRequest{Action: pb.AlarmRequest_ACTIVATE, MemberID: member,
		Alarm: pb.AlarmType_NOSPACE}))
	alarms := must(maintenance.Alarm(ctx, &pb.AlarmRequest{})).Alarms
	if len(alarms) != 1 || alarms[0].MemberID != member || alarms[0].Alarm != pb.AlarmType_NOSPACE {
		t.Errorf("the alarms are %v", alarms)
	}
}

func TestUsersAndRolesAreListed(t *testing.T) {
	c := start(t)
	for _, line := range []string{"user add app:fern", "role add reader", "user grant-role app reader",
		"role grant-permission reader write /a /c"} {
		c.do(line)
	}
	auth, ctx := pb.NewAuthClient(c.dial(1, 1)), t.Context()

	names := slices.Concat(must(auth.UserList(ctx, &pb.AuthUserListRequest{})).Users,
		must(auth.RoleList(ctx, &pb.AuthRoleListRequest{})).Roles,
		must(auth.UserGet(ctx, &pb.AuthUserGetRequest{Name: "app"})).Roles)
	if want := []string{"app", "reader", "reader"}; !slices.Equal(names, want) {
		t.Errorf("got %q, want %q", names, want)
	}
	granted := must(auth.RoleGet(ctx, &pb.AuthRoleGetRequest{Role: "reader"})).Perm[0]
	if granted.PermType != authpb.WRITE || string(granted.Key) != "/a" || string(granted.RangeEnd) != "/c" {
		t.Errorf("the permission is %v", granted)
	}
	if status := must(auth.AuthStatus(ctx, &pb.AuthStatusRequest{})); status.Enabled || status.AuthRevision != 5 {
		t.Errorf("the status is %v", status)
	}
}
