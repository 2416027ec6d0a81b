package endpoint

import (
	"context"
	"errors"
	"io"
	"math"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/grpc-ecosystem/grpc-gateway/v2/runtime"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/etcdserverpb/gw"
	electiongw "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb/gw"
	lockgw "go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb/gw"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/test/bufconn"
	"google.golang.org/protobuf/encoding/protojson"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/world"
)

// ServeHTTP serves the JSON gateway, the version, the metrics and the health checks.
func (p *process) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if rest, isOld := strings.CutPrefix(r.URL.Path, "/v3beta/"); isOld {
		r.URL.Path = "/v3/" + rest
	}

	switch {
	case r.Header.Get("Origin") != "": // Unlike etcd. Any site that the user visits could write keys otherwise.
		http.Error(w, "etcdscope: requests from web pages are refused", http.StatusForbidden)
	case strings.HasPrefix(r.URL.Path, "/v3/"):
		p.serveGateway(w, r)
	default:
		p.serveProbe(w, r)
	}
}

// jsonOverhead is how many times larger than gRPC's limit the body of a request to the gateway may be.
const jsonOverhead = 4

func (p *process) serveGateway(w http.ResponseWriter, r *http.Request) {
	gateway, err := p.gateway()
	switch {
	case err != nil:
	case strings.EqualFold(r.Header.Get("Upgrade"), "websocket"):
		err = status.Error(codes.Unimplemented, "etcdscope: the gateway's WebSocket mode is not simulated. Use POST")
	default:
		err = p.server.limits.admitBody(r.ContentLength)
	}
	if err != nil {
		runtime.DefaultHTTPErrorHandler(r.Context(), runtime.NewServeMux(), jsonMarshaler(), w, r, err)
		return
	}

	r.Body = http.MaxBytesReader(w, r.Body, int64(p.receiveLimit)*jsonOverhead)
	gateway.ServeHTTP(w, r)
}

// jsonMarshaler has etcd's options (embed/serve.go, registerGateway).
func jsonMarshaler() runtime.Marshaler {
	return &runtime.HTTPBodyMarshaler{Marshaler: &runtime.JSONPb{
		MarshalOptions:   protojson.MarshalOptions{UseProtoNames: true},
		UnmarshalOptions: protojson.UnmarshalOptions{DiscardUnknown: true},
	}}
}

// newGateway connects etcd's generated gateway to this port's gRPC server, in memory.
func (p *process) newGateway() (http.Handler, error) {
	const bufferSize = 64 << 10
	pipe := bufconn.Listen(bufferSize)
	go func() { _ = p.grpc.Serve(pipe) }()

	conn, err := grpc.NewClient("passthrough:///gateway",
		grpc.WithContextDialer(func(ctx context.Context, _ string) (net.Conn, error) { return pipe.DialContext(ctx) }),
		grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(math.MaxInt32)))
	if err != nil {
		return nil, err
	}
	go func() {
		<-p.stopped
		_ = conn.Close()
	}()

	ctx := context.Background()
	mux := runtime.NewServeMux(runtime.WithMarshalerOption(runtime.MIMEWildcard, jsonMarshaler()))
	return mux, errors.Join(
		gw.RegisterKVHandler(ctx, mux, conn),
		gw.RegisterWatchHandler(ctx, mux, conn),
		gw.RegisterLeaseHandler(ctx, mux, conn),
		gw.RegisterClusterHandler(ctx, mux, conn),
		gw.RegisterMaintenanceHandler(ctx, mux, conn),
		gw.RegisterAuthHandler(ctx, mux, conn),
		lockgw.RegisterLockHandler(ctx, mux, conn),
		electiongw.RegisterElectionHandler(ctx, mux, conn),
	)
}

// serveProbe serves a GET from the member's state. A health check first tries the reads that it depends on.
func (p *process) serveProbe(w http.ResponseWriter, r *http.Request) {
	var reply etcd.HTTPResponse
	var limit time.Duration
	ask := func(timedOut *etcd.HealthReads) {
		isUp := false
		_ = p.server.cluster.Inspect(func(now *world.World) {
			m := now.Members()[p.conn.Member-1]
			isUp = m.Up()
			if isUp {
				reply = m.ServeHTTP(now.Now(), r.URL.RequestURI(), timedOut, new(etcd.Output))
				limit = time.Duration(m.Config().RequestTimeout()) * time.Microsecond
			}
		})
		if !isUp {
			panic(http.ErrAbortHandler)
		}
	}

	ask(nil)
	if r.Method != http.MethodGet && r.URL.Path != "/metrics" && reply.Status != http.StatusNotFound {
		w.Header().Set("Allow", http.MethodGet)
		http.Error(w, "Method Not Allowed", http.StatusMethodNotAllowed)
		return
	}
	if needs := reply.Needs; needs != (etcd.HealthReads{}) {
		var timedOut etcd.HealthReads
		timedOut.Serializable = needs.Serializable && !p.canRead(r.Context(), true, limit)
		timedOut.Linearizable = needs.Linearizable && !timedOut.Serializable && !p.canRead(r.Context(), false, limit)
		ask(&timedOut)
	}

	w.Header().Set("Content-Type", reply.ContentType)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(reply.Status)
	_, _ = io.WriteString(w, reply.Body)
}

func (p *process) canRead(ctx context.Context, serializable bool, limit time.Duration) bool {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	request, _ := marshal(&pb.RangeRequest{Key: []byte("health"), KeysOnly: true, Serializable: serializable})
	d, err := p.server.cluster.Call(ctx, p.conn, script.RPC{Method: "Range", Message: string(request)})

	// The real check reads as root. This one is turned away only once its read could have been served.
	return err == nil && (d.Err == "" || d.Err == api.ErrUserEmpty)
}
