package endpoint

import (
	"errors"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/client"
	"github.com/etcdscope/etcdscope/internal/live/realtime"
)

// statusOf returns the gRPC error for the outcome of a request, or nil.
func statusOf(d client.Delivery, err error) error {
	_, isRefusal := errors.AsType[*realtime.Refusal](err)
	_, isStatus := status.FromError(err)
	switch {
	case err == nil && d.Err == "":
		return nil
	case err == nil:
		return etcdError(d.Err)
	case isStatus:
		return err
	case errors.Is(err, realtime.ErrStopped):
		return etcdError(api.ErrStopped)
	case errors.Is(err, api.ErrRequest):
		return status.Error(codes.Internal, "grpc: error unmarshalling request: "+err.Error())
	case isRefusal && api.CodeOf(err.Error()) != api.Unknown:
		return etcdError(err.Error())
	case isRefusal:
		return status.Error(codes.Unimplemented, "etcdscope: "+err.Error())
	}
	return status.FromContextError(err).Err()
}

// etcdError returns one of etcd's errors with its code.
func etcdError(text string) error {
	name := string(api.CodeOf(text))
	for code := codes.Canceled; code <= codes.Unauthenticated; code++ {
		if code.String() == name {
			return status.Error(code, text)
		}
	}
	return status.Error(codes.Unknown, text)
}

// Why some of etcd's methods are missing.
const (
	noSnapshot = "etcdscope: the simulated members have no database file, so there is no snapshot to save or restore. " +
		"To copy the keys, read them with a range request"
	noHash      = "etcdscope: the simulated members have no database file to hash. Use HashKV (etcdctl endpoint hashkv)"
	noDowngrade = "etcdscope: downgrades are not simulated"
)

func unimplemented(_ any, stream grpc.ServerStream) error {
	method, _ := grpc.MethodFromServerStream(stream)
	reason := "etcdscope: " + api.Shorten(method) + " is not simulated"
	switch method {
	case "/etcdserverpb.Maintenance/Snapshot":
		reason = noSnapshot
	case "/etcdserverpb.Maintenance/Hash":
		reason = noHash
	case "/etcdserverpb.Maintenance/Downgrade":
		reason = noDowngrade
	}
	return status.Error(codes.Unimplemented, reason)
}
