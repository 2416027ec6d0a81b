package live

import (
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"syscall"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	lockpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/encoding/gzip"

	"github.com/etcdscope/etcdscope/core/world"
)

func TestAResetBreaksOnlyItsOwnConnections(t *testing.T) {
	c := start(t)
	conn := c.dial(1, 2)
	broken, _ := watch(t.Context(), conn, "a")
	otherClient, _ := watch(t.Context(), c.dial(2, 2), "a")

	c.do("reset c1 c1.member")
	_, err := broken.Recv()
	wantError(t, err, codes.Unavailable, "")
	conn.WaitForStateChange(t.Context(), connectivity.Ready)
	c.do("run until n2.watchers == 1 within 1m")

	otherMember, _ := watch(t.Context(), c.dial(1, 3), "a")
	c.do("reset c1 n2")

	check(t, c.put(c.dial(1, 2), "a", "1"))
	must(otherClient.Recv())
	must(otherMember.Recv())
}

func TestAWriteIsAppliedThoughItsAnswerIsDropped(t *testing.T) {
	c := start(t)
	conn := c.dial(1, 3)
	c.do("drop-next-answer c1 --write")
	must(pb.NewKVClient(conn).Range(t.Context(), &pb.RangeRequest{Key: []byte("a")}))

	wantError(t, c.put(conn, "a", "1"), codes.Unavailable, "")
	c.do("expect value a == 1\ndrop-next-answer c1\nrepair")
	check(t, c.put(c.dial(1, 3), "a", "2"))
}

func TestAStoppedMemberServesItsOpenStreams(t *testing.T) {
	// The wait for streams is twice the election timeout and 5 s, so it outlasts any delay of the test.
	c := start(t)
	c.do("restart n3 --election-timeout 50000\nrun until n3.leader == n1 within 1m")
	conn := c.dial(1, 3)
	lease := must(pb.NewLeaseClient(conn).LeaseGrant(t.Context(), &pb.LeaseGrantRequest{TTL: 600}))
	renewals := must(pb.NewLeaseClient(conn).LeaseKeepAlive(t.Context()))
	renew := func() {
		check(t, renewals.Send(&pb.LeaseKeepAliveRequest{ID: lease.ID}))
		must(renewals.Recv())
	}
	renew()

	c.do("stop n3\nrun 300ms\nexpect n3.up")
	if _, err := net.Dial("tcp", c.address(1, 3)); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("dialing a member that is stopping: %v", err)
	}
	conn.WaitForStateChange(t.Context(), connectivity.Ready)
	wantError(t, c.put(conn, "a", "1"), codes.Unavailable, "")
	renew()

	check(t, renewals.CloseSend())
	c.do("run until not n3.up within 1m")
}

// The member waits on the program's behalf, so it can win a lock for a program that it cannot reach.
func TestTheLockServiceGoesOnDuringAPartition(t *testing.T) {
	c := start(t, func(o *Options) { o.Collects = true })
	holder, waiter := lockpb.NewLockClient(c.dial(2, 1)), lockpb.NewLockClient(c.dial(1, 2))
	request := &lockpb.LockRequest{Name: []byte("job")}
	held := must(holder.Lock(t.Context(), request, grpc.UseCompressor(gzip.Name)))
	won := make(chan *lockpb.LockResponse)
	go func() { won <- must(waiter.Lock(t.Context(), request)) }()

	c.do("run until n2.watchers == 1 within 1m\nsplit c1 | n1,n2,n3")
	must(holder.Unlock(t.Context(), &lockpb.UnlockRequest{Key: held.Key}))
	c.do("run until n2.watchers == 0 within 1m")
	c.await(func(w *world.World) bool { return new(c.Collector.Findings(w)).IsTouched() })
	select {
	case <-won:
		t.Fatal("the answer has crossed the partition")
	default:
	}

	c.do("heal")
	if got := <-won; !strings.HasPrefix(string(got.Key), "job/") {
		t.Errorf("the key is %q", got.Key)
	}
}

func TestTLSIsExplained(t *testing.T) {
	notices := make(chan string, 100)
	c := start(t, func(o *Options) { o.Notify = func(text string) { notices <- text } })
	_, err := tls.Dial("tcp", c.address(1, 2), &tls.Config{ServerName: "n2"})
	record, is := errors.AsType[tls.RecordHeaderError](err)
	if !is || string(record.RecordHeader[:]) != "HTTP/" {
		t.Errorf("the handshake ended with %v", err)
	}
	if notice := <-notices; !strings.Contains(notice, "TLS") || !strings.Contains(notice, c.url(1, 2)) {
		t.Errorf("the notice is %q", notice)
	}
}
