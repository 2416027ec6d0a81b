package endpoint

import (
	"context"
	"errors"
	"io"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/etcd"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// watch serves a watch stream. It goes on after the program has closed its side, as a request to the gateway does.
func (p *process) watch(stream grpc.ServerStream) error {
	ctx, fail := context.WithCancelCause(stream.Context())
	defer fail(nil)
	s := p.server.cluster.OpenStream(p.conn, rpcOf(ctx, "", ""))
	defer s.Close()

	go func() {
		if err := p.forwardWatchRequests(ctx, stream, s); !errors.Is(err, io.EOF) {
			fail(err)
		}
	}()

	for {
		d, err := s.Receive(ctx)
		if ctx.Err() != nil {
			err = context.Cause(ctx)
		}
		if err != nil || d.Message == nil {
			return statusOf(d, err)
		}

		m := d.Message
		data, err := p.server.limits.encode(m.Message.Size(watch.Header{}), func() message { return watchResponse(m) })
		if err != nil {
			return err
		}
		if err := stream.SendMsg(data); err != nil {
			return err
		}
	}
}

func (p *process) forwardWatchRequests(ctx context.Context, from grpc.ServerStream, to *realtime.Stream) error {
	for {
		var request received
		if err := from.RecvMsg(&request); err != nil {
			return err
		}
		if err := p.server.limits.admit("Watch"); err != nil {
			return err
		}
		if err := to.Send(ctx, string(request)); err != nil {
			return err
		}
	}
}

// keepAlive renews leases one at a time, as etcd does.
func (p *process) keepAlive(stream grpc.ServerStream) error {
	ctx := stream.Context()
	defer p.server.cluster.OpenRenewal(p.conn)()
	for continued := false; ; continued = true {
		var request received
		if err := stream.RecvMsg(&request); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}

		rpc := rpcOf(ctx, "LeaseKeepAlive", request)
		rpc.Continued = continued
		d, err := p.call(ctx, rpc)
		if err != nil {
			return err
		}
		data, err := p.encodeReply(ctx, d)
		if err != nil {
			return err
		}
		if err := stream.SendMsg(data); err != nil {
			return err
		}
	}
}

// rangeStream serves the method that etcd 3.7 has added. Its response is a RangeResponse in field 1.
func (p *process) rangeStream(stream grpc.ServerStream) error {
	var request received
	if err := stream.RecvMsg(&request); err != nil {
		return err
	}
	d, err := p.call(stream.Context(), rpcOf(stream.Context(), "RangeStream", request))
	if err != nil {
		return err
	}

	chunks := api.SplitRange(d.Reply.Body.(api.RangeReply), etcd.DefaultMaxRequestBytes)
	for i, chunk := range chunks {
		var h *pb.ResponseHeader
		if i == len(chunks)-1 {
			h = responseHeader(d.Reply.Header)
		}
		size := api.ReplySize(d.Call, api.Reply{Body: chunk})
		data, err := p.server.limits.encode(size, func() message { return rangeResponse(h, chunk) })
		if err != nil {
			return err
		}
		wrapped := protowire.AppendBytes(protowire.AppendTag(nil, 1, protowire.BytesType), data)
		if err := stream.SendMsg(encoded(wrapped)); err != nil {
			return err
		}
	}
	return nil
}
