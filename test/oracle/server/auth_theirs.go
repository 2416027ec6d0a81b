package server

import (
	"context"
	"fmt"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"

	"github.com/etcdscope/etcdscope/core/api"
)

const lowestBcryptCost = 4

// withToken attaches a token both as a client sends it and as a server finds it, for calls without a connection.
func withToken(ctx context.Context, token string) context.Context {
	if token == "" {
		return ctx
	}
	md := metadata.Pairs(rpctypes.TokenFieldNameGRPC, token)
	return metadata.NewIncomingContext(metadata.NewOutgoingContext(ctx, md), md)
}

func (t *theirs) authRevision(int) uint64 { return t.server.Server.AuthStore().Revision() }

func (g *group) authRevision(at int) uint64 { return g.members[at-1].authRevision(at) }

// askAuth sends a call of the Auth service.
func (t *theirs) askAuth(ctx context.Context, c api.Auth) (any, error) {
	key := blob(c.Permission.Key)
	end := blob(c.Permission.End)
	switch c.Op {
	case api.AuthEnable:
		return t.auth.AuthEnable(ctx, &pb.AuthEnableRequest{})
	case api.AuthDisable:
		return t.auth.AuthDisable(ctx, &pb.AuthDisableRequest{})
	case api.AuthStatus:
		return t.auth.AuthStatus(ctx, &pb.AuthStatusRequest{})
	case api.Authenticate:
		return t.auth.Authenticate(ctx, &pb.AuthenticateRequest{Name: c.User, Password: c.Password})
	case api.UserAdd:
		options := &authpb.UserAddOptions{NoPassword: c.NoPassword}
		return t.auth.UserAdd(ctx, &pb.AuthUserAddRequest{Name: c.User, Password: c.Password, Options: options})
	case api.UserDelete:
		return t.auth.UserDelete(ctx, &pb.AuthUserDeleteRequest{Name: c.User})
	case api.UserGet:
		return t.auth.UserGet(ctx, &pb.AuthUserGetRequest{Name: c.User})
	case api.UserChangePassword:
		return t.auth.UserChangePassword(ctx, &pb.AuthUserChangePasswordRequest{Name: c.User, Password: c.Password})
	case api.UserGrantRole:
		return t.auth.UserGrantRole(ctx, &pb.AuthUserGrantRoleRequest{User: c.User, Role: c.Role})
	case api.UserRevokeRole:
		return t.auth.UserRevokeRole(ctx, &pb.AuthUserRevokeRoleRequest{Name: c.User, Role: c.Role})
	case api.UserList:
		return t.auth.UserList(ctx, &pb.AuthUserListRequest{})
	case api.RoleList:
		return t.auth.RoleList(ctx, &pb.AuthRoleListRequest{})
	case api.RoleAdd:
		return t.auth.RoleAdd(ctx, &pb.AuthRoleAddRequest{Name: c.Role})
	case api.RoleDelete:
		return t.auth.RoleDelete(ctx, &pb.AuthRoleDeleteRequest{Role: c.Role})
	case api.RoleGet:
		return t.auth.RoleGet(ctx, &pb.AuthRoleGetRequest{Role: c.Role})
	case api.RoleGrantPermission:
		perm := &authpb.Permission{PermType: authpb.Permission_Type(c.Permission.Type), Key: key, RangeEnd: end}
		return t.auth.RoleGrantPermission(ctx, &pb.AuthRoleGrantPermissionRequest{Name: c.Role, Perm: perm})
	case api.RoleRevokePermission:
		request := &pb.AuthRoleRevokePermissionRequest{Role: c.Role, Key: key, RangeEnd: end}
		return t.auth.RoleRevokePermission(ctx, request)
	}
	return nil, fmt.Errorf("%w: %s", errNoCall, literal(c))
}

// authReply reads a response of the Auth service.
func authReply(resp any) (api.Reply, error) {
	withHeader, ok := resp.(interface{ GetHeader() *pb.ResponseHeader })
	if !ok {
		return api.Reply{}, fmt.Errorf("a response of type %T", resp)
	}

	var body api.AuthReply
	switch r := resp.(type) {
	case *pb.AuthStatusResponse:
		body.Enabled = r.Enabled
		body.Revision = r.AuthRevision
	case *pb.AuthenticateResponse:
		body.Token = r.Token
	case *pb.AuthUserGetResponse:
		body.Roles = r.Roles
	case *pb.AuthUserListResponse:
		body.Users = r.Users
	case *pb.AuthRoleListResponse:
		body.Roles = r.Roles
	case *pb.AuthRoleGetResponse:
		for _, p := range r.Perm {
			perm := api.Permission{Type: api.PermissionType(p.PermType), Key: string(p.Key), End: string(p.RangeEnd)}
			body.Permissions = append(body.Permissions, perm)
		}
	}
	return api.Reply{Header: header(withHeader.GetHeader()), Body: body}, nil
}

// renew sends one keep-alive on a stream of its own, because a stream keeps its token and a denial ends it.
func (t *theirs) renew(ctx context.Context, r *pb.LeaseKeepAliveRequest) (any, error) {
	stream, err := t.lease.LeaseKeepAlive(ctx, sizes...)
	if err != nil {
		return nil, err
	}
	if err := stream.Send(r); err != nil {
		return nil, err
	}
	return stream.Recv()
}

// beginSnapshot returns the first piece of a snapshot, which shows that it is permitted.
func (t *theirs) beginSnapshot(ctx context.Context, r *pb.SnapshotRequest) (any, error) {
	stream, err := t.maintenance.Snapshot(ctx, r, sizes...)
	if err != nil {
		return nil, err
	}
	return stream.Recv()
}
