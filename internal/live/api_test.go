package live

import (
	"io"
	"net/http"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
)

func putOp(key, value string, lease int64) *pb.RequestOp {
	put := &pb.PutRequest{Key: []byte(key), Value: []byte(value), Lease: lease}
	return &pb.RequestOp{Request: &pb.RequestOp_RequestPut{RequestPut: put}}
}

// No etcdctl line can express a chosen lease ID, a comparison of a range, or a nested transaction.
func TestRequestsArriveAsTheyWereSent(t *testing.T) {
	c := start(t)
	conn, ctx := c.dial(1, 2), t.Context()
	kv := pb.NewKVClient(conn)
	padded := strings.Repeat("0", 2000) + "42" // The store keeps a stand-in for such a value.

	lease := must(pb.NewLeaseClient(conn).LeaseGrant(ctx, &pb.LeaseGrantRequest{ID: 77, TTL: 3600}))
	check(t, c.put(conn, "/a/2", padded))
	noneExists := &pb.Compare{Key: []byte("/a/"), RangeEnd: []byte("/a0"), Target: pb.Compare_VERSION}
	nested := &pb.TxnRequest{Success: []*pb.RequestOp{putOp("/a/1", "\x00\xff", lease.ID)}}
	txn := must(kv.Txn(ctx, &pb.TxnRequest{
		Compare: []*pb.Compare{noneExists},
		Failure: []*pb.RequestOp{{Request: &pb.RequestOp_RequestTxn{RequestTxn: nested}}},
	}))
	if txn.Succeeded || txn.Responses[0].GetResponseTxn().Responses[0].GetResponsePut() == nil {
		t.Errorf("the transaction returned %v", txn)
	}

	got := must(kv.Range(ctx, &pb.RangeRequest{Key: []byte("/a/"), RangeEnd: []byte("/a0")})).Kvs
	if len(got) != 2 || string(got[0].Value) != "\x00\xff" || got[0].Lease != 77 || string(got[1].Value) != padded {
		t.Errorf("the keys are %v", got)
	}
}

func TestMistakesGetEtcdsErrors(t *testing.T) {
	c := start(t)
	conn, ctx := c.dial(1, 1), t.Context()
	kv := pb.NewKVClient(conn)

	_, err := kv.Range(ctx, &pb.RangeRequest{Key: []byte("a"), SortOrder: 1000})
	wantError(t, err, codes.InvalidArgument, "etcdserver: invalid sort option")
	_, err = kv.Txn(ctx, &pb.TxnRequest{Success: []*pb.RequestOp{{}}})
	wantError(t, err, codes.InvalidArgument, "etcdserver: key not found")
	_, err = pb.NewClusterClient(conn).MemberRemove(ctx, &pb.MemberRemoveRequest{ID: 1})
	wantError(t, err, codes.NotFound, "etcdserver: member not found")
	_, err = pb.NewClusterClient(conn).MemberAdd(ctx, &pb.MemberAddRequest{})
	wantError(t, err, codes.InvalidArgument, "etcdserver: given member URLs are invalid")

	wantError(t, c.put(conn, "a", strings.Repeat("v", 1600<<10)), codes.InvalidArgument, "request is too large")
	wantError(t, c.put(conn, "a", strings.Repeat("v", 3<<20)), codes.ResourceExhausted, "vs. 2097152")
}

func TestWhatIsNotSimulatedSaysWhy(t *testing.T) {
	c := start(t)
	conn, ctx := c.dial(1, 1), t.Context()
	_, err := must(pb.NewMaintenanceClient(conn).Snapshot(ctx, &pb.SnapshotRequest{})).Recv()
	wantError(t, err, codes.Unimplemented, "no database file")
	for method, reason := range map[string]string{
		"/etcdserverpb.Maintenance/Hash":      "Use HashKV",
		"/etcdserverpb.Maintenance/Downgrade": "downgrades",
		"/other.Service/Method":               "is not simulated",
	} {
		wantError(t, conn.Invoke(ctx, method, &pb.StatusRequest{}, &pb.StatusResponse{}), codes.Unimplemented, reason)
	}
}

