package live

import (
	"context"
	"io"
	"net/http"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"

	"github.com/etcdscope/etcdscope/core/config"
	"github.com/etcdscope/etcdscope/core/world"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// These tests use real sockets and the wall clock, but only ever wait for a condition.

// meter reports as much memory as the test says.
type meter struct{ live atomic.Int64 }

func (m *meter) Live() int64 { return m.live.Load() }
func (m *meter) Collect()    {}

type cluster struct {
	*Instance
	t     *testing.T
	meter *meter
	stop  func() error
}

func start(t *testing.T, change ...func(*Options)) *cluster {
	t.Helper()
	c := &cluster{t: t, meter: &meter{}}
	o := Options{Config: config.Default(), Host: netip.MustParseAddr("127.0.0.1"), Meter: c.meter, Notify: func(string) {}}
	o.Config.Preset = "etcd"
	for _, apply := range change {
		apply(&o)
	}

	var err error
	c.Instance, err = Open(o)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	stopped := make(chan error, 1)
	go func() { stopped <- c.Run(ctx) }()
	c.stop = func() error {
		cancel()
		err := <-stopped
		stopped <- nil
		return err
	}
	t.Cleanup(func() {
		if err := c.stop(); err != nil {
			t.Error(err)
		}
	})
	return c
}

func (c *cluster) url(client, member int) string {
	return c.Layout.URL(c.Layout.Port(realtime.Link{Client: client, Member: member}))
}

func (c *cluster) address(client, member int) string {
	return strings.TrimPrefix(c.url(client, member), "http://")
}

func (c *cluster) dial(client, member int, options ...grpc.DialOption) *grpc.ClientConn {
	options = append(options, grpc.WithTransportCredentials(insecure.NewCredentials()))
	conn := must(grpc.NewClient(c.address(client, member), options...))
	c.t.Cleanup(func() { _ = conn.Close() })
	return conn
}

func (c *cluster) put(conn *grpc.ClientConn, key, value string) error {
	_, err := pb.NewKVClient(conn).Put(c.t.Context(), &pb.PutRequest{Key: []byte(key), Value: []byte(value)})
	return err
}

// do runs a script that has to succeed.
func (c *cluster) do(script string) string {
	c.t.Helper()
	code, output := request(c.t, http.MethodPost, c.ControlURL(), script)
	if code != http.StatusOK {
		c.t.Fatalf("%s: %d %s", script, code, output)
	}
	return output
}

// await returns when something holds in the world. Only the test's own timeout ends it otherwise.
func (c *cluster) await(holds func(*world.World) bool) {
	c.t.Helper()
	for done := false; !done; time.Sleep(time.Millisecond) {
		check(c.t, c.Cluster.Inspect(func(w *world.World) { done = holds(w) }))
	}
}

func request(t *testing.T, method, url, body string, header ...string) (code int, text string) {
	t.Helper()
	r := must(http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body)))
	r.Close = true
	for i := 0; i < len(header); i += 2 {
		r.Header.Set(header[i], header[i+1])
	}
	response, err := http.DefaultClient.Do(r)
	check(t, err)
	defer func() { _ = response.Body.Close() }()
	return response.StatusCode, string(must(io.ReadAll(response.Body)))
}

func wantError(t *testing.T, err error, code codes.Code, text string) {
	t.Helper()
	if s := status.Convert(err); s.Code() != code || !strings.Contains(s.Message(), text) {
		t.Errorf("got %v, want %v with %q", err, code, text)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
