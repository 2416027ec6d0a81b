package ctl

import (
	"context"
	"sync/atomic"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/embed"
	"google.golang.org/grpc"

	"github.com/etcdscope/etcdscope/test/oracle/await"
)

// idleStatus delays a Status until the applied index has caught up. etcd answers a login a moment before it advances
// that index, and etcdctl asks for the status right after.
type idleStatus struct{ member atomic.Pointer[embed.Etcd] }

func (s *idleStatus) unary(ctx context.Context, request any, _ *grpc.UnaryServerInfo,
	handle grpc.UnaryHandler) (any, error) {
	e := s.member.Load()
	if _, isStatus := request.(*pb.StatusRequest); !isStatus || e == nil {
		return handle(ctx, request)
	}

	caughtUp := func() bool { return e.Server.AppliedIndex() == e.Server.CommittedIndex() }
	if err := await.Until("all that is committed is applied", caughtUp); err != nil {
		return nil, err
	}
	return handle(ctx, request)
}