func TestTokensReachCallsAndStreams(t *testing.T) {
	c := start(t)
	for _, line := range []string{"user add root:fern", "user grant-role root root", "auth enable"} {
		c.do(line)
	}
	conn := c.dial(1, 1)
	wantError(t, c.put(conn, "a", "1"), codes.InvalidArgument, "user name is empty")

	credentials := &pb.AuthenticateRequest{Name: "root", Password: "fern"}
	login := must(pb.NewAuthClient(conn).Authenticate(t.Context(), credentials))
	ctx := metadata.AppendToOutgoingContext(t.Context(), "token", login.Token)
	must(pb.NewKVClient(conn).Put(ctx, &pb.PutRequest{Key: []byte("a")}))
	if _, created := watch(ctx, conn, "a"); created.Canceled {
		t.Errorf("the watch was canceled: %s", created.CancelReason)
	}

	code, body := request(t, "POST", c.url(1, 1)+"/v3/kv/range", `{"key":"YQ=="}`, "Authorization", login.Token)
	if code != http.StatusOK || !strings.Contains(body, `"count":"1"`) {
		t.Errorf("the gateway answered %d %s", code, body)
	}
	if code, body := request(t, "GET", c.url(1, 1)+"/health", ""); code != http.StatusOK {
		t.Errorf("/health answered %d %s", code, body)
	}
}

func TestAnAddedMemberGetsAPortOnEachClientMachine(t *testing.T) {
	c := start(t, func(o *Options) { o.Config.Members = 1 })
	members := pb.NewClusterClient(c.dial(2, 1))
	must(members.MemberAdd(t.Context(), &pb.MemberAddRequest{PeerURLs: []string{"http://10.0.0.2:2380"}}))
	c.do("restart n2")
	for {
		list, err := pb.NewClusterClient(c.dial(2, 2)).MemberList(t.Context(), &pb.MemberListRequest{},
			grpc.WaitForReady(true))
		check(t, err)
		if text := list.String(); strings.Contains(text, c.url(2, 1)) && strings.Contains(text, c.url(2, 2)) {
			return
		}
		c.do("run 100ms") // It has not published its address yet.
	}
}

func TestHTTPEndpoints(t *testing.T) {
	c := start(t)
	for _, test := range []struct {
		method, path, body string
		code               int
		want               string
	}{
		{"GET", "/version", "", 200, `"etcdcluster":"3.7.0"`},
		{"GET", "/health", "", 200, `"health":"true"`},
		{"GET", "/readyz?verbose", "", 200, "[+]linearizable_read ok"},
		{"GET", "/metrics", "", 200, "etcd_server_has_leader 1"},
		{"POST", "/health", "", 405, "Method Not Allowed"},
		{"GET", "/v2/keys", "", 404, "not found"},
		{"PUT", "/v2/keys/a", "value=1", 404, "not found"},
		{"POST", "/debug/pprof", "", 404, "not found"},
		{"POST", "/v3/kv/put", `{"key":"YQ==","value":"MQ=="}`, 200, `"revision":"2"`},
		{"POST", "/v3beta/kv/range", `{"key":"YQ=="}`, 200, `"value":"MQ=="`},
		{"POST", "/v3/kv/put", `{}`, 400, "key is not provided"},
		{"POST", "/v3/lock/lock", `{"name":"bA=="}`, 200, `"key":"bC`},
		{"POST", "/v3/election/leader", `{"name":"ZQ=="}`, 500, "election: no leader"},
	} {
		code, body := request(t, test.method, c.url(1, 3)+test.path, test.body)
		if code != test.code || !strings.Contains(body, test.want) {
			t.Errorf("%s %s: %d %s", test.method, test.path, code, body)
		}
	}

	upgrade := must(http.NewRequest("GET", c.url(1, 3)+"/v3/watch", nil))
	upgrade.Header.Set("Upgrade", "WebSocket")
	refusal := must(http.DefaultClient.Do(upgrade))
	defer func() { _ = refusal.Body.Close() }()
	if text := must(io.ReadAll(refusal.Body)); refusal.StatusCode != 501 || !strings.Contains(string(text), "Use POST") {
		t.Errorf("a WebSocket gets %d %s", refusal.StatusCode, text)
	}

	health := must(grpc_health_v1.NewHealthClient(c.dial(1, 1)).Check(t.Context(), &grpc_health_v1.HealthCheckRequest{}))
	if health.Status != grpc_health_v1.HealthCheckResponse_SERVING {
		t.Errorf("gRPC's health check says %v", health.Status)
	}
	c.do("crash n1\ncrash n2\nrun until n3.leader == none within 1m")
	if code, body := request(t, "GET", c.url(1, 3)+"/health", ""); code != 503 || !strings.Contains(body, "NO LEADER") {
		t.Errorf("without a quorum, /health answered %d %s", code, body)
	}
}
