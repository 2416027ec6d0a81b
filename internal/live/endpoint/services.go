package endpoint

import (
	"context"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	electionpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3election/v3electionpb"
	lockpb "go.etcd.io/etcd/server/v3/etcdserver/api/v3lock/v3lockpb"
	"google.golang.org/grpc"

	"github.com/etcdscope/etcdscope/internal/lockservice"
)

// lockServices converts the messages of the Lock and Election services. service_call.go does the work.
type lockServices struct{ process *process }

func (p *process) registerLockServices(s *grpc.Server) {
	lockpb.RegisterLockServer(s, lockServices{p})
	electionpb.RegisterElectionServer(s, lockServices{p})
}

// unary serves a method that has one response, and returns that with its header.
func (s lockServices) unary(ctx context.Context, r lockservice.Request) (lockservice.Response, *pb.ResponseHeader,
	error) {
	var response lockservice.Response
	err := s.process.serve(ctx, r, func(only lockservice.Response) error {
		response = only
		return nil
	})
	return response, responseHeader(response.Header), err
}

func (s lockServices) Lock(ctx context.Context, r *lockpb.LockRequest) (*lockpb.LockResponse, error) {
	got, h, err := s.unary(ctx, lockservice.Request{Method: lockservice.Lock, Name: string(r.Name), Lease: r.Lease})
	return &lockpb.LockResponse{Header: h, Key: []byte(got.Key)}, err
}

func (s lockServices) Unlock(ctx context.Context, r *lockpb.UnlockRequest) (*lockpb.UnlockResponse, error) {
	_, h, err := s.unary(ctx, lockservice.Request{Method: lockservice.Unlock, Key: string(r.Key)})
	return &lockpb.UnlockResponse{Header: h}, err
}

func (s lockServices) Campaign(ctx context.Context, r *electionpb.CampaignRequest) (*electionpb.CampaignResponse,
	error) {
	got, h, err := s.unary(ctx, lockservice.Request{
		Method: lockservice.Campaign,
		Name:   string(r.Name),
		Value:  string(r.Value),
		Lease:  r.Lease,
	})
	leader := &electionpb.LeaderKey{Name: r.Name, Key: []byte(got.Key), Rev: got.Rev, Lease: got.Lease}
	return &electionpb.CampaignResponse{Header: h, Leader: leader}, err
}

func (s lockServices) Proclaim(ctx context.Context, r *electionpb.ProclaimRequest) (*electionpb.ProclaimResponse,
	error) {
	_, h, err := s.unary(ctx, asLeader(lockservice.Proclaim, r.Leader, r.Value))
	return &electionpb.ProclaimResponse{Header: h}, err
}

func (s lockServices) Resign(ctx context.Context, r *electionpb.ResignRequest) (*electionpb.ResignResponse, error) {
	_, h, err := s.unary(ctx, asLeader(lockservice.Resign, r.Leader, nil))
	return &electionpb.ResignResponse{Header: h}, err
}

func asLeader(method lockservice.Method, leader *electionpb.LeaderKey, value []byte) lockservice.Request {
	return lockservice.Request{
		Method:         method,
		Name:           string(leader.GetName()),
		Key:            string(leader.GetKey()),
		Value:          string(value),
		Lease:          leader.GetLease(),
		Rev:            leader.GetRev(),
		LacksLeaderKey: leader == nil,
	}
}

func (s lockServices) Leader(ctx context.Context, r *electionpb.LeaderRequest) (*electionpb.LeaderResponse, error) {
	got, h, err := s.unary(ctx, lockservice.Request{Method: lockservice.Leader, Name: string(r.Name)})
	return &electionpb.LeaderResponse{Header: h, Kv: keyValue(got.KV)}, err
}

func (s lockServices) Observe(r *electionpb.LeaderRequest, stream electionpb.Election_ObserveServer) error {
	request := lockservice.Request{Method: lockservice.Observe, Name: string(r.Name)}
	return s.process.serve(stream.Context(), request, func(got lockservice.Response) error {
		return stream.Send(&electionpb.LeaderResponse{Header: responseHeader(got.Header), Kv: keyValue(got.KV)})
	})
}
