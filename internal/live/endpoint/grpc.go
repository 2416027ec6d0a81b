package endpoint

import (
	"context"
	"math"
	"net"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	_ "google.golang.org/grpc/encoding/gzip" // etcd accepts compressed requests.
	"google.golang.org/grpc/health"
	"google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/keepalive"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/tap"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// The main services are not the generated ones, because requests are never unmarshaled here. They go into the
// recording as they came, and the world decodes them, so a replay cannot read them differently.

// pingInterval is etcd's --grpc-keepalive-min-time. A client that pings more often is disconnected.
const pingInterval = 5 * time.Second

// Fixed flow control windows save the ping with which gRPC would measure the connection after each request, and limit
// what a stream can buffer.
const (
	streamWindow = 64 << 10
	connWindow   = 1 << 20
)

// workers is how many goroutines wait for requests. A new goroutine for each would have to grow its stack.
const workers = 64

func (p *process) newGRPCServer() *grpc.Server {
	s := grpc.NewServer(
		grpc.ForceServerCodecV2(rawCodec{encoding.GetCodecV2("proto")}),
		grpc.MaxRecvMsgSize(p.receiveLimit),
		grpc.MaxSendMsgSize(math.MaxInt32),
		grpc.KeepaliveEnforcementPolicy(keepalive.EnforcementPolicy{MinTime: pingInterval}),
		grpc.StaticStreamWindowSize(streamWindow),
		grpc.StaticConnWindowSize(connWindow),
		grpc.NumStreamWorkers(workers),
		grpc.UnknownServiceHandler(unimplemented),
		grpc.InTapHandle(func(ctx context.Context, info *tap.Info) (context.Context, error) {
			return ctx, p.server.limits.admit(info.FullMethodName)
		}),
	)
	for _, service := range p.services() {
		s.RegisterService(service, nil)
	}
	p.registerLockServices(s)
	grpc_health_v1.RegisterHealthServer(s, health.NewServer())
	return s
}

// services returns etcd's services, with every method that the simulator has.
func (p *process) services() map[string]*grpc.ServiceDesc {
	all := map[string]*grpc.ServiceDesc{}
	for m := range api.MethodOf(api.Auth{Op: api.RoleRevokePermission}) + 1 {
		row := m.Row()
		if row.Service == "" {
			continue
		}
		if all[row.Service] == nil {
			all[row.Service] = &grpc.ServiceDesc{ServiceName: "etcdserverpb." + row.Service}
		}
		if service := all[row.Service]; row.Stream == api.Unary {
			service.Methods = append(service.Methods, grpc.MethodDesc{MethodName: row.RPC, Handler: p.unary(row.RPC)})
		}
	}

	all["KV"].Streams = p.stream("RangeStream", p.rangeStream, false)
	all["Watch"].Streams = p.stream("Watch", p.watch, true)
	all["Lease"].Streams = p.stream("LeaseKeepAlive", p.keepAlive, true)
	return all
}

func (p *process) unary(method string) grpc.MethodHandler {
	return func(_ any, ctx context.Context, decode func(any) error, _ grpc.UnaryServerInterceptor) (any, error) {
		limits := p.server.limits
		if !limits.calls.enter() {
			return nil, rpctypes.ErrGRPCRequestTooManyRequests
		}
		defer limits.calls.leave()

		var request received
		if err := decode(&request); err != nil {
			return nil, err
		}
		d, err := p.call(ctx, rpcOf(ctx, method, request))
		if err != nil {
			return nil, err
		}
		return p.encodeReply(ctx, d)
	}
}

func (p *process) stream(name string, serve func(grpc.ServerStream) error, bidirectional bool) []grpc.StreamDesc {
	handler := func(_ any, stream grpc.ServerStream) error {
		limits := p.server.limits
		if !limits.streams.enter() {
			return rpctypes.ErrGRPCRequestTooManyRequests
		}
		defer limits.streams.leave()
		return serve(stream)
	}
	return []grpc.StreamDesc{{StreamName: name, Handler: handler, ServerStreams: true, ClientStreams: bidirectional}}
}

// call sends a request to the member. Its error is a gRPC status.
func (p *process) call(ctx context.Context, rpc script.RPC) (client.Delivery, error) {
	d, err := p.server.cluster.Call(ctx, p.conn, rpc)
	return d, statusOf(d, err)
}

func (p *process) encodeReply(ctx context.Context, d client.Delivery) (encoded, error) {
	return p.server.limits.encode(api.ReplySize(d.Call, d.Reply), func() message {
		return response(d.Call, d.Reply, func(member int) string { return p.clientURL(ctx, member) })
	})
}

// rpcOf returns a request with the metadata that etcd reads.
func rpcOf(ctx context.Context, method string, request received) script.RPC {
	return script.RPC{
		Method:        method,
		Message:       string(request),
		Token:         header(ctx, rpctypes.TokenFieldNameGRPC, rpctypes.TokenFieldNameSwagger),
		RequireLeader: header(ctx, rpctypes.MetadataRequireLeaderKey) == rpctypes.MetadataHasLeader,
	}
}

// headerMax is longer than any valid token. It keeps a longer one from filling the recording.
const headerMax = 1024

// header returns the value of the first of some keys that a request has.
func header(ctx context.Context, keys ...string) string {
	for _, key := range keys {
		if values := metadata.ValueFromIncomingContext(ctx, key); len(values) > 0 {
			return values[0][:min(len(values[0]), headerMax)]
		}
	}
	return ""
}

// clientURL returns where the program that has sent a request reaches a member. Programs that discover members through
// the member list thereby stay on their own client machine.
func (p *process) clientURL(ctx context.Context, member int) string {
	layout := p.server.layout
	port := layout.Port(realtime.Link{Client: p.conn.Client, Member: member})
	host, _, err := net.SplitHostPort(header(ctx, "x-forwarded-host", ":authority"))
	if !layout.Host.IsUnspecified() || err != nil || strings.Contains(host, "/") {
		return layout.URL(port)
	}
	return "http://" + net.JoinHostPort(host, strconv.Itoa(port))
}

// received and encoded are protobuf messages that gRPC passes through unchanged.
type (
	received string
	encoded  []byte
)

// rawCodec leaves any other message, such as the health service's, to the codec that it embeds.
type rawCodec struct{ encoding.CodecV2 }

func (c rawCodec) Marshal(v any) (mem.BufferSlice, error) {
	if data, is := v.(encoded); is {
		return mem.BufferSlice{mem.SliceBuffer(data)}, nil
	}
	return c.CodecV2.Marshal(v)
}

func (c rawCodec) Unmarshal(data mem.BufferSlice, v any) error {
	into, is := v.(*received)
	if !is {
		return c.CodecV2.Unmarshal(data, v)
	}
	var text strings.Builder
	text.Grow(data.Len())
	for _, buffer := range data {
		text.Write(buffer.ReadOnlyData())
	}
	*into = received(text.String())
	return nil
}
