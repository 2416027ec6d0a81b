package api

import "strings"

// AuthOp is a method of the Auth service.
type AuthOp uint8

// The methods of the Auth service.
const (
	AuthEnable AuthOp = iota
	AuthDisable
	AuthStatus
	Authenticate
	UserAdd
	UserDelete
	UserGet
	UserChangePassword
	UserGrantRole
	UserRevokeRole
	UserList
	RoleList
	RoleAdd
	RoleDelete
	RoleGet
	RoleGrantPermission
	RoleRevokePermission
)

// Auth is a call of the Auth service. All of them go through Raft, even those that change nothing.
type Auth struct {
	Op         AuthOp
	User, Role string
	Password   string     // never part of a log entry
	NoPassword bool       // UserAdd: only a certificate identifies the user
	Permission Permission // RoleRevokePermission ignores its Type

	// Secret is what a member proposes in place of Password: its hash, or for Authenticate the start of a new token.
	Secret string
}

// PermissionType is what a Permission allows.
type PermissionType uint8

// The types, numbered as in etcd.
const (
	PermitRead PermissionType = iota
	PermitWrite
	PermitReadWrite
)

// String returns etcd's name for the type, such as READ.
func (t PermissionType) String() string { return [...]string{"READ", "WRITE", "READWRITE"}[t] }

// Includes reports whether t allows everything that other does.
func (t PermissionType) Includes(other PermissionType) bool {
	return t == other || t == PermitReadWrite
}

// Permission gives access to the keys in [Key, End), with End as in a Range.
type Permission struct {
	Type     PermissionType
	Key, End string
}

// AuthReply answers Auth.
type AuthReply struct {
	Enabled     bool         // of AuthStatus
	Revision    uint64       // of AuthStatus
	Token       string       // of Authenticate
	Users       []string     // of UserList
	Roles       []string     // of UserGet and RoleList
	Permissions []Permission // of RoleGet
}

func (AuthReply) body() {}

// Caller is the user on whose behalf an entry was proposed, and the auth revision at that time. The zero value is an
// anonymous client.
type Caller struct {
	User     string
	Revision uint64
}

// The errors of authentication, as clients receive them.
const (
	ErrRootUserNotExist     = "etcdserver: root user does not exist"
	ErrRootRoleNotExist     = "etcdserver: root user does not have root role"
	ErrUserExists           = "etcdserver: user name already exists"
	ErrUserEmpty            = "etcdserver: user name is empty"
	ErrUserNotFound         = "etcdserver: user name not found"
	ErrRoleExists           = "etcdserver: role name already exists"
	ErrRoleNotFound         = "etcdserver: role name not found"
	ErrRoleEmpty            = "etcdserver: role name is empty"
	ErrAuthFailed           = "etcdserver: authentication failed, invalid user ID or password"
	ErrPermissionDenied     = "etcdserver: permission denied"
	ErrRoleNotGranted       = "etcdserver: role is not granted to the user"
	ErrPermissionNotGranted = "etcdserver: permission is not granted to the role"
	ErrAuthNotEnabled       = "etcdserver: authentication is not enabled"
	ErrInvalidAuthToken     = "etcdserver: invalid auth token"
	ErrInvalidAuthMgmt      = "etcdserver: invalid auth management"
	ErrAuthOldRevision      = "etcdserver: revision of auth store is old"
)

// The value of Methods cannot change, so the Auth service is numbered from there on.
func (a Auth) method() Method { return Methods + Method(a.Op) }

// authTable continues table, in the order of the AuthOps.
var authTable = [...]Row{
	authRow(AuthEnable, "auth enable", "AuthEnable", 1000),
	authRow(AuthDisable, "auth disable", "AuthDisable", 1011),
	authRow(AuthStatus, "auth status", "AuthStatus", 1013),
	authRow(Authenticate, "authenticate", "Authenticate", 1012),
	authRow(UserAdd, "user add", "UserAdd", 1100),
	authRow(UserDelete, "user delete", "UserDelete", 1101),
	authRow(UserGet, "user get", "UserGet", 1102),
	authRow(UserChangePassword, "user passwd", "UserChangePassword", 1103),
	authRow(UserGrantRole, "user grant-role", "UserGrantRole", 1104),
	authRow(UserRevokeRole, "user revoke-role", "UserRevokeRole", 1105),
	authRow(UserList, "user list", "UserList", 1106),
	authRow(RoleList, "role list", "RoleList", 1107),
	authRow(RoleAdd, "role add", "RoleAdd", 1200),
	authRow(RoleDelete, "role delete", "RoleDelete", 1201),
	authRow(RoleGet, "role get", "RoleGet", 1202),
	authRow(RoleGrantPermission, "role grant-permission", "RoleGrantPermission", 1203),
	authRow(RoleRevokePermission, "role revoke-permission", "RoleRevokePermission", 1204),
}

func authRow(op AuthOp, name, rpc string, entry int) Row {
	layout := formOf[Auth]()
	layout.blank = func() message { return &Auth{Op: op} }
	return Row{
		Name: name, Service: "Auth", RPC: rpc, Stream: Unary, Call: Auth{Op: op},
		Repeatable: op.looksUp(), NoDeadline: op >= UserAdd,
		Applied: "Auth" + strings.TrimPrefix(rpc, "Auth"), entry: entry, form: layout,
	}
}

func (op AuthOp) looksUp() bool {
	return op == UserGet || op == UserList || op == RoleGet || op == RoleList
}
