package live

import (
	"strings"
	"sync"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"

	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/endpoint"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

const tooMany = "etcdserver: too many requests"

func TestAFloodOfCallsIsRefused(t *testing.T) {
	c := start(t)
	conn := c.dial(1, 1)
	c.do("latency c1 > n1 10s\nlatency n1 > c1 10s") // so that the calls stay open

	refused := make(chan error, 1)
	for open := 0; len(refused) == 0; open += 500 {
		for range 500 {
			go func() {
				if _, err := pb.NewMaintenanceClient(conn).Status(t.Context(), &pb.StatusRequest{}); err != nil {
					select {
					case refused <- err:
					default:
					}
				}
			}()
		}
		c.await(func(w *world.World) bool { return int(w.Requests()) >= open+500 || len(refused) > 0 })
	}
	wantError(t, <-refused, codes.ResourceExhausted, tooMany)
	c.await(func(w *world.World) bool {
		if open := len(w.Clients()[0].Open()); open > endpoint.CallsMax {
			t.Errorf("%d calls are open", open)
		}
		return true
	})
}

func TestAFloodOfWatchesEndsItsStream(t *testing.T) {
	c := start(t)
	stream, _ := watch(t.Context(), c.dial(1, 1), "a")
	go func() {
		create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("a")}}
		for stream.Send(&pb.WatchRequest{RequestUnion: create}) == nil {
		}
	}()

	var err error
	for created := 0; err == nil; created++ {
		_, err = stream.Recv()
		if created > realtime.WatchesMax {
			t.Fatalf("%d watches were created", created)
		}
	}
	wantError(t, err, codes.ResourceExhausted, tooMany)
	c.do("run until n1.watchers == 0 within 1m")
	if _, created := watch(t.Context(), c.dial(1, 1), "a"); !created.Created {
		t.Errorf("afterward, a watch gets %v", created)
	}
}

func TestAWatcherThatNeverReadsBecomesSlow(t *testing.T) {
	c := start(t)
	const window = 64 << 10
	reader := c.dial(1, 1, grpc.WithStaticStreamWindowSize(window), grpc.WithStaticConnWindowSize(window))
	stream, _ := watch(t.Context(), reader, "a")

	const writers, each = 20, 20
	writer := c.dial(2, 1)
	var writing sync.WaitGroup
	for range writers {
		writing.Go(func() {
			for range each {
				if err := c.put(writer, "a", strings.Repeat("value", 2000)); err != nil {
					t.Error(err)
				}
			}
		})
	}
	writing.Wait()
	c.await(func(w *world.World) bool {
		if slow := w.Members()[0].Hub().Counts().Victims; slow != 1 {
			t.Errorf("%d watchers are slow, and %d events have left the member", slow, w.Clients()[0].Seen())
		}
		return true
	})

	for next := int64(2); next < 2+writers*each; {
		for _, e := range must(stream.Recv()).Events {
			if e.Kv.ModRevision != next {
				t.Fatalf("revision %d came instead of %d", e.Kv.ModRevision, next)
			}
			next++
		}
	}
}

func TestShortMemoryRefusesOnlyWhatTakesMore(t *testing.T) {
	c := start(t)
	conn := c.dial(1, 1)
	kv := pb.NewKVClient(conn)
	check(t, c.put(conn, "small", "1"))
	check(t, c.put(conn, "large", strings.Repeat("value", 100_000)))

	c.meter.live.Store(c.options.Config.MemoryBudget() * 3 / 4)
	check(t, c.limits.Measure(func(string) {}))
	wantError(t, c.put(conn, "small", "2"), codes.ResourceExhausted, tooMany)
	_, err := kv.Range(t.Context(), &pb.RangeRequest{Key: []byte("large")})
	wantError(t, err, codes.ResourceExhausted, tooMany)
	must(kv.Range(t.Context(), &pb.RangeRequest{Key: []byte("small")}))
	must(kv.DeleteRange(t.Context(), &pb.DeleteRangeRequest{Key: []byte("large")}))
	must(kv.Compact(t.Context(), &pb.CompactionRequest{Revision: 4}))

	c.meter.live.Store(0)
	for c.put(conn, "small", "2") != nil {
		c.do("run 10ms") // until the next look
	}

	c.meter.live.Store(c.options.Config.MemoryBudget() * 2)
	for c.Cluster.Inspect(func(*world.World) {}) == nil {
	}
	if err := c.stop(); err == nil || !strings.Contains(err.Error(), "memory setting") {
		t.Errorf("far beyond its budget, the cluster stopped with %v", err)
	}
}
