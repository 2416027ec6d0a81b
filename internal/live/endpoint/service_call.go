package endpoint

import (
	"context"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/core/script"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
	"github.com/etcdscope/etcdscope/internal/lockservice"
)

// serviceCall is one request to the Lock or Election service. Its own calls are local to the member, so it goes on
// while the program is cut off, and only its response has to wait.
type serviceCall struct {
	process  *process
	state    lockservice.Call
	metadata script.RPC
	stream   *realtime.Stream // of its current watch
}

// serve passes the responses to a request to a function. Its error is a gRPC status.
func (p *process) serve(ctx context.Context, r lockservice.Request, send func(lockservice.Response) error) error {
	limits := p.server.limits
	if !limits.calls.enter() {
		return rpctypes.ErrGRPCRequestTooManyRequests
	}
	defer limits.calls.leave()

	c := &serviceCall{process: p, state: lockservice.Call{Request: r}, metadata: rpcOf(ctx, "", "")}
	c.metadata.Local = true
	err := c.run(ctx, send)
	c.closeStream()
	if withdrawal := c.state.Abandoned(); withdrawal != nil && ctx.Err() != nil {
		_, _ = c.call(context.Background(), withdrawal, script.RPC{Local: true}) // Nobody is left to tell.
	}
	return err
}

func (c *serviceCall) run(ctx context.Context, send func(lockservice.Response) error) error {
	for step := c.state.Begin(); ; {
		for _, response := range step.Responses {
			if err := send(response); err != nil {
				return err
			}
		}
		if step.Err != "" {
			return status.Error(codes.Unknown, step.Err)
		}
		if step.IsDone() {
			return nil
		}

		d, err := c.take(ctx, &step)
		switch {
		case err != nil, c.endsWhole(d.Err):
			return statusOf(d, err)
		case d.Err != "":
			step = c.state.Failed(d.Err)
		case d.Message != nil:
			step = c.state.Received(d.Message.Header, d.Message.Message)
		default:
			step = c.state.Returned(d.Reply)
		}

		// etcd checks for a leader when a call arrives, but throughout a stream.
		c.metadata.RequireLeader = c.metadata.RequireLeader && c.state.Method == lockservice.Observe
	}
}

// endsWhole reports whether an error is one that the service never sees, because the process has ended or etcd's
// interceptors have refused the request.
func (c *serviceCall) endsWhole(err string) bool {
	return err == api.ErrConnection || err == api.ErrForLearner || err == api.ErrNoLeader && c.metadata.RequireLeader
}

// take carries out a step, and returns the next thing that the member sends.
func (c *serviceCall) take(ctx context.Context, step *lockservice.Step) (client.Delivery, error) {
	if !step.Waits {
		c.closeStream()
	}
	if step.Call != nil {
		return c.call(ctx, step.Call, c.metadata)
	}
	if step.Watch != nil {
		c.stream = c.process.server.cluster.OpenStream(c.process.conn, c.metadata)
		if err := c.stream.Send(ctx, createRequest(step.Watch)); err != nil {
			return client.Delivery{}, err
		}
	}
	return c.stream.Receive(ctx)
}

func (c *serviceCall) call(ctx context.Context, call api.Call, rpc script.RPC) (client.Delivery, error) {
	method, message := api.EncodeRequest(call)
	rpc.Method, rpc.Message = method, string(message)
	return c.process.server.cluster.Call(ctx, c.process.conn, rpc)
}

func (c *serviceCall) closeStream() {
	if c.stream != nil {
		c.stream.Close()
		c.stream = nil
	}
}

func createRequest(r *watch.Request) string {
	create := &pb.WatchCreateRequest{Key: []byte(r.Key), RangeEnd: []byte(r.End), StartRevision: r.Start}
	data, _ := marshal(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: create}})
	return string(data) // Bytes and numbers always marshal.
}
