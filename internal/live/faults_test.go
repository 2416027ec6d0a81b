package live

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"syscall"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"

	"github.com/etcdscope/etcdscope/core/world"
)

func watch(ctx context.Context, conn *grpc.ClientConn, key string) (pb.Watch_WatchClient, *pb.WatchResponse) {
	stream := must(pb.NewWatchClient(conn).Watch(ctx))
	create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte(key)}}
	_ = stream.Send(&pb.WatchRequest{RequestUnion: create}) // Recv has the error.
	return stream, must(stream.Recv())
}

func TestACrashedMemberRefusesConnections(t *testing.T) {
	c := start(t)
	stream, _ := watch(t.Context(), c.dial(1, 3), "a")

	c.do("crash n3")
	_, err := stream.Recv()
	wantError(t, err, codes.Unavailable, "")
	if _, err := net.Dial("tcp", c.address(1, 3)); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("dialing a crashed member: %v", err)
	}

	c.do("restart n3\nrun until n3.up within 1m")
	check(t, c.put(c.dial(1, 3), "a", "1"))
}

// probe sends what gRPC's transport answers by itself, and returns a channel that is closed at the first byte or EOF.
func probe(t *testing.T, address string) <-chan struct{} {
	conn, err := net.Dial("tcp", address)
	check(t, err)
	t.Cleanup(func() { _ = conn.Close() })
	must(io.WriteString(conn, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"))
	answered := make(chan struct{})
	go func() {
		_, _ = conn.Read(make([]byte, 1))
		close(answered)
	}()
	return answered
}

func TestAPausedOrCutOffMemberIsSilent(t *testing.T) {
	for fault, repair := range map[string]string{
		"pause n3":              "resume n3",
		"split c1,n1,n2 | n3":   "heal",
		"cut n3 > c1":           "heal",
		"cut c1 > n3":           "heal",
		"crash n3\ncut c1 - n3": "heal",
		"cut c1 - n3\ncrash n3": "heal",
	} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			c := start(t)
			c.do(fault)
			answered := probe(t, c.address(1, 3))
			<-probe(t, c.address(2, 2)) // The others are not affected.
			c.do("run 200ms")
			select {
			case <-answered:
				t.Error("the member has answered")
			default:
			}
			c.do(repair)
			<-answered
		})
	}
}

func TestAWatchMissesNothingDuringAPartition(t *testing.T) {
	c := start(t)
	stream, _ := watch(t.Context(), c.dial(1, 2), "a")
	c.do("split c1 | n1,n2,n3")
	check(t, c.put(c.dial(2, 1), "a", "during"))
	c.do("heal")
	check(t, c.put(c.dial(2, 1), "a", "after"))

	var got []string
	for len(got) < 2 {
		for _, e := range must(stream.Recv()).Events {
			got = append(got, string(e.Kv.Value))
		}
	}
	if strings.Join(got, " ") != "during after" {
		t.Errorf("the watch got %v", got)
	}
}

func TestRequireLeader(t *testing.T) {
	c := start(t)
	conn := c.dial(1, 1)
	requiring := metadata.AppendToOutgoingContext(t.Context(), "hasleader", "true")
	stream, _ := watch(requiring, conn, "a")
	c.do("split n1 | n2,n3\nrun until n1.leader == none within 1m")

	_, err := pb.NewKVClient(conn).Put(requiring, &pb.PutRequest{Key: []byte("a")})
	wantError(t, err, codes.Unavailable, "etcdserver: no leader")
	_, err = stream.Recv()
	wantError(t, err, codes.Unavailable, "etcdserver: no leader")
}

func TestACanceledCallEndsInTheWorld(t *testing.T) {
	c := start(t)
	conn := c.dial(1, 1)
	check(t, c.put(conn, "a", "1"))
	c.do("cut n1 > c1") // Requests still arrive.
	ctx, cancel := context.WithCancel(t.Context())
	go func() { _, _ = pb.NewKVClient(conn).Put(ctx, &pb.PutRequest{Key: []byte("a")}) }()
	c.await(func(w *world.World) bool { return len(w.Clients()[0].Open()) == 1 })
	cancel()
	c.await(func(w *world.World) bool { return len(w.Clients()[0].Open()) == 0 })
	c.do("expect c1.error contains canceled")
}

func TestControlNeedsTheTokenAndRefusesOtherSites(t *testing.T) {
	c := start(t, func(o *Options) { o.Token = "a b&c=d#e" })
	withoutToken, _, _ := strings.Cut(c.ControlURL(), "?")
	for _, test := range []struct {
		name, method, url, origin string
		want                      int
	}{
		{"no token", "POST", withoutToken, "", 401},
		{"a wrong token", "POST", c.ControlURL() + "x", "", 401},
		{"another site", "POST", c.ControlURL(), "http://example.test", 403},
		{"a sandboxed frame", "POST", c.ControlURL(), "null", 403},
		{"a link", "GET", c.ControlURL(), "", 405},
		{"a page, at a member", "POST", c.url(1, 1) + "/v3/kv/put", "http://example.test", 403},
	} {
		if code, body := request(t, test.method, test.url, "crash n1", "Origin", test.origin); code != test.want {
			t.Errorf("%s: %d %s", test.name, code, body)
		}
	}
	c.do("expect n1.up")

	if code, body := request(t, "POST", c.ControlURL(), "crash n2", "Origin", c.home()); code != http.StatusOK {
		t.Errorf("the cluster's own page: %d %s", code, body)
	}
}

func TestScriptsOverHTTP(t *testing.T) {
	c := start(t)
	for _, test := range []struct {
		script string
		code   int
		want   string
	}{
		{"put image v2\nrun until done\nget image", 200, "OK\nimage\nv2\n"},
		{"crsh n1", 400, `Did you mean "crash"?`},
		{"", 400, "no command"},
		{"config members=5", 400, "already running"},
		{"pause c1", 400, "kill -STOP"},
		{"grpc c1 n1 1 Status", 400, "belong to recordings"},
		{strings.Repeat("#\n", 1<<20), 413, "1 MiB"},
		{"crash n7\ncrash n1", 409, "there is no n7"},
		{"at 0s crash n1", 409, "that time has passed"},
		{"run until leader == n3 within 10ms\ncrash n1", 409, "timed out"},
		{"expect n1.up\nexpect violation == none", 200, ""},
	} {
		if code, body := request(t, "POST", c.ControlURL(), test.script); code != test.code ||
			!strings.Contains(body, test.want) {
			t.Errorf("%.40q: %d %s", test.script, code, body)
		}
	}
}

func TestTheSimulatedKubernetesStaysOutOfARealOnesStore(t *testing.T) {
	c := start(t)
	put := &pb.PutRequest{Key: []byte("/registry/namespaces/default"), Value: []byte("k8s\x00")}
	create := &pb.TxnRequest{Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestPut{RequestPut: put}}}}
	c.do("apiserver add")
	must(pb.NewKVClient(c.dial(1, 1)).Txn(t.Context(), create))

	for _, line := range []string{"apiserver add", "controlplane start"} {
		if code, body := request(t, "POST", c.ControlURL(), line); code != 409 || !strings.Contains(body, "real API server") {
			t.Errorf("%s: %d %s", line, code, body)
		}
	}
}
