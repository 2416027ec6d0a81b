// Package gateway is the mapping of etcd's JSON gateway: from an HTTP request under /v3/ to calls of core/api, and from
// their outcomes to JSON. It sends nothing itself. etcd uses grpc-gateway and protojson, which are too large for the
// browser binary, so test/oracle/gateway compares this package with them.
//
// Reading order: gateway.go, schema.go, decode.go, scalar.go, request.go, reply.go, auth.go, service.go,
// status.go.
package gateway

import (
	"slices"
	"strings"

	"github.com/etcdscope/etcdscope/core/api"
	"github.com/etcdscope/etcdscope/core/internal/unsupported"
	"github.com/etcdscope/etcdscope/core/watch"
	"github.com/etcdscope/etcdscope/internal/lockservice"
)

// ContentType is that of every response.
const ContentType = "application/json"

// Request is what an HTTP request asks a member to do.
type Request struct {
	Calls  []api.Call // one, except that a stream of keep-alives has any number
	Stream bool       // the response has a line for each message: see Line

	Service lockservice.Request // instead of Calls, if it has a Method

	Watches  bool           // it opens a watch stream, which stays open even if it creates no watch
	Watch    *watch.Request // the watch that it creates, if any
	Progress int            // how many progress requests follow

	AlarmMember uint64 // etcd's ID of the member in an api.Alarm, whose Member the caller must fill in
}

// route is a path after /v3/, with the type of its body.
type route struct {
	path, message string
	call          func(*decoder, message) api.Call
}

var routes = [...]route{
	{"kv/range", "RangeRequest", (*decoder).rangeCall},
	{"kv/put", "PutRequest", (*decoder).put},
	{"kv/deleterange", "DeleteRangeRequest", (*decoder).deleteRange},
	{"kv/txn", "TxnRequest", (*decoder).txn},
	{"kv/compaction", "CompactionRequest", (*decoder).compaction},
	{"lease/grant", "LeaseGrantRequest", (*decoder).grant},
	{"lease/revoke", "LeaseRequest", (*decoder).revoke},
	{"kv/lease/revoke", "LeaseRequest", (*decoder).revoke},
	{"lease/timetolive", "LeaseTimeToLiveRequest", (*decoder).timeToLive},
	{"kv/lease/timetolive", "LeaseTimeToLiveRequest", (*decoder).timeToLive},
	{"lease/leases", "Empty", always(api.LeaseLeases{})},
	{"kv/lease/leases", "Empty", always(api.LeaseLeases{})},
	{"cluster/member/list", "MemberListRequest", (*decoder).memberList},
	{"maintenance/alarm", "AlarmRequest", (*decoder).alarm},
	{"maintenance/status", "Empty", always(api.Status{})},
	{"maintenance/defragment", "Empty", always(api.Defragment{})},
	{"maintenance/hashkv", "HashKVRequest", (*decoder).hashKV},
	{"auth/enable", "Empty", authCall(api.AuthEnable)},
	{"auth/disable", "Empty", authCall(api.AuthDisable)},
	{"auth/status", "Empty", authCall(api.AuthStatus)},
	{"auth/authenticate", "AuthenticateRequest", authCall(api.Authenticate)},
	{"auth/user/add", "AuthUserAddRequest", authCall(api.UserAdd)},
	{"auth/user/get", "NameRequest", authCall(api.UserGet)},
	{"auth/user/list", "Empty", authCall(api.UserList)},
	{"auth/user/delete", "NameRequest", authCall(api.UserDelete)},
	{"auth/user/changepw", "AuthUserChangePasswordRequest", authCall(api.UserChangePassword)},
	{"auth/user/grant", "AuthUserGrantRoleRequest", authCall(api.UserGrantRole)},
	{"auth/user/revoke", "AuthUserRevokeRoleRequest", authCall(api.UserRevokeRole)},
	{"auth/role/add", "NameRequest", authCall(api.RoleAdd)},
	{"auth/role/get", "RoleRequest", authCall(api.RoleGet)},
	{"auth/role/list", "Empty", authCall(api.RoleList)},
	{"auth/role/delete", "RoleRequest", authCall(api.RoleDelete)},
	{"auth/role/grant", "AuthRoleGrantPermissionRequest", authCall(api.RoleGrantPermission)},
	{"auth/role/revoke", "AuthRoleRevokePermissionRequest", authCall(api.RoleRevokePermission)},
}

// The routes whose body is a sequence of messages.
const (
	watchPath     = "watch"
	keepAlivePath = "lease/keepalive"
)

// omitted are etcd's other routes.
var omitted = [...]struct{ prefix, names, instead string }{
	{"cluster/member/", "add remove update promote", "Use: etcdctl member"},
	{"maintenance/", "snapshot", "Use: etcdctl snapshot save"},
	{"maintenance/", "transfer-leadership", "Use: etcdctl move-leader"},
	{"maintenance/", "hash", "Use /v3/maintenance/hashkv."},
	{"maintenance/", "downgrade", "To use another version, start a run with it."},
}

// Serves reports whether a path, without its query, belongs to the gateway. etcd still rewrites /v3beta/ to /v3/.
func Serves(path string) bool {
	return strings.HasPrefix(path, "/v3/") || strings.HasPrefix(path, "/v3beta/")
}

// Parse reads a request for a path that the gateway Serves. Its error is a *Status to respond with, or an
// *unsupported.Error.
func Parse(method, path, body string) (Request, error) {
	_, name, _ := strings.Cut(path[1:], "/")
	at := slices.IndexFunc(routes[:], func(r route) bool { return r.path == name })
	service := slices.IndexFunc(serviceRoutes[:], func(r serviceRoute) bool { return r.path == name })
	instead := insteadOf(name)
	isStream := name == watchPath || name == keepAlivePath
	switch {
	case at < 0 && service < 0 && instead == "" && !isStream:
		return Request{}, &Status{api.NotFound, "Not Found"}
	case method != "POST":
		return Request{}, &Status{api.Unimplemented, "Method Not Allowed"}
	case instead != "":
		return Request{}, &unsupported.Error{What: "the gateway's " + path, Instead: instead}
	case service >= 0:
		return parseService(serviceRoutes[service], body)
	case name == watchPath:
		return parseWatch(body)
	case name == keepAlivePath:
		return parseKeepAlives(body)
	}

	d := decoder{rest: body}
	call := routes[at].call(&d, d.next(routes[at].message))
	if d.err != nil {
		return Request{}, d.err
	}
	return Request{Calls: []api.Call{call}, AlarmMember: d.alarmMember}, nil
}

// insteadOf returns what to use in place of an omitted route, or "" for any other path.
func insteadOf(path string) string {
	for _, o := range omitted {
		name, found := strings.CutPrefix(path, o.prefix)
		if found && slices.Contains(strings.Fields(o.names), name) {
			return o.instead
		}
	}
	return ""
}
